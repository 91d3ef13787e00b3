"""Try the `only` and `coverage` commands that a recipe has. Watched test runners need neither."""

from collections import Counter
from dataclasses import replace

from postroom.core.checks import Check
from postroom.detect.proof.base import has_failed, tally_of
from postroom.detect.proof.prover import Prover
from postroom.detect.remedies import find_error
from postroom.git.listings import Listings
from postroom.git.objects import read_blobs
from postroom.verify.coverage.languages import language_of
from postroom.verify.coverage.measuring import can_select_files, measure_check
from postroom.verify.coverage.sources import MAX_SOURCE_BYTES
from postroom.verify.model import CheckResult
from postroom.verify.recipe import Recipe, covers

MAX_SOURCES = 200
"""The size of the sample of source files, of which the tests must be seen to run one."""


def find_faults(prover: Prover, recipe: Recipe) -> list[str]:
    """Name each `only` and each `coverage` that does not work."""
    faults = []
    base = prover.base.run(recipe)
    for check in base.checks:
        whole = base.results[check.name]
        if has_failed(whole, base=whole):
            continue
        if check.only and (fault := _find_fault_in_only(prover, recipe, check, whole)):
            faults.append(f"`only` does not work for `{check.name}`: {fault}")
        if check.coverage and (fault := _find_fault_in_coverage(prover, recipe, check, whole)):
            faults.append(f"`coverage` does not work for `{check.name}`: {fault}")
    return faults


def _find_fault_in_only(prover: Prover, recipe: Recipe, check: Check, whole: CheckResult) -> str:
    """Run a short test file whose tests pass, and return what is wrong."""
    tally = tally_of(whole)
    if not tally:
        return "it is used only beside a test report"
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


def _find_fault_in_coverage(prover: Prover, recipe: Recipe, check: Check, whole: CheckResult) -> str:
    """Measure one test file that imports a source, or else all tests, and return what is wrong."""
    steps = prover.steps
    sources = [path for part in prover.survey.parts for path in part.sources]
    sources = [path for path in sources if language_of(path) and covers(check, path)]
    if not sources:
        return ""
    sample = sources[:: len(sources) // MAX_SOURCES + 1]
    test_files = []
    importers = prover.find_importers(whole, sources)
    if importers and can_select_files(check):
        [(test_file, _)] = Counter(importers.values()).most_common(1)
        test_files = [test_file]
        sample += [source for source in importers if importers[source] == test_file]
    entries = Listings(steps.git).entries(steps.commit)
    contents = read_blobs(steps.git, [entries[path].id for path in sample], limit=MAX_SOURCE_BYTES)
    wanted = {path: content.count(b"\n") + 1 for path, content in zip(sample, contents, strict=True)}
    result, measurement = measure_check(
        steps.verifier(recipe), check, steps.commit, wanted=wanted, test_files=test_files
    )
    if measurement.problem:
        error = "" if result.has_passed else find_error(result.command.tail)
        return f"{measurement.problem}: {error}" if error else measurement.problem
    if not any(measurement.run.values()):
        return "no source file was seen to run; the tests may use a built or installed copy"
    return ""
