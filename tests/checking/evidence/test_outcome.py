"""The rule for a change's outcome, as tables.

A result is an exit code, or a report such as "a b! c~ d-": passed, a failed assertion, a database's error, skipped.
`…` is an early stop, `|` an exit code of 0 in spite of failures, and `&` a failure in the rest of the command.
"""

from dataclasses import replace

import pytest

from postroom.checking.evidence.comparison import Comparison, TreeResult
from postroom.checking.evidence.judgement import judge
from postroom.checking.evidence.tally import Tally
from postroom.checking.execution.hidden_failures import reveal
from postroom.checking.execution.history import Passes
from postroom.checking.findings import Finding, fails_check
from postroom.checking.model import CheckResult
from postroom.checking.testing.model import Case, SuiteReport
from postroom.sandbox.model import CommandResult

FILE = "test_cart.py"
CASES = {
    "": ("passed", ""),
    "-": ("skipped", ""),
    "!": ("failed", "assert 1 == 2"),
    "~": ("failed", "IntegrityError: NOT NULL constraint failed"),
}


def exited(code):
    command = CommandResult(code, f"exit code {code}" if code else None, "")
    return CheckResult(step="check", script="test", command=command)


def result_of(text):
    if isinstance(text, int):
        return exited(text)
    if text == "linter":
        return replace(exited(0), is_linter=True)
    if text == "cut off":
        return replace(exited(0), report_problem="a record is cut off")
    cases = []
    for word in filter(str.islower, text.split()):
        parameters = " (run 2)" if any(case.function == word[0] for case in cases) else ""
        cases.append(Case(FILE, word[0], parameters, *CASES[word[1:]]))
    has_failed = any(case.outcome == "failed" for case in cases)
    result = exited(int("&" in text or (has_failed and "|" not in text)))
    report = SuiteReport(cases, [], is_partial="…" in text)
    return replace(result, report=report, is_watched=True, is_runner_alone=has_failed and "&" not in text)


def tree_of(text):
    [result] = reveal({"test": result_of(text)}).values()
    return TreeResult(result, Tally(result.report, {}) if result.report else None)


def compare(base, head, **fields):
    return Comparison(check="test", base=tree_of(base), head=tree_of(head), changed=[FILE], **fields)


def outcome_of(*comparisons):
    judgement = judge(comparisons)
    return f"{judgement.outcome}: {judgement.cause}" if judgement.cause else judgement.outcome


@pytest.mark.parametrize(
    ("base", "head", "expected"),
    [
        ("a", "a b", "passed"),
        (0, 0, "passed"),
        ("linter", "linter", "passed"),
        ("a", "a! a |", "passed"),  # as with `pytest || pytest --lf`
        ("a b!", "a b!", "old_failures"),
        ("a b! |", "a b! |", "old_failures"),
        ("a b! c", "a b!", "old_failures"),  # a removed test gets its warning, as it does beside a pass
        ("a", "a!", "failed"),
        ("a", "a! |", "failed"),
        ("a", "a! a! |", "failed"),
        ("a b! |", "a b! c! |", "failed"),
        ("a b~", "a~ b~", "failed"),
        ("a b!", "a b! &", "failed"),
        ("a b!", 1, "failed"),
        ("&", "a!", "failed"),  # the first test of a new project
        (0, 1, "failed"),
        (0, 127, "failed"),
        ("a", "", "no_verdict: change"),
        ("a", "a-", "no_verdict: change"),
        ("a b", "a …", "no_verdict: change"),
        ("a b!", "cut off", "no_verdict: change"),
        (127, 127, "no_verdict: missing_program"),
        (126, 126, "no_verdict: missing_program"),
        ("a b~", "a b~ c~", "no_verdict: shared_state"),
        ("", "", "no_verdict: other"),
        ("&", "&", "no_verdict: other"),
        ("cut off", "cut off", "no_verdict: other"),
        (1, 1, "no_verdict: other"),
        ("a b! &", "a b! &", "no_verdict: other"),
        ("a! |", "a! |", "no_verdict: other"),
    ],
)
def test_the_outcome_of_one_check(base, head, expected):
    assert outcome_of(compare(base, head)) == expected


@pytest.mark.parametrize(
    ("base", "head", "expected"),
    [
        ("a b!", "a b!", "no_verdict: shared_state"),
        ("a b!", "a b! c!", "no_verdict: shared_state"),
        (1, 1, "no_verdict: shared_state"),
        (127, 127, "no_verdict: missing_program"),
        ("a b~", "a! b~", "failed"),
        ("a b!", "a b", "passed"),
    ],
)
def test_what_has_passed_on_the_base_is_no_old_failure(base, head, expected):
    passes = Passes(has_verdict=True, has_passed=True, tests={(FILE, "a"), (FILE, "b")})
    assert outcome_of(compare(base, head, passed_before=passes)) == expected


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        (("a", "a"), ("", ""), "passed"),
        ((0, 0), ("", ""), "passed"),
        (("a b!", "a b!"), ("a", "a"), "old_failures"),
        (("a", "a!"), (1, 1), "failed"),
        (("a", "a"), ("a", ""), "no_verdict: change"),
        ((1, 1), ("a", ""), "no_verdict: change"),
        (("linter", "linter"), ("", ""), "no_verdict: other"),
        (("a", "a"), ("cut off", "cut off"), "no_verdict: other"),
    ],
)
def test_the_outcome_of_two_checks(first, second, expected):
    assert outcome_of(compare(*first), compare(*second)) == expected


@pytest.mark.parametrize(
    ("exit_code", "kinds", "fails"),
    [
        (None, [], False),
        (0, [], False),
        (1, [], True),
        (0, ["check_passes", "ignored_failures"], False),
        (0, ["check_fails", "ignored_failures"], True),
        (0, ["check_passes", "no_verdict"], True),
        (1, ["check_excused"], False),
        (1, ["check_excused", "check_fails"], True),
    ],
)
def test_the_stored_outcome_of_a_run(exit_code, kinds, fails):
    assert fails_check(exit_code, [Finding(kind) for kind in kinds]) is fails
