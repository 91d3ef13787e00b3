"""Start from the recipes of an interrupted `init`, and of `postroom verify`. Each still needs its proof."""

from dataclasses import replace

from postroom.checking.detect.agent.tool import RecipeTool
from postroom.checking.detect.memory import RecipeMemory
from postroom.checking.detect.model import TrialOutcome
from postroom.checking.detect.proof.prover import Prover
from postroom.checking.detect.steps import TrialSteps
from postroom.checking.recipes.project_file import render_project_file


def prove_agent_recipes(prover: Prover) -> TrialOutcome | None:
    """Return the best of the recipes that an agent has written earlier, if one works."""
    steps = prover.steps
    if steps.project.check is not None and steps.request.search != "preview":
        return None
    recipes = steps.journal.agent_recipes
    caveats = steps.journal.caveats
    learned = _read_learned(steps)
    if not recipes and learned and steps.request.search == "files":
        recipes = [render_project_file(learned.settings)]
        caveats = learned.caveats
    outcomes = []
    for recipe in recipes:
        if steps.request.config.sandbox or steps.progress.ask(recipe):
            outcome = RecipeTool(prover, recipe.encode, TrialOutcome(verdict="no_check")).prove()
            replaces_saved = steps.request.search == "preview" and outcome.recipe.summary != steps.recipe.summary
            if outcome.has_passed and not replaces_saved:
                outcomes.append(replace(outcome, caveats=caveats))
    return min(outcomes, key=lambda outcome: outcome.rank, default=None)


def _read_learned(steps: TrialSteps) -> TrialOutcome | None:
    """Return what the agent of `postroom verify` has last found in the base's history, and not on another branch."""
    if not steps.request.resumes:
        return None
    for commit, outcome in RecipeMemory(steps.request.config).list_all():
        if outcome.is_from_agent and steps.git.resolve(commit) and steps.git.contains(steps.commit, commit):
            return outcome
    return None
