"""The course of a trial: try candidates until one passes on the base and fails on broken code."""

from dataclasses import replace
from posixpath import join
from typing import get_args

from postroom.core.checks import REPORT, Check
from postroom.runners.evidence.changes import is_test
from postroom.runners.evidence.comparison import Comparison, Seen
from postroom.runners.evidence.tally import Tally
from postroom.runners.project import Project
from postroom.runners.recipe import Recipe, covers
from postroom.runners.testing.commands import with_report
from postroom.runners.trial import candidates, damage
from postroom.runners.trial.model import Commands, Outcome, Verdict
from postroom.runners.trial.steps import TrialSteps
from postroom.runners.verification.model import CheckResult, Verification
from postroom.runners.verification.verifier import Verifier

MAX_CANDIDATES = 8


def search(steps: TrialSteps, *, failed: Outcome | None = None) -> Outcome:
    """Return the best outcome. `failed` is what the agent program is told, if it is asked."""
    request, project = steps.request, steps.project
    fixed = {name: value for name in Commands._fields if (value := getattr(project, name)) is not None}
    if project.checks:
        fixed = {name: fixed.get(name, "") for name in Commands._fields}
    from_project = [name for name in fixed if name not in request.config.commands]
    if request.search == "agent" and failed:
        found = [steps.ask_agent(failed)]
    else:
        found = candidates.find(steps.check_out(), root=steps.place.area.root) if request.search == "files" else []
    found = list(dict.fromkeys(each._replace(**fixed) for each in found or [Commands()]))
    adds_report = request.adds_report and "check" not in from_project and not project.checks
    outcome = _try_all(steps, found, adds_report=adds_report)
    reached, refused = sorted(steps.isolation.contacts.reached), sorted(steps.progress.refused)
    return replace(outcome, from_project=from_project, reached=reached, refused=refused)


def _try_all(steps: TrialSteps, found: list[Commands], *, adds_report: bool) -> Outcome:
    """One whose setup has failed is not tried. After one with failing tests, another setup may still do better."""
    folder = steps.check_out() if adds_report else None
    reporting = {each: with_report(each.check, folder) for each in found if folder and not REPORT.search(each.check)}
    outcomes: list[Outcome] = []
    for commands in found:
        if any(each.setup == commands.setup and (each.verdict == "no_setup" or each.has_passed) for each in outcomes):
            continue
        project = replace(steps.project, **commands._asdict())
        if commands in reporting and reporting[commands][0] != commands.check:
            project = _with_report(steps, project, *reporting[commands])
        outcomes.append(_try(steps, project))
        if (outcomes[-1].has_passed and not outcomes[-1].old_failures) or len(outcomes) == MAX_CANDIDATES:
            break
    return min(outcomes, key=lambda each: (get_args(Verdict).index(each.verdict), len(each.old_failures)))


def _with_report(steps: TrialSteps, project: Project, check: str, only: str) -> Project:
    """Return the settings with the option for a report, if that works. A test may read the runner's arguments."""
    reporting = replace(project, check=check, only=project.only or only)
    [result] = steps.verifier(Recipe.of(reporting)).verify(steps.commit).results.values()
    if not result.report:
        return reporting if result.step == "setup" else project
    return (
        reporting if result.has_passed or steps.verifier(Recipe.of(project)).verify(steps.commit).failures else project
    )


def _find_fault_in_only(steps: TrialSteps, verifier: Verifier, check: Check, whole: CheckResult) -> str:
    """Run one test file, and return what is wrong."""
    if not whole.report:
        return "it is used only beside a test report"
    tally = Tally(whole.report, {})
    files = sorted({each.file for each in tally.passing} - {each.file for each in tally.failing} - {""})
    if not files:  # the report names none, so those whose own name makes them tests come first
        tests = [each for each in steps.place.tracked if is_test(each, verifier.recipe) and covers(check, each)]
        files = sorted(
            (each for each in tests if each.endswith(("js", "ts"))), key=lambda each: ("test." not in each, each)
        )
    if not files:
        return ""
    [part] = verifier.run(steps.commit, name="one test file", only={check.name: files[:1]}).results.values()
    if not (part.report and part.report.cases):
        return f"it reports no test for {files[0]}"
    if not {each.file for each in part.report.cases} <= {files[0], ""}:
        return f"it runs more than {files[0]}"
    return f"it fails for {files[0]}" * (whole.has_passed and not part.has_passed)


