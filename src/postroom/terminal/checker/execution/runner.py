"""Run the user's command on a submission, as `postroom verify --local` would."""

import errno
import logging
import math
import os
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path

from postroom.checking.change.api import REASONS, ChangeToCheck, Tree, Verifier, check_change, hang_limit_s
from postroom.checking.findings import Finding
from postroom.checking.local_copy.api import LocalCopy, OnProgress, lock_local_folder, take_turn_to_test
from postroom.checking.outcome import Cause, Outcome
from postroom.checking.recipes.api import Project, Recipe
from postroom.checking.steps.api import StepResult, check_step, find_failure
from postroom.core.check_requests import MARKER, CheckProgress
from postroom.git.borrowing import borrow
from postroom.git.repository import Repository
from postroom.provisioning.confinement import Surroundings
from postroom.provisioning.sharing import is_kept_apart
from postroom.sandbox.causes import find_cause
from postroom.sandbox.cleanup import Marker
from postroom.sandbox.model import CommandResult
from postroom.terminal.checker.execution.command_record import CommandRecord
from postroom.terminal.checker.git_state.submission import Submission
from postroom.terminal.checker.launch import without_tests
from postroom.terminal.checker.launch.start import Launch

REUSE_S = 600
"""How long a result serves for the same files and packages. The tests may also depend on services."""
PAUSES_S = (2.0, 4.0, 8.0, 16.0, 30.0)
"""The pauses before each repeat of a check whose failure may be temporary."""
POLL_S = 0.1
_PORT_IS_HELD = os.strerror(errno.EADDRINUSE).lower()

logger = logging.getLogger(__name__)


@dataclass(frozen=True, kw_only=True)
class Result(StepResult):
    """What the runs in a copy of the agent's folder have shown. A turn without a failure has no outcome."""

    may_be_temporary: bool = False
    """A later run may show more, since a neighbour may hold a port or a database."""
    was_cut_off: bool = False
    lacks_tests: bool = False
    """There is no verdict in a project without tests, and the user has agreed to that."""
    warnings: list[str] = field(default_factory=list)
    own_prepare: str = ""
    """For a failure, the command that gives the agent a database like that of the check."""
    not_passed: int = 0
    """How many tests have failed or were skipped."""
    refusals: list[str] = field(default_factory=list)
    """What the sandbox has kept from those tests, with the remedies."""
    learned_hosts: list[str] = field(default_factory=list)
    """The hosts that later checks may reach because of this one."""


@dataclass(frozen=True, kw_only=True)
class _Run:
    """A result, and what it depends on."""

    key: object
    omit: tuple[str, ...]
    environment: str
    time: float
    result: Result
    has_tried_network: bool
    reached_hosts: list[str]


