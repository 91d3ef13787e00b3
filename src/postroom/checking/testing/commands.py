"""Commands with the placeholders `{report}` and `{files}`, for test runners that are not watched."""

import re
from collections.abc import Sequence

from postroom.checking.testing import cargo, go, pyunit

OUTPUT_AS_REPORT = "POSTROOM_OUTPUT={report}"
"""Before a command, this says that its output is the report."""
_SELECTIONS = {".go": go.select, ".rs": cargo.select, ".py": pyunit.select}
_VERBOSE_OPTIONS = r'GOFLAGS="\$GOFLAGS -v" |(?<=go test) -v(?!\S)| --no-fail-fast| (-v|--verbosity=2)(?= *($|&&))'
_REPORT_OPTIONS = [
    r"""\b(PYTEST_ADDOPTS|NODE_OPTIONS)="\$\1 [^"]*\{report\}[^"]*" """,
    r" --reporter=default --reporter=(junit --outputFile\.junit|json --outputFile)=\{report\}",
    r" --reporter=xunit --reporter-options output=\{report\}",
    r" --test-reporter=junit --test-reporter-destination=\{report\}( --test-reporter=spec)?"
    r" --test-reporter-destination=stdout",
    r" (--json|--(test-)?reporter[= ][jx]unit|-R xunit)(?= )(?=[^&;|]*\{report\})",
    r"""( |(?<=["']))(-[\w.-]+[= ]|> ?)(["']?)(\w+[=:])?\{report\}\3(?![\w./])""",
]


def without_report(command: str) -> str:
    """Return a command as a person would type it."""
    if "{report}" not in command:
        return command
    before, _, verbose = command.partition(f"{OUTPUT_AS_REPORT} ")
    command = before + re.sub(_VERBOSE_OPTIONS, "", verbose, count=1)
    for pattern in _REPORT_OPTIONS:
        command = re.sub(pattern, "", command)
    return re.sub(r"( --)+(?= *($|&&))", "", command).replace("{report}", "/dev/null").strip()


def file_arguments(command: str, files: Sequence[str]) -> list[str]:
    """Return the words for `{files}`, none of which a runner mistakes for an option.

    The runners whose output is their report take packages, targets or modules instead of files.
    """
    paths = [f"./{path}" if path.startswith(("-", "@")) else path for path in files]
    if OUTPUT_AS_REPORT in command:
        for suffix, select in _SELECTIONS.items():
            if any(path.endswith(suffix) for path in paths):
                return select(paths)
    return paths


def one_line(command: str) -> str:
    """Return a script in one line, without the option for a test report."""
    lines = re.sub(r"(\\|(?<=&&)|(?<=\|))\n", " ", without_report(command)).splitlines()
    return "; ".join(" ".join(line.split()) for line in lines if line.strip())
