"""Turn one check's comparison, and the accounts of its tests, into findings. No I/O."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from postroom.checking.evidence.accounts import account_new_tests, account_old_tests
from postroom.checking.evidence.comparison import Comparison, TreeResult, end_of
from postroom.checking.evidence.failures import uses_old_api
from postroom.checking.evidence.linter_findings import LinterComparison
from postroom.checking.evidence.tally import Tally, Test
from postroom.checking.findings import Finding, Kind


class CheckFindings:
    """The findings of one check. Without a test report, they say only what its exit codes show."""

    def __init__(self, comparison: Comparison) -> None:
        self._comparison = comparison
        self._head = comparison.head
        self._base = comparison.base

    def verdict(self) -> list[Finding]:
        """Return the verdict, followed by what else the results on the change and on the base show."""
        result = self._head.result
        on_head = self._head.tally
        if result.command.closed_registries and not on_head and not result.has_passed:
            registries = list(result.command.closed_registries)
            return [self._finding("check_fails", closed_registries=registries, output=self._head.output)]
        findings = [self._verdict(), *self._about_base()]
        if result.step == "check" and (result.command.was_killed or result.command.was_cut_off):
            findings.append(self._finding("check_killed", reason=str(result.command.failure)))
        if on_head and on_head.flaky:
            findings += self._about("flaky", on_head.flaky, on_head, output=on_head.messages(on_head.flaky))
        elif result.earlier_failure is not None:
            findings.append(self._finding("flaky", output=end_of(result.earlier_failure)))
        if result.report_problem:
            is_minor = self._head.gap != "report_unread"
            findings.append(self._finding("report_unread", reason=result.report_problem, is_minor=is_minor))
        if result.has_passed and result.report and (result.report.is_partial or result.report.unloaded):
            tests = [*result.unfinished, *(case.file or case.function for case in result.report.unloaded)]
            findings.append(self._finding("ended_early", tests=tests, output=end_of(result.command.tail)))
        if self._comparison.has_only_old_failures and not (result.has_passed or result.is_runner_alone):
            findings.append(self._finding("rest_unobserved"))
        if self._head.gap == "no_test_ran":
            findings.append(self._finding("no_test_ran"))
        if on_head and (result.has_passed or result.hides_failure) and not self._comparison.is_excused:
            findings += self._about("ignored_failures", on_head.failing, on_head, output=self._head.output)
        if on_head and self._comparison.base_tally:
            findings += self._about_old_tests(self._comparison.base_tally, on_head)
        return findings

    def new_tests(self, paths: Collection[str]) -> list[Finding]:
        """Return what is known of the new and changed tests, whose files are `paths`."""
        comparison = self._comparison
        mixed = comparison.without_fix
        on_head = self._head.tally
        account: Mapping[Test, str] = account_new_tests(comparison)
        if not (comparison.base_tally and comparison.base_tally.is_whole):  # most tests then only seem to be new
            account = {test: status for test, status in account.items() if test.file in comparison.changed}
        findings = []
        if mixed and (reason := self._why_unobserved(mixed)):
            tests = on_head.names(_having(account, "not_compared")) if on_head else []
            findings.append(
                self._finding("new_tests_unobserved", paths, tests=tests, reason=reason, output=mixed.output)
            )
        elif mixed and mixed.tally and on_head:
            findings += self._without_fix(account, on_head, mixed.tally, paths=paths)
        elif mixed:
            findings.append(self._without_fix_by_exit_code(mixed, paths))
        elif on_head:
            findings += self._about("new_tests_pass", _having(account, "not_compared"), on_head)
        if on_head:
            skipped = _having(account, "skipped") - comparison.lost
            as_before = {test for test in skipped if comparison.was_skipped(test)}
            findings += self._about("new_tests_skipped", skipped - as_before, on_head)
            findings += self._about("still_skipped", as_before, on_head)
        return findings

    def previous_versions(self, paths: Collection[str]) -> list[Finding]:
        """Return what the change does to the tests as the base has them in `paths`."""
        mixed = self._comparison.with_old_tests
        if not mixed:
            return []
        if reason := self._why_unobserved(mixed):
            return [self._finding("old_tests_unobserved", paths, reason=reason, output=mixed.output)]
        on_mixed = mixed.tally
        on_base = self._comparison.base_tally
        if on_mixed and on_base and not on_mixed.unloaded and (on_mixed.failing or mixed.result.has_passed):
            new = self._comparison.changed_expectations - on_base.failing
            old = self._comparison.changed_expectations & on_base.failing
            return [
                *self._about("old_tests_fail", new, on_mixed, output=on_mixed.messages(new)),
                *self._about("old_tests_still_fail", old, on_mixed, output=on_mixed.messages(old)),
            ]
        if mixed.result.has_passed:
            return [self._finding("old_tests_pass", paths)]
        if mixed.result.is_watched and on_mixed and not (on_mixed.failing or on_mixed.unloaded):
            reason = "the command has failed outside the tests"
            return [self._finding("old_tests_unobserved", paths, reason=reason, output=mixed.output)]
        is_base_red = self._base and not (self._base.result.has_passed or self._base.obstacle)
        return [self._finding("old_tests_still_fail" if is_base_red else "old_tests_fail", paths, output=mixed.output)]

    def lost_tests(self, paths: Collection[str]) -> list[Finding]:
        """Return the old tests whose removal or edit may hide a failure. `paths` are as for `previous_versions`.

        A removed test that would still pass hides none. Nor does one that passes, and only had to follow a new name.
        """
        comparison = self._comparison
        on_base = comparison.base_tally
        on_head = self._head.tally
        on_mixed = comparison.with_old_tests.tally if comparison.with_old_tests else None
        failing = [finding for finding in self.previous_versions(paths) if finding.kind == "old_tests_fail"]
        if not (on_base and on_head):
            return failing
        skipped = comparison.lost & _having(account_old_tests(comparison), "skipped")
        gone = comparison.lost - skipped
        if on_mixed:
            gone = {test for test in gone if on_mixed[test].passed < on_base[test].passed}
        if on_mixed and failing and all(uses_old_api(case.message, test_file=case.file) for case in on_mixed.unloaded):
            changed = comparison.changed_expectations - on_base.failing
            changed -= {test for test in changed if uses_old_api(on_mixed[test].message, test_file=test.file)}
            failing = self._about("old_tests_fail", changed, on_mixed, output=on_mixed.messages(changed))
        return [*self._about("gone_tests", gone, on_base), *self._about("skipped_tests", skipped, on_base), *failing]

    def _verdict(self) -> Finding:
        result = self._head.result
        on_head = self._head.tally
        if linter := self._comparison.linter:
            return self._verdict_on_linter(linter)
        counts = {"number": on_head.passed, "skipped": on_head.skipped} if on_head else {}
        if self._head.gap:
            return self._finding("check_passes", is_minor=True)
        if result.has_passed:
            return self._finding("check_passes", (), **counts)
        if on_head and self._comparison.is_excused:
            failed_cases = sum(on_head[test].bad for test in on_head.failing)
            return replace(self._finding("check_excused", (), **counts), count=failed_cases)
        reason = "" if result.step == "check" else result.reason
        tests = on_head.names(on_head.failing | on_head.unloaded_files) if on_head else []
        return self._finding("check_fails", tests=tests, reason=reason, output=self._head.output)

    def _verdict_on_linter(self, linter: LinterComparison) -> Finding:
        if self._comparison.is_excused and linter.gap:
            return self._finding("check_excused", reason=linter.gap, output=self._head.output)
        if self._comparison.is_excused:
            return self._finding("check_excused", total=linter.old_count)
        names = [diagnostic.describe() for diagnostic in linter.new]
        files = {diagnostic.file for diagnostic in linter.new if diagnostic.file}
        return self._finding("check_fails", files, names=names, output=self._head.output)

    def _about_base(self) -> list[Finding]:
        base = self._base
        if not base:
            return []
        if (not_run := self._comparison.not_on_base) is not None:
            return [replace(self._finding("old_tests_not_compared"), count=len(not_run))] if not_run else []
        if base.obstacle:
            return [self._finding("base_unobserved", reason=base.obstacle, output=base.output)]
        if base.result.has_passed:
            return [] if base.gap else [self._finding("base_passes")]
        if self._head.result.command.is_over_limit or self._comparison.starts_only_on_base:  # the base is no excuse
            return []
        if self._head.result.has_passed and self._head.tally and not base.tally:
            return [self._finding("base_unobserved", reason="it fails before any test is seen", output=base.output)]
        linter = self._comparison.linter
        if not linter:
            return [self._finding("base_fails", output=base.output)]
        findings = []
        if linter.unclear_files:
            findings.append(self._finding("linter_unclear", linter.unclear_files))
        if not (linter.new or self._head.result.is_runner_alone):
            kind: Kind = "rest_unobserved" if self._comparison.may_hide_tests else "later_linters_unobserved"
            findings.append(self._finding(kind))
        return findings

    def _about_old_tests(self, on_base: Tally, on_head: Tally) -> list[Finding]:
        comparison = self._comparison
        account = account_old_tests(comparison)
        findings = []
        old_failures = _having(account, "still_fails")
        has_old_causes = comparison.is_inconclusive and on_head.causes <= on_base.causes
        if has_old_causes or comparison.fail_like_old_tests:
            old_failures |= on_head.unloaded_files & on_base.unloaded_files
        elif on_base.failing or on_base.unloaded:  # otherwise the verdict says it all
            new = _having(account, "newly_fails")
            unloaded = on_head.unloaded_files - on_base.unloaded_files
            if on_base.is_whole:
                new |= unloaded | (on_head.failing - account.keys())
            else:
                passed_in = on_base.count("passed", "file")
                new |= {test for test in unloaded if passed_in[test.file]}
            findings += self._about("new_failures", new, on_head)
        findings += self._about("different_failures", _having(account, "fails_differently"), on_head)
        refusal = self._head.result.command.refusal if comparison.is_excused else ""  # else the verdict has it
        findings += self._about("old_failures", old_failures, on_head, reason=refusal)
        findings += self._about("unstable_failures", old_failures & comparison.unstable, on_head)
        repaired = {test for test in _having(account, "repaired") if test.file not in comparison.changed}
        findings += self._about("mended_tests", repaired & on_head.passing, on_head)
        skipped = _having(account, "skipped")
        findings += self._about("skipped_tests", comparison.lost & skipped, on_base)
        gone = comparison.lost - skipped
        findings += self._about("gone_tests", gone - on_head.tests.keys(), on_base)
        reduced = (gone & on_head.tests.keys()) - comparison.changed_expectations  # those have their own warning
        lost_cases = sum(on_base[test].passed - on_head[test].passed for test in reduced)
        findings += self._about("gone_tests", reduced, on_base, number=lost_cases)
        dropped = (skipped | _having(account, "gone")) & on_base.failing
        findings += self._about("dropped_failures", dropped - comparison.lost, on_base)
        return findings

    def _without_fix(
        self, account: Mapping[Test, str], on_head: Tally, on_mixed: Tally, *, paths: Collection[str]
    ) -> list[Finding]:
        failed = _having(account, "fails_without_fix")
        findings = self._about("fails_without_fix", failed, on_head, output=on_mixed.messages(failed))
        lacking = _having(account, "lacks_api")
        output = on_mixed.messages(lacking & on_mixed.failing, with_unloaded=True)
        findings += self._about("unloaded_without_fix", lacking, on_head, output=output)
        if on_mixed.unloaded and not lacking:
            files = {test.file for test in on_mixed.unloaded_files} or paths
            findings.append(self._finding("unloaded_without_fix", files, output=output))

        unknown = _having(account, "not_compared")
        alone = self._comparison.alone
        if alone and not (alone.tally and unknown.isdisjoint(alone.tally.failing)):
            reason = "when they run without the other tests, they fail with the fix too"
            findings += self._about("new_tests_unobserved", unknown, on_head, reason=reason, output=alone.output)
        else:
            findings += self._about("new_tests_unobserved", unknown, on_head, reason="the test report does not tell")

        passing = _having(account, "passes_either_way")
        may_have_proof = bool(findings or _having(account, "skipped") or _having(account, "flaky"))
        proves_nothing = not may_have_proof and any(map(self._comparison.is_extended, passing))
        findings += self._about("passes_without_fix" if proves_nothing else "passes_either_way", passing, on_head)
        if not (findings or account):
            findings.append(self._finding("passes_either_way", paths))
        return findings

    def _without_fix_by_exit_code(self, mixed: TreeResult, paths: Collection[str]) -> Finding:
        if mixed.result.has_passed:
            return self._finding("passes_without_fix", paths)
        if self._base and self._base.result.has_passed:
            return self._finding("fails_without_fix", paths, output=mixed.output)
        if self._base and self._base.obstacle:
            return self._finding("new_tests_unobserved", paths, reason=self._base.obstacle)
        return self._finding("new_tests_unobserved", paths, reason="the check fails on the base anyway")

    def _why_unobserved(self, mixed: TreeResult) -> str:
        """Return why a mixed tree's result says nothing. Where a report is missing, the command itself may be wrong."""
        if mixed.obstacle:
            return mixed.obstacle
        if self._head.tally and mixed.result.report_problem:
            return f"there is no test report ({mixed.result.report_problem})"
        if self._head.tally and not mixed.tally:
            return "no test was seen there"
        return ""

    def _about(self, kind: Kind, tests: Collection[Test], tally: Tally, **fields: Any) -> list[Finding]:
        """Return a finding about these tests, or none if there are none."""
        files = {test.file for test in tests} - {""}
        return [self._finding(kind, files, tests=tally.names(tests), **fields)] if tests else []

    def _finding(self, kind: Kind, paths: Collection[str] = (), **fields: Any) -> Finding:
        return Finding.about(kind, paths, check=self._comparison.check, base=self._comparison.base_name, **fields)


def _having(account: Mapping[Test, str], status: str) -> set[Test]:
    return {test for test in account if account[test] == status}