class CheckRunner:
    """Runs one agent's checks. Several threads may call `run`, and take turns."""

    def __init__(self, launch: Launch) -> None:
        self._launch = launch
        self._record = CommandRecord(
            Path(launch.sandbox.data), Path(launch.root), subfolder=launch.subfolder, command=launch.command
        )
        self._longest_pass_s = 0.0
        self._last_pass: _Run | None = None
        self._refused_at_start: list[str] = []
        self._step = ""
        self._tree = Tree.CHANGE
        if launch.root == launch.confinement.clone:  # its agent is about to change it
            _ = self._surroundings

    @cached_property
    def _surroundings(self) -> Surroundings:
        return Surroundings(self._launch.confinement, self._launch.sandbox, Path(self._launch.root))

    def must_learn_hosts(self) -> bool:
        """Return whether the run on the starting commit has yet to show which hosts the tests need."""
        launch = self._launch
        return launch.confinement.is_sandboxed and launch.has_users_files and not self._record.has_hosts(launch.head)

    def run(self, submission: Submission, is_cancelled: Callable[[], bool], show: OnProgress) -> Result:
        """Return the result, or raise Interrupted. No lock is held during a pause, so other agents' checks go on."""
        result = self._run_once(submission, is_cancelled, show)
        if result.may_be_temporary:
            cause = result.obstacle or _PORT_IS_HELD
            paused = CheckProgress(state="paused", ends_at=time.time() + sum(PAUSES_S), cause=cause)
            for _ in pause_repeatedly(PAUSES_S, while_waiting=lambda: show(paused)):
                result = self._run_once(submission, is_cancelled, show)
                if not result.may_be_temporary:
                    break
        return result

    def _run_once(self, submission: Submission, is_cancelled: Callable[[], bool], show: OnProgress) -> Result:
        launch = self._launch
        root = submission.root

        def show_wait(wait: CheckProgress) -> None:
            show(replace(wait, state="behind_own") if wait.holder == launch.agent else wait)

        with lock_local_folder(Path(launch.sandbox.data), root, while_waiting=show_wait) as folder:
            if self._last_pass and self._serves(self._last_pass, submission, folder):
                logger.info("The check of %.7s reuses an earlier pass of the same files", submission.commit)
                return self._last_pass.result
            if launch.confinement.is_sandboxed:
                is_apart = launch.confinement.shares_nothing
            else:
                is_apart = is_kept_apart(Repository(root), launch.templates)
            if submission.is_users and self.must_learn_hosts():
                is_apart = False
            with take_turn_to_test(
                folder, root, while_waiting=show_wait, at_once=launch.at_once, agent=launch.agent, is_apart=is_apart
            ) as say:
                duration_s = self._record.read_duration()
                ends_at = time.time() + duration_s if duration_s else None
                say(ends_at)
                show(CheckProgress(state="running", ends_at=ends_at))
                return self._check_in(folder, submission, is_cancelled)

    def _serves(self, run: _Run, submission: Submission, folder: Path) -> bool:
        if submission.key != run.key or time.time() > run.time + REUSE_S:
            return False
        return self._open_copy(folder, submission, run.omit).describe_environment() == run.environment

    def _open_copy(self, folder: Path, submission: Submission, omit: tuple[str, ...]) -> LocalCopy:
        clone = Repository(submission.root)
        return LocalCopy(folder, clone, borrow(clone, folder / "source"), submission.commit, omit, self._surroundings)

    def _check_in(self, folder: Path, submission: Submission, is_cancelled: Callable[[], bool]) -> Result:
        """Check the files as a clone would have them. If that fails, the work may depend on its ignored files."""
        started_at = time.monotonic()
        run = self._check_copy(folder, submission, is_cancelled, omit=submission.new_ignored)
        if submission.new_ignored and run.result.outcome is not Outcome.PASSED:
            without = run.result
            run = self._check_copy(folder, submission, is_cancelled, omit=())
            if run.result.outcome is Outcome.PASSED or (without.blames_change and not run.result.blames_change):
                findings = [*run.result.findings, Finding.about("ignored_files", submission.new_ignored)]
                run = replace(run, result=replace(run.result, findings=findings))
        if submission.is_users and self.must_learn_hosts():
            run = self._learn_hosts(run, folder, submission, is_cancelled)
        if run.result.outcome and run.result.outcome.is_accepted and not run.result.may_be_temporary:
            self._last_pass = run
        duration_s = time.monotonic() - started_at
        logger.info(
            "The check of %.7s took %.0f s: %s", submission.commit, duration_s, run.result.outcome or "no failure"
        )
        if run.result.outcome not in (None, Outcome.NO_VERDICT):
            self._record.add_duration(duration_s)
        return run.result

    def _learn_hosts(
        self, closed: _Run, folder: Path, submission: Submission, is_cancelled: Callable[[], bool]
    ) -> _Run:
        """Run the user's own commit again with every host allowed, if it has missed one. Return the better run.

        The first run has no proxy, since HTTP clients would send to a proxy what the tests mean for their mocks.
        """
        run = closed
        if closed.has_tried_network and _count_shortfall(closed.result):
            opened = self._check_copy(folder, submission, is_cancelled, omit=closed.omit, is_learning=True)
            if opened.reached_hosts and _count_shortfall(opened.result) <= _count_shortfall(closed.result):
                run = replace(opened, result=replace(opened.result, learned_hosts=opened.reached_hosts))
        if run.result.learned_hosts or run.result.outcome is not Outcome.NO_VERDICT:
            self._record.add_hosts(submission.commit, run.result.learned_hosts)
        return run

    def _check_copy(
        self,
        folder: Path,
        submission: Submission,
        is_cancelled: Callable[[], bool],
        *,
        omit: tuple[str, ...],
        is_learning: bool = False,
    ) -> _Run:
        copy = self._open_copy(folder, submission, omit)
        environment = copy.describe_environment()
        try:
            verifier = self._build_verifier(copy, submission, is_cancelled, is_learning=is_learning)
            result = self._check(verifier, submission)
        finally:
            warnings = copy.close()
        refusals = []
        if _count_shortfall(result):
            has_failures = result.outcome is not Outcome.PASSED
            refusals = copy.list_refusals(verifier, has_failures=has_failures, is_users=submission.is_users)
        if submission.is_users:
            self._refused_at_start = refusals
        elif result.outcome is Outcome.OLD_FAILURES:  # only the user's own run may name a hidden file
            refusals = list(dict.fromkeys([*refusals, *self._refused_at_start]))
        contacts = verifier.shell.isolation.contacts
        return _Run(
            key=submission.key,
            omit=omit,
            environment=environment,
            time=time.time(),
            result=replace(result, warnings=warnings, refusals=refusals),
            has_tried_network=contacts.has_left_network or bool(contacts.all_refused),
            reached_hosts=sorted(contacts.reached),
        )

    def _build_verifier(
        self, copy: LocalCopy, submission: Submission, is_cancelled: Callable[[], bool], *, is_learning: bool
    ) -> Verifier:
        """Of the repository's settings, only the patterns for tests count. No file may name a command."""
        launch = self._launch
        tests = Project.read(copy.source, submission.base.commit).tests
        project = Project(check=launch.command, directory=launch.subfolder, tests=tests)
        recipe = Recipe.of(project)
        verifier = copy.build_verifier(
            recipe,
            launch.sandbox,
            launch.secrets,
            self._log_run,
            templates=launch.templates,
            agent=launch.agent,
            hosts=self._record.read_hosts(),
            is_learning=is_learning,
        )
        shell = replace(
            verifier.shell,
            marker=Marker(MARKER, launch.id),
            interruption=lambda: "the check was withdrawn" if is_cancelled() else None,
        )
        return replace(verifier, shell=shell, check_limit_s=self._find_limit_s(verifier, submission))

    def _find_limit_s(self, verifier: Verifier, submission: Submission) -> int | None:
        """Return when a run counts as hanging. Before the first verdict, only the launch's limit applies."""
        if self._launch.timeout_s:
            return None
        assert verifier.history
        [check] = verifier.recipe.checks
        git = Repository(submission.root)
        last = verifier.history.find_last_verdict(check.name, git, submission.commit)
        usual_s = max(self._longest_pass_s, last.duration_s if last else 0) or self._record.read_duration()
        return hang_limit_s(usual_s, may_build_more=True) if usual_s else None

    def _log_run(self, kind: str, text: str) -> None:
        if kind == "step":
            self._step, _, name = text.partition(":")[0].partition(" on ")
            self._tree = next((tree for tree in Tree if tree == name), Tree.CHANGE)
        elif kind == "result" and self._step == "prepare":
            logger.info("Prepared %s: %s", self._tree, text)
        elif kind == "result":
            logger.info("Ran %s, %s: %s", self._tree, REASONS[self._tree], text)

    def _check(self, verifier: Verifier, submission: Submission) -> Result:
        reported = ChangeToCheck(submission.commit, submission.reported_base)
        verifier = replace(verifier, other_side=verifier.find_earlier(submission.reference.commit))
        checked = replace(check_change(verifier, reported), doubt="installed")
        [observed] = checked.verification.results.values()
        command = observed.command
        not_passed = sum(case.outcome != "passed" for case in observed.report.cases) if observed.report else 0
        if checked.judge().outcome.is_accepted:
            self._longest_pass_s = max(command.duration_s, self._longest_pass_s)
        check = check_step if submission.wants_evidence else find_failure
        result = Result(
            **vars(check(submission, checked) or StepResult()), was_cut_off=command.was_cut_off, not_passed=not_passed
        )
        if result.outcome is Outcome.FAILED:
            return replace(result, own_prepare=self._launch.own_prepare)
        if not submission.wants_evidence:
            return Result()
        if result.outcome is Outcome.NO_VERDICT:
            return self._explain_no_verdict(result, command, verifier, submission)
        has_busy_port = result.outcome is Outcome.OLD_FAILURES and bool(_find_port_error(result, command))
        return replace(result, may_be_temporary=has_busy_port)

    def _explain_no_verdict(
        self, result: Result, command: CommandResult, verifier: Verifier, submission: Submission
    ) -> Result:
        explanation = [line for line in result.explanation.splitlines() if result.obstacle not in line]
        result = replace(result, explanation="\n".join(explanation))
        if result.cause is Cause.OTHER_CODE:
            return result
        commits = [submission.commit, submission.reference.commit]
        data = Path(self._launch.sandbox.data)
        if not result.blames_change and without_tests.is_excused(data, Repository(submission.root), commits):
            return replace(result, obstacle="the project has no tests", findings=(), lacks_tests=True)
        if result.is_blind:
            return result

        obstacle = result.obstacle
        if command.was_cut_off and command.stage == "command":
            obstacle += "; in watch mode, a command never ends"
        port_error = _find_port_error(result, command)
        if port_error or command.failure:
            obstacle += f" ({port_error or find_cause(command.tail) or command.failure})"
        is_expected_to_work = bool(port_error) or _has_worked(verifier, submission)
        is_lasting = result.cause in (Cause.CHANGE, Cause.MISSING_PROGRAM) or command.was_cut_off
        return replace(result, obstacle=obstacle, may_be_temporary=is_expected_to_work and not is_lasting)


