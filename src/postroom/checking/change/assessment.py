"""The report: a pure function from all that was observed to a verdict, and the evidence for it."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cached_property

from postroom.checking.change.counts import count_suite
from postroom.checking.change.explanation import explain_failed_check, explain_old_failures, explain_shared_state
from postroom.checking.change.report import ChangeReport, RunEntry, TestEntry
from postroom.checking.evidence.accounts import account_new_tests, account_old_tests
from postroom.checking.evidence.catalog import Catalog, list_entries
from postroom.checking.evidence.change_findings import ChangeFindings
from postroom.checking.evidence.check_findings import CheckFindings
from postroom.checking.evidence.comparison import Comparison
from postroom.checking.evidence.judgement import Judgement, judge, judge_check
from postroom.checking.evidence.observations import Observations
from postroom.checking.evidence.unexplained_runs import about_leftovers
from postroom.checking.execution.runs import REASONS, FinishedRun, Run, Tree
from postroom.checking.findings import Finding, is_unchecked
from postroom.checking.model import Verification
from postroom.checking.outcome import Cause, Outcome
from postroom.core.work import SuiteCounts

_OTHER_CODE = ("other_server", "submodule_differs", "submodule_edited")


class Assessment:
    """The verdict on one commit. `evidence` and `report` need the observations of the whole plan."""

    def __init__(self, seen: Observations, sanitize: Callable[[str], str] = str, *, is_examined: bool = True) -> None:
        self._seen = seen
        self._findings = ChangeFindings(seen, is_examined=is_examined)
        self._sanitize_text = sanitize
        self._facts = seen.facts
        self._changes = seen.facts.changes
        self._head = seen.head
        self._comparisons = list(seen.comparisons.values())
        self._failed = seen.failed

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
        change = self._facts.change
        base = change.base.name
        if self.cause is Cause.SHARED_STATE:
            return explain_shared_state(comparison, base=base, sanitize=self._sanitize_text)
        for finding in self._sanitize(CheckFindings(comparison).verdict()):
            if finding.kind in ("check_killed", comparison.head.gap):
                return finding.describe()
            if finding.kind == "check_fails" and finding.reason:
                return f"also on {base}, {finding.reason}"
        if reason := explain_old_failures(comparison, base=base, sanitize=self._sanitize_text):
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
        return self._findings.why_insensitive

    def verdict(self) -> list[Finding]:
        """Return the findings that decide whether the commit passes. For a failure, these are all that there are."""
        findings = [*self._findings.from_checks, *self._about_no_verdict()]
        if not self._failed:
            return self._sanitize(findings)
        findings += [*about_leftovers(self._seen, self._findings.from_checks), *self._findings.from_diff]
        if self._changes.all and not is_unchecked(findings):
            findings.append(Finding("not_examined"))
        return self._sanitize(findings)

    def evidence(self) -> list[Finding]:
        """Return all findings."""
        if self._failed:
            return self.verdict()
        return self._sanitize([*self._findings.from_runs, *self._about_no_verdict(), *self._findings.from_diff])

    def report(self) -> ChangeReport:
        """Return the evidence, with the status of each changed line, test and test file."""
        return ChangeReport(
            commit=self._facts.change.merge_of or self._changes.head,
            base=self._facts.change.base,
            has_passed=self.outcome.is_accepted,
            findings=self.evidence(),
            lines=self._findings.lines,
            tests=[entry for comparison in self._comparisons for entry in self._list_tests(comparison)],
            test_files=self._findings.test_files,
            explanation=self.explain_failures(),
            outcome=self.outcome,
            obstacle=self.obstacle,
            cause=self.cause,
            runs=self._list_runs(),
        )

    def list_lost_tests(self) -> list[Finding]:
        """Return what the author of a change that is accepted has to give a reason for."""
        return self._sanitize(self._findings.lost_tests())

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
        is_complete = bool(self._facts.tallies) and not self._findings.unseen_checks
        return Catalog(entries=list_entries(self._comparisons, self._sanitize_text), is_complete=is_complete)

    def explain_failures(self) -> str:
        """Tell the author of the change why its checks fail, or give no verdict."""
        explanations = [explain_failed_check(comparison, self._findings.from_checks) for comparison in self._failed]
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
