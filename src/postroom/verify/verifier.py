"""The one way from a commit and a recipe to what the checks say."""

import errno
import os
import shutil
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import dataclass, field, replace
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
from postroom.verify.testing.linters import Diagnostic
from postroom.verify.watching.watch import Sample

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
    instruments: Mapping[str, Instrument] = field(default_factory=dict)
    """By the name of the check whose lines are measured."""
    samples: Mapping[str, Sample] = field(default_factory=dict)
    """For the checks that list the tests which they do not run."""
    keeps_going: Collection[str] = ()
    """The checks whose commands go on after failed tests. See `past_failed_tests`."""
    keeps_exit_code: bool = False
    """Whether the command's own exit code decides, even if only some test files run."""

    def past_failed_tests(self, results: Mapping[str, CheckResult]) -> "Verifier":
        """Return a verifier in which failed tests do not stop the checks that have some in these results.

        A wrapper such as `make` or turbo stops at the first runner that fails, and leaves out later packages and
        linters. Only a run that goes on can show that nothing else is wrong.
        """
        names = [name for name, result in results.items() if result.is_watched and result.has_failed_tests]
        return replace(self, keeps_going=names)

    def verify(self, commit: str, *, name: str = "", only: Selection | None = None) -> Verification:
        """Return the results for a commit's tree, and run the checks that have none. The log calls it `name`."""
        return self._complete(commit, only, lambda missing: self.run(commit, name=name, only=missing))

    def verify_first(self, commit: str, *, name: str, only: Selection) -> Verification:
        """Like `verify`, with a setup that a following `verify_change` can keep."""

        def run(missing: Selection) -> Verification:
            if self.workspace.needs_own_setup(commit, self.recipe) and not self.workspace.has_own_setup(commit):
                self.workspace.forget_setup()
            return self.run(commit, name=name, only=missing)

        return self._complete(commit, only, run)

    def verify_change(self, commit: str, *, keep_edits: bool, around: Enclosure = nullcontext) -> Verification:
        """Check the commit that is to be judged.

        A stored result counts only if it is a pass in a clean checkout, after the same earlier checks.
        """
        entries = self._read_entries(commit, None)
        needs_own_setup = self.workspace.needs_own_setup(commit, self.recipe)
        if needs_own_setup:
            entries = {name: entry for name, entry in entries.items() if not entry.reuses_setup}
        earlier = self._join(entries.values())
        follows = self._list_predecessors(earlier)
        names = list(self._select(None))
        is_reusable = all(name in entries and entries[name].follows == follows[name] for name in names)
        missing = names
        if is_reusable and earlier.is_clean and not earlier.edits:
            missing = earlier.with_prerequisites(earlier.failures, names)
        if not missing:
            return earlier

        if needs_own_setup and not self.workspace.has_own_setup(commit):
            self.workspace.forget_setup()
        now = self.run_to_end(commit, only=dict.fromkeys(missing, ()), keep_edits=keep_edits, around=around)
        if missing != names and _list_problems(now) != _list_problems(earlier):  # the other checks may be the cause
            missing = names
            now = self.run_to_end(commit, keep_edits=keep_edits, around=around)
        results = dict(now.results)
        for name in results.keys() & entries.keys():
            results[name] = flaky.after(earlier.results[name], results[name])
        kept = [entry for name, entry in entries.items() if name not in missing]
        verification = self._join([*kept, replace(now, results=results)])
        self.store(commit, verification)
        return verification

    def verify_base(self, commit: str, *, name: str = "the base", only: Selection | None = None) -> Verification:
        """Run whole checks on the base. Failed tests must be seen twice, since later evidence builds on them."""
        for check in self._select(only):
            self._renew_failure(commit, check, name)
        self._complete(commit, only, lambda missing: self.run_to_end(commit, name=name, only=missing))
        return self.verify_twice(commit, name=name, only=only)

    def verify_twice(self, commit: str, *, name: str, only: Selection | None = None) -> Verification:
        """Like `verify`, but a failure that may be flaky counts only if a second run shows it too."""
        first = self.verify(commit, name=name, only=only)
        unconfirmed = [check for check, result in first.failures.items() if _needs_repetition(result)]
        if not unconfirmed:
            return first
        again = self._with_prerequisites(unconfirmed, first, only)
        second = self.past_failed_tests(first.results).run(commit, name=name, only=again)
        results = dict(first.results)
        for check, result in second.results.items():
            results[check] = replace(flaky.best_of(first.results[check], result), is_repeated=True)
        verification = replace(first, results=results)
        self.store(commit, verification, only)
        return verification

    def warm_caches(self, base: str) -> None:
        """Check the base, even if its result is stored, where that saves later changes a download or a build."""
        if self.workspace.wants_base_check(base):
            self.store(base, self.run_to_end(base, name="the base"))

    def stored(self, commit: str, only: Selection | None = None) -> Verification:
        """Return the results of those checks that have one for a commit's tree."""
        return self._join(self._read_entries(commit, only).values())

    def store(self, commit: str, verification: Verification, only: Selection | None = None) -> None:
        selection = self._select(only)
        follows = self._list_predecessors(verification)
        for name, result in verification.results.items():
            entry = replace(verification, results={name: result}, follows=follows[name])
            self.results.put(self.key(commit, name, selection[name]), entry)

    def run_to_end(
        self,
        commit: str,
        *,
        name: str = "",
        only: Selection | None = None,
        keep_edits: bool = False,
        around: Enclosure = nullcontext,
    ) -> Verification:
        """Like `run`, but failed tests stop no command, so that one run shows whether anything else is wrong.

        If the hooks may have caused a failure, a second run without their interference decides. In an agent's
        workspace, commands do stop: a wrapper such as make would remember there that the tests have passed.
        """
        if not (self.workspace.is_clean or self.instruments):
            return self.run(commit, name=name, only=only, keep_edits=keep_edits, around=around)
        going_on = replace(self, keeps_going=list(self._select(only)) if self.workspace.is_clean else ())
        first = going_on.run(commit, name=name, only=only, keep_edits=keep_edits, around=around, confirms=True)
        doubtful = [check for check, result in first.results.items() if result.is_doubtful]
        if not doubtful:
            return first
        again = self._with_prerequisites(doubtful, first, only)
        second = replace(self, instruments={}).run(commit, name=name, only=again, keep_edits=keep_edits, around=around)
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

    def _check(self, check: Check, commit: str, name: str, files: Sequence[str], confirms: bool) -> CheckResult:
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
            instrument=self.instruments.get(check.name),
            sample=self.samples.get(check.name),
            keeps_exit_code=self.keeps_exit_code,
        )
        result = command.run(self._step_name("check", check, name))
        if confirms:
            return command.confirm(result, self._step_name("check", check, "the failing test files"))
        return result

    def _renew_failure(self, commit: str, check: str, name: str) -> None:
        """Let an expired failure count again if its test files still fail in the same way."""
        key = self.key(commit, check)
        entry = self.results.get_expired(key)
        if not entry:
            return
        [old] = entry.results.values()
        failures = flaky.count_failures(old)
        files = sorted({file for file, _, _ in failures})
        if not (old.is_watched and old.is_runner_alone and files and all(files)):
            return
        now = self.verify(commit, name=f"the failing test files of {name}", only={check: files})
        if flaky.count_failures(now.results[check]) == failures:
            self.results.hold(key, entry)

    def _select(self, only: Selection | None) -> Selection:
        """Return a selection in the recipe's order."""
        names = [check.name for check in self.recipe.checks]
        if only is None:
            return dict.fromkeys(names, ())
        return {name: only[name] for name in names if name in only}

    def _with_prerequisites(self, names: Collection[str], known: Verification, only: Selection | None) -> Selection:
        selection = self._select(only)
        return {name: selection[name] for name in known.with_prerequisites(names, list(selection))}

    def _complete(self, commit: str, only: Selection | None, run: Callable[[Selection], Verification]) -> Verification:
        stored = self.stored(commit, only)
        missing = [name for name in self._select(only) if name not in stored.results]
        if not missing:
            return stored
        verification = run(self._with_prerequisites(missing, stored, only))
        needed = self._with_prerequisites(missing, self._join([stored, verification]), only)
        if verification.failures and not needed.keys() <= verification.results.keys():
            verification = run(needed)
        self.store(commit, verification, only)
        return self.stored(commit, only)

    def _read_entries(self, commit: str, only: Selection | None) -> dict[str, Verification]:
        entries = {}
        for name, files in self._select(only).items():
            if entry := self.results.get(self.key(commit, name, files)):
                [result] = entry.results.values()  # the check may have had another name
                entries[name] = replace(entry, results={name: result})
        return entries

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

    def _list_predecessors(self, verification: Verification) -> dict[str, str]:
        """Return the value of `Verification.follows` for each check."""
        follows = {}
        passed: list[Check] = []
        for check in self.recipe.checks:
            follows[check.name] = digest(passed)
            if check.name in verification.results and verification.results[check.name].has_passed:
                passed.append(_essence_of(check))
        return follows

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

    def key(self, commit: str, name: str, files: Sequence[str] = ()) -> str:
        """Return the key of one check's stored result. The recipe's other checks are no part of it."""
        check = next(check for check in self.recipe.checks if check.name == name)
        twins = [other.name for other in self.recipe.checks if _essence_of(other) == _essence_of(check)]
        entries = [*self.recipe.setups, self.recipe.as_run(_essence_of(check))]
        for entry in entries:
            with suppress(OSError):  # the check gets the same error, and reports it
                self.shell.require(needs_of(entry))
        versions = versions_of(Recipe(entries), self.shell.isolation)
        selection = (files, check.only if files else "", self.samples.get(name))
        mode = (self.workspace.is_clean, name in self.keeps_going, twins.index(name))
        return digest(self.git.tree_of(commit), entries, selection, mode, self._conditions, *versions)

    @cached_property
    def _conditions(self) -> str:
        return conditions_of(self.shell.isolation)


def _essence_of(check: Check) -> Check:
    """Return a check without what the result of its command does not depend on."""
    return replace(check, name="", only="", coverage="", tests=[])


def _list_problems(verification: Verification) -> dict[str, list[Diagnostic]]:
    """Return the checks that have failed, each with its findings if it is a linter."""
    return {name: sorted(result.diagnostics or ()) for name, result in verification.failures.items()}


def _needs_repetition(result: CheckResult) -> bool:
    """Return whether a failure may be that of a flaky test."""
    if result.is_repeated or result.diagnostics or result.command.was_cut_off:
        return False
    return not result.report or bool(flaky.count_failures(result))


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
