"""The report: a pure function from all that was observed to a verdict, and the evidence for it."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import cached_property

from postroom.checking.change.counts import count_suite
from postroom.checking.change.report import ChangeReport, RunEntry, TestEntry
from postroom.checking.coverage.model import FileLines
from postroom.checking.evidence import sensitivity
from postroom.checking.evidence.accounts import account_new_tests, account_old_tests
from postroom.checking.evidence.catalog import Catalog, list_entries
from postroom.checking.evidence.check_findings import CheckFindings
from postroom.checking.evidence.comparison import Comparison
from postroom.checking.evidence.diff_findings import about_diff
from postroom.checking.evidence.files import FileEntry, account_test_files
from postroom.checking.evidence.judgement import Judgement, judge, judge_check
from postroom.checking.evidence.line_findings import about_lines
from postroom.checking.evidence.migrations import about_migrations
from postroom.checking.evidence.observations import Observations
from postroom.checking.evidence.unexplained_runs import about_leftovers
from postroom.checking.execution.runs import REASONS, FinishedRun, Run, Tree
from postroom.checking.findings import Finding, is_unchecked
from postroom.checking.manifests import is_manifest
from postroom.checking.model import Verification
from postroom.checking.outcome import Cause, Outcome
from postroom.checking.recipes.recipe import covers, is_checked
from postroom.core.text import first_lines, some_of
from postroom.core.work import SuiteCounts

SHOWN_TAIL_LINES = 15
MIN_TELLING_LENGTH = 10
"""A shorter line of a traceback, such as a bracket, could be part of any output."""
MAX_EXPLAINED_FINDINGS = 50
_MAY_NEED_FIX = ("fails_without_fix", "unloaded_without_fix", "new_tests_unobserved")
_TOOLS_MAY_FIX = "the old code passes with the new dependencies and settings, which may be the fix"
_OTHER_CODE = ("other_server", "submodule_differs", "submodule_edited")
_EXPLAINED_KINDS = (
    "old_failures",
    "new_failures",
    "different_failures",
    "gone_tests",
    "skipped_tests",
    "rest_unobserved",
    "linter_unclear",
    "other_server",
)


class Assessment:
    """The verdict on one commit. `evidence` and `report` need the observations of the whole plan."""

    def __init__(self, seen: Observations, sanitize: Callable[[str], str] = str, *, is_examined: bool = True) -> None:
        self._seen = seen
        self._is_examined = is_examined
        self._sanitize_text = sanitize
        self._facts = seen.facts
        self._recipe = seen.facts.recipe
        self._changes = seen.facts.changes
        self._head = seen.head
        self._comparisons = list(seen.comparisons.values())
        self._failed = seen.failed
        self._is_compared = bool(self._changes.all)

    @property
    def outcome(self) -> Outcome:
        return self._judgement.outcome

    def outcome_of(self, check: str) -> Outcome:
        return judge_check(self._seen.comparisons[check]).outcome

    @property
    def cause(self) -> Cause | None:
        """The kind of the obstacle, if there is no verdict."""
        return self._judgement.cause

    @property
    def blames_change(self) -> bool:
        """Whether the author has something to fix: a failure, or whatever keeps the checks from a verdict."""
        return self.outcome is Outcome.FAILED or self.cause is Cause.CHANGE

    @property
    def shows_nothing(self) -> bool:
        """Whether no check fails, and there is no verdict whatever the change is, as in a project without tests."""
        return self.cause is Cause.OTHER and not self._failed

    @property
    def verification(self) -> Verification:
        """The results on the change, with what their repeats have shown."""
        return self._head

    @property
    def obstacle(self) -> str:
        """Why there is no verdict, as when the machine lacks the test runner. Empty with any other outcome."""
        if self.outcome is not Outcome.NO_VERDICT:
            return ""
        if self.cause is Cause.OTHER_CODE:
            text = "; ".join(finding.describe() for finding in self._sanitize(self._other_code))
            return text[0].lower() + text[1:]
        comparison = self._seen.comparisons.get(self._judgement.check)
        if not comparison:
            return self.why_insensitive
        if self.cause is Cause.SHARED_STATE:
            return self._describe_shared_state(comparison)
        change = self._facts.change
        base = change.base.name
        for finding in self._sanitize(CheckFindings(comparison).verdict()):
            if finding.kind in ("check_killed", comparison.head.gap):
                return finding.describe()
            if finding.kind == "check_fails" and finding.reason:
                return f"also on {base}, {finding.reason}"
        if reason := self._explain_old_failures(comparison):
            return reason
        if change.commit == change.base.commit:
            return "the command fails, and not only in some of its tests"
        return f"the failing checks do not pass on {base} either, so the change cannot be judged"

    @property
    def base_failure(self) -> str | None:
        """The output on the base, if all checks that fail here fail there too."""
        outputs = []
        for comparison in self._failed:
            base = comparison.base
            if not base or base.result.has_passed or base.obstacle or comparison.head.result.command.is_over_limit:
                return None
            if comparison.starts_only_on_base:
                return None
            outputs.append(base.output)
        return "\n\n".join(outputs) if outputs else None

    @property
    def base_refusals(self) -> list[str]:
        """Sentences about what the sandbox has refused on the base, which the change cannot have caused."""
        sentences = []
        for comparison in self._comparisons:
            if comparison.base:
                sentences += comparison.base.result.command.refusal.splitlines()
        return sentences

    @property
    def why_insensitive(self) -> str:
        """Why the pass of a recipe that is in doubt means nothing, as a clause, or else ""."""
        return sensitivity.explain_insensitivity(self._seen) if self._is_examined else ""

    def verdict(self) -> list[Finding]:
        """Return the findings that decide whether the commit passes. For a failure, these are all that there are."""
        findings = [*self._check_findings, *self._about_no_verdict()]
        if not self._failed:
            return self._sanitize(findings)
        findings += [*about_leftovers(self._seen, self._check_findings), *self._diff_findings]
        if self._is_compared and not is_unchecked(findings):
            findings.append(Finding("not_examined"))
        return self._sanitize(findings)

    def evidence(self) -> list[Finding]:
        """Return all findings."""
        if self._failed:
            return self.verdict()
        return self._sanitize([*self._observed_findings, *self._about_no_verdict(), *self._diff_findings])

    def report(self) -> ChangeReport:
        """Return the evidence, with the status of each changed line, test and test file."""
        return ChangeReport(
            commit=self._facts.change.merge_of or self._changes.head,
            base=self._facts.change.base,
            has_passed=self.outcome.is_accepted,
            findings=self.evidence(),
            lines=self._lines,
            tests=[entry for comparison in self._comparisons for entry in self._list_tests(comparison)],
            test_files=self._test_files,
            explanation=self.explain_failures(),
            outcome=self.outcome,
            obstacle=self.obstacle,
            cause=self.cause,
            runs=self._list_runs(),
        )

    def list_lost_tests(self) -> list[Finding]:
        """Return what the author of a change that is accepted has to give a reason for."""
        findings = []
        for comparison in self._comparisons:
            findings += CheckFindings(comparison).lost_tests(self._covered(comparison, self._facts.old_paths))
        return self._sanitize(findings)

    def counts(self) -> SuiteCounts:
        """Sum up the tests of a change that is accepted."""
        return count_suite(
            self._comparisons,
            base=self._facts.change.base.name,
            has_old_failures=self.outcome is Outcome.OLD_FAILURES,
            sanitize=self._sanitize_text,
        )

    def catalog(self) -> Catalog:
        """Return each test that has run on the change."""
        is_complete = bool(self._facts.tallies) and not self._unseen
        return Catalog(entries=list_entries(self._comparisons, self._sanitize_text), is_complete=is_complete)

    def explain_failures(self) -> str:
        """Tell the author of the change why its checks fail, or give no verdict."""
        explanations = [self._explain(comparison) for comparison in self._failed]
        if self.outcome is Outcome.NO_VERDICT and (self.cause is Cause.SHARED_STATE or not self._failed):
            explanations.insert(0, f"There is no verdict: {self.obstacle}.")
        deciding = self._seen.comparisons.get(self._judgement.check)
        if deciding and deciding.head.gap:
            explanations.append(deciding.head.output)
        if self.cause is Cause.CHANGE:
            explanations.append(
                f"The tests run to their end on {self._facts.change.base.name}, so the change is the cause."
            )
        return "\n\n".join(dict.fromkeys(filter(None, explanations)))

    @cached_property
    def _judgement(self) -> Judgement:
        judgement = judge(self._comparisons)
        if judgement.outcome.is_accepted and self._other_code:
            return Judgement(Outcome.NO_VERDICT, Cause.OTHER_CODE)
        is_required_to_see = self._facts.doubt != "written"  # the user may have chosen to run only linters
        if judgement.outcome.is_accepted and is_required_to_see and self.why_insensitive:
            return Judgement(Outcome.NO_VERDICT, Cause.OTHER)
        return judgement

    @property
    def _other_code(self) -> list[Finding]:
        return [finding for finding in self._facts.notes if finding.kind in _OTHER_CODE]

    def _about_no_verdict(self) -> list[Finding]:
        """Say so, unless a check simply fails on the base too. If no test has run, a warning has the reason."""
        if self.outcome is not Outcome.NO_VERDICT:
            return []
        comparison = self._seen.comparisons.get(self._judgement.check)
        if self.cause is Cause.OTHER_CODE:
            return [Finding("no_verdict", reason="the tests have used other code than that of this change")]
        if comparison and comparison.head.gap:
            return [Finding("no_verdict", check=comparison.check)]
        if not comparison or self.cause is Cause.SHARED_STATE:
            return [Finding("no_verdict", check=self._judgement.check, reason=self.obstacle)]
        return []

    def _explain_old_failures(self, comparison: Comparison) -> str:
        """Say why a check's old failures are not excused, if its tests show the reason. Otherwise return ""."""
        tally = comparison.head.tally
        if not tally:
            return ""
        if tally.with_errors:
            names = self._sanitize_text(some_of(sorted(tally.names(tally.with_errors))))
            return f"code outside the tests fails, such as a fixture, which could hide a new failure of {names}"
        if comparison.has_too_many_failures:
            return f"{len(tally.failing):,} of {len(tally.tests):,} tests fail, which suggests a broken environment"
        return ""

    def _describe_shared_state(self, comparison: Comparison) -> str:
        base = self._facts.change.base.name
        on_base = comparison.base_tally
        where = ""
        if on_base and on_base.failing:
            where = f", in {self._sanitize_text(some_of(sorted(on_base.names(on_base.failing))))}"
        if comparison.has_machine_changed:
            observation = f"{base} has passed before, and now fails in the same way{where}"
        else:
            observation = f"{base} fails in the same way as the new tests{where}"
        return f"{observation}. The suspect is shared state, such as a database or a port"

    @cached_property
    def _lines(self) -> list[FileLines]:
        return self._seen.survey_lines().account()

    @cached_property
    def _test_files(self) -> list[FileEntry]:
        tallies = {comparison.check: comparison.head.tally for comparison in self._comparisons if comparison.head.tally}
        return account_test_files(self._changes, self._recipe, tallies)

    @property
    def _not_run(self) -> set[str]:
        if not self._facts.tallies:
            return set()
        paths = {file.path for file in self._test_files if file.status in ("not_run", "left_out")}
        return {path for path in paths if is_checked(self._recipe, path)}  # the others have their own finding

    def _list_runs(self) -> list[RunEntry]:
        first = FinishedRun(Run(Tree.CHANGE, dict.fromkeys(self._head.results, ())), self._facts.head.results)
        entries = []
        for run, results, error in [first, *self._seen.history]:
            for name, files in run.only.items():
                entry = RunEntry(
                    check=self._sanitize_text(name),
                    tree=run.tree,
                    reason=REASONS[run.tree],
                    files=list(files),
                    outcome=error or self._sanitize_text(results[name].command.failure or "passed"),
                    is_repeated=name in results and results[name].is_repeated,
                )
                entries.append(entry)
        return entries

    def _list_tests(self, comparison: Comparison) -> list[TestEntry]:
        new = account_new_tests(comparison)
        old = account_old_tests(comparison)
        redact = self._sanitize_text
        return [
            TestEntry(
                check=comparison.check, file=test.file, name=redact(test.function), new=new.get(test), old=old.get(test)
            )
            for test in sorted(new.keys() | old.keys())
        ]

    @cached_property
    def _observed_findings(self) -> list[Finding]:
        if not (self._is_compared and self._head.results):
            return self._check_findings
        findings = [*self._check_findings, *self._about_tests(), *about_lines(self._lines), *self._unseen]
        findings += about_migrations(self._seen)
        if self.why_insensitive:  # the user may have chosen to run only linters
            findings.append(Finding.about("uncovered", sensitivity.list_changed_sources(self._facts)))
        return findings + about_leftovers(self._seen, findings)

    @cached_property
    def _diff_findings(self) -> list[Finding]:
        if not self._is_compared:
            return []
        reported = set(self._changes.tests_not("A")).difference(self._facts.old_paths)
        for comparison in self._comparisons:
            mixed = comparison.with_old_tests
            if comparison.head.tally and comparison.base_tally and mixed and mixed.tally:
                unreported = self._changes.old_texts.keys() - comparison.base_tally.files - self._not_run
                reported.update(self._covered(comparison, self._changes.tests.keys() - unreported))
        others = [] if self._failed else self._observed_findings
        return about_diff(self._changes, self._facts.diff, reported=reported, others=others)

    @cached_property
    def _check_findings(self) -> list[Finding]:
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
        check = next(check for check in self._recipe.checks if check.name == comparison.check)
        return [path for path in paths if covers(check, path)]

    def _explain(self, comparison: Comparison) -> str:
        """Name a check's failed tests, and show its output if that may have another reason."""
        result = comparison.head.result
        tally = comparison.head.tally
        sentences = [
            f"{finding.describe()}."
            for finding in self._check_findings
            if finding.check in (comparison.check, "") and finding.kind in _EXPLAINED_KINDS
        ]
        parts = [result.reason]
        if tally and (tally.failing or tally.unloaded):
            new_failures = tally.failing - comparison.old_failures
            messages = tally.messages(new_failures or comparison.old_failures, with_unloaded=True)
            parts.append(messages)
            parts += sentences
            parts.append(_describe_earlier_failures(comparison))
            if not result.is_runner_alone and (rest := _list_lines_after(messages, result.command.tail)):
                parts.append("\nThe end of the output:")
                parts += rest
        else:
            parts.append(result.command.tail)
            if comparison.linter and comparison.linter.new:
                parts.append("\nOf these findings, only the following are new, and have to be fixed:")
                diagnostics = [diagnostic.describe() for diagnostic in comparison.linter.new]
                parts += first_lines(diagnostics, limit=MAX_EXPLAINED_FINDINGS)
            if comparison.linter:
                parts += sentences
        parts.append(result.command.refusal)
        return "\n".join(filter(None, parts))

    def _sanitize(self, findings: Sequence[Finding]) -> list[Finding]:
        sanitize = self._sanitize_text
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


def _describe_earlier_failures(comparison: Comparison) -> str:
    """Return the base's messages for the tests that fail differently now, or "" if there are none."""
    tests = [test for test, status in account_old_tests(comparison).items() if status == "fails_differently"]
    if not (tests and comparison.base_tally):
        return ""
    return f"\nThe failure on {comparison.base_name} was:\n{comparison.base_tally.messages(tests)}"


def _list_lines_after(messages: str, output: str) -> list[str]:
    """Return the last lines of a command's output, from where it stops repeating the failed tests' `messages`."""
    shown = tuple(line for line in map(str.strip, messages.splitlines()) if len(line) >= MIN_TELLING_LENGTH)
    rest: list[str] = []
    for line in output.splitlines()[-SHOWN_TAIL_LINES:]:
        if line.rstrip().endswith(shown):  # a runner may put a mark before it, such as pytest's "E"
            rest.clear()
        else:
            rest.append(line)
    return rest
