"""Compare commands by the words that may decide what they check.

Every word counts unless it is known to be harmless, so an option that nobody has thought of is not overlooked.
"""

import re

from postroom.checking.detect.ci.roles import without_calls
from postroom.checking.testing import scripts
from postroom.core.checks import Check

RUNNER_NAMES = {"pytest", "unittest", "discover", "manage.py", "test", "--test", "jest", "vitest", "mocha"}
_LAUNCHER = re.compile(
    r"(python[\d.]*|uvx?|poetry|pdm|pipenv|npm|npx|pnpm|yarn|bunx?|node|corepack|(ba)?sh|env|cross-env|export|exec|run"
    r"|coverage|c8|nyc|time|pipefail)(@.*)?"
)
_HARMLESS_WITH_VALUE = re.compile(
    r"(?<!\S)(-[nvj]|--(parallel|numprocesses|max-?[wW]orkers|verbosity|durations|\w*[tT]imeout))"
    r"[= ]?(\d+%?|auto)(?!\S)"
    r"|(?<!\S)(-[WR]|--(cov(-\w+)*|source|omit|tb|color|dist|junit\S*?|(test-)?reporter\S*?|outputFile\S*?))"
    r"[= ][^\s-]\S*"
)
_HARMLESS = re.compile(
    r"--?|\.|-[vqsxyecomiuBS]+|-[rW]\w+|\S*(\{report\}|\$)\S*"
    r"|--(no-?)?(cov.*|verbose|quiet|silent|colors?|json|ci|run|watch(All)?|parallel|runInBand|forceExit|input|buffer"
    r"|fail-?fast|keepdb|(create|reuse)-db|frozen|locked|sync|active|yes|branch)(=.*)?"
)
_EXCLUSION = re.compile(r"(?<!\S)(--(ignore|exclude|deselect)[\w-]*) ")
_SELECTING_VARIABLE = re.compile(r".*(ADDOPTS|SHARD|SPLIT|SUITE|SKIP|GREP|FILTER|NODE_INDEX|TEST_PATTERN).*")
_HOOKS = re.compile(
    r"conftest\.py|(site|user)customize|\.pth\b|pytest\.ini|\.mocharc|(jest|vitest)\.config|--test-\w+-pattern"
)
"""With these, a setup or a variable can change which tests a command finds."""


def words_of(script: str) -> set[str]:
    """Return a script's programs and arguments, without launchers, assignments and options for reports or speed."""
    script = re.sub(r"""["'\[\],]|\bPYTEST_ADDOPTS=|\{posargs:?""", " ", script)
    script = _EXCLUSION.sub(r"\1=", " ".join(script.split()))
    script = _HARMLESS_WITH_VALUE.sub("", script)
    words = set()
    for word in re.findall(r"[^\s&|;()]+", script):
        word = re.sub(r"^(\./|\S*/\.?bin/)", "", word)
        assignment = re.match(r"(\w+)=", word)
        if assignment and not _SELECTING_VARIABLE.fullmatch(assignment[1]):
            continue
        if not (_LAUNCHER.fullmatch(word) or _HARMLESS.fullmatch(word)):
            words.add(word.rstrip("/}"))
    return words - {""}


def variables_of(script: str, environment: dict[str, str]) -> set[str]:
    """Return the variables that may select a script's tests, as assignments."""
    return {
        f"{name}={value}"
        for name, value in environment.items()
        if (_SELECTING_VARIABLE.fullmatch(name) or re.search(rf"\$\{{?{name}\b", script)) and words_of(value)
    }


def hooks_in(text: str) -> set[str]:
    return {match[0] for match in _HOOKS.finditer(text)}


def hooks_of(checks: list[Check]) -> set[str]:
    texts = [text for check in checks for text in (check.setup, check.prepare, *check.environment.values())]
    return hooks_in("\n".join(texts))


def runner_calls(expanded: str) -> list[str]:
    """Return the calls of test runners in a script with all that it calls, each from the runner's name on."""
    calls = []
    for command in re.split(r"[\n;&|>]", without_calls(expanded).replace("\\\n", " ")):
        if call := scripts.find_test_call(command):
            calls.append(call)
    return calls
