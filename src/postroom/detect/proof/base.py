"""Run checks on the base, as seldom as possible, and tell which of their failures count."""

from dataclasses import replace
from typing import NamedTuple

from postroom.core.checks import Check
from postroom.detect.model import PartResult
from postroom.detect.steps import TrialSteps
from postroom.verify.evidence.comparison import Comparison, TreeResult
from postroom.verify.evidence.tally import Tally
from postroom.verify.model import CheckResult, Verification
from postroom.verify.project import Project
from postroom.verify.recipe import Recipe


class BaseRun(NamedTuple):
    """What some checks of a recipe have done on the base."""

    setups: list[Check]
    checks: list[Check]
    verification: Verification
    modified: list[str]
    """The tracked files whose content differed afterwards."""

    @property
    def results(self) -> dict[str, CheckResult]:
        return self.verification.results

    @property
    def failures(self) -> dict[str, CheckResult]:
        return {name: result for name, result in self.results.items() if has_failed(result, base=result)}


class BaseRuns:
    """Remembers the runs of one trial."""

    def __init__(self, steps: TrialSteps) -> None:
        self._steps = steps
        self._runs: list[BaseRun] = []

    def run(self, recipe: Recipe, *, only: str = "", may_have_had_others: bool = False) -> BaseRun:
        """Run all checks, or `only` one. Failures that could be excused are repeated, as in a run.

        An earlier run of the same checks counts. With `may_have_had_others`, so does one that had more.
        """
        steps = self._steps
        checks = [check for check in recipe.checks if only in ("", check.name)]
        selection = {only: ()} if len(checks) < len(recipe.checks) else None
        verifier = steps.verifier(recipe)
        run = self._recall(recipe, checks, may_have_had_others=may_have_had_others or bool(only))
        if not run:
            verification = verifier.run(steps.commit, only=selection)
            run = BaseRun(recipe.setups, checks, verification, steps.workspace.list_modified())
            if any(_may_be_excused(result) for result in verification.failures.values()):
                verifier.store(steps.commit, verification, selection)
                run = run._replace(verification=verifier.verify_twice(steps.commit, name="", only=selection))
        self._runs.append(run)
        verifier.store(steps.commit, run.verification, selection)
        return run

    def forget_failures(self) -> None:
        """Let failed runs be repeated, since the network or the machine may have been to blame."""
        self._runs = [run for run in self._runs if not run.failures]

    def _recall(self, recipe: Recipe, checks: list[Check], *, may_have_had_others: bool) -> BaseRun | None:
        wanted = [essence_of(check) for check in checks]
        for run in reversed(self._runs):
            known = [essence_of(check) for check in run.checks]
            has_all = may_have_had_others and all(check in known for check in wanted)
            is_unaffected = known == wanted or (has_all and not run.verification.edits)
            if run.setups == recipe.setups and is_unaffected:
                earlier = list(run.results.values())
                results = {check.name: earlier[known.index(essence_of(check))] for check in checks}
                return run._replace(checks=checks, verification=replace(run.verification, results=results))
        return None


def recipe_of(*checks: Check) -> Recipe:
    return Recipe.of(Project(checks=[*checks]))


def essence_of(check: Check) -> Check:
    """Return a check without what the result of its command does not depend on."""
    return replace(check, name="", only="", coverage="", tests=[])


def has_failed(result: CheckResult, *, base: CheckResult) -> bool:
    """Return whether a check has failed, other than by a few tests that fail on the base too."""
    if result.has_passed:
        return False
    now = TreeResult(result, tally_of(result))
    before = TreeResult(base, tally_of(base))
    return not Comparison(check="", head=now, base=before, excuses_many=False).is_excused


def _may_be_excused(result: CheckResult) -> bool:
    """Return whether a failure on the base would not count, if the rest of the command were seen to pass."""
    hoped = replace(result, is_runner_alone=result.is_runner_alone or result.is_watched)
    return bool(result.report) and not has_failed(hoped, base=hoped)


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
        messages=tally.messages(tally.failing, with_unloaded=True) if tally else "",
    )
