"""Run checks on the base, as seldom as possible, and tell which of their failures count."""

from dataclasses import replace
from typing import NamedTuple

from postroom.checking.detect import hook
from postroom.checking.detect.ci.roles import examine
from postroom.checking.detect.journal import Circumstances
from postroom.checking.detect.model import PartResult
from postroom.checking.detect.parts import folder_of, overlap
from postroom.checking.detect.steps import TrialSteps
from postroom.checking.evidence.comparison import Comparison, TreeResult
from postroom.checking.evidence.tally import Tally
from postroom.checking.execution.executor import blame_setups
from postroom.checking.model import CheckResult, Verification
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.core.checks import Check


class CheckRun(NamedTuple):
    """What one check has done on the base."""

    check: Check
    key: str
    result: CheckResult
    edits: list[str]
    """The tracked files that it was the first to write."""
    circumstances: Circumstances

    @property
    def has_failed(self) -> bool:
        return has_failed(self.result, base=self.result)


class BaseRun(NamedTuple):
    """What some checks of a recipe have done on the base. It lacks the linters after a check that has failed."""

    runs: list[CheckRun]

    @property
    def checks(self) -> list[Check]:
        return [run.check for run in self.runs]

    @property
    def results(self) -> dict[str, CheckResult]:
        return {run.check.name: run.result for run in self.runs}

    @property
    def failures(self) -> dict[str, CheckResult]:
        return {run.check.name: run.result for run in self.runs if run.has_failed}

    @property
    def edits(self) -> set[str]:
        return {path for run in self.runs for path in run.edits}

    @property
    def modified(self) -> set[str]:
        return {path for run in self.runs for path in run.circumstances["modified"]}


class _Series:
    """Runs checks one after the other in one checkout, and stores each result as it comes."""

    def __init__(self, steps: TrialSteps, recipe: Recipe) -> None:
        self._steps = steps
        self._recipe = recipe
        self._without_setup: dict[str, CheckResult] = {}
        self._edits: set[str] = set()
        self.names: list[str] = []
        """The checks that have run."""

    def run(self, check: Check, key: str, after: list[str]) -> CheckRun:
        steps = self._steps
        verification = self._execute(check)
        self.names.append(check.name)
        edits = sorted(set(verification.edits) - self._edits)
        self._edits.update(edits)
        hosts = sorted(steps.isolation.contacts.reached)
        circumstances = Circumstances(after=after, modified=steps.workspace.list_modified(), hosts=hosts)
        run = CheckRun(check, key, verification.results[check.name], edits, circumstances)
        if not run.has_failed:  # the user is about to fix a failure, perhaps on the machine
            steps.shared_verifier(self._recipe).store(steps.commit, replace(verification, edits=edits))
            steps.journal.checks[key] = circumstances
            steps.journal.save()
        return run

    def _execute(self, check: Check) -> Verification:
        steps = self._steps
        recipe = self._recipe
        lacks_services = recipe.needs.services and not steps.isolation.has_services  # the verifier says so
        if not (self.names or lacks_services):
            self._without_setup = blame_setups(recipe.checks, steps.set_up(recipe))
        if check.name in self._without_setup:
            return Verification({check.name: self._without_setup[check.name]})
        with steps.workspace.keeping_files():
            return steps.verifier(recipe).run_to_end(steps.commit, only={check.name: ()})


