"""The plan and the report as tables. The commits are real, and the results of the checks are made up."""

import random
from dataclasses import replace
from functools import cache

import pytest

from checking.coverage.project import Shop
from postroom.checking.change.assessment import Assessment
from postroom.checking.change.decide import next_run
from postroom.checking.evidence.changes import Changes
from postroom.checking.evidence.diff_findings import DiffReading
from postroom.checking.evidence.facts import ChangeToCheck, Facts
from postroom.checking.evidence.observations import Observations
from postroom.checking.execution.repeats import choose_repeat
from postroom.checking.execution.runs import FinishedRun, Run, Tree
from postroom.checking.findings import Base
from postroom.checking.model import CheckResult, Measurement, Verification
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.testing.model import Case, SuiteReport
from postroom.git.repository import Git
from postroom.sandbox.model import CommandResult

RECIPE = Recipe.of(Project(check="pytest"))
BASE = {
    "cart.py": "old",
    "test_cart.py": "def test_a(): True\ndef test_b(): True\n",
    "test_tax.py": "".join(f"def test_{number}(): True\n" for number in range(30)),
}
"""A test's body is its outcome. It can use `fixed`, `whole_file` and `whole_suite`."""
FIX = {"cart.py": "new"}


def adding(body, file="test_cart.py"):
    return {file: f"{BASE.get(file, '')}def test_new(): {body}\n"}


CHANGES = {
    "no test": FIX,
    "only a test": adding("True"),
    "a new test": FIX | adding("fixed"),
    "a new file": FIX | adding("fixed", "test_new.py"),
    "a needless test": FIX | adding("True"),
    "a new name": FIX | adding("fixed or 'ImportError: fee'"),
    "an edited test": FIX | {"test_cart.py": "def test_a(): True and fixed\ndef test_b(): True\n"},
    "a removed test": FIX | {"test_cart.py": "def test_a(): True\n"},
    "a failing test": FIX | adding("False"),
    "a long file": FIX | adding("fixed", "test_tax.py"),
    "a test that needs its file": FIX | adding("whole_file", "test_tax.py"),
    "a test that needs the suite": FIX | adding("whole_suite"),
    "a new test tool": FIX | adding("True") | {"requirements.txt": "pytest-asyncio"},
}


@pytest.fixture(scope="module")
def facts_of(tmp_path_factory):
    shop = Shop(tmp_path_factory.mktemp("plan"))
    base = shop.commit(BASE)

    @cache
    def read(name):
        shop.git("reset", "-q", "--hard", base)
        commit = shop.commit(CHANGES[name])
        changes = Changes.read(Git(shop.root), base, commit, RECIPE)
        return Facts(
            change=ChangeToCheck(commit, Base(base, "main")),
            recipe=RECIPE,
            head=Verification({}),
            changes=changes,
            diff=DiffReading(changes, RECIPE),
            has_fix=changes.has_fix(),
        )

    return read


def result_of(cases, *, code=0, is_partial=False, **fields):
    code = code or int(any(case.outcome == "failed" for case in cases))
    command = CommandResult(code, f"exit code {code}" if code else None, "")
    report = SuiteReport(cases, [], is_partial)
    return CheckResult(step="check", script="pytest", command=command, report=report, is_watched=True, **fields)


def simulate(run, change):
    files = BASE if run.tree in (Tree.BASE, Tree.SAMPLE, Tree.OLD_TESTS) else BASE | change
    is_fixed = "cart.py" in change and run.tree in (Tree.CHANGE, Tree.AGAIN, Tree.OLD_TESTS, Tree.CONTROL)
    sample = run.samples.get("pytest")
    is_whole = sample is None and not run.only["pytest"]
    cases = []
    listed = {}
    for file in [file for file in files if file.startswith("test_")]:
        functions = (sample or {}).get(file)
        for line in files[file].splitlines():
            name, _, body = line.removeprefix("def ").partition("(): ")
            if is_whole or (file in run.only["pytest"] and (not functions or name in functions)):
                value = eval(body, {"fixed": is_fixed, "whole_file": not functions, "whole_suite": is_whole})
                cases.append(Case(file, name, "", "passed" if value is True else "failed", str(value)))
            elif sample is not None:
                listed.setdefault(file, []).append(name)
    return result_of(cases, listed=listed)


