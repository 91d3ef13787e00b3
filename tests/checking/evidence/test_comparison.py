"""From test reports to findings, as tables. A report is written as "a b! c? d-": passed, failed, error, skipped."""

import random
import re
from dataclasses import replace

import pytest

from postroom.checking.evidence.accounts import account_new_tests, account_old_tests
from postroom.checking.evidence.check_findings import CheckFindings
from postroom.checking.evidence.comparison import Comparison, TreeResult
from postroom.checking.evidence.declarations import Declarations
from postroom.checking.evidence.tally import Tally
from postroom.checking.model import CheckResult
from postroom.checking.testing.model import Case, SuiteReport
from postroom.sandbox.model import CommandResult

OUTCOMES = {"": "passed", "!": "failed", "?": "error", "-": "skipped"}


def seen(text, *, is_alone=True):
    """`FILE:` begins a test outside `new.py`, `…` is an early stop, and `FILE#` cannot be loaded. Or an exit code."""
    if isinstance(text, int):
        return TreeResult(CheckResult(step="check", script="", command=CommandResult(text, "failed" * text, "")), None)
    found = [re.fullmatch(r"(?:(\w*):)?(\w+)(\[\w+\])?([!?-]?)", each) for each in text.split()]
    cases = [
        Case({None: "new.py", "": ""}.get(each[1], each[1]), each[2], each[3] or "", OUTCOMES[each[4]])
        for each in filter(None, found)
    ]
    unloaded = [Case(each[:-1], "", "", "error") for each in text.split() if each.endswith("#")]
    report, code = SuiteReport(cases, unloaded, "…" in text), int(bool(re.search("[!?#]", text)))
    command = CommandResult(code, "failed" * code, "")
    result = CheckResult(step="check", script="", command=command, report=report, is_runner_alone=is_alone)
    return TreeResult(result, Tally(report, {}))


def compare(base, head, **more):
    return Comparison(check="c", base=seen(base), head=seen(head, **more), changed=["new.py"])


def brief(findings):
    words = [[each.kind, *each.tests] for each in findings if each.kind not in ("base_passes", "base_fails")]
    return ", ".join(map(" ".join, words))


@pytest.mark.parametrize(
    ("base", "head", "expected"),
    [
        ("a", "a b", "check_passes"),
        ("a", "", "check_passes, no_test_ran, gone_tests a"),
        ("a b", "a b-", "check_passes, skipped_tests b"),
        ("a b[1] b[2]", "a b[1]", "check_passes, gone_tests b"),
        ("a[x1] old:b", "a[x2] b", "check_passes"),  # a random parameter, and a move
        ("old:id1", "old:id2", "check_passes"),  # a random name in an unchanged file
        ("old:a old:b", "old:a", "check_passes, gone_tests b"),
        ("a old:b!", "a old:b", "check_passes, mended_tests b"),
        ("a b!", "a b", "check_passes"),  # the test itself may have been changed
        ("a b!", "a b! c", "check_excused, old_failures b"),
        ("a b[1]! b[2]", "a b[1]! b[2]", "check_excused, old_failures b"),
        ("a b[1]! b[2]", "a b[1] b[2]!", "check_fails b, different_failures b"),
        ("a b!", "a b-", "check_passes, dropped_failures b"),
        ("a b!", "a", "check_passes, dropped_failures b"),
        ("a :b! :b", "a :b :b!", "check_fails b"),
        ("a :b :b! :b", "a :b :b! :b", "check_excused, old_failures b"),  # the rows of a table with one title
        ("a :b! :b", "a :b! :b :b", "check_fails b"),  # a new row may have taken its place
        ("zero old:b!", "zero! old:b", "check_fails zero, new_failures zero, mended_tests b"),
        ("a b!", "a b! c!", "check_fails b c, new_failures c, old_failures b"),
        ("a c b!", "a c- b!", "check_excused, old_failures b, skipped_tests c"),
        ("b!", "b!", "check_fails b, old_failures b"),  # nothing passes
        ("a b?", "a b?", "check_fails b, old_failures b"),
        ("a b! x.py#", "a b! x.py#", "check_fails b x.py, old_failures b x.py"),
        ("a!", "a! b!", "check_fails a b, old_failures a"),
        ("a b!", "x.py#", "check_fails x.py, new_failures x.py"),
        ("a b! …", "a b! …", "check_fails b, old_failures b"),
        ("a b! …", "a c! …", "check_fails c"),  # c may fail on the base too
        ("a b c", "a! …", "check_fails a"),
        (1, "a b!", "check_fails b"),
    ],
)
def test_a_failure_is_old_or_new_by_its_result_on_the_base(base, head, expected):
    assert brief(CheckFindings(compare(base, head)).verdict()) == expected


