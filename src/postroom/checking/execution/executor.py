"""Run a recipe's setups and checks on a commit. `verifier.py` decides what has to run."""

import errno
import os
import shutil
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, field, replace
from typing import Self

from postroom.checking.execution import flaky
from postroom.checking.execution.check_command import CheckCommand
from postroom.checking.execution.repeats import Repeat, choose_repeat
from postroom.checking.execution.runs import Selection as Selection
from postroom.checking.execution.runs import Tree
from postroom.checking.model import CheckResult, Instrument, Verification, VerifierWorkspace
from postroom.checking.recipes.recipe import Recipe, needs_of, relies_on
from postroom.checking.testing.commands import without_report
from postroom.checking.watching.servers import OtherServers
from postroom.checking.watching.watch import Sample
from postroom.core.checks import Check
from postroom.core.exits import KILLED
from postroom.core.files import FULL_DISK, MIN_FREE_BYTES
from postroom.git.repository import Git
from postroom.sandbox.isolation import NO_SANDBOX
from postroom.sandbox.model import CommandResult
from postroom.sandbox.shell import Shell

Enclosure = Callable[[], AbstractContextManager[None]]
"""Is entered after setup, and left after the checks."""
Instruments = Mapping[str, Instrument]
"""By the name of the check whose lines are measured."""


@dataclass(kw_only=True)
class RecipeExecutor:
    """Runs a recipe on commits in one workspace."""

    recipe: Recipe
    workspace: VerifierWorkspace
    shell: Shell
    """Its area is replaced by that of the workspace."""
    source: Git | None = None
    """The repository with the commits, if that is not the user's clone."""
    instruments: Instruments = field(default_factory=dict)
    samples: Mapping[str, Sample] = field(default_factory=dict)
    """For the checks that list the tests which they do not run."""
    keeps_going: Collection[str] = ()
    """The checks whose commands go on after failed tests. See `Verifier.past_failed_tests`."""
    old_failures: Mapping[str, Collection[str]] = field(default_factory=dict)
    """For some checks, the only failed tests after which the command may go on."""
    keeps_exit_code: bool = False
    """Whether the command's own exit code decides, even if only some test files run."""
    check_limit_s: int | None = None
    """A shorter time limit for the checks. Setup keeps the usual one."""
    other_side: Mapping[str, CheckResult] = field(default_factory=dict)
    """The results with which this commit's will be compared. A failure that they have too is not repeated."""
    servers: OtherServers | None = None
    """Only where the checks share their ports with the user's other checkouts."""

    def past_old_failures(self, checks: Iterable[str], on_base: Mapping[str, CheckResult]) -> Self:
        """Return an executor in which these checks go on after the tests that fail on the base, and after no others."""
        old_failures = {name: on_base[name].failure_names if name in on_base else [] for name in checks}
        keeps_going = [name for name, failures in old_failures.items() if failures]
        return replace(self, keeps_going=keeps_going, old_failures=old_failures)

    def run_to_end(
        self,
        commit: str,
        *,
        name: str = "",
        only: Selection | None = None,
        keep_edits: bool = False,
        confirms: bool = True,
        on_base: Mapping[str, CheckResult] | None = None,
    ) -> Verification:
        """Like `run`, but old failures stop no command, so that one run shows whether anything else is wrong.

        `on_base` says which failures are old. Without it, the commit is a base itself, and all are.
        If the hooks may have caused a failure, a second run without their interference decides.
        """
        going_on = replace(self, keeps_going=list(self._select(only)))
        if on_base is not None:
            going_on = self.past_old_failures(self._select(only), on_base)
        first = going_on.run(commit, name=name, only=only, keep_edits=keep_edits, confirms=confirms)
        doubtful = [check for check, result in first.results.items() if choose_repeat(result) is Repeat.WHOLE_CHECK]
        if not doubtful:
            return first
        again = self._with_prerequisites(doubtful, first, only)
        second = replace(self, instruments={}).run(commit, name=name, only=again, keep_edits=keep_edits)
        results = dict(first.results)
        for check in doubtful:
            best = flaky.resolve_doubt(first.results[check], second.results[check])
            results[check] = replace(best, is_doubtful=False, is_repeated=True)
        return replace(self._join([first, second]), results=results, reuses_setup=first.reuses_setup)

    def run(
        self,
        commit: str,
        *,
        name: str = "",
        only: Selection | None = None,
        keep_edits: bool = False,
        around: Enclosure = nullcontext,
        confirms: bool = False,
    ) -> Verification:
        """Run the recipe, without the store. A damaged workspace is made again, once.

        `around` encloses the checks. With `confirms`, the test files that fail are run again.
        """
        selection = self._select(only)
        checks = [check for check in self.recipe.checks if check.name in selection]
        if self.recipe.needs.services and not self.shell.isolation.has_services:  # even setup may reset a database
            unmet = CheckResult(step="service", script="", command=CommandResult(1, NO_SANDBOX, "", stage="service"))
            return Verification({check.name: unmet for check in checks})

        def attempt() -> Verification:
            self.workspace.checkout(commit, self.recipe, is_narrowed=bool(selection) and all(selection.values()))
            is_set_up = self.workspace.is_set_up
            failed_setups = [] if is_set_up else self.set_up(name)
            self.workspace.begin_checks()
            with around():
                results = blame_setups(self.recipe.checks, failed_setups)
                for check in checks:
                    if check.name not in results:
                        results[check.name] = self._check(check, commit, name, selection[check.name], confirms)
            is_whole = not any(result.command.was_cut_off or result.is_unmet for result in results.values())
            edits = self.workspace.end_checks(keep_edits=keep_edits and is_whole)
            in_order = {check.name: results[check.name] for check in checks}
            reuses_setup = is_set_up and bool(self.recipe.setups) and not self.workspace.has_own_setup(commit)
            return Verification(in_order, edits, is_clean=self.workspace.is_clean, reuses_setup=reuses_setup)

        try:
            verification = attempt()
        except OSError:  # a damaged workspace gets one more attempt
            if not self.workspace.renew():
                raise
        else:
            may_be_damaged = any(_is_infrastructure_failure(result) for result in verification.failures.values())
            if not (may_be_damaged and self.workspace.renew()):
                return verification
        verification = attempt()
        if verification.failures and shutil.disk_usage(self.workspace.area.root).free < MIN_FREE_BYTES:
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))
        return verification

    def set_up(self, name: str = "") -> list[tuple[Check, CheckResult]]:
        """Run every setup on the files that are checked out, and return those that fail."""
        if reason := self.workspace.begin_setup():
            self.shell.log.announce(self.sanitize(f"running setup again, since {reason}"))
        failed = run_setups(self.recipe, self._shell, name)
        self.workspace.end_setup(has_passed=not failed)
        return failed

    def sanitize(self, text: str) -> str:
        """Return a text without secrets, and with paths that mean something on another machine."""
        return self._shell.sanitize(text)

    def _check(self, check: Check, commit: str, name: str, files: Sequence[str], confirms: bool) -> CheckResult:
        # Ignored files may keep a removed folder on the disk, where a tool would find its parent's project.
        if check.directory and not self.git("ls-tree", "--full-tree", commit, "--", check.directory):
            missing = CommandResult.without_directory(check.directory)
            return CheckResult(step="check", script=self.sanitize(without_report(check.command)), command=missing)
        check = self.recipe.as_run(check)
        command = CheckCommand(
            check,
            replace(self._shell, time_limit_s=self.check_limit_s),
            tracked=self.workspace.tracked,
            test_files=files,
            keeps_going=check.name in self.keeps_going,
            old_failures=self.old_failures.get(check.name),
            instrument=self.instruments.get(check.name),
            sample=self.samples.get(check.name),
            keeps_exit_code=self.keeps_exit_code,
            servers=self.servers,
        )
        result = command.run(_step_name(self.recipe, "check", check, name))
        other_side = self.other_side.get(check.name)
        if other_side and other_side.command.refusal:  # only a repeat shows what the sandbox refuses here
            other_side = None
        if confirms and choose_repeat(result, other_side=other_side) is Repeat.FAILING_FILES:
            return command.confirm(result, _step_name(self.recipe, "check", check, Tree.FAILING_FILES))
        return result

    def _select(self, only: Selection | None) -> Selection:
        """Return a selection in the recipe's order."""
        names = [check.name for check in self.recipe.checks]
        if only is None:
            return dict.fromkeys(names, ())
        return {name: only[name] for name in names if name in only}

    def _with_prerequisites(self, names: Collection[str], known: Verification, only: Selection | None) -> Selection:
        selection = self._select(only)
        return {name: selection[name] for name in known.with_prerequisites(names, list(selection))}

    def _join(self, parts: Iterable[Verification]) -> Verification:
        results: dict[str, CheckResult] = {}
        edits: set[str] = set()
        reuses_setup = False
        for part in parts:
            results |= part.results
            edits.update(part.edits)
            reuses_setup |= part.reuses_setup
        in_order = {name: results[name] for name in self._select(None) if name in results}
        return Verification(in_order, sorted(edits), is_clean=self.workspace.is_clean, reuses_setup=reuses_setup)

    @property
    def _shell(self) -> Shell:
        return replace(self.shell, area=self.workspace.area)

    @property
    def git(self) -> Git:
        return self.source or Git(self.shell.isolation.config.repository)