class BaseRuns:
    """Runs the checks that have no result yet. A stored one counts only if the trial's journal has it."""

    def __init__(self, steps: TrialSteps) -> None:
        self._steps = steps
        self._runs: dict[str, CheckRun] = {}

    def run(self, recipe: Recipe, *, only: str = "") -> BaseRun:
        """Return the results of all checks, or `only` of one."""
        steps = self._steps
        verifier = steps.verifier(recipe)
        series = _Series(steps, recipe)
        runs: list[CheckRun] = []
        for check in recipe.checks:
            has_failed_tests = any(run.has_failed and self._role(run.check) != "lint" for run in runs)
            if only not in ("", check.name) or (has_failed_tests and self._role(check) == "lint"):
                continue
            key = verifier.key(steps.commit, check.name)
            needed = [run for run in runs if self._may_prepare(run, check)]
            after = [run.key for run in needed]
            run = self._runs.get(key) or self._resume(recipe, check, key)
            if not run or run.circumstances["after"] != after:
                _repeat_missing(series, needed)
                run = series.run(check, key, after)
                if run.has_failed and self._is_other(run) and _repeat_missing(series, runs):
                    run = series.run(check, key, after)  # it may read what the tests write, as `coverage report` does
            self._runs[key] = run
            runs.append(run._replace(check=check))
        return BaseRun(runs)

    def has_set_up(self, recipe: Recipe) -> bool:
        """Return whether a recipe's setups are known to work, since a check has passed after them."""
        steps = self._steps
        verifier = steps.verifier(recipe)
        return any(verifier.key(steps.commit, check.name) in steps.journal.checks for check in recipe.checks)

    def forget_failures(self) -> None:
        """Let failed checks be repeated, since the network or the machine may have been to blame."""
        self._runs = {key: run for key, run in self._runs.items() if not run.has_failed}

    def _resume(self, recipe: Recipe, check: Check, key: str) -> CheckRun | None:
        steps = self._steps
        circumstances = steps.journal.checks.get(key)
        if not circumstances:
            return None
        stored = steps.shared_verifier(recipe).stored(steps.commit, {check.name: ()})
        result = stored.results.get(check.name)
        if not result or has_failed(result, base=result):
            return None
        steps.isolation.contacts.reached.update(circumstances["hosts"])
        steps.progress.report("step", f"stored result: {result.script}")
        steps.progress.report("result", "passed" if result.has_passed else "has old failures")
        return CheckRun(check, key, result, stored.edits, circumstances)

    def _may_prepare(self, earlier: CheckRun, check: Check) -> bool:
        """Return whether a check's result may depend on an earlier one, such as a build or a formatter."""
        return bool(earlier.edits) or (overlap(check.directory, earlier.check.directory) and self._is_other(earlier))

    def _is_other(self, run: CheckRun) -> bool:
        """Return whether a command has run that is neither a test suite nor a linter."""
        result = run.result
        is_known = result.report or result.is_linter or self._role(run.check) in ("test", "lint")
        return result.step == "check" and not is_known

    def _role(self, check: Check) -> str:
        if check.name == hook.NAME:
            return "lint"
        return examine(check.command, folder_of(self._steps.root, check.directory)).role


def _repeat_missing(series: _Series, runs: list[CheckRun]) -> bool:
    """Run those checks whose files the checkout lacks. Return whether there were any."""
    missing = [run for run in runs if run.check.name not in series.names and not run.has_failed]
    for run in missing:
        series.run(run.check, run.key, run.circumstances["after"])
    return bool(missing)


def recipe_of(*checks: Check) -> Recipe:
    return Recipe.of(Project(checks=[*checks]))


def has_failed(result: CheckResult, *, base: CheckResult) -> bool:
    """Return whether a check has failed, other than by a few tests that fail on the base too."""
    if result.has_passed:
        return False
    now = TreeResult(result, tally_of(result))
    before = TreeResult(base, tally_of(base))
    return not Comparison(check="", head=now, base=before, excuses_many=False).is_excused


def has_stopped_at_linter(result: CheckResult) -> bool:
    """Return whether a linter's findings may have kept the rest of a command from running."""
    return bool(result.diagnostics) and not result.is_runner_alone


def tally_of(result: CheckResult) -> Tally | None:
    return Tally(result.report, {}) if result.report else None


def describe_failure(name: str, result: CheckResult) -> PartResult:
    is_red = result.step in ("prepare", "check")
    tally = tally_of(result)
    reason = result.reason
    if is_red:
        cause = (
            f"{len(tally.failing)} of {len(tally.tests)} tests" if tally and tally.failing else result.command.failure
        )
        reason = f"{result.step} `{result.script}` fails on the base ({cause})"
    return PartResult(
        name=name,
        verdict="red" if is_red else "no_setup",
        command=result.script if result.step == "check" else "",
        reason=reason,
        step=result.step,
        remedy=result.command.refusal,
        output=result.command.tail,
        has_findings=bool(result.diagnostics),
        messages=tally.messages(tally.failing, with_unloaded=True) if tally else "",
    )