def test_old_failures_are_not_excused_if_more_than_the_test_runner_may_have_failed():
    assert not compare("a b!", "a b!", is_alone=False).is_excused


@pytest.mark.parametrize(
    ("base", "head", "mixed", "alone", "expected"),
    [
        ("a", "a b c", "a b! c", None, "fails_without_fix b, passes_either_way c"),
        ("a", "a b c-", "a b! c-", None, "fails_without_fix b, new_tests_skipped c"),
        ("a", "a b c-", "a b c-", None, "passes_either_way b, new_tests_skipped c"),
        ("a[1]", "a[1] a[2]-", "a[1] a[2]-", None, "new_tests_skipped a"),
        ("a[1]", "a[1] a[2]", "a[1] a[2]", None, "passes_without_fix a"),
        ("a", "a", "a", None, "passes_either_way"),
        ("a", "a b", "a! b!", "a b", "fails_without_fix a b"),
        ("a", "a b", "a b!", "a b!", "new_tests_unobserved b"),
        ("a", "a b", "a b", None, "passes_without_fix b"),
        ("a", "a b", "new.py#", None, "unloaded_without_fix b"),
        ("a", "a b", "a b?", None, "unloaded_without_fix b"),
        ("a", "a b", "a! …", None, "fails_without_fix a, new_tests_unobserved b"),
        ("a", "a :b :b", "a :b :b!", None, "fails_without_fix b"),
        ("a", "a :b :b-", "a :b :b!", None, "new_tests_unobserved b"),
        ("a old:x!", "a b old:x!", "a b old:x!", None, "passes_without_fix b"),
        ("a", "a b", 1, None, "new_tests_unobserved b"),
        (0, 0, 0, None, "passes_without_fix"),
        (1, 0, 1, None, "new_tests_unobserved"),
    ],
)
def test_the_new_tests_without_the_fix(base, head, mixed, alone, expected):
    comparison = replace(compare(base, head), without_fix=seen(mixed), alone=alone and seen(alone))
    findings = CheckFindings(comparison).new_tests(["new.py"])
    assert brief(findings) == expected
    assert any(finding.level == "good" for finding in findings) == expected.startswith("fails_without_fix ")


@pytest.mark.parametrize(
    ("base", "head", "mixed", "expected"),
    [
        ("a", "a", "a", ""),
        ("a", "a", "a!", "old_tests_fail a"),
        ("a a", "a a", "a a!", "old_tests_fail a"),
        ("a[1] a[2]!", "a[1] a[2]!", "a[1]! a[2]!", "old_tests_still_fail a"),
        ("a b!", "a b", "a b!", "old_tests_still_fail b"),
        ("a b!", "a b!", "a b!", ""),
        (0, 0, 0, "old_tests_pass"),
        (0, 0, 1, "old_tests_fail"),
        (1, 0, 1, "old_tests_still_fail"),
    ],
)
def test_the_old_tests_on_the_change(base, head, mixed, expected):
    comparison = replace(compare(base, head), with_old_tests=seen(mixed))
    assert brief(CheckFindings(comparison).previous_versions(["new.py"])) == expected