def pause_repeatedly(pauses_s: Sequence[float], *, while_waiting: Callable[[], None]) -> Iterator[None]:
    """Yield after each pause, until their sum has passed. The time of the caller's runs counts too.

    `while_waiting` may raise to give up.
    """
    deadline = time.monotonic() + sum(pauses_s)
    for pause_s in pauses_s:
        end = min(time.monotonic() + pause_s, deadline)
        while time.monotonic() < end:
            while_waiting()
            time.sleep(POLL_S)
        yield
        if end == deadline:
            return


def _has_worked(verifier: Verifier, submission: Submission) -> bool:
    """Return whether the command has given a verdict where the work began, or on an ancestor."""
    assert verifier.history
    git = Repository(submission.root)
    commits = {submission.base.commit, submission.reference.commit}
    return any(verifier.history.has_given_verdict(git, commit) for commit in commits)


def _find_port_error(result: Result, command: CommandResult) -> str:
    """In a repository's first check, only this error of the system tells a neighbour from a project without tests."""
    output = "\n".join([*(finding.output for finding in result.findings), command.tail])
    return find_cause("\n".join(line for line in output.splitlines() if _PORT_IS_HELD in line.lower()))


def _count_shortfall(result: Result) -> float:
    """Return how far a run is from one in which every test passes."""
    if result.outcome is Outcome.NO_VERDICT:
        return 0 if result.lacks_tests else math.inf
    return max(result.not_passed, result.outcome in (Outcome.FAILED, Outcome.OLD_FAILURES))
