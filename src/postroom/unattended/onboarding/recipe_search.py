"""Run the trials of `init`, and choose the best recipe among them. Nothing here changes the plan."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, replace
from typing import Any

from postroom.checking.detect.model import Budget, Commands, TrialOutcome
from postroom.checking.recipes.api import RECIPE_SETTINGS, Project, Recipe, overrides_of, resolve_recipe
from postroom.checking.recipes.project_file import render_project_file
from postroom.core.dialog import Dialog
from postroom.core.settings import Runner
from postroom.unattended.onboarding import proof
from postroom.unattended.onboarding.carry_over import carry_over
from postroom.unattended.onboarding.sharing import read_project, recipe_of


@dataclass(frozen=True, kw_only=True)
class RecipeSearch:
    """Tries a runner's recipe, and looks for a better one if that falls short."""

    prove: Callable[..., TrialOutcome]
    """`proof.prove`, with the arguments that all trials of one `init` share."""
    flags: Collection[str]
    """The names of the commands that the user has given as flags. A search keeps those."""
    dialog: Dialog
    ask_agent: bool
    budget: Budget

    def find(self, runner: Runner) -> TrialOutcome:
        """Search for the commands of a runner that has none yet."""
        return self._search(runner, None)

    def improve(self, runner: Runner) -> TrialOutcome:
        """Return the best outcome of the runner's recipe, of that recipe with CI's changes, and of a search."""
        outcome = self.prove(runner)
        if outcome.amended and self._falls_short(outcome):
            runner, outcome = self._follow_ci(runner, outcome)
        if self._list_open_settings(runner) and self._falls_short(outcome):
            return self._search(runner, outcome)
        return outcome

    def find_preview(self, runner: Runner, proved: TrialOutcome, *, is_new: bool) -> TrialOutcome:
        """Search for a preview beside the checks that are `proved`."""
        is_wanted = self.ask_agent or (is_new and not proved.is_check_fixed)
        offers_agent = is_wanted and proved.is_complete and not self.flags
        budget = self.budget if offers_agent else None
        return self.prove(runner, search="preview", failed=proved, budget=budget, is_agreed=self.ask_agent)

    def _follow_ci(self, runner: Runner, present: TrialOutcome) -> tuple[Runner, TrialOutcome]:
        """Return the runner with CI's changes applied and its outcome, or else the runner as it is."""
        self.dialog.say("CI has changed since the recipe was proved.")
        if not (runner.sandbox or proof.allow_ci_commands(self.dialog, render_project_file(present.amended))):
            note = "CI's changes are not applied. Outside the sandbox you must confirm them: run init without --yes."
            return runner, _with_note(present, note)
        amended = _with_recipe(runner, present.amended)
        outcome = self.prove(amended, reads_file=False)
        if not outcome.has_passed:
            return runner, _with_note(present, f"With CI's changes applied, {outcome.reason}.")
        return amended, outcome

    def _search(self, runner: Runner, present: TrialOutcome | None) -> TrialOutcome:
        """Return the outcome of a search, unless the `present` recipe's outcome is as good."""
        former = recipe_of(runner).written
        open_settings = self._list_open_settings(runner)
        values = runner.model_dump(exclude_unset=True, by_alias=True, exclude=open_settings)
        replaces_file = bool(present and not self.flags and (former.from_ci or self.ask_agent))
        if replaces_file and former.from_ci:
            values["from_ci"] = former.from_ci
        outcome = self.prove(
            Runner(**values),
            search="files",
            failed=present,
            reads_file=not replaces_file,
            budget=self.budget,
            is_agreed=self.ask_agent,
        )
        if present and not (outcome.has_passed and outcome.rank < present.rank):
            return _keep_present(present, outcome)
        if not (present and replaces_file):
            return outcome
        in_file = read_project(runner)
        recipe = resolve_recipe(in_file, _hiding_setup(overrides_of(outcome.recipe), in_file))
        return self._carry_over(runner, former, present, replace(outcome, recipe=recipe))

    def _carry_over(
        self, runner: Runner, former: Project, present: TrialOutcome, outcome: TrialOutcome
    ) -> TrialOutcome:
        """Put back what only the `former` recipe had, if that does no harm. Show it, since commands are replaced."""
        if not former.all_checks:
            return outcome
        results = [*present.results, *outcome.results]
        merged = carry_over(former, outcome.recipe.written, results=results, clone=runner.repository)
        if Recipe.of(merged) != outcome.recipe:
            self.dialog.say("Adding the settings of the former recipe that the new one lacks.")
            tried = self.prove(_with_recipe(runner, merged.recipe_settings), reads_file=False)
            if tried.verdict == outcome.verdict and len(tried.gaps) <= len(outcome.gaps):
                outcome = replace(
                    outcome,
                    recipe=tried.recipe,
                    results=tried.results,
                    gaps=tried.gaps,
                    replaced_steps=tried.replaced_steps,
                    is_behind_ci=tried.is_behind_ci,
                    reached=list(dict.fromkeys([*outcome.reached, *tried.reached])),
                )
            else:
                problem = tried.reason or tried.gaps[0]
                note = f"The former recipe's extra settings are not kept, because they cause a problem: {problem}"
                outcome = _with_note(outcome, note)
        self.dialog.say("The search has found a better recipe. The former one was:")
        self.dialog.quote(render_project_file(former.recipe_settings).rstrip())
        return outcome

    def _list_open_settings(self, runner: Runner) -> set[str]:
        """Return the settings that a search may replace."""
        if runner.checks and self.flags:  # a flag cannot stand in for one part of a list of checks
            return set()
        names = {name for name in Commands._fields if name not in self.flags}
        if "check" in names:
            names |= {"only", "checks", "unchecked", "left_out"}
            if runner.coverage:  # an empty one turns measuring off, and stays
                names.add("coverage")
        return names

    def _falls_short(self, outcome: TrialOutcome) -> bool:
        if outcome.verdict == "impossible":
            return False
        if self.ask_agent:
            return not outcome.is_complete
        if outcome.gaps and (outcome.is_behind_ci or self.dialog.may_ask):  # otherwise they may be the user's choice
            return True
        return outcome.verdict not in ("proved", "unproved")


