"""Run the command of one check, and read what its test runners or its linter have found."""

import shlex
import time
from collections.abc import Collection, Sequence
from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path

from postroom.checking.execution import flaky
from postroom.checking.execution.repeats import MAX_REPEATED_FILES, has_failed_again, mentions_hooks
from postroom.checking.model import CheckResult, Instrument
from postroom.checking.recipes.recipe import needs_of
from postroom.checking.testing import linters, reports
from postroom.checking.testing.commands import OUTPUT_AS_REPORT, file_arguments, without_report
from postroom.checking.testing.model import BadReport, Case, SuiteReport
from postroom.checking.testing.paths import Paths
from postroom.checking.testing.report_files import ConventionalReports
from postroom.checking.watching.records import Recording, read_failures, read_records, read_used_files
from postroom.checking.watching.servers import OtherServers
from postroom.checking.watching.stamps import void_stamps
from postroom.checking.watching.watch import REPORT_FILE, Sample, Watch, WatchRequest, open_watch
from postroom.core.checks import FILES, REPORT, Check
from postroom.core.exits import describe_exit
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox.model import CommandResult
from postroom.sandbox.shell import Shell


class CheckCommand:
    """A check's command, for all its tests or some `test_files`. `tracked` are the files of the checked-out commit."""

    def __init__(
        self,
        check: Check,
        shell: Shell,
        *,
        tracked: Collection[str],
        test_files: Sequence[str] = (),
        keeps_going: bool = False,
        old_failures: Collection[str] | None = None,
        instrument: Instrument | None = None,
        sample: Sample | None = None,
        keeps_exit_code: bool = False,
        servers: OtherServers | None = None,
    ) -> None:
        self._servers = servers
        self._instrument = instrument
        self._check = check
        self._output: list[str] = []
        self._shell = replace(shell, copy_output=self._output.append, defers_end=True)
        self._root = shell.area.root
        self._paths = Paths(self._root, check.directory, tracked)
        self._test_files = test_files
        uses_only = bool(test_files and check.only) and sample is None and not keeps_exit_code
        self._script = check.only if uses_only else check.command
        self._request = WatchRequest(
            select=() if uses_only else test_files,
            keeps_going=keeps_going,
            old_failures=old_failures,
            measure=instrument.sources if instrument else (),
            only_measures=bool(instrument and instrument.only_measures),
            notes_reads=bool(instrument and instrument.notes_reads),
            tracked=tracked if instrument else (),
            sample=sample,
            keeps_exit_code=keeps_exit_code,
        )

    def run(self, step: str) -> CheckResult:
        """Run the command, under the name `step` in the log."""
        with open_watch(self._request, area=self._shell.area, directory=self._check.directory) as watch:
            start_ns = time.time_ns()
            result = self._run_watched(step, watch)
            if self._request.is_narrowed or (self._request.keeps_going and not result.has_passed):
                void_stamps(UntrustedFolder(self._root), UntrustedFolder(watch.folder), self._paths.tracked, start_ns)
            self._log_end(step, result)
            if self._instrument:
                coverage = self._instrument.read(watch.folder)
                return replace(result, coverage=coverage, measured=list(self._instrument.sources))
            if self._request != WatchRequest() or not mentions_hooks(result):
                return result
            plain = replace(result, command=self._execute(step, watch, prelude=""))
            self._log_end(step, plain)
        return flaky.passed_unwatched(result, plain) if plain.has_passed else result

    def confirm(self, result: CheckResult, step: str) -> CheckResult:
        """Mark a failure as repeated or as doubtful, by running its test files without coverage.

        Their runner then keeps its exit code, since the command may ignore that, or try the tests again.
        """
        files = sorted({file for file, _, _ in flaky.count_failures(result) if file})[:MAX_REPEATED_FILES]
        plain = CheckCommand(
            self._check, self._shell, tracked=self._paths.tracked, test_files=files, keeps_exit_code=True
        ).run(step)
        is_same = has_failed_again(result, plain, files)
        if is_same and not result.command.refusal:  # the shell explains only a failure whose exit code it has seen
            result = replace(result, command=result.command._replace(refusal=plain.command.refusal))
        return replace(result, is_repeated=is_same, is_doubtful=not is_same)

    def _log_end(self, step: str, result: CheckResult) -> None:
        """Log what the records show, since the hooks may have held back a runner's exit code."""
        if step and result.command.stage == "command":
            self._shell.log.end(step, result.command)

    def _run_watched(self, step: str, watch: Watch) -> CheckResult:
        folder = self._shell.folder(self._check.directory)
        conventional = ConventionalReports(self._script, folder, root=self._root, tracked=self._paths.tracked)
        with self._servers.watch(watch.folder) if self._servers else nullcontext():
            command = self._execute(step, watch, prelude=watch.prelude)
        if command.stage != "command":
            script = self._shell.sanitize(self._check.prepare) if command.stage == "prepare" else ""
            return CheckResult(step=command.stage, script=script, command=command)
        script = self._shell.redactor.text(without_report(self._script))  # the result is stored
        migrations = sorted(read_used_files(watch.folder, "migrations", self._paths))
        result = CheckResult(step="check", script=script, command=command, migrations=migrations)
        if command.was_cut_off:
            return result

        if REPORT.search(self._script):
            result = self._with_report_files(result, [watch.folder / REPORT_FILE])
        elif reports.has_conventional(self._script):
            result = self._with_report_files(result, conventional.list_written())
            result = replace(result, is_runner_alone=reports.only_runs_java_tests(self._script, folder))
        result = self._with_failure_names(self._with_records(result, watch), read_failures(watch.folder))
        if result.report:
            report = result.report
            report = report._replace(cases=self._sanitize(report.cases), unloaded=self._sanitize(report.unloaded))
            return replace(result, report=report)
        output = self._shell.redactor.text("".join(self._output))
        if not linters.is_linter(self._script, output):
            return result
        result = replace(result, is_linter=True, is_runner_alone=linters.runs_alone(self._script, output))
        if command.failure and not command.was_killed:
            return replace(result, diagnostics=linters.read_diagnostics(output, self._paths))
        return result

    def _execute(self, step: str, watch: Watch, *, prelude: str) -> CommandResult:
        script = REPORT.sub(lambda _: shlex.quote(str(watch.folder / REPORT_FILE)), self._script)
        if self._test_files:
            paths = [file.removeprefix(f"{self._check.directory}/") for file in self._test_files]
            script = FILES.sub(lambda _: shlex.join(file_arguments(self._script, paths)), script)
        if self._instrument:
            script = self._instrument.wrap(script, watch.folder)
        area = self._shell.area
        shell = replace(self._shell, area=area._replace(writable=[*area.writable, watch.folder]), prelude=prelude)
        shell.isolation.reset()
        return shell.run(script, step=step, directory=self._check.directory, needs=needs_of(self._check))

    def _with_report_files(self, result: CheckResult, files: list[Path]) -> CheckResult:
        directory = self._check.directory
        tracked = self._paths.tracked
        try:
            if OUTPUT_AS_REPORT in self._script:
                output = "".join(self._output)
                report = reports.read_output(output, root=self._root, directory=directory, tracked=tracked)
            else:
                output = result.command.tail
                report = reports.read(files, root=self._root, directory=directory, tracked=tracked, output=output)
        except BadReport as error:
            return replace(result, report_problem=str(error))
        return replace(result, report=report)

    def _with_records(self, result: CheckResult, watch: Watch) -> CheckResult:
        """Use the records, unless the command's own report has files that they lack."""
        try:
            recording = read_records(watch.folder, self._paths)
        except BadReport as error:
            if result.has_passed and (self._request.keeps_going or self._request.is_narrowed):
                result = replace(_with_failure(result), is_doubtful=True)  # that record may have told of one
            return _as_partial(result) if result.report else replace(result, report_problem=str(error))
        if not recording:
            return result
        result = self._restore_exit_code(result, recording)
        if result.report and not _files_of(result.report) <= _files_of(recording.report):
            return _as_partial(result) if recording.report.is_partial else result
        # Vitest reads a test file to update its inline snapshots.
        snapshots = read_used_files(watch.folder, "snapshots", self._paths) - _files_of(recording.report)
        result = replace(result, unfinished=list(recording.unfinished), snapshots=sorted(snapshots))
        return replace(result, report=recording.report, report_problem="", is_watched=True, listed=recording.listed)

    def _with_failure_names(self, result: CheckResult, names: list[str]) -> CheckResult:
        old = self._request.old_failures
        has_gone_on = self._request.keeps_going and (old is None or set(names).issubset(old))
        was_stopped = bool(names) and result.has_failed_tests and not (has_gone_on or self._request.is_narrowed)
        return replace(result, failure_names=names, was_stopped=was_stopped)

    def _restore_exit_code(self, result: CheckResult, recording: Recording) -> CheckResult:
        """Let a result fail where the hooks have made a runner exit with 0."""
        report = recording.report
        if self._request.keeps_exit_code:
            return result
        if self._request.is_narrowed:
            if report.unloaded or any(case.outcome in ("failed", "error") for case in report.cases):
                return _with_failure(result)
            if not report.is_partial and _files_of(report).issuperset(self._request.select):
                return replace(result, command=result.command._replace(code=0, failure=None))
            return _with_failure(result) if report.is_partial else result
        if recording.hides_failure and result.has_passed:
            return replace(_with_failure(result), is_runner_alone=True)
        return result

    def _sanitize(self, cases: list[Case]) -> list[Case]:
        """A test may take its parameters from the variables."""
        sanitized = []
        for case in cases:
            message = case.message and self._shell.sanitize(case.message)
            parameters = case.parameters and self._shell.sanitize(case.parameters)
            sanitized.append(case._replace(message=message, parameters=parameters))
        return sanitized


def _with_failure(result: CheckResult) -> CheckResult:
    if not result.has_passed:
        return result
    return replace(result, command=result.command._replace(code=1, failure=describe_exit(1)))


def _as_partial(result: CheckResult) -> CheckResult:
    assert result.report
    return replace(result, report=result.report._replace(is_partial=True))


def _files_of(report: SuiteReport) -> set[str]:
    return {case.file for case in report.cases} - {""}