def follow_plan(facts, change, *, wants_evidence=True, spoil=lambda index, result: result):
    head = spoil(0, simulate(Run(Tree.CHANGE, {"pytest": ()}), change))
    seen = Observations(replace(facts, head=Verification({"pytest": head}, is_clean=True)))
    while run := next_run(seen, wants_evidence=wants_evidence):
        seen = seen.after(FinishedRun(run, {"pytest": spoil(len(seen.history) + 1, simulate(run, change))}))
    return seen


def trees_of(seen):
    return " ".join(finished.run.tree.name for finished in seen.history)


@pytest.mark.parametrize(
    ("name", "trees", "finding"),
    [
        ("no test", "SAMPLE", "no_tests"),
        ("only a test", "SAMPLE", "new_tests_pass"),
        ("a new test", "WITHOUT_FIX CONTROL", "fails_without_fix"),
        ("a new file", "WITHOUT_FIX CONTROL", "fails_without_fix"),
        ("a needless test", "WITHOUT_FIX", "passes_without_fix"),
        ("a new name", "WITHOUT_FIX", "unloaded_without_fix"),
        ("an edited test", "OLD_TESTS WITHOUT_FIX CONTROL SAMPLE", "fails_without_fix"),
        ("a removed test", "OLD_TESTS WITHOUT_FIX SAMPLE", "gone_tests"),
        ("a failing test", "BASE AGAIN", "check_fails"),
        ("a long file", "WITHOUT_FIX CONTROL", "fails_without_fix"),
        ("a test that needs its file", "WITHOUT_FIX CONTROL WITHOUT_FIX", "passes_without_fix"),
        ("a test that needs the suite", "WITHOUT_FIX CONTROL", "new_tests_unobserved"),
        ("a new test tool", "WITHOUT_FIX SAMPLE", "new_tests_unobserved"),
    ],
)
def test_what_runs_after_the_change(facts_of, name, trees, finding):
    seen = follow_plan(facts_of(name), CHANGES[name])
    kinds = [finding.kind for finding in Assessment(seen).report().findings]
    assert trees_of(seen) == trees
    assert finding in kinds
    assert "run_unexplained" not in kinds


def test_a_test_that_hangs_without_the_fix_is_named(facts_of):
    command = CommandResult(124, "it took longer than 66 s", "", was_cut_off=True)
    cut_off = CheckResult(step="check", script="pytest", command=command)

    def hang_without_fix(index, result):
        return cut_off if index == 1 else result

    seen = follow_plan(facts_of("a new test"), CHANGES["a new test"], spoil=hang_without_fix)
    report = Assessment(seen).report().to_text()
    assert "It is not known whether test_new fails without the fix: it took longer than 66 s" in report


def test_the_verdict_on_a_pass_needs_no_other_run(facts_of):
    assert not follow_plan(facts_of("a new test"), CHANGES["a new test"], wants_evidence=False).history


def test_a_failure_that_is_gone_after_the_base_is_flaky(facts_of):
    def fail_at_first(index, result):
        cases = result.report.cases
        return result_of([cases[0]._replace(outcome="failed"), *cases[1:]]) if index == 0 else result

    seen = follow_plan(facts_of("no test"), CHANGES["no test"], spoil=fail_at_first)
    report = Assessment(seen).report()
    assert trees_of(seen) == "BASE AGAIN AGAIN"
    assert report.outcome == "passed"
    assert "test_a is flaky" in report.to_text()


@pytest.mark.parametrize(("is_repeated", "trees"), [(True, "BASE"), (False, "BASE AGAIN")])
def test_a_failure_in_a_sandbox_is_seen_twice_and_no_more(facts_of, is_repeated, trees):
    def mark(index, result):
        return replace(result, is_repeated=is_repeated)

    facts = replace(facts_of("a failing test"), is_kept_apart=True)
    assert trees_of(follow_plan(facts, CHANGES["a failing test"], spoil=mark)) == trees


