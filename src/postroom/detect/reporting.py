"""Give checks a test report and an `only` command for single files, and see that they work."""

import re
from dataclasses import replace

from postroom.core.checks import REPORT, Check
from postroom.detect.ci.roles import examine
from postroom.detect.parts import folder_of
from postroom.detect.proof.base import has_failed, tally_of
from postroom.detect.proof.prover import Prover
from postroom.detect.steps import TrialSteps
from postroom.verify.model import CheckResult
from postroom.verify.recipe import Recipe, covers, is_test
from postroom.verify.testing.commands import with_report


def add_reports(prover: Prover, recipe: Recipe, *, only: str = "") -> Recipe:
    """Run all checks or `only` one on the base, and return them with the additions that work."""
    plain_checks = [check for check in recipe.checks if only in ("", check.name)]
    proposals = [propose(prover.steps, check) for check in plain_checks]
    for proposal in proposals:
        recipe = recipe.with_check(proposal)
    results = prover.base.run(recipe, only=only).results
    for plain, proposal in zip(plain_checks, proposals, strict=True):
        result = results[plain.name]
        if proposal == plain or result.step != "check" or result.command.was_cut_off:
            continue
        if _is_better_plain(prover, recipe.with_check(plain), proposal, result):
            recipe = recipe.with_check(plain)
        elif not plain.only and _find_fault_in_only(prover, recipe, proposal, result):
            recipe = recipe.with_check(replace(proposal, only=""))
    return recipe


def find_faults_in_only(prover: Prover, recipe: Recipe) -> list[str]:
    """Name each `only` that does not work."""
    faults = []
    for check in recipe.checks:
        if fault := _find_fault_in_only(prover, recipe, check, prover.base.run(recipe).results[check.name]):
            faults.append(f"`only` does not work for `{check.name}`: {fault}")
    return faults


def propose(steps: TrialSteps, check: Check) -> Check:
    """Return a check with the additions, untried."""
    folder = folder_of(steps.root, check.directory)
    is_from_file = steps.project.check is not None and "check" not in steps.request.commands
    if REPORT.search(check.command) or is_from_file or not steps.request.adds_report or not folder.exists():
        return check
    command, only = with_report(check.command, folder.path)
    calls = re.findall(r"\bpytest\b(?![.-])", examine(check.command, folder).text)
    if command == check.command and len(calls) == 1 and not re.search(r"&&|[;|(]|pytest", command):  # in a shell script
        command = f'PYTEST_ADDOPTS="$PYTEST_ADDOPTS --junitxml={{report}}" {command}'
    return replace(check, command=command, only=check.only or only)


def _is_better_plain(prover: Prover, plain: Recipe, proposal: Check, result: CheckResult) -> bool:
    """Return whether the option for a report gives none, or makes the check fail."""
    report = result.report
    if result.has_passed:
        return not report or (report.is_partial and not report.cases)
    may_disturb = (
        not report or "--test-reporter" in proposal.command
    )  # some of Node's tests read the runner's arguments
    return may_disturb and prover.base.run(plain, only=proposal.name).results[proposal.name].has_passed


def _find_fault_in_only(prover: Prover, recipe: Recipe, check: Check, whole: CheckResult) -> str:
    """Run one test file, and return what is wrong."""
    if not check.only or has_failed(whole, base=whole):
        return ""
    if not whole.report:
        return "it is used only beside a test report"
    file = choose_test_file(prover, check, whole)
    if not file:
        return ""
    steps = prover.steps
    alone = replace(check, name="tests", coverage="")  # so that its stored result serves whatever the other checks are
    verifier = steps.verifier(Recipe([*recipe.setups, alone]))
    result = verifier.verify(steps.commit, name="one test file", only={alone.name: [file]}).results[alone.name]
    if not (result.report and result.report.cases):
        return f"it reports no test for {file}"
    others = {case.file for case in result.report.cases} - {file, ""}
    if others and not file.endswith((".go", ".rs")):  # these run with the rest of their package or target
        return f"it runs more than {file}"
    if whole.has_passed and not result.has_passed:
        return f"it fails for {file}"
    return ""


def choose_test_file(prover: Prover, check: Check, whole: CheckResult) -> str:
    """Return a short file whose tests pass. If the report names none, prefer one whose own name makes it a test."""
    texts = prover.survey.test_files
    tally = tally_of(whole)
    if tally and (passing := {test.file for test in tally.passing} - {test.file for test in tally.failing} - {""}):
        return min(passing, key=lambda path: (path not in texts, len(texts.get(path, "")), path))
    tests = [path for path in prover.steps.workspace.tracked if is_test(path, Recipe([check])) and covers(check, path)]
    scripts = [path for path in tests if path.endswith(("js", "ts"))]
    return min(scripts, key=lambda path: ("test." not in path, path), default="")
