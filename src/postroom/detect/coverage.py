"""Give each check of tests a `coverage` command, and see that it works."""

import re
from collections import Counter
from dataclasses import replace

from postroom.core.checks import Check
from postroom.detect.candidates.folder import Folder, table
from postroom.detect.ci.roles import examine
from postroom.detect.parts import folder_of
from postroom.detect.proof.prover import Prover
from postroom.detect.remedies import find_error
from postroom.git.listings import Listings
from postroom.git.objects import read_blobs
from postroom.verify.coverage import launchers
from postroom.verify.coverage.languages import language_of
from postroom.verify.coverage.measuring import can_select_files, is_as_good, measure_check
from postroom.verify.coverage.sources import MAX_SOURCE_BYTES
from postroom.verify.project import FILE, Project
from postroom.verify.recipe import Recipe, covers
from postroom.verify.testing.scripts import runs_tests

MAX_SOURCES = 200
"""The size of the sample of source files, of which the tests must be seen to run one."""
COVERAGE_PY = f"{launchers.COVERAGE_PY} {{coverage}} {{tests}}"
VITEST = (
    f"{launchers.VITEST} {{tests}} --coverage.enabled --coverage.reportOnFailure"
    " --coverage.reporter=lcovonly --coverage.reportsDirectory={coverage}"
)
JEST = "{tests} --coverage --coverageReporters=lcovonly --coverageDirectory={coverage}"
NYC = "{tests}; npx nyc report --check-coverage=false -r lcovonly --report-dir {coverage}"
C8_ARGUMENTS = "--check-coverage=false -r lcovonly -o {coverage} {tests}"
GO_OPTIONS = "-coverpkg=./... -coverprofile={coverage}"


def add_coverage(prover: Prover, project: Project) -> Project:
    """Return the settings with the commands that work. Those that the user has written are tried, and kept."""
    steps = prover.steps
    recipe = Recipe.of(project)
    sources = [path for part in prover.survey.parts for path in part.sources if language_of(path)]
    has_written_check = bool(steps.project.check or steps.project.checks)
    is_from_project = has_written_check and not steps.request.commands.keys() & {"check", "checks"}
    may_propose = steps.request.adds_report and project.coverage != ""
    commands = []
    for check in recipe.checks:
        covered = [path for path in sources if covers(check, path)]
        command = check.coverage
        if command and covered:
            if fault := _find_fault(prover, recipe, check, covered):
                steps.progress.report("warning", f"`coverage` does not work for `{check.name}`: {fault}")
        elif may_propose and covered:
            command = _find_command(prover, recipe, check, covered)
            if command and is_from_project:
                steps.notes.append(f"To measure `{check.name}`, add this to it in {FILE}: coverage = '{command}'")
                command = ""
        commands.append(command)

    if project.check:
        project = replace(project, coverage=commands.pop(0) or project.coverage)
    if project.checks:
        checks = [replace(check, coverage=command) for check, command in zip(project.checks, commands, strict=True)]
        project = replace(project, checks=checks)
    return project


def propose(command: str, folder: Folder) -> str:
    """Return the `coverage` for a command that runs tests, or "" if its runner is not known."""
    purpose = examine(command, folder)

    def calls(programs: str) -> bool:
        return bool(re.search(rf"(?<![\w:-])({programs})(\.[cm]?js)?(?!\S)", purpose.text))

    if re.search(r"\bgo test [^&;|]*$", command):
        return f"{{tests}} {GO_OPTIONS}"
    if calls("go test|gotestsum"):
        if own_profile := re.search(r"-coverprofile[= ]([\w./-]+)", purpose.text):
            return f'GOFLAGS="$GOFLAGS -coverpkg=./..." {{tests}}; cp {own_profile[1]} {{coverage}}'
        return f'GOFLAGS="$GOFLAGS {GO_OPTIONS}" {{tests}}'
    # Where the option for a report reaches the runner, so do others.
    if re.search(r"(--outputFile\.junit|--reporter=json --outputFile)=\{report\}", command):
        return VITEST
    if "--json --outputFile={report}" in command:
        return JEST
    if calls("nyc"):
        return NYC
    if calls("c8|_?mocha|ava|tape|uvu|jasmine|(node|tsx) (.* )?--test"):
        has_c8 = "c8" in table(folder.json("package.json"), "devDependencies")
        return f"npx c8 {C8_ARGUMENTS}" if has_c8 else f"npx --yes c8@10 {C8_ARGUMENTS}"
    return COVERAGE_PY if "python" in purpose.languages or calls("pytest|unittest") else ""


def _find_command(prover: Prover, recipe: Recipe, check: Check, sources: list[str]) -> str:
    steps = prover.steps
    folder = folder_of(steps.root, check.directory)
    purpose = examine(check.command, folder)
    if purpose.role == "lint" or not runs_tests(purpose.text):
        return ""
    command = propose(check.command, folder)
    fault = "no coverage tool is known for it"
    if command:
        fault = _find_fault(prover, recipe, replace(check, coverage=command), sources)
    if not fault:
        return command
    steps.notes.append(
        f"The lines that `{check.name}` runs are not measured: {fault.rstrip('.')}. You can set `coverage` yourself."
    )
    return ""


def _find_fault(prover: Prover, recipe: Recipe, check: Check, sources: list[str]) -> str:
    """Measure one test file that imports a source, or else all tests, and return what is wrong."""
    steps = prover.steps
    usual = prover.base.run(recipe).results[check.name]
    sample = sources[:: len(sources) // MAX_SOURCES + 1]
    test_files = []
    importers = prover.find_importers(usual, sources)
    if importers and can_select_files(check):
        [(test_file, _)] = Counter(importers.values()).most_common(1)
        test_files = [test_file]
        sample += [source for source in importers if importers[source] == test_file]
    entries = Listings(steps.git).entries(steps.commit)
    contents = read_blobs(steps.git, [entries[path].id for path in sample], limit=MAX_SOURCE_BYTES)
    wanted = {path: content.count(b"\n") + 1 for path, content in zip(sample, contents, strict=True)}
    verifier = steps.verifier(recipe)
    result, measurement = measure_check(verifier, check, steps.commit, wanted=wanted, test_files=test_files)
    if measurement.problem:
        error = "" if result.has_passed else find_error(result.command.tail)
        return f"{measurement.problem}: {error}" if error else measurement.problem
    if not any(measurement.run.values()):
        return "no source file was seen to run; the tests may use a built or installed copy"
    if not test_files and not is_as_good(result, usual):
        steps.notes.append(
            f"Some tests of `{check.name}` do not pass with coverage, so lines that do not run count as not measured."
        )
    return ""