def _with_recipe(runner: Runner, settings: Mapping[str, Any]) -> Runner:
    """Return a runner with these settings for setup and checks, instead of its own and those of the base's file."""
    others = runner.model_dump(exclude_unset=True, by_alias=True, exclude=set(RECIPE_SETTINGS))
    return Runner(**others, **_hiding_setup(settings, read_project(runner)))


def _hiding_setup(settings: Mapping[str, Any], in_file: Project) -> dict[str, Any]:
    """Return settings that take no setup from the base's file, as in their trial."""
    if in_file.setup:
        return {"setup": "", **settings}
    return dict(settings)


def _with_note(outcome: TrialOutcome, note: str) -> TrialOutcome:
    return replace(outcome, notes=[*outcome.notes, note])


def _keep_present(present: TrialOutcome, searched: TrialOutcome) -> TrialOutcome:
    """Return the present recipe's outcome, with the search's notes and its reasons why a part has no check."""
    failures = {result.name: result for result in searched.results if not result.has_passed}
    results = []
    for result in present.results:
        if result.verdict == "no_check":
            results.append(failures.get(result.name, result))
        else:
            results.append(result)
    unproved = [result for result in results if result.verdict != "proved"]
    reason = "; ".join(f"{result.name}: {result.reason}".removeprefix(": ") for result in unproved)
    notes = [*present.notes, *searched.notes]
    if searched.reason not in reason:
        notes.append(f"The search found nothing better: {searched.reason}.")
    return replace(present, results=results, reason=reason, notes=notes)
