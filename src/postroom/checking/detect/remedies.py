"""Suggest how to fix the problems that a trial finds."""

import re
import subprocess
from collections.abc import Sequence

from postroom.checking.detect.model import PartResult
from postroom.core.files import warn_on_error
from postroom.sandbox.causes import find_cause

QUERY_TIMEOUT_S = 10
_NO_COMMAND = re.compile(
    r"(?m)(?:^|\s)([\w.+-]+): (?:command )?not found$|\b(\w+[_-]config)\b.{0,40}(?:not found|No such file)"
    r"|(?:Could not run|Can't find) ([\w-]+)"
)
_NO_FILE = re.compile(r"fatal error: ([\w./+-]+\.h): No such file|\b(lib[\w.+-]+\.so[\d.]*): cannot open shared")
_NO_DOWNLOAD = re.compile(
    r"(?i)tunnel (connection )?(failed|error)|tunneling socket|not resolve host|\bENOTFOUND|EAI_AGAIN"
    r"|error sending request|failed to establish a new connection"
)
_PACKAGES = {
    r"MYSQLCLIENT_CFLAGS|mysql_config.{0,20}not found": "default-libmysqlclient-dev pkg-config",
    r"pg_config.{0,20}not found|libpq-fe\.h: No": "libpq-dev",
    r"(lber|sasl)\.h: No": "libldap-dev libsasl2-dev",
    r"Python\.h: No": "python3-dev",
    r"find msgfmt|msgfmt: .{0,10}not found": "gettext",
}
"""What CI's machines have without being told, by the sign of its absence."""
_NAME_A_CHECK = "postroom init --update --setup COMMAND --check COMMAND"
_DEFAULT_REMEDIES = {
    "red": f"Fix that on the base, or name a check that passes: {_NAME_A_CHECK}",
    "blind": f"Name a check that tests the files of the workspace, rather than an installed copy: {_NAME_A_CHECK}",
    "unsound": f"Name a check that runs the tests as they are, and exits with their result: {_NAME_A_CHECK}",
    "no_setup": f"Fix that on the base, or name the commands: {_NAME_A_CHECK}",
    "no_check": "If it has tests, add their command to the runner's `checks`.",
    "unproved": "Confirm by hand that the check runs the tests.",
}


def find_remedy(result: PartResult, *, missing: Sequence[str] = (), packages: Sequence[str] = ()) -> str:
    """Return what the user can do about a result, or "".

    `missing` names the versions that are not installed, and `packages` are those that CI installs.
    """
    if result.step in ("tool", "service"):
        return f"{result.remedy} Provide it, or change the check's `{result.step}s`.".strip()
    sentences = [result.remedy]
    if result.verdict in ("red", "no_setup"):
        sentences += map(as_sentence, missing)
        sentences.append(describe_missing(result, packages))
    if any(sentences):
        return " ".join(filter(None, sentences))
    if result.awaits_tests:
        return "No test imports a source file. Add one that does, and run: postroom init --update"
    if result.verdict == "no_check" and not result.name:
        return f"Name the commands: {_NAME_A_CHECK}"
    return _DEFAULT_REMEDIES.get(result.verdict, "")


def describe_missing(result: PartResult, packages: Sequence[str]) -> str:
    """Say what the machine lacks, if the output or CI's `packages` show that."""
    if find_failed_download(result):
        return "A download has failed. Try again when its host can be reached."
    advice = _suggest_installation(result.output)
    if lacking := _not_installed(packages):
        advice += f" CI installs packages that this machine lacks: sudo apt install {' '.join(lacking)}"
    return advice.strip()


def find_failed_download(result: PartResult) -> str:
    """Return the line in which a failed setup says that it cannot reach a host, or ""."""
    lines = result.output.splitlines() if result.step == "setup" else []
    return next((line.strip()[:300] for line in lines if _NO_DOWNLOAD.search(line)), "")


def find_missing_program(result: PartResult) -> str:
    """Return the program that the shell of a failed step has not found, or ""."""
    missing = _NO_COMMAND.search(result.output) if result.step else None
    return (missing[1] or "") if missing else ""


def as_sentence(clause: str) -> str:
    return f"{clause[:1].upper()}{clause[1:].removesuffix('.')}."


def find_error(output: str) -> str:
    """Return why a command has most likely failed, on one line that is never empty."""
    return find_cause(output) or "no output"


def _suggest_installation(output: str) -> str:
    for pattern, packages in _PACKAGES.items():
        if re.search(pattern, output):
            return f"A system package is missing. On Debian or Ubuntu: sudo apt install {packages}"
    if file := _NO_FILE.search(output):
        return f"Install the system package that has {file[1] or file[2]}."
    if command := _NO_COMMAND.search(output):
        return f"Install {command[1] or command[2] or command[3]}, or the system package that has it."
    return ""


def _not_installed(packages: Sequence[str]) -> list[str]:
    """Return the Debian packages that this machine lacks. Without dpkg the names mean nothing, so none is returned."""
    if not packages:
        return []
    command = ["dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package}\n", "--", *packages]
    with warn_on_error(__name__, "cannot ask dpkg, so no package is suggested", (OSError, subprocess.TimeoutExpired)):
        lines = subprocess.run(command, capture_output=True, text=True, timeout=QUERY_TIMEOUT_S).stdout.splitlines()
        return [package for package in dict.fromkeys(packages) if f"installed {package}" not in lines]
    return []