def run_setups(recipe: Recipe, shell: Shell, tree_name: str = "") -> list[tuple[Check, CheckResult]]:
    """Run every setup of a recipe in the shell's area, and return those that fail."""
    failed = []
    for setup in recipe.setups:
        environment = {**shell.isolation.setup_variables, **setup.environment}
        needs = replace(needs_of(setup), environment=environment)
        step = _step_name(recipe, "setup", setup, tree_name)
        command = shell.run(setup.setup, step=step, directory=setup.directory, needs=needs)
        if command.failure:
            result = CheckResult(
                step="tool" if command.stage == "tool" else "setup", script=setup.setup, command=command
            )
            failed.append((setup, result))
    return failed


def _step_name(recipe: Recipe, step: str, check: Check, tree_name: str) -> str:
    """Return a name for the log, such as `check backend on the base`."""
    if check.name and len(recipe.checks) > 1:
        step += f" {check.name}"
    if tree_name:
        step += f" on {tree_name}"
    return step


def _is_infrastructure_failure(result: CheckResult) -> bool:
    """Whether a failure may be the fault of the workspace, and not of the commit."""
    was_killed = result.step == "setup" and result.command.code in KILLED
    return was_killed or any(message in result.command.tail for message in FULL_DISK)


def blame_setups(checks: Sequence[Check], failed: Sequence[tuple[Check, CheckResult]]) -> dict[str, CheckResult]:
    """Return the results of the checks whose setup has failed. A failure that is no check's own counts for all."""
    results: dict[str, CheckResult] = {}
    for check in checks:
        for setup, result in failed:
            if relies_on(check, setup):
                results.setdefault(check.name, result)
    if failed and not results:
        _, first_failure = failed[0]
        return {check.name: first_failure for check in checks}
    return results