@pytest.mark.parametrize("stored_on_base", [[], ["pytest"]])
def test_of_a_long_file_only_the_new_test_runs_again(facts_of, stored_on_base):
    seen = follow_plan(replace(facts_of("a long file"), stored_on_base=stored_on_base), CHANGES["a long file"])
    samples = [finished.run.samples for finished in seen.history if finished.run.tree is not Tree.BASE]
    assert samples == [{"pytest": {"test_tax.py": ["test_new"]}}] * 2
    assert "to see whether the new tests need the fix: exit code 1" in Assessment(seen).report().to_text(verbose=True)


@pytest.mark.parametrize(
    ("fields", "on_change", "on_base"),
    [
        ({}, "FAILING_FILES", "FAILING_FILES"),
        ({"is_repeated": True}, "NOTHING", "NOTHING"),
        ({"is_doubtful": True}, "WHOLE_CHECK", "WHOLE_CHECK"),
        ({"is_watched": False}, "NOTHING", "WHOLE_CHECK"),
        ({"report": None}, "NOTHING", "WHOLE_CHECK"),
        ({"report": None, "diagnostics": ["unused import"]}, "NOTHING", "NOTHING"),
        ({"report": None, "coverage": Measurement(problem="it is missing")}, "WHOLE_CHECK", "WHOLE_CHECK"),
    ],
)
def test_what_is_repeated_after_a_failure(fields, on_change, on_base):
    result = replace(result_of([Case("test_cart.py", "test_a", "", "failed")]), **fields)
    assert choose_repeat(result).name == on_change
    assert choose_repeat(result, is_reference=True).name == on_base


def spoiled(result, generator):
    """Return a result that has ended early, or in which a further test fails."""
    cases = list(result.report.cases)
    passed = [index for index, case in enumerate(cases) if case.outcome == "passed"]
    match generator.choice(["failure", "early end", "crash", "unloaded", "cut record", "setup"]):
        case "failure" if passed:
            index = generator.choice(passed)
            cases[index] = cases[index]._replace(outcome="failed", message="assert 0")
            return result_of(cases, listed=result.listed)
        case "early end":
            return result_of(cases[: generator.randint(0, len(cases))], is_partial=True, listed=result.listed)
        case "unloaded":
            unloaded = Case("test_cart.py", "test_cart.py", "", "error", "SyntaxError")
            return replace(result_of([], code=2), report=SuiteReport([], [unloaded], False))
        case "cut record":
            return replace(result_of([]), report=None, is_watched=False, report_problem="a record is cut off")
        case "setup":
            return replace(result_of([], code=1), step="setup", report=None, is_watched=False)
    return replace(result_of([], code=139), report=None, is_watched=False)


NAMES_THE_RUN = {
    Tree.WITHOUT_FIX: {"fails_without_fix", "unloaded_without_fix", "new_tests_unobserved"},
    Tree.CONTROL: {"new_tests_unobserved"},
    Tree.BASE: {"base_fails", "base_unobserved"},
}


@pytest.mark.parametrize("seed", range(3))
def test_no_run_fails_or_ends_early_without_a_word(facts_of, seed):
    generator = random.Random(seed)
    for _ in range(100):
        name = generator.choice(list(CHANGES))
        facts = replace(facts_of(name), stored_on_base=generator.choice([[], [], ["pytest"]]))
        trees = [Tree.CHANGE, *(finished.run.tree for finished in follow_plan(facts, CHANGES[name]).history)]
        victim = generator.randrange(len(trees))

        def spoil(index, result, victim=victim):
            return spoiled(result, generator) if index == victim else result

        seen = follow_plan(facts, CHANGES[name], spoil=spoil)
        report = Assessment(seen).report()
        later = [finished.run.tree for finished in seen.history[victim:]]
        replacement = Tree.BASE if trees[victim] is Tree.SAMPLE else trees[victim]
        is_named = any(finding.kind in NAMES_THE_RUN.get(trees[victim], ()) for finding in report.findings)
        story = f"{name}: {trees[victim]}\n{report.to_text(verbose=True)}"
        assert report.has_warnings or not report.has_passed or is_named or replacement in later, story
