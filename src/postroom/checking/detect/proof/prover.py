"""Prove a recipe: its checks pass on the base, leave nothing out unexplained, and fail on broken code."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from postroom.checking.detect import candidates, hook
from postroom.checking.detect.ci.roles import Purpose, examine
from postroom.checking.detect.model import PartResult, best_of
from postroom.checking.detect.parts import ProjectPart, folder_of, is_within
from postroom.checking.detect.proof import ci_steps
from postroom.checking.detect.proof.account import list_files, list_names
from postroom.checking.detect.proof.base import BaseRun, BaseRuns, describe_failure, tally_of
from postroom.checking.detect.proof.probes import Judgement, Probes, find_importers
from postroom.checking.detect.proof.suite import SuiteAccountant
from postroom.checking.detect.remedies import as_sentence
from postroom.checking.detect.steps import TrialSteps
from postroom.checking.detect.survey import Survey
from postroom.checking.model import CheckResult
from postroom.checking.recipes.recipe import Recipe, covers, essence_of
from postroom.checking.testing.commands import without_report
from postroom.core.checks import TOOLS, Check
from postroom.core.fingerprint import digest


@dataclass
class Proof:
    """A recipe is proved if its results are, and it has no gaps."""

    results: list[PartResult]
    gaps: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    replaced_steps: list[str] = field(default_factory=list)


class Prover:
    """Judges the recipes of one trial. What it has seen of a check is not run again."""

    def __init__(self, steps: TrialSteps, survey: Survey) -> None:
        self.steps = steps
        self.survey = survey
        self.base = BaseRuns(steps)
        self._judgements = {key: Judgement(broken=files) for key, files in steps.journal.probes.items()}

    def prove(self, recipe: Recipe) -> Proof:
        if not recipe.checks:
            results = [describe_failure("", failure) for _, failure in self.steps.set_up(recipe)]
            return Proof(results[:1] or [PartResult(name="", verdict="no_check", reason="there is no check")])
        base = self.base.run(recipe)
        proof = Proof([self.judge_part(recipe, base, part) for part in self.survey.parts])
        for name, failure in base.failures.items():
            result = describe_failure(name, failure)
            if all(result.reason != other.reason for other in proof.results):  # one setup may fail for several
                proof.results.append(result)
        for name, check_result in base.results.items():
            if check_result.report_problem and name not in base.failures:
                proof.notes.append(f"The test report of `{name}` is not used: {check_result.report_problem}.")
            if _count_findings(check_result) and name not in base.failures:
                proof.notes.append(f"`{name}` fails on the base. It is kept, and only its new findings fail a change.")
        if not base.failures and best_of(proof.results).has_passed:
            self._judge_other_checks(proof, recipe, base)
            self._account(proof, recipe, base)
        return proof

    def judge_part(self, recipe: Recipe, base: BaseRun, part: ProjectPart) -> PartResult:
        """Return the result of the first check that is seen to run a part's code, or else the best one."""
        checks = [check for check in base.checks if is_about(check, part) and self._may_test(check, base, part)]
        failures = base.failures
        for check in checks:
            if check.name in failures:
                return describe_failure(part.name, failures[check.name])
        tests = [check for check in checks if self._runs_tests(check, base)]
        if not tests and not any(self._runs_tests(check, base) for check in base.checks):
            tests = [check for check in checks if self._purpose(check).role != "lint"] or checks[:1]
        if not tests:
            linters = [self._name_beside(check, base, part) for check in checks]
            return PartResult(name=part.name, verdict="no_check", reason="no check tests it", linters=linters)
        results = []
        for check in sorted(tests, key=lambda check: check.directory != part.directory):
            judgement = self._judge_tests(recipe, base, check, part.sources)
            others = [self._name_beside(other, base, part) for other in checks if other is not check]
            awaits_tests = judgement.verdict == "blind" and self._awaits_tests(check, base, part)
            result = self.describe(check, base, judgement)
            results.append(replace(result, name=part.name, linters=others, awaits_tests=awaits_tests))
            if judgement.verdict == "proved":
                break
        return best_of(results)

    def judge_check(self, recipe: Recipe, base: BaseRun, check: Check) -> Judgement:
        """Return whether a check that passes on the base can fail, for whatever part."""
        key = _key(recipe, check, ())
        if key not in self._judgements:
            self._remember(key, self._judge_anew(recipe, base, check))
        return self._judgements[key]

    def _remember(self, key: str, judgement: Judgement) -> None:
        self._judgements[key] = judgement
        if judgement.verdict == "proved":
            self.steps.journal.probes[key] = list(judgement.broken)
            self.steps.journal.save()

    def _judge_anew(self, recipe: Recipe, base: BaseRun, check: Check) -> Judgement:
        result = base.results[check.name]
        if self._runs_tests(check, base) and not result.diagnostics:  # else it stops at a linter
            sources = [path for part in self.survey.parts if is_about(check, part) for path in part.sources]
            judgement = self._judge_tests(recipe, base, check, sources)
            if result.report or judgement.verdict != "unproved":  # else it is another task of a script that has tests
                return judgement
        return Probes(self.steps, recipe, check, result).break_syntax()

    def find_importers(self, result: CheckResult, sources: Sequence[str]) -> dict[str, str]:
        """Map the sources that a check's passing tests import to such a test file."""
        return find_importers(
            {path: self.survey.test_files[path] for path in self._passing_files(result)}, set(sources)
        )

    def _judge_tests(self, recipe: Recipe, base: BaseRun, check: Check, sources: Sequence[str]) -> Judgement:
        result = base.results[check.name]
        if fault := self._find_tampering(base, result):
            return Judgement("unsound", fault)
        key = _key(recipe, check, sources)
        if key not in self._judgements:
            probes = Probes(self.steps, recipe, check, result)
            judgement = probes.break_sources(sources, self.find_importers(result, sources))
            if judgement.verdict in ("proved", "unproved"):
                of_report = self._judge_report(probes, check, result)
                if of_report.reason:
                    judgement = of_report
                self._remember(_key(recipe, check, ()), of_report)
            self._remember(key, judgement)
        return self._judgements[key]

    def _judge_report(self, probes: Probes, check: Check, result: CheckResult) -> Judgement:
        if probes.has_recorded_failure:
            return Judgement()
        if files := self._passing_files(result):
            return probes.break_tests(files)
        tally = tally_of(result)
        if tally and not any(tally.files):
            files = [*self.survey.test_files, *self.survey.unparsed_test_files]
            return probes.break_all_tests([path for path in files if covers(check, path)])
        return Judgement()

    def _find_tampering(self, base: BaseRun, result: CheckResult) -> str:
        if edited := sorted(self.survey.test_files.keys() & base.modified):
            return f"the recipe edits tests: {list_files(edited)}"
        tally = tally_of(result)
        if tally and result.has_passed and len(tally.failing) > tally.passed:
            return f"check `{result.script}` exits with 0, although most of its tests fail"
        return ""

    def _judge_other_checks(self, proof: Proof, recipe: Recipe, base: BaseRun) -> None:
        reasons = {result.reason for result in proof.results}
        for check in recipe.checks:
            reason = self.judge_check(recipe, base, check).reason
            if reason and reason not in reasons:
                is_users_own = check.name == hook.NAME  # it may look for what is not planted, such as secrets
                (proof.notes if is_users_own else proof.gaps).append(as_sentence(reason))

    def _account(self, proof: Proof, recipe: Recipe, base: BaseRun) -> None:
        rewritten_tests = self.survey.test_files.keys() & base.edits
        if changed := sorted({*base.modified, *rewritten_tests}):
            proof.gaps.append(f"The recipe changes tracked files: {list_files(changed)}.")

        tallies = {name: tally for name, result in base.results.items() if (tally := tally_of(result))}
        tests = [check for check in recipe.checks if self._runs_tests(check, base)] or recipe.checks
        files = SuiteAccountant(self.survey, self.steps.root, recipe, tallies).account(tests)
        for problem, paths in files.gaps.items():
            proof.gaps.append(f"{problem}: {list_files(paths)}.")
        for reason, paths in files.excused.items():
            proof.notes.append(f"Test files that were not seen to run ({reason}): {list_files(paths)}.")

        steps = ci_steps.account_for_steps(self.survey.jobs, recipe, self.steps.root, directory=self.survey.directory)
        for problem, names in steps.gaps.items():
            proof.gaps.append(f"{problem}: {', '.join(dict.fromkeys(names))}.")
        for reason, names in steps.excused.items():
            proof.notes.append(f"Postroom does not run these steps of CI: {list_names(names)}. Reason: {reason}.")
        proof.replaced_steps = steps.excused.get(ci_steps.REPLACED, [])

    def describe(self, check: Check, base: BaseRun, judgement: Judgement) -> PartResult:
        tally = tally_of(base.results[check.name])
        tools = [
            f"{tool.title() if tool in TOOLS else tool} {version}".removesuffix(" *")
            for tool, version in check.tools.items()
        ]
        services = [service.name or service.command for service in check.services if service.name not in check.tools]
        return PartResult(
            name=check.name,
            verdict=judgement.verdict,
            command=without_report(check.command),
            reason=judgement.reason,
            output=judgement.output,
            uses=[*tools, *dict.fromkeys(services)],
            tests=tally.passed if tally else 0,
            skipped=tally.skipped if tally else 0,
            old_failures=sorted(tally.names(tally.failing)) if tally else [],
            messages=tally.messages(tally.failing) if tally else "",
            broken=list(judgement.broken),
        )

    def _name_beside(self, check: Check, base: BaseRun, part: ProjectPart) -> str:
        """Name a further check of a part, with the number of its tests."""
        name = check.name.removeprefix(f"{part.name} ")
        tally = tally_of(base.results[check.name])
        if not tally:
            count = _count_findings(base.results[check.name])
            return f"{name} (no new findings; {count:,} on the base)" if count else name
        failing = f", {len(tally.failing)} failing on the base" if tally.failing else ""
        return f"{name} ({tally.passed:,} passed{failing})"

    def _may_test(self, check: Check, base: BaseRun, part: ProjectPart) -> bool:
        """Return False if a check's tests or programs show that it is about another part."""
        if len(self.survey.parts) == 1:
            return True
        result = base.results[check.name]
        if files := self._passing_files(result):
            has_own = any(
                is_within(path, part.directory) and candidates.language_of(path) == part.language for path in files
            )
            return has_own or bool(self.find_importers(result, part.sources))
        languages = self._purpose(check).languages
        return not languages or part.language in languages

    def _awaits_tests(self, check: Check, base: BaseRun, part: ProjectPart) -> bool:
        """Return whether a check starts a test runner, but no test of the project imports a source file yet."""
        return self._runs_tests(check, base) and not find_importers(self.survey.test_files, set(part.sources))

    def _runs_tests(self, check: Check, base: BaseRun) -> bool:
        return bool(base.results[check.name].report) or self._purpose(check).role == "test"

    def _passing_files(self, result: CheckResult) -> list[str]:
        tally = tally_of(result)
        if not tally:
            return []
        return sorted(self.survey.test_files.keys() & +tally.count("passed", "file"))

    def _purpose(self, check: Check) -> Purpose:
        return examine(check.command, folder_of(self.steps.root, check.directory))


def is_about(check: Check, part: ProjectPart) -> bool:
    """Return whether a check runs in or above a part's folder, or covers one of its files."""
    return is_within(part.directory, check.directory) or any(covers(check, path) for path in part.sources)


def _count_findings(result: CheckResult) -> int:
    """Return how much a linter that fails has found."""
    return sum(bool(diagnostic.file) for diagnostic in result.diagnostics or ())


def _key(recipe: Recipe, check: Check, sources: Sequence[str]) -> str:
    setups = [setup for setup in recipe.setups if is_within(check.directory, setup.directory)]
    return digest(essence_of(check), setups, sources)