def _try(steps: TrialSteps, project: Project) -> Outcome:
    verifier = steps.verifier(recipe := Recipe.of(project))
    base = Outcome(verdict="proved", setup=project.setup or "", check=project.check or "", only=project.only or "")

    def conclude(verdict: Verdict, reason: str = "", output: str = "") -> Outcome:
        return replace(base, verdict=verdict, reason=reason, output=output)

    if not recipe.checks:
        if not steps.place.show(steps.commit, recipe) and (failed := verifier.set_up()):
            return conclude("no_setup", failed[0][1].reason, failed[0][1].command.tail)
        return conclude("no_check", "no check was found" if steps.project.check is None else "there is no check")
    found = verifier.verify(steps.commit)
    if found.failures and not _unexcused(found, found):
        found = verifier.verify_base(steps.commit, name="")
    for result in _unexcused(found, found):
        if result.step == "setup":
            return conclude("no_setup", result.reason, result.command.tail)
        reason = f"{result.step} `{result.script}` fails on the base ({result.command.failure})"
        return conclude("red", reason, result.command.tail)
    tallies = [Tally(each.report, {}) for each in found.failures.values() if each.report]
    base = replace(base, old_failures=sorted(name for each in tallies for name in each.names(each.failing)))
    for each in recipe.checks:
        if problem := found.results[each.name].report_problem:
            steps.progress.tell("warning", f"the test report of `{each.name}` is not used: {problem}")
        if each.only and (fault := _find_fault_in_only(steps, verifier, each, found.results[each.name])):
            if project.only and not steps.project.only:  # the trial has proposed it
                base = replace(base, only="")
            else:
                steps.progress.tell("warning", f"`only` does not work for `{each.name}`: {fault}")
    return conclude(*_break(steps, verifier, found))


def _break(steps: TrialSteps, verifier: Verifier, base: Verification) -> tuple[Verdict, str, str]:
    """Run the checks on broken code."""
    recipe, sources = verifier.recipe, set[str]()
    for each in recipe.checks:
        own = [path.removeprefix(f"{each.directory}/") for path in steps.place.tracked if covers(each, path)]
        sources |= {join(each.directory, path) for path in damage.find_sources(own, tests=each.tests)}
    if not sources:
        return "unproved", "no source file was found, so it is not known whether the check can fail", ""
    steps.progress.has_seen_sign = False
    found = verifier.run(
        steps.commit, name="broken code", around=lambda: damage.broken(steps.place.area.root, [*sources])
    )
    failures, check = _unexcused(found, base), f"check `{recipe.summary}`"
    if failures and (steps.progress.has_seen_sign or not damage.can_show_sign([*sources])):
        return "proved", "", ""
    output = (failures or [*found.results.values()])[0].command.tail
    if failures:
        return (
            "unproved",
            f"{check} fails on broken code, but was not seen to run it, so it may only be a linter",
            output,
        )
    return "blind", f"{check} passes although every source file is broken", output


def _unexcused(found: Verification, base: Verification) -> list[CheckResult]:
    return [each for name, each in found.failures.items() if not _compare(name, each, base.results[name]).is_excused]


def _compare(name: str, result: CheckResult, base: CheckResult) -> Comparison:
    now, before = (Seen(each, each.report and Tally(each.report, {})) for each in (result, base))
    return Comparison(check=name, head=now, base=before)
