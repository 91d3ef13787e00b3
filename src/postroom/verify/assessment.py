"""Turn the results of a commit's checks into a verdict, and the evidence for it."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cached_property

from postroom.verify.ci_record import CiProofs
from postroom.verify.coverage.lines import account_lines
from postroom.verify.coverage.model import FileLines
from postroom.verify.evidence.accounts import account_new_tests, account_old_tests
from postroom.verify.evidence.changes import Changes
from postroom.verify.evidence.check_findings import CheckFindings
from postroom.verify.evidence.comparison import Comparison
from postroom.verify.evidence.diff_findings import about_diff
from postroom.verify.evidence.files import FileEntry, account_test_files
from postroom.verify.evidence.line_findings import about_lines
from postroom.verify.evidence.model import Base, Finding
from postroom.verify.evidence.submodule_findings import about_submodules
from postroom.verify.evidence.trees import Trees
from postroom.verify.model import Verification
from postroom.verify.recipe import covers, is_checked
from postroom.verify.report import ChangeReport, TestEntry
from postroom.verify.verifier import Verifier

SHOWN_TAIL_LINES = 15
MAX_EXPLAINED_FINDINGS = 50
_MAY_NEED_FIX = ("fails_without_fix", "unloaded_without_fix", "new_tests_unobserved")
_EXPLAINED_KINDS = (
    "old_failures",
    "new_failures",
    "different_failures",
    "gone_tests",
    "skipped_tests",
    "rest_unobserved",
    "linter_unclear",
)


class Assessment:
    """The verdict on one commit. The base and the mixed trees are checked when an answer first needs them."""

    def __init__(
        self, verifier: Verifier, commit: str, head: Verification, *, base: Base, compare: bool, merge_of: str = ""
    ) -> None:
        """`head` is what `verifier` has found for the commit. Without `compare`, no other tree is checked.

        If `commit` is the merge of a change into the tip `base`, then `merge_of` is that change's own commit.
        """
        self._base = base
        self._merge_of = merge_of
        self._verifier = verifier
        self._head = head
        changes = Changes.read(verifier.git, base.commit, commit, verifier.recipe)
        needs_base = compare and bool(changes.all or head.failures)
        self._changes = changes
        self._is_compared = compare and bool(changes.all)
        self._trees = Trees(verifier, changes, head, base=base if needs_base else None)

    @property
    def has_passed(self) -> bool:
        """Whether each check passes, apart from tests that fail on the base too."""
        return not self._failed

    @property
    def has_new_failures(self) -> bool:
        linters = [comparison.linter for comparison in self._failed if comparison.linter]
        if any(linter.new or linter.unclear_files for linter in linters):
            return True
        return any(finding.kind in ("new_failures", "different_failures") for finding in self._check_findings)

    @property
    def base_failure(self) -> str | None:
        """The output on the base, if all checks that fail here fail there too."""
        outputs = []
        for comparison in self._failed:
            base = comparison.base
            if not base or base.result.has_passed or base.obstacle or comparison.head.result.command.is_over_limit:
                return None
            outputs.append(base.output)
        return "\n\n".join(outputs) if outputs else None

    @property
    def base_refusals(self) -> list[str]:
        """Sentences about what the sandbox has refused on the base, which the change cannot have caused."""
        sentences = []
        for comparison in self._trees.comparisons.values():
            if comparison.base:
                sentences += comparison.base.result.command.refusal.splitlines()
        return sentences

    @property
    def has_setup_error(self) -> bool:
        """Whether setup has failed on one of the other trees that were checked so far."""
        return self._trees.has_setup_error

    @cached_property
    def changed_code(self) -> set[str]:
        """The changed files that are no tests. Empty if only comments, types or documentation have changed."""
        return set(self._changes.code) if self._changes.has_fix() else set()

    def verdict(self) -> list[Finding]:
        """Return the findings that decide whether the commit passes. For a failure, these are all that there are."""
        if self.has_passed:
            return self._sanitize(self._check_findings)
        findings = [*self._check_findings, *self._diff_findings]
        if self._is_compared:
            findings.append(Finding("not_examined"))
        return self._sanitize(findings)

    def evidence(self, caveats: Sequence[Finding] = ()) -> list[Finding]:
        """Return all findings, with the caller's `caveats` about a pass."""
        if not self.has_passed:
            return self.verdict()
        return self._sanitize([*self._observed_findings, *caveats, *self._diff_findings])

    def report(self) -> ChangeReport:
        """Return the evidence, with the status of each changed line, test and test file."""
        return ChangeReport(
            commit=self._merge_of or self._changes.head,
            base=self._base,
            has_passed=self.has_passed,
            findings=self.evidence(),
            lines=self._lines,
            tests=[entry for comparison in self._comparisons for entry in self._list_tests(comparison)],
            test_files=self._test_files,
            explanation=self.explain_failures(),
        )

    def explain_failures(self) -> str:
        """Tell the author of the change why its checks fail."""
        explanations = dict.fromkeys(self._explain(comparison) for comparison in self._failed)
        return "\n\n".join(explanations)

    @cached_property
    def _failed(self) -> list[Comparison]:
        comparisons = [self._trees.comparisons[name] for name in self._head.failures]
        return [comparison for comparison in comparisons if not comparison.is_excused]

    @property
    def _comparisons(self) -> list[Comparison]:
        """With all the trees that are worth checking."""
        comparisons = self._trees.full_comparisons if self.has_passed else self._trees.comparisons
        return list(comparisons.values())

    @cached_property
    def _lines(self) -> list[FileLines]:
        return account_lines(
            self._verifier,
            base=self._base.commit,
            commit=self._changes.head,
            head=self._trees.head,
            numbered_as=self._merge_of,
            measure=self.has_passed,
            misnamed=self._changes.code,
        )

    @cached_property
    def _test_files(self) -> list[FileEntry]:
        return account_test_files(self._changes, self._verifier.recipe, self._trees.head_tallies)

    @property
    def _not_run(self) -> set[str]:
        if not self._trees.head_tallies:
            return set()
        paths = {file.path for file in self._test_files if file.status in ("not_run", "left_out")}
        return {path for path in paths if is_checked(self._verifier.recipe, path)}  # the others have their own finding

    def _list_tests(self, comparison: Comparison) -> list[TestEntry]:
        new = account_new_tests(comparison)
        old = account_old_tests(comparison)
        redact = self._verifier.shell.redactor.text
        return [
            TestEntry(
                check=comparison.check, file=test.file, name=redact(test.function), new=new.get(test), old=old.get(test)
            )
            for test in sorted(new.keys() | old.keys())
        ]

    @cached_property
    def _check_findings(self) -> list[Finding]:
        return self._about_checks(self._trees.comparisons.values())

    @cached_property
    def _observed_findings(self) -> list[Finding]:
        if not (self._is_compared and self._head.results):
            return self._check_findings
        line_findings = about_lines(self._lines)  # first, while the change is still checked out
        return [*self._about_checks(self._comparisons), *self._about_tests(), *line_findings, *self._unseen]

    @cached_property
    def _diff_findings(self) -> list[Finding]:
        if not self._is_compared:
            return []
        reported: set[str] = set()
        for comparison in self._comparisons:
            mixed = comparison.with_old_tests
            if comparison.head.tally and comparison.base_tally and mixed and mixed.tally:
                unreported = self._changes.old_texts.keys() - comparison.base_tally.files - self._not_run
                reported.update(self._covered(comparison, self._changes.tests.keys() - unreported))
        return about_diff(self._changes, self._verifier.recipe, reported=reported) + about_submodules(self._changes)

    def _about_checks(self, comparisons: Iterable[Comparison]) -> list[Finding]:
        findings = []
        if self._merge_of:
            findings.append(Finding("merged", base=self._base.name, commit=self._base.commit))
        if self._head.is_clean:
            findings.append(Finding("clean_checkout"))
        for comparison in comparisons:
            findings += CheckFindings(comparison).verdict()
        if self._head.reuses_setup:
            findings.append(Finding("setup_reused"))
        recipe = self._verifier.recipe
        uncovered = [path for path in self._changes.all if not is_checked(recipe, path)]
        if recipe.checks and uncovered:
            findings.append(Finding.about("uncovered", uncovered))
        return findings + self._recipe_findings + self._omissions + self._trees.unobserved

    @cached_property
    def _recipe_findings(self) -> list[Finding]:
        config = self._verifier.shell.isolation.config
        change = CiProofs(config.data, config.repository, config.name).find_change(self._verifier.recipe)
        if not change:
            return []
        if change.problems:
            return [Finding.about("recipe_outdated", change.paths, output="\n".join(change.problems))]
        return [Finding.about("recipe_unproved", change.paths)]

    @cached_property
    def _omissions(self) -> list[Finding]:
        recipe = self._verifier.recipe
        names = recipe.list_omissions(self._verifier.git, recipe) if recipe.list_omissions else []
        return [Finding.about("ci_checks_not_run", names=names)] if names else []

    def _about_tests(self) -> list[Finding]:
        changes = self._changes
        new = []
        old = []
        for comparison in self._comparisons:
            of_check = CheckFindings(comparison)
            new += of_check.new_tests(self._covered(comparison, self._trees.new_paths))
            old += of_check.previous_versions(self._covered(comparison, changes.tests_not("A")))
        kinds = {finding.kind for finding in new}
        may_have_proof = not kinds.isdisjoint(_MAY_NEED_FIX)  # one check's tests are enough
        if "passes_without_fix" in kinds and (may_have_proof or not changes.has_fix()):
            new = [
                replace(finding, kind="passes_either_way") if finding.kind == "passes_without_fix" else finding
                for finding in new
            ]
            new = [finding for finding in new if finding.tests or finding.kind != "passes_either_way"]
        findings = [*new, *old]

        if paths := self._not_run & changes.tests.keys():
            findings.append(Finding.about("not_run", paths))
        if paths := self._not_run - changes.tests.keys():
            findings.append(Finding.about("other_files_not_run", paths))
        return findings

    @property
    def _unseen(self) -> list[Finding]:
        """Name the checks without a record that may have run the test files which no record has."""
        paths = [file.path for file in self._test_files if file.status in ("unknown", "not_run")]
        findings = []
        for comparison in self._comparisons:
            result = comparison.head.result
            is_explained = result.report or result.report_problem or result.is_linter
            if self._covered(comparison, paths) and not is_explained:
                findings.append(Finding("no_test_seen", check=comparison.check))
        return findings

    def _covered(self, comparison: Comparison, paths: Iterable[str]) -> list[str]:
        check = next(check for check in self._verifier.recipe.checks if check.name == comparison.check)
        return [path for path in paths if covers(check, path)]

    def _explain(self, comparison: Comparison) -> str:
        """Name a check's failed tests, and show its output if that may have another reason."""
        result = comparison.head.result
        tally = comparison.head.tally
        sentences = [
            f"{finding.describe()}."
            for finding in self._check_findings
            if finding.check == comparison.check and finding.kind in _EXPLAINED_KINDS
        ]
        parts = [result.reason]
        if tally and (tally.failing or tally.unloaded):
            new_failures = tally.failing - comparison.old_failures
            parts.append(tally.messages(new_failures or comparison.old_failures, with_unloaded=True))
            parts += sentences
            if not result.is_runner_alone:
                parts.append("\nThe end of the output:")
                parts += result.command.tail.splitlines()[-SHOWN_TAIL_LINES:]
        else:
            parts.append(result.command.tail)
            if comparison.linter and comparison.linter.new:
                parts.append("\nOf these findings, only the following are new, and have to be fixed:")
                parts += [diagnostic.describe() for diagnostic in comparison.linter.new[:MAX_EXPLAINED_FINDINGS]]
                if len(comparison.linter.new) > MAX_EXPLAINED_FINDINGS:
                    parts.append(f"and {len(comparison.linter.new) - MAX_EXPLAINED_FINDINGS:,} more")
            if comparison.linter:
                parts += sentences
        parts.append(result.command.refusal)
        return "\n".join(filter(None, parts))

    def _sanitize(self, findings: Sequence[Finding]) -> list[Finding]:
        sanitize = self._verifier.sanitize
        return [
            replace(
                finding,
                check=sanitize(finding.check),
                reason=sanitize(finding.reason),
                tests=[sanitize(test) for test in finding.tests],
                names=[sanitize(name) for name in finding.names],
                paths=[sanitize(path) for path in finding.paths],
                output=sanitize(finding.output),
            )
            for finding in findings
        ]
