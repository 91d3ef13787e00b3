"""The words for why a check fails, or gives no verdict. No I/O."""

from collections.abc import Callable, Collection, Sequence

from postroom.checking.evidence.accounts import account_old_tests
from postroom.checking.evidence.comparison import Comparison
from postroom.checking.evidence.tally import Tally, Test
from postroom.checking.findings import Finding
from postroom.core.text import first_lines, some_of

SHOWN_TAIL_LINES = 15
MIN_TELLING_LENGTH = 10
"""A shorter line of a traceback, such as a bracket, could be part of any output."""
MAX_EXPLAINED_FINDINGS = 50
_EXPLAINED_KINDS = (
    "old_failures",
    "new_failures",
    "different_failures",
    "gone_tests",
    "skipped_tests",
    "rest_unobserved",
    "linter_unclear",
    "other_server",
)


def explain_failed_check(comparison: Comparison, findings: Sequence[Finding]) -> str:
    """Name a check's failed tests, and show its output if that may have another reason."""
    result = comparison.head.result
    tally = comparison.head.tally
    sentences = [
        f"{finding.describe()}."
        for finding in findings
        if finding.check in (comparison.check, "") and finding.kind in _EXPLAINED_KINDS
    ]
    parts = [result.reason]
    if tally and (tally.failing or tally.unloaded):
        new_failures = tally.failing - comparison.old_failures
        messages = tally.messages(new_failures or comparison.old_failures, with_unloaded=True)
        parts.append(messages)
        parts += sentences
        parts.append(_describe_earlier_failures(comparison))
        if not result.is_runner_alone and (rest := _list_lines_after(messages, result.command.tail)):
            parts.append("\nThe end of the output:")
            parts += rest
    else:
        parts.append(result.command.tail)
        if comparison.linter and comparison.linter.new:
            parts.append("\nOf these findings, only the following are new, and have to be fixed:")
            diagnostics = [diagnostic.describe() for diagnostic in comparison.linter.new]
            parts += first_lines(diagnostics, limit=MAX_EXPLAINED_FINDINGS)
        if comparison.linter:
            parts += sentences
    parts.append(result.command.refusal)
    return "\n".join(filter(None, parts))


def explain_old_failures(comparison: Comparison, *, base: str, sanitize: Callable[[str], str]) -> str:
    """Say why a check's old failures are not excused, if its tests show the reason. Otherwise return ""."""
    on_head = comparison.head.tally
    on_base = comparison.base_tally
    if not on_head:
        return ""
    if on_head.with_errors:
        names = sanitize(_name_some(on_head, on_head.with_errors))
        return f"code outside the tests fails, such as a fixture, which could hide a new failure of {names}"
    if comparison.has_too_many_failures:
        return f"{len(on_head.failing):,} of {len(on_head.tests):,} tests fail, which suggests a broken environment"
    if on_base and on_base.with_errors:
        names = sanitize(_name_some(on_base, on_base.with_errors))
        return f"on {base}, code outside the tests fails, such as a fixture of {names}, so no old failure is accepted"
    return ""


def explain_shared_state(comparison: Comparison, *, base: str, sanitize: Callable[[str], str]) -> str:
    """Say what suggests that the machine, and not the change, makes a check fail."""
    on_base = comparison.base_tally
    where = ""
    if on_base and on_base.failing:
        where = f", in {sanitize(_name_some(on_base, on_base.failing))}"
    if comparison.has_machine_changed:
        observation = f"{base} has passed before, and now fails in the same way{where}"
    else:
        observation = f"{base} fails in the same way as the new tests{where}"
    return f"{observation}. The suspect is shared state, such as a database or a port"


def _name_some(tally: Tally, tests: Collection[Test]) -> str:
    return some_of(sorted(tally.names(tests)))


def _describe_earlier_failures(comparison: Comparison) -> str:
    """Return the base's messages for the tests that fail differently now, or "" if there are none."""
    tests = [test for test, status in account_old_tests(comparison).items() if status == "fails_differently"]
    if not (tests and comparison.base_tally):
        return ""
    return f"\nThe failure on {comparison.base_name} was:\n{comparison.base_tally.messages(tests)}"


def _list_lines_after(messages: str, output: str) -> list[str]:
    """Return the last lines of a command's output, from where it stops repeating the failed tests' `messages`."""
    shown = tuple(line for line in map(str.strip, messages.splitlines()) if len(line) >= MIN_TELLING_LENGTH)
    rest: list[str] = []
    for line in output.splitlines()[-SHOWN_TAIL_LINES:]:
        if line.rstrip().endswith(shown):  # a runner may put a mark before it, such as pytest's "E"
            rest.clear()
        else:
            rest.append(line)
    return rest
