"""Turn a recipe and its proof into the outcome of a trial."""

from dataclasses import replace

from postroom.checking.detect.choice import Choice
from postroom.checking.detect.model import PartResult, TrialOutcome, TrialVerdict, best_of
from postroom.checking.detect.proof import ci_steps
from postroom.checking.detect.proof.base import recipe_of
from postroom.checking.detect.proof.prover import Proof, Prover
from postroom.checking.detect.remedies import find_remedy
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.recipes.resolution import with_findings
from postroom.core.checks import Check


def with_checks(project: Project, checks: list[Check]) -> Project:
    """Return a project's settings with these checks. One plain check is written as `setup`, `check` and `only`."""
    project = replace(project, setup=None, check=None, only=None, checks=None)
    if len(checks) == 1:
        plain = replace(project, setup=checks[0].setup, check=checks[0].command, only=checks[0].only)
        if Recipe.of(replace(plain, coverage=None)).entries == recipe_of(replace(checks[0], name="")).entries:
            return plain
    return replace(project, checks=checks or None)


def conclude(
    prover: Prover, project: Project, proof: Proof, *, is_written: bool = False, has_dropped_failures: bool = False
) -> TrialOutcome:
    """Return the outcome for the settings that were tried.

    The gaps of a recipe that the user has written do not lower its verdict.
    """
    results = [replace(result, remedy=result.remedy or find_remedy(result)) for result in proof.results]
    verdict = _overall_verdict(results, has_gaps=bool(proof.gaps), has_dropped_failures=has_dropped_failures)
    if verdict == "proved" and proof.gaps and not is_written:
        verdict = "partial"
    unproved = [result for result in results if result.verdict != "proved"]
    reasons = [f"{result.name}: {result.reason}".removeprefix(": ") for result in unproved]
    if verdict == "partial" and not reasons:
        reasons = [gap.removesuffix(".") for gap in proof.gaps]

    unchecked: set[str] = set()
    if unproved and verdict in ("proved", "partial", "unproved", "blind", "unsound"):
        unchecked.update(project.unchecked or ())
        for part in prover.survey.parts:
            if any(result.name == part.name for result in unproved):
                unchecked.update(part.patterns)
    recipe = prover.steps.recipe
    if project.all_checks:
        commands = {name: getattr(project, name) for name in ("setup", "check", "only", "checks")}
        recipe = with_findings(recipe, **commands)
    if unchecked:
        recipe = with_findings(recipe, unchecked=sorted(unchecked))
    if project.left_out and not is_written:
        recipe = with_findings(recipe, left_out=project.left_out)
    return TrialOutcome(
        verdict=verdict,
        reason="; ".join(reasons),
        recipe=recipe,
        results=results,
        gaps=proof.gaps,
        replaced_steps=proof.replaced_steps,
        notes=proof.notes,
    )


def conclude_untried(prover: Prover, project: Project, choices: list[Choice]) -> TrialOutcome:
    """Return the outcome for settings whose linters have not run, and perhaps not even their tests."""
    results = []
    problems = []
    unchecked = set(project.unchecked or ())
    for choice in choices:
        if choice.check:
            results.append(PartResult(name=choice.part.name, verdict="unproved", command=choice.check.command))
        else:
            results.append(choice.result)
            problems.append(f"{choice.part.name}: {choice.result.reason}")
            unchecked.update(choice.part.patterns)
    commands = {name: getattr(project, name) for name in ("setup", "check", "only", "checks")}
    recipe = with_findings(prover.steps.recipe, **commands, unchecked=sorted(unchecked))
    survey = prover.survey
    steps = ci_steps.account_for_steps(survey.jobs, recipe, prover.steps.root, directory=survey.directory)
    gaps = [f"{problem}: {', '.join(dict.fromkeys(names))}." for problem, names in steps.gaps.items()]
    return TrialOutcome(
        verdict="unproved",
        reason="; ".join(problems),
        recipe=recipe,
        results=results,
        gaps=gaps,
        is_untried=prover.steps.request.depth == "setup",
    )


def _overall_verdict(results: list[PartResult], *, has_gaps: bool, has_dropped_failures: bool) -> TrialVerdict:
    """A check that fails on the base decides, if it stays among the settings. A part that has no tests does not."""
    failed = [result for result in results if result.verdict in ("red", "no_setup", "unsound")]
    if failed and not has_dropped_failures:
        return failed[0].verdict
    best = best_of(results)
    verdicts = {result.verdict for result in results if has_gaps or result.verdict != "no_check"}
    if best.has_passed and len(results) > 1 and verdicts != {"proved"}:
        return "partial"
    return best.verdict
