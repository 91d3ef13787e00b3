"""The one way from a commit and a recipe to what the checks say."""

import errno
import os
import shutil
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import dataclass, replace
from functools import cached_property

from postroom.core.checks import Check
from postroom.core.exits import KILLED
from postroom.core.files import MIN_FREE_BYTES
from postroom.git.repository import Git
from postroom.sandbox.isolation import NO_SANDBOX
from postroom.sandbox.model import CommandResult
from postroom.sandbox.shell import Shell
from postroom.verify import flaky
from postroom.verify.check_command import CheckCommand, Instrument
from postroom.verify.conditions import conditions_of, versions_of
from postroom.verify.model import CheckResult, Verification, VerifierWorkspace
from postroom.verify.recipe import Recipe, needs_of, relies_on
from postroom.verify.results import Results, digest
from postroom.verify.testing.commands import without_report

Selection = Mapping[str, Sequence[str]]
"""The checks to run by name, each with the test files to run, or none for all its tests."""
Enclosure = Callable[[], AbstractContextManager[None]]
"""Is entered after setup, and left after the checks."""
FULL_DISK = tuple(os.strerror(number) for number in (errno.ENOSPC, errno.EDQUOT))


@dataclass(kw_only=True)
class Verifier:
    """Runs a recipe on commits in one workspace, and stores the results."""

    recipe: Recipe
    workspace: VerifierWorkspace
    shell: Shell
    """Its area is replaced by that of the workspace."""
    results: Results
    instrument: Instrument | None = None
    keeps_going: Collection[str] = ()
    """The checks whose commands go on after failed tests. See `past_failed_tests`."""

    def past_failed_tests(self, results: Mapping[str, CheckResult]) -> "Verifier":
        """Return a verifier in which failed tests do not stop the checks that have some in these results.

        A wrapper such as `make` or turbo stops at the first runner that fails, and leaves out later packages and
        linters. Only a run that goes on can show that nothing else is wrong.
        """
        names = [name for name, result in results.items() if result.is_watched and result.has_failed_tests]
        return replace(self, keeps_going=names)

    def verify(self, commit: str, *, name: str = "", only: Selection | None = None) -> Verification:
        """Return the stored result for a commit's tree, or else find it. `name` says in the log what the tree is."""
        key = self.key(commit, only)
        verification = self.results.get(key)
        if not verification:
            verification = self.run(commit, name=name, only=only)
            self.results.put(key, verification)
        return verification

    def verify_change(self, commit: str, *, keep_edits: bool, around: Enclosure = nullcontext) -> Verification:
        """Check the commit that is to be judged. Only a pass in a clean checkout is taken from the store."""
        key = self.key(commit, None)
        earlier = self.results.get(key)
        needs_own_setup = self.workspace.needs_own_setup(commit, self.recipe)
        if earlier and earlier.reuses_setup and needs_own_setup:
            earlier = None
        if earlier and earlier.is_clean and not (earlier.failures or earlier.edits):
            return earlier
        if needs_own_setup:
            self.workspace.forget_setup()
        verification = self.run(commit, keep_edits=keep_edits, around=around)
        if earlier:
            results = {name: flaky.after(earlier.results[name], now) for name, now in verification.results.items()}
            verification = replace(verification, results=results)
        self.results.put(key, verification)
        return verification

    def verify_base(self, commit: str, *, name: str = "the base") -> Verification:
        """Check the base. A failure is repeated once, since the evidence and later runs build on it."""
        return self.verify_twice(commit, name=name)

    def verify_twice(self, commit: str, *, name: str, only: Selection | None = None) -> Verification:
        """Like `verify`, but a failure counts only if a second run shows it too."""
        first = self.verify(commit, name=name, only=only)
        can_repeat = any(not result.command.was_cut_off for result in first.failures.values())
        if first.is_repeated or not can_repeat:
            return first
        second = self.past_failed_tests(first.results).run(commit, name=name, only=only)
        results = {check: flaky.best_of(result, second.results[check]) for check, result in first.results.items()}
        verification = replace(second, results=results, is_repeated=True)
        self.results.put(self.key(commit, only), verification)
        return verification

    def warm_caches(self, base: str) -> None:
        """Check the base, even if its result is stored, where that saves later changes a download or a build."""
        if self.workspace.wants_base_check(base):
            self.results.put(self.key(base, None), self.run(base, name="the base"))

    def run(
        self,
        commit: str,
        *,
        name: str = "",
        only: Selection | None = None,
        keep_edits: bool = False,
        around: Enclosure = nullcontext,
    ) -> Verification:
        """Run the recipe, without the store. A damaged workspace is made again, once. `around` encloses the checks."""
        selection = {check.name: () for check in self.recipe.checks} if only is None else only
        checks = [check for check in self.recipe.checks if check.name in selection]
        if self.recipe.needs.services and not self.shell.isolation.has_services:  # even setup may reset a database
            unmet = CheckResult(step="service", script="", command=CommandResult(1, NO_SANDBOX, "", stage="service"))
            return Verification({check.name: unmet for check in checks})

        def attempt() -> Verification:
            self.workspace.checkout(commit, self.recipe)
            is_set_up = self.workspace.is_set_up
            failed_setups = [] if is_set_up else self.set_up(name)
            self.workspace.begin_checks()
            with around():
                results = _blame_setups(checks, failed_setups)
                for check in checks:
                    if check.name not in results:
                        results[check.name] = self._check(check, commit, name, selection[check.name])
            is_whole = not any(result.command.was_cut_off or result.is_unmet for result in results.values())
            edits = self.workspace.end_checks(keep_edits=keep_edits and is_whole)
            in_order = {check.name: results[check.name] for check in checks}
            reuses_setup = is_set_up and bool(self.recipe.setups)
            return Verification(in_order, edits, is_clean=self.workspace.is_clean, reuses_setup=reuses_setup)

        try:
            verification = attempt()
        except OSError:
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
        self.workspace.begin_setup()
        failed = []
        for setup in self.recipe.setups:
            environment = {**self.shell.isolation.setup_variables, **setup.environment}
            needs = replace(needs_of(setup), environment=environment)
            step = self._step_name("setup", setup, name)
            command = self._shell.run(setup.setup, step=step, directory=setup.directory, needs=needs)
            if command.failure:
                result = CheckResult(
                    step="tool" if command.stage == "tool" else "setup", script=setup.setup, command=command
                )
                failed.append((setup, result))
        self.workspace.end_setup(has_passed=not failed)
        return failed

    def sanitize(self, text: str) -> str:
        """Return a text without secrets, and with paths that mean something on another machine."""
        return self._shell.sanitize(text)

    def _check(self, check: Check, commit: str, name: str, files: Sequence[str]) -> CheckResult:
        # Ignored files may keep a removed folder on the disk, where a tool would find its parent's project.
        if check.directory and not self.git("ls-tree", "--full-tree", commit, "--", check.directory):
            missing = CommandResult.without_directory(check.directory)
            return CheckResult(step="check", script=without_report(check.command), command=missing)
        check = self.recipe.as_run(check)
        command = CheckCommand(
            check,
            self._shell,
            tracked=self.workspace.tracked,
            test_files=files,
            keeps_going=check.name in self.keeps_going,
            instrument=self.instrument,
        )
        return command.run(self._step_name("check", check, name))

    def _step_name(self, step: str, check: Check, tree_name: str) -> str:
        """Return a name for the log, such as `check backend on the base`."""
        if check.name and len(self.recipe.checks) > 1:
            step += f" {check.name}"
        if tree_name:
            step += f" on {tree_name}"
        return step

    @property
    def _shell(self) -> Shell:
        return replace(self.shell, area=self.workspace.area)

    @property
    def git(self) -> Git:
        return Git(self.shell.isolation.config.repository)

    def key(self, commit: str, only: Selection | None) -> str:
        """Return the key of a stored result."""
        entries = [replace(entry, only=entry.only if only else "", coverage="") for entry in self.recipe.entries]
        if self.recipe.ci:
            entries += [self.recipe.as_run(entry) for entry in entries]  # setup runs without the variable
        for entry in self.recipe.entries:
            with suppress(OSError):  # the check gets the same error, and reports it
                self.shell.require(needs_of(entry))
        versions = versions_of(self.recipe, self.shell.isolation)
        mode = (self.workspace.is_clean, sorted(self.keeps_going))
        return digest(self.git.tree_of(commit), entries, only, mode, self._conditions, *versions)

    @cached_property
    def _conditions(self) -> str:
        return conditions_of(self.shell.isolation)


def _is_infrastructure_failure(result: CheckResult) -> bool:
    """Whether a failure may be the fault of the workspace, and not of the commit."""
    was_killed = result.step == "setup" and result.command.code in KILLED
    return was_killed or any(message in result.command.tail for message in FULL_DISK)


def _blame_setups(checks: Sequence[Check], failed: Sequence[tuple[Check, CheckResult]]) -> dict[str, CheckResult]:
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
