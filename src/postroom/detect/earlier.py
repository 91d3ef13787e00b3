"""Start from the recipes of an interrupted `init`, and of `postroom verify`. Each still needs its proof."""

import json
from contextlib import suppress
from dataclasses import replace

from postroom.detect.agent.tool import RecipeTool
from postroom.detect.journal import recipes_folder
from postroom.detect.model import TrialOutcome
from postroom.detect.proof.prover import Prover
from postroom.detect.proposals import Options
from postroom.detect.steps import TrialSteps
from postroom.verify.project_file import render
from postroom.verify.recipe import Origin, essence_of


def prefer_learned(steps: TrialSteps, options: Options) -> None:
    """Put first the proposal that `postroom verify` has settled on."""
    learned = _read_learned(steps)
    checks = [essence_of(check) for check in learned.recipe.checks] if learned else []
    ordered = sorted(options.tests, key=lambda proposal: essence_of(proposal.check) not in checks)
    if ordered[:1] != options.tests[:1]:
        steps.notes.append(f"`{ordered[0].check.command}` was tried first, since `postroom verify` had chosen it.")
    options.tests = ordered


def prove_agent_recipes(prover: Prover) -> TrialOutcome | None:
    """Return the best of the recipes that an agent has written earlier, if one works."""
    steps = prover.steps
    if steps.project.check is not None and steps.request.search != "preview":
        return None
    recipes = steps.journal.agent_recipes
    caveats = steps.journal.caveats
    learned = _read_learned(steps)
    if not recipes and learned and learned.is_from_agent and steps.request.search == "files":
        recipes = [render(learned.settings)]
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
    """Return what `postroom verify` has last found in the base's history. Its own base may have been any branch."""
    if not steps.request.resumes:
        return None
    files = recipes_folder(steps.request.config).glob("*.json")
    for file in sorted(files, key=lambda file: -file.stat().st_mtime):
        with suppress(OSError, ValueError, TypeError, KeyError):  # of another release
            commit, values = json.loads(file.read_text())
            outcome = TrialOutcome.from_json(values)
            is_found = any(outcome.recipe.origins.get(name) == Origin.TRIAL for name in ("check", "checks"))
            if is_found and outcome.has_passed and steps.git.contains(steps.commit, commit):
                return outcome
    return None
