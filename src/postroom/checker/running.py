"""Run the user's command on a submission, as `postroom verify --local` would."""

import time
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from pathlib import Path

from postroom.checker.launch import Launch
from postroom.checker.submission import Submission
from postroom.core.check_requests import MARKER
from postroom.detect.remedies import find_error
from postroom.git.borrowing import borrow
from postroom.git.repository import Repository
from postroom.sandbox.cleanup import Marker
from postroom.sandbox.model import Interrupted
from postroom.standalone.local_copy import LocalCopy
from postroom.standalone.local_folder import lock_local_folder, take_turn_to_test
from postroom.verify.change_check import ChangeToCheck, check_change
from postroom.verify.execution.hangs import hang_limit_s
from postroom.verify.execution.verifier import Verifier
from postroom.verify.recipes.project import Project
from postroom.verify.recipes.recipe import Recipe
from postroom.verify.reporting.report import ChangeReport

REUSE_S = 600
"""How long a result serves for the same files and packages. The tests may also depend on services."""
_NO_PROOF = ("no_test_ran", "ended_early", "report_unread")
"""With these warnings, the exit code 0 does not show that the tests pass."""


@dataclass(frozen=True, kw_only=True)
class Result:
    """What the runs on a submission have shown."""

    report: ChangeReport | None = None
    has_new_failure: bool = False
    obstacle: str = ""
    """Why there is no verdict."""
    needs_ignored: bool = False
    """The tests fail without the ignored files that were made during the work."""
    warnings: list[str] = field(default_factory=list)

    @property
    def passes(self) -> bool:
        """The tests were seen to pass, and not only apart from old failures."""
        kinds = {finding.kind for finding in self.report.findings} if self.report else set()
        return "check_passes" in kinds and "ignored_failures" not in kinds and not self.obstacle


@dataclass(frozen=True, kw_only=True)
class _Run:
    """A result, and what it depends on."""

    key: object
    omit: tuple[str, ...]
    environment: str
    time: float
    result: Result

    def serves(self, submission: Submission, folder: Path) -> bool:
        if submission.key != self.key or time.time() > self.time + REUSE_S:
            return False
        return _open_copy(folder, submission, self.omit).describe_environment() == self.environment


class CheckRunner:
    """Runs one agent's checks. Several threads may call `run`, and take turns."""

    def __init__(self, launch: Launch) -> None:
        self._launch = launch
        self._longest_pass_s: float | None = None
        self._last_pass: _Run | None = None

    def run(self, submission: Submission, is_cancelled: Callable[[], bool]) -> Result:
        """Return the result, or raise Interrupted."""

        def require_wanted() -> None:
            if is_cancelled():
                raise Interrupted("the check was withdrawn")

        root = submission.root
        with lock_local_folder(Path(self._launch.sandbox.data), root, while_waiting=require_wanted) as folder:
            if self._last_pass and self._last_pass.serves(submission, folder):
                return self._last_pass.result
            with take_turn_to_test(folder, root, at_once=self._launch.at_once, while_waiting=require_wanted):
                return self._check_in(folder, submission, is_cancelled)

    def _check_in(self, folder: Path, submission: Submission, is_cancelled: Callable[[], bool]) -> Result:
        """Check the files as a clone would have them. If that fails, the work may depend on its ignored files."""
        run = self._check_copy(folder, submission, is_cancelled, omit=submission.new_ignored)
        if submission.new_ignored and not run.result.passes:
            without = run.result
            run = self._check_copy(folder, submission, is_cancelled, omit=())
            if run.result.passes or (without.has_new_failure and not run.result.has_new_failure):
                run = replace(run, result=replace(run.result, needs_ignored=True))
        if run.result.report and run.result.report.has_passed:
            self._last_pass = run
        return run.result

    def _check_copy(
        self, folder: Path, submission: Submission, is_cancelled: Callable[[], bool], *, omit: tuple[str, ...]
    ) -> _Run:
        copy = _open_copy(folder, submission, omit)
        environment = copy.describe_environment()
        try:
            result = self._check(self._build_verifier(copy, submission, is_cancelled), submission)
        finally:
            warnings = copy.close()
        result = replace(result, warnings=warnings)
        return _Run(key=submission.key, omit=omit, environment=environment, time=time.time(), result=result)

    def _build_verifier(self, copy: LocalCopy, submission: Submission, is_cancelled: Callable[[], bool]) -> Verifier:
        """Of the repository's settings, only the patterns for tests count. No file may name a command."""
        launch = self._launch
        tests = Project.read(copy.source, submission.base.commit).tests
        project = Project(check=launch.command, directory=launch.subfolder, tests=tests)
        verifier = copy.build_verifier(Recipe.of(project), launch.sandbox, launch.secrets)
        shell = replace(
            verifier.shell,
            marker=Marker(MARKER, launch.id),
            interruption=lambda: "the check was withdrawn" if is_cancelled() else None,
        )
        limit_s = None
        if self._longest_pass_s is not None and not launch.timeout_s:
            limit_s = hang_limit_s(self._longest_pass_s, may_build_more=True)
        return replace(verifier, shell=shell, check_limit_s=limit_s)

    def _check(self, verifier: Verifier, submission: Submission) -> Result:
        change = ChangeToCheck(submission.commit, submission.base)
        since_reference = ChangeToCheck(submission.commit, submission.reference)
        checked = replace(check_change(verifier, change), doubt="installed")
        [command] = [result.command for result in checked.verification.results.values()]
        if not command.failure:
            self._longest_pass_s = max(command.duration_s, self._longest_pass_s or 0)

        if command.failure:
            for comparison in dict.fromkeys([since_reference, change]):
                assessment = replace(checked, change=comparison).judge()
                if assessment.is_worse_than_base:
                    return Result(report=assessment.report(), has_new_failure=True)
        if not (submission.wants_evidence or checked.judge().ignored_failures):
            return Result()

        assessment = checked.examine()
        report = assessment.report()
        if assessment.has_passed and assessment.ignored_failures:  # as with `pytest | tail`
            return Result(report=report, has_new_failure=True)
        if report.obstacle:
            return Result(report=report, obstacle=f"{report.obstacle} ({find_error(command.tail) or command.failure})")
        doubts = [finding for finding in report.findings if finding.kind in _NO_PROOF and finding.level == "warning"]
        if doubts:
            return Result(report=report, obstacle="; ".join(finding.describe() for finding in doubts))
        blindness = assessment.blindness
        if submission.has_untested_predecessor and not (command.failure or blindness):  # its code may never load
            blindness = replace(check_change(verifier, since_reference), doubt="installed").examine().blindness
        return Result(report=report, obstacle=blindness)


def _open_copy(folder: Path, submission: Submission, omit: tuple[str, ...]) -> LocalCopy:
    clone = Repository(submission.root)
    return LocalCopy(folder, clone, borrow(clone, folder / "source"), submission.commit, omit)
