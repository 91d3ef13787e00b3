"""Read the findings in any linter's output, by file and message, so that they can be compared between two trees."""

import re
from typing import NamedTuple

from postroom.checking.testing import scripts
from postroom.checking.testing.paths import Paths
from postroom.core.shell_syntax import is_assignment, program_name, split_words
from postroom.core.text import plain
from postroom.sandbox import output_text

MAX_DIAGNOSTICS = 50_000
_MAX_LINE = 2000
_MAX_SPACES_IN_PATH = 3
_PATH = re.compile(r"""(?<![\w./@+-])(?P<path>[\w./@+\[\]-]*\.\w+)(?P<position>(:\d+)+|\(\d+,\d+\)|"?,? line \d+)?""")
_BELOW_HEADING = re.compile(r"\s+\d+(:\d+)?:?\s+(?P<message>[^\s|│].*)")
"""As ESLint lists a file's findings."""
_EXCERPT = re.compile(r"\s*>?\s*\d*\s*[|│┃]|\s*\d+\s+[+-]")
_REFERENCE_TO_LINE = re.compile(r"(?i)\b(line|ln)s? \d+|(?<=\w):\d+(:\d+)?\b")
_COMPLAINT = re.compile(r"(?i)error|fail|exception|fatal|not found|not shown|[✖✗×]")  # noqa: RUF001
_ABOUT_LAYOUT = re.compile(r"(?i)reformat|unformatted|not (\w+ )?formatted|^diff in")
"""A formatter may give a position, but reports all mistakes of a file or passage as one."""
_TOTAL = re.compile(r"(?i)\b(\d{1,9}) (?:error|problem|issue)")
_ECHOED_SCRIPT = re.compile(r"(?m)^[>$] (?!\S+@|\s*\d)(.+)")
"""A package manager prints each script that it runs, after the package's name and version."""
_MAKE_HAS_STOPPED = re.compile(r"(?m)^g?make(\[\d+\])?: \*\*\* ")
_PLAIN_COMMAND = re.compile(r"(?m)^[a-z./][\w./ =,*-]{0,200}$")
"""Make prints each command that it runs, without any mark."""
_ONE_SCRIPT = re.compile(r"(npm|pnpm|yarn|bun)( run)? \w[\w:.-]*")
_EARLIER_SCRIPT = re.compile(r"(?m)^> (\S+@\S* )?pre(?!ttier)")
_LAUNCHER = re.compile(r"-.*|uvx?|poetry|pdm|pipenv|python[\d.]*|npx|bunx|cargo|go")
_RUNS_PROGRAM = re.compile(r"\b((uv|poetry|pipenv) run|(npm|pnpm|yarn) exec)\b")


class Diagnostic(NamedTuple):
    """One finding of a linter, without its position."""

    file: str
    """Empty for a line that complains about something else, or sums up."""
    message: str
    is_vague: bool = False
    """Whether it may stand for any number of mistakes in its file, as `would reformat` does."""
    total: int = 0
    """The number of findings in a line that sums up. A linter may list only the first ones."""

    def describe(self) -> str:
        return ": ".join(filter(None, [self.file, self.message]))


def is_linter(command: str, output: str) -> bool:
    """Return whether a command, or a script that it was seen to start, names a linter, and none names a test runner."""
    output = plain(output)
    started = _ECHOED_SCRIPT.findall(output)
    if _MAKE_HAS_STOPPED.search(output):
        started += [line for line in _PLAIN_COMMAND.findall(output) if is_one_linter(line) or scripts.runs_tests(line)]
    return scripts.only_lints("\n".join([command, *started]))


def read_diagnostics(output: str, paths: Paths) -> list[Diagnostic] | None:
    """Return what a failed linter has printed, or None if that names no tracked file, or too many findings."""
    diagnostics = []
    heading = ""
    previous = ""
    for line in paths.relative(plain(output)).splitlines():
        line = line[:_MAX_LINE]
        if not line.strip() or _EXCERPT.match(line):
            continue
        file, rest, has_position = _split_at_file(line, paths)
        if heading and (listed := _BELOW_HEADING.match(line)):
            diagnostics.append(_as_finding(heading, listed["message"], has_position=True))
        elif file and re.search(r"[^\W\d]", rest):
            diagnostics.append(_as_finding(file, rest, has_position=has_position))
        elif file and has_position:  # as Ruff and rustc print it: the message, and the position below
            if diagnostics[-1:] == [_as_complaint(previous)]:
                diagnostics.pop()
            diagnostics.append(_as_finding(file, previous, has_position=True))
        elif file:
            heading = file
            diagnostics.append(_as_finding(file, "", has_position=False))
        elif _COMPLAINT.search(line):
            diagnostics.append(_as_complaint(line))
        previous = line
        if len(diagnostics) > MAX_DIAGNOSTICS:
            return None
    described = {diagnostic.file for diagnostic in diagnostics if diagnostic.message}
    diagnostics = [diagnostic for diagnostic in diagnostics if diagnostic.message or diagnostic.file not in described]
    return diagnostics if any(diagnostic.file for diagnostic in diagnostics) else None


def runs_alone(command: str, output: str) -> bool:
    """Return whether a command is one linter, or a package's script that was seen to be nothing else."""
    echoed = _ECHOED_SCRIPT.findall(plain(output))
    if len(echoed) > 1 and echoed[0] in command.split():  # the heading of a package without a version
        del echoed[0]
    if _ONE_SCRIPT.fullmatch(command.strip()) and len(echoed) == 1 and not _EARLIER_SCRIPT.search(output):
        return is_one_linter(echoed[0])
    return is_one_linter(command)


def is_one_linter(command: str) -> bool:
    """Return whether a command starts a linter itself, so that no later step can have been left out."""
    command = re.sub(r"^(export \S+ && )+", "", command)
    for word in split_words(_RUNS_PROGRAM.sub("", command)):
        program = program_name(word)
        if not (is_assignment(word) or _LAUNCHER.fullmatch(program)):
            is_script = bool(re.search(r"\.(sh|py)$|^(\./)?(scripts?|bin|tools)/|^\./[^/]*$", word))
            return scripts.only_lints(program) and not is_script
    return False


def _split_at_file(line: str, paths: Paths) -> tuple[str, str, bool]:
    """Return the first tracked file that a line names, the rest of the line, and whether it has a position."""
    for match in _PATH.finditer(line):
        earlier_words = [word.start() for word in re.finditer(r"\S+", line[: match.start()])]
        for name_start in [*earlier_words[-_MAX_SPACES_IN_PATH:], match.start()]:
            if file := paths.find_tracked(line[name_start : match.end("path")]):
                return file, f"{line[:name_start]} {line[match.end() :]}", bool(match["position"])
    return "", line, False


def _normalize(message: str) -> str:
    message = _REFERENCE_TO_LINE.sub("", message)
    return output_text.name(" ".join(message.split()).strip(" :-━"))


def _as_finding(file: str, message: str, *, has_position: bool) -> Diagnostic:
    message = _normalize(message)
    return Diagnostic(file, message, is_vague=not has_position or bool(_ABOUT_LAYOUT.search(message)))


def _as_complaint(line: str) -> Diagnostic:
    """Keep what changes with the number of findings out of the message, as in `Found 2 errors`."""
    message = _normalize(re.sub(r"[\d.]+|(?<=\w)s\b", "", line))
    total = _TOTAL.search(line)
    return Diagnostic("", message, total=int(total[1]) if total else 0)