@pytest.mark.parametrize(
    ("base", "head", "is_inconclusive"),
    [
        (1, 1, True),
        (0, 1, False),
        ("a!", "a! b!", True),
        ("x.py#", "a x.py# y.py#", True),
        ("a b! c! d! e!", "a b! c! d! e! f!", True),
        ("a b! c! d! e!", "a! b! c! d! e!", False),
        ("a b!", "a b! c!", False),
        ("a x.py#", "x.py# new.py#", False),
    ],
)
def test_a_failure_says_nothing_if_the_base_is_as_broken(base, head, is_inconclusive):
    assert compare(base, head).is_inconclusive is is_inconclusive


def test_much_of_a_suite_is_not_excused_as_in_ci():
    many = "a b! c! d! e!"
    assert compare(many, many).is_excused
    assert not replace(compare(many, many), excuses_many=False).is_excused
    assert replace(compare("a b!", "a b!"), excuses_many=False).is_excused


@pytest.mark.parametrize("seed", range(3))
def test_the_accounts_add_up_to_the_reports(seed):
    rng = random.Random(seed)
    for _ in range(300):
        runs = [
            {name: rng.choice(["", "", "", "!", "?", "-"]) for name in rng.sample("abcdefg", rng.randint(1, 6))}
            for _ in range(4)
        ]
        base, head, unfixed, old_tests = runs
        results = [seen(" ".join(name + mark for name, mark in run.items())) for run in runs]
        trees = dict(zip(["base", "head", "without_fix", "with_old_tests"], results, strict=True))
        comparison = Comparison(check="c", changed=["new.py"], **trees)
        new = {test.function: status for test, status in account_new_tests(comparison).items()}
        old = {test.function: status for test, status in account_old_tests(comparison).items()}
        assert old.keys() == base.keys()
        assert head.keys() - base.keys() <= new.keys() <= head.keys()

        of_check = CheckFindings(comparison)
        findings = [*of_check.verdict(), *of_check.new_tests(["new.py"]), *of_check.previous_versions(["new.py"])]
        named = {name for finding in findings for name in finding.tests}
        assert new.keys() <= named
        for name, status in new.items():
            assert (status == "fails_without_fix") == (head[name] == "" and unfixed.get(name) == "!")
            assert (status == "passes_either_way") == (head[name] == "" and unfixed.get(name) == "")
        for name, status in old.items():
            if base[name] == "":
                holds = head.get(name) == "" and old_tests.get(name) not in ("!", "?")
                assert (status == "as_on_base") == holds
                assert holds or name in named


def test_a_removed_case_gets_one_warning():
    comparison = compare("a[1] a[2]", "a[1]")
    assert (
        CheckFindings(comparison).verdict()[-1].describe() == "a passed on the base with more cases than now (1 more)"
    )
    of_check = CheckFindings(replace(comparison, with_old_tests=seen("a[1] a[2]!")))
    assert brief(of_check.verdict() + of_check.previous_versions(["new.py"])) == "check_passes, old_tests_fail a"


def test_old_failures_do_not_excuse_a_runner_that_was_killed_after_its_report():
    comparison = compare("a b!", "a b!")
    assert comparison.is_excused
    killed = replace(comparison.head.result, command=CommandResult(137, "killed", ""))
    assert not replace(comparison, head=replace(comparison.head, result=killed)).is_excused


@pytest.mark.parametrize(("base", "kind"), [("test_a test_b-", "still_skipped"), ("test_a", "new_tests_skipped")])
def test_an_edited_test_that_was_skipped_before_is_only_noted(base, kind):
    old = Declarations({"new.py": "def test_b(): pass"})
    comparison = replace(compare(base, "test_a test_b-"), old_declarations=old)
    assert brief(CheckFindings(comparison).new_tests(["new.py"])) == f"{kind} test_b"
