"""Add to a trial's outcome whether the recipe holds for today's CI, and how it could follow."""

from dataclasses import replace
from functools import cache

from postroom.checking.detect import ci_history
from postroom.checking.detect.amendment import Amendment
from postroom.checking.detect.model import TrialOutcome
from postroom.checking.detect.steps import TrialSteps
from postroom.checking.recipes.ci_record import CI_PATHS, CiProof, CiProofs, read_ids


def compare_with_ci(steps: TrialSteps, outcome: TrialOutcome) -> TrialOutcome:
    """Return the outcome with its fields about CI. For a recipe that was tried as written, store the result too."""
    recorded = steps.project.from_ci
    if not (recorded or any(path.startswith(CI_PATHS) for path in steps.workspace.tracked)):
        return outcome
    present = ci_history.read_present(steps.root, steps.workspace.tracked)
    ids = read_ids(steps.git, steps.commit, present.files)
    if not recorded or recorded == read_ids(steps.git, steps.commit, recorded):
        return replace(outcome, ci_ids=ids)

    former = ci_history.read_recorded(steps.root, steps.git, recorded)
    project = outcome.recipe.written
    toolbox = cache(steps.toolbox)
    amendment = Amendment(
        recipe=outcome.recipe,
        old=former.checks,
        new=present.checks,
        root=steps.root,
        provided=["CI", *steps.isolation.configured],
        is_default=lambda tool, version, directory: toolbox().rank({tool: version}, directory) == 0,
    )
    # If CI runs nothing new, the proof's gaps are those with which the recipe was accepted.
    missed = outcome.gaps if present.scripts - former.scripts else []
    checks = [amendment.amend(check) for check in project.all_checks]
    if missed:
        checks += amendment.additions(checks)
    gaps = list(dict.fromkeys(amendment.gaps))
    problems = [*gaps, *missed]
    is_final = outcome.has_passed or bool(gaps)
    if not outcome.has_passed:
        problems.append(f"The proof failed: {outcome.reason}.")
    if steps.request.search == "none":
        config = steps.request.config
        proof = CiProof(ids=ids, problems=problems, is_final=is_final)
        CiProofs(config.data, config.repository, config.name).store(steps.recipe, proof)
    amended = project.with_checks(checks).recipe_settings if checks != project.all_checks else {}
    return replace(outcome, gaps=[*gaps, *outcome.gaps], ci_ids=ids, is_behind_ci=bool(problems), amended=amended)
