"""Gather the findings about a whole change from those about its checks, tests, lines and diff. No I/O."""

from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property

from postroom.checking.coverage.model import FileLines
from postroom.checking.evidence import sensitivity
from postroom.checking.evidence.check_findings import CheckFindings
from postroom.checking.evidence.comparison import Comparison
from postroom.checking.evidence.diff_findings import about_diff
from postroom.checking.evidence.files import FileEntry, account_test_files
from postroom.checking.evidence.line_findings import about_lines
from postroom.checking.evidence.migrations import about_migrations
from postroom.checking.evidence.observations import Observations
from postroom.checking.evidence.unexplained_runs import about_leftovers
from postroom.checking.findings import Finding
from postroom.checking.manifests import is_manifest
from postroom.checking.recipes.recipe import covers, is_checked

_MAY_NEED_FIX = ("fails_without_fix", "unloaded_without_fix", "new_tests_unobserved")
_TOOLS_MAY_FIX = "the old code passes with the new dependencies and settings, which may be the fix"


class ChangeFindings:
    """The findings about one change. They are not sanitized, so their texts may still contain secrets."""

    def __init__(self, seen: Observations, *, is_examined: bool) -> None:
        self._seen = seen
        self._is_examined = is_examined
        self._facts = seen.facts
        self._recipe = seen.facts.recipe
        self._changes = seen.facts.changes
        self._head = seen.head
        self._comparisons = list(seen.comparisons.values())
        self._is_compared = bool(self._changes.all)

    @property
    def why_insensitive(self) -> str:
        """Why the pass of a recipe that is in doubt means nothing, as a clause, or else ""."""
        return sensitivity.explain_insensitivity(self._seen) if self._is_examined else ""

    @cached_property
    def lines(self) -> list[FileLines]:
        """The status of each changed line."""
        return self._seen.survey_lines().account()

    @cached_property
    def test_files(self) -> list[FileEntry]:
        """The status of each test file."""
        tallies = {comparison.check: comparison.head.tally for comparison in self._comparisons if comparison.head.tally}
        return account_test_files(self._changes, self._recipe, tallies)

    @cached_property
    def from_runs(self) -> list[Finding]:
        """All that the runs show of a change whose checks do not fail. This includes `from_checks`."""
        if not (self._is_compared and self._head.results):
            return self.from_checks
        findings = [*self.from_checks, *self._about_tests(), *about_lines(self.lines), *self.unseen_checks]
        findings += about_migrations(self._seen)
        if self.why_insensitive:  # the user may have chosen to run only linters
            findings.append(Finding.about("uncovered", sensitivity.list_changed_sources(self._facts)))
        return findings + about_leftovers(self._seen, findings)

    @cached_property
    def from_diff(self) -> list[Finding]:
        """What the diff shows, where no run has shown it already."""
        if not self._is_compared:
            return []
        reported = set(self._changes.tests_not("A")).difference(self._facts.old_paths)
        for comparison in self._comparisons:
            mixed = comparison.with_old_tests
            if comparison.head.tally and comparison.base_tally and mixed and mixed.tally:
                unreported = self._changes.old_texts.keys() - comparison.base_tally.files - self._not_run
                reported.update(self._covered(comparison, self._changes.tests.keys() - unreported))
        others = [] if self._seen.failed else self.from_runs
        return about_diff(self._changes, self._facts.diff, reported=reported, others=others)

    @cached_property
    def from_checks(self) -> list[Finding]:
        """Each check's verdict, and the conditions under which the checks have run."""
        change = self._facts.change
        findings = []
        if change.merge_of:
            findings.append(Finding("merged", base=change.base.name, commit=change.base.commit))
        if self._head.is_clean:
            findings.append(Finding("clean_checkout"))
        if self._facts.doubt == "installed":
            findings.append(Finding("installed_environment"))
            if manifests := [path for path in self._changes.code if is_manifest(path)]:
                findings.append(Finding.about("installed_may_be_old", manifests))
            if paths := sensitivity.suspect_old_copies(self._seen).list_unsettled():
                findings.append(Finding.about("build_may_be_old", paths))
        for comparison in self._comparisons:
            findings += CheckFindings(comparison).verdict()
        if self._head.reuses_setup:
            findings.append(Finding("setup_reused"))
        recipe = self._recipe
        uncovered = [path for path in self._changes.all if not is_checked(recipe, path)]
        if recipe.checks and uncovered:
            findings.append(Finding.about("uncovered", uncovered))
        return [*findings, *self._facts.notes]

    @property
    def unseen_checks(self) -> list[Finding]:
        """The checks without a record that may have run the test files which no record has."""
        paths = [file.path for file in self.test_files if file.status in ("unknown", "not_run")]
        findings = []
        for comparison in self._comparisons:
            result = comparison.head.result
            is_explained = result.report or result.report_problem or result.is_linter
            if self._covered(comparison, paths) and not is_explained:
                findings.append(Finding("no_test_seen", check=comparison.check))
        return findings

    def lost_tests(self) -> list[Finding]:
        """Return the old tests whose removal or edit may hide a failure."""
        findings = []
        for comparison in self._comparisons:
            findings += CheckFindings(comparison).lost_tests(self._covered(comparison, self._facts.old_paths))
        return findings

    def _about_tests(self) -> list[Finding]:
        changes = self._changes
        new = []
        old = []
        for comparison in self._comparisons:
            of_check = CheckFindings(comparison)
            new += of_check.new_tests(self._covered(comparison, self._facts.new_paths))
            old += of_check.previous_versions(self._covered(comparison, self._facts.old_paths))
        kinds = {finding.kind for finding in new}
        may_have_proof = not kinds.isdisjoint(_MAY_NEED_FIX)  # one check's tests are enough
        if "passes_without_fix" in kinds and (may_have_proof or not self._facts.has_fix):
            new = [
                replace(finding, kind="passes_either_way") if finding.kind == "passes_without_fix" else finding
                for finding in new
            ]
            new = [finding for finding in new if finding.tests or finding.kind != "passes_either_way"]
        elif self._facts.test_tools:
            new = [
                replace(finding, kind="new_tests_unobserved", reason=_TOOLS_MAY_FIX)
                if finding.kind == "passes_without_fix"
                else finding
                for finding in new
            ]
        findings = [*new, *old]

        unfinished = {name for result in self._head.results.values() for name in result.unfinished}
        if paths := self._not_run.intersection(changes.tests) - unfinished:  # those have their own warning
            findings.append(Finding.about("not_run", paths))
        if paths := self._not_run - changes.tests.keys():
            findings.append(Finding.about("other_files_not_run", paths))
        return findings

    @property
    def _not_run(self) -> set[str]:
        if not self._facts.tallies:
            return set()
        paths = {file.path for file in self.test_files if file.status in ("not_run", "left_out")}
        return {path for path in paths if is_checked(self._recipe, path)}  # the others have their own finding

    def _covered(self, comparison: Comparison, paths: Iterable[str]) -> list[str]:
        check = next(check for check in self._recipe.checks if check.name == comparison.check)
        return [path for path in paths if covers(check, path)]
