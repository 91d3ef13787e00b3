"""The facts of a change with the runs that have followed, arranged by check. No I/O."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from postroom.checking.coverage.lines import LineSurvey
from postroom.checking.evidence.comparison import Comparison, TreeResult
from postroom.checking.evidence.facts import Facts
from postroom.checking.evidence.samples import Sampler
from postroom.checking.evidence.tally import Tally
from postroom.checking.execution import flaky
from postroom.checking.execution.history import Passes
from postroom.checking.execution.runs import FinishedRun, Tree
from postroom.checking.model import CheckResult, Measurement, Verification
from postroom.checking.recipes.recipe import covers
from postroom.core.checks import Check


@dataclass(frozen=True)
class Observations:
    """What the plan decides from, and the report is written from."""

    facts: Facts
    history: Sequence[FinishedRun] = ()

    def after(self, finished: FinishedRun) -> "Observations":
        """A whole repeat on the change corrects the facts, since the plan for a pass starts from them."""
        facts = self.facts
        if finished.run.is_whole_repeat:
            results = dict(facts.head.results)
            for name, result in finished.results.items():
                results[name] = flaky.after_repeat(self.head.results[name], result)
            facts = replace(facts, head=replace(facts.head, results=results))
        return Observations(facts, [*self.history, finished])

    @cached_property
    def latest(self) -> dict[tuple[Tree, str], CheckResult]:
        """The last result of each check on each tree."""
        latest = {}
        for run, results, _ in self.history:
            for name, result in results.items():
                latest[run.tree, name] = result
                if run.tree is Tree.WITHOUT_FIX:
                    latest.pop((Tree.CONTROL, name), None)  # that was the control of other tests
                elif run.is_whole_repeat:
                    latest.pop((Tree.PAST_OLD_FAILURES, name), None)  # the facts have it now
        return latest

    @cached_property
    def head(self) -> Verification:
        """The results on the change, with what later runs on the same files have added."""
        results = dict(self.facts.head.results)
        for (tree, name), result in self.latest.items():
            if tree is Tree.PAST_OLD_FAILURES and result.is_watched and not result.has_passed:
                # The shell explains only a failure whose exit code it has seen.
                command = result.command._replace(refusal=result.command.refusal or results[name].command.refusal)
                results[name] = flaky.after(results[name], replace(result, command=command))
            elif tree is Tree.AGAIN and result.hides_failure and not results[name].has_passed:
                command = results[name].command._replace(code=0, failure=result.command.failure)
                results[name] = replace(results[name], command=command)  # the first run has held back the exit code
            elif tree is Tree.CONTROL:
                results[name] = flaky.with_flaky_tests(results[name], seen_in=result)
        return replace(self.facts.head, results=results)

    @cached_property
    def comparisons(self) -> dict[str, Comparison]:
        checks = [check for check in self.facts.recipe.checks if check.name in self.head.results]
        return {check.name: self._compare(check) for check in checks}

    @property
    def failed(self) -> list[Comparison]:
        """The checks that fail, other than only in what fails on the base too."""
        return [self.comparisons[name] for name in self.head.failures if not self.comparisons[name].is_excused]

    @property
    def base_tallies(self) -> dict[str, Tally]:
        return {name: comparison.base_tally for name, comparison in self.comparisons.items() if comparison.base_tally}

    @cached_property
    def samplers(self) -> dict[str, Sampler]:
        """For the checks in which a sample can spare a whole run of the base."""
        facts = self.facts
        names = facts.tallies.keys() - facts.stored_on_base if facts.changes.all else ()
        samplers = {check.name: Sampler(check, facts) for check in facts.recipe.checks if check.name in names}
        return {name: sampler for name, sampler in samplers.items() if sampler.is_possible}

    @property
    def suites(self) -> list[str]:
        """The checks that run tests, or that may."""
        others = [name for name, result in self.head.results.items() if not result.is_linter]
        return list(self.facts.tallies or others or self.head.results)

    @property
    def measurements(self) -> list[Measurement]:
        """Those of the change as it is."""
        later = [result for (tree, _), result in self.latest.items() if tree in (Tree.COVERAGE, Tree.COVERAGE_OF_FILES)]
        return [result.coverage for result in [*self.head.results.values(), *later] if result.coverage]

    @cached_property
    def run_files(self) -> set[str]:
        """The changed files with code of which some line has run."""
        paths: set[str] = set()
        for measurement in self.measurements:
            paths.update(path for path in self.facts.changes.code if measurement.run.get(path))
        return paths

    def has_same_failures(self, name: str, earlier: CheckResult | None) -> bool:
        """Return whether all that fails in a check would be old, if `earlier` were its result on the base."""
        return replace(self.comparisons[name], base=self._count(earlier, has_old_tests=True)).has_only_old_failures

    def survey_lines(self) -> LineSurvey:
        changes = self.facts.changes
        return LineSurvey(
            self.facts.sources,
            recipe=self.facts.recipe,
            head=self.head,
            has_passed=not self.failed,
            # A planted crash would not get into one. In a copy of the user's clone, `old_copies.py` looks for it.
            may_have_old_build=not (self.head.is_clean or self.facts.doubt == "installed"),
            history=self.history,
            test_texts=changes.texts,
            changed_tests=changes.tests_not("D"),
        )

    def _compare(self, check: Check) -> Comparison:
        facts = self.facts
        name = check.name
        base = self.latest.get((Tree.BASE, name))
        sampled = self.samplers[name].find_base(self.history) if name in self.samplers and not base else None
        head = self._count(self.head.results[name])
        assert head
        repeats = [results.get(name) for run, results, _ in self.history if run.tree is Tree.AGAIN]
        return Comparison(
            check=name,
            head=head,
            base=self._count(sampled.result if sampled else base, has_old_tests=True),
            not_on_base=sampled.not_run if sampled else None,
            without_fix=self._count(self.latest.get((Tree.WITHOUT_FIX, name))),
            alone=self._count(self.latest.get((Tree.CONTROL, name))),
            with_old_tests=self._count(self.latest.get((Tree.OLD_TESTS, name)), has_old_tests=True),
            repeats=[facts.count(result.report) for result in repeats if result and result.report],
            base_name=facts.change.base.name,
            changed=facts.changes.tests.keys(),
            reformatted=facts.changes.reformatted,
            moved={file.old_path: file.path for file in facts.renames},
            edited={file.path for file in facts.renames if file.blob != file.old_blob},
            has_other_tests=any(_overlap(check, other) for other in facts.recipe.checks if other.name in facts.tallies),
            old_declarations=facts.old_declarations,
            new_declarations=facts.new_declarations,
            excuses_many=not facts.recipe.ci,
            passed_before=facts.passed_on_base.get(name, Passes()),
        )

    def _count(self, result: CheckResult | None, *, has_old_tests: bool = False) -> TreeResult | None:
        if not result:
            return None
        tally = self.facts.count(result.report, has_old_tests=has_old_tests) if result.report else None
        return TreeResult(result, tally)


def _overlap(check: Check, other: Check) -> bool:
    return covers(other, f"{check.directory}/") or covers(check, f"{other.directory}/")
