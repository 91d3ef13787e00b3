"""Try the `only` commands that a recipe has. Watched test runners need none."""

from dataclasses import replace

from postroom.checking.detect.proof.base import has_failed, tally_of
from postroom.checking.detect.proof.prover import Prover
from postroom.checking.model import CheckResult
from postroom.checking.recipes.recipe import Recipe
from postroom.core.checks import Check


def find_faults(prover: Prover, recipe: Recipe) -> list[str]:
    """Name each `only` that does not work."""
    faults = []
    base = prover.base.run(recipe)
    for check in base.checks:
        whole = base.results[check.name]
        if has_failed(whole, base=whole):
            continue
        if check.only and (fault := _find_fault_in_only(prover, recipe, check, whole)):
            faults.append(f"`only` does not work for `{check.name}`: {fault}")
    return faults


def _find_fault_in_only(prover: Prover, recipe: Recipe, check: Check, whole: CheckResult) -> str:
    """Run a short test file whose tests pass, and return what is wrong."""
    tally = tally_of(whole)
    if not tally:
        return "it needs a check that writes a test report"
    texts = prover.survey.test_files
    passing = {test.file for test in tally.passing} - {test.file for test in tally.failing} - {""}
    if not passing:
        return ""
    file = min(passing, key=lambda path: (path not in texts, len(texts.get(path, "")), path))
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
