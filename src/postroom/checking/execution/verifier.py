"""The one way from a commit and a recipe to what the checks say."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache, cached_property, partial
from itertools import takewhile

from postroom.checking.execution import flaky, renewal
from postroom.checking.execution.executor import RecipeExecutor, Selection
from postroom.checking.execution.history import History
from postroom.checking.execution.repeats import Repeat, choose_repeat
from postroom.checking.execution.results import FORMAT, Results
from postroom.checking.execution.runs import Tree
from postroom.checking.model import CheckResult, Verification
from postroom.checking.recipes.recipe import Recipe, essence_of, needs_of
from postroom.checking.testing.linters import Diagnostic
from postroom.checking.watching.watch import Sample
from postroom.checking.workspaces.check_workspace import HOME, CheckWorkspace
from postroom.checking.workspaces.conditions import conditions_of, versions_of
from postroom.core.checks import Check
from postroom.core.fingerprint import digest
from postroom.git.submodule_mismatches import Mismatch
from postroom.sandbox.isolation import Contacts


@dataclass(kw_only=True)
class Verifier(RecipeExecutor):
    """Runs a recipe on commits in one workspace, and stores the results."""

    results: Results
    history: History | None = None
    """Only where the checks use the machine as it is."""
    environment: str = ""
    """A digest of the packages and variables, where the isolation has them under the paths of one copy."""
    mismatches: Sequence[Mismatch] = ()
    """The workspace's submodules that differ from their recorded commits."""
    current: set[str] = field(default_factory=set)
    """The keys of the results that were seen since the last check of a change began."""

    def past_failed_tests(self, results: Mapping[str, CheckResult]) -> "Verifier":
        """Return a verifier in which failed tests do not stop the checks that have some in these results.

        A wrapper such as `make` or turbo stops at the first runner that fails, and leaves out later packages and
        linters. Only a run that goes on can show that nothing else is wrong.
        """
        names = [name for name, result in results.items() if result.is_watched and result.has_failed_tests]
        return replace(self, keeps_going=names, old_failures={})

    def in_other_workspace(self, name: str) -> "Verifier":
        """Return a verifier with a clean checkout and a home of its own, which stay warm beside this one's."""
        isolation = self.shell.isolation
        assert isinstance(self.workspace, CheckWorkspace)
        assert isolation.home
        folder = isolation.home.parent / name
        isolation = replace(isolation, home=folder / HOME, contacts=Contacts())
        shell = replace(self.shell, isolation=isolation)
        return replace(self, workspace=self.workspace.another(folder, isolation), shell=shell)

    def verify(self, commit: str, *, name: str = "", only: Selection | None = None) -> Verification:
        """Return the results for a commit's tree, and run the checks that have none. The log calls it `name`."""
        return self._complete(commit, only, lambda missing: self.run(commit, name=name, only=missing))

    def verify_change(self, commit: str, *, keep_edits: bool, base: str = "") -> Verification:
        """Check the commit that is to be judged, and perhaps compared with a `base`.

        A stored result counts only if it is a pass in a clean checkout, after the same earlier checks.
        While the base has no result, `other_side` says which failures are old.
        """
        self.current.clear()
        entries = self._read_entries(commit, None)
        needs_own_setup = self.workspace.needs_own_setup(commit, self.recipe)
        if needs_own_setup:
            entries = {name: entry for name, entry in entries.items() if not entry.reuses_setup}
        earlier = self._join(entries.values())
        follows = self._list_predecessors(earlier)
        names = list(self._select(None))
        is_reusable = all(name in entries and entries[name].follows == follows[name] for name in names)
        missing = names
        if not (self.recipe.setups or self.shell.isolation.config.sandbox):  # it may depend on anything on the machine
            is_reusable = False
        if is_reusable and earlier.is_clean and not earlier.edits:
            missing = earlier.with_prerequisites(earlier.failures, names)
            if all(result.is_linter for result in earlier.failures.values()):  # their findings are compared below
                missing = [name for name in missing if not earlier.results[name].report]
        if not missing:
            return earlier

        if needs_own_setup and not self.workspace.has_own_setup(commit):
            self.workspace.forget_setup()
        confirms = self.shell.isolation.keeps_apart or not base  # otherwise the plan does, after the base has run
        comparing = replace(self, other_side=self.find_earlier(base) if base else {})
        on_base = None if base == commit else {**self.other_side, **comparing.other_side}
        run = partial(comparing.run_to_end, commit, keep_edits=keep_edits, confirms=confirms, on_base=on_base)
        now = run(only=dict.fromkeys(missing, ()))
        if missing != names and _list_problems(now) != _list_problems(earlier):  # the other checks may be the cause
            missing = names
            now = run()
        results = dict(now.results)
        for name in results.keys() & entries.keys():
            results[name] = flaky.after(earlier.results[name], results[name])
        kept = [entry for name, entry in entries.items() if name not in missing]
        verification = self._join([*kept, replace(now, results=results)])
        self.store(commit, verification)
        return verification

    def verify_base(self, commit: str, *, only: Selection | None = None) -> Verification:
        """Return the results of whole checks on the base, whose failures have to be seen twice or on both sides."""
        keys = [self.key(commit, check.name) for check in self.recipe.checks]
        announce_once = cache(self.shell.log.announce)

        def wait() -> None:
            announce_once("waiting for another check of the same base")
            self.shell.require_wanted()

        with self.results.take_turn(digest(keys), while_waiting=wait):
            for check in self._select(only):
                self._renew(commit, check)
            going_on = self.past_failed_tests(self.other_side)
            self._complete(commit, only, lambda missing: going_on.run_to_end(commit, name=Tree.BASE, only=missing))
            return self.verify_twice(commit, name=Tree.BASE, only=only)

    def verify_twice(self, commit: str, *, name: str, only: Selection | None = None) -> Verification:
        """Like `verify`, but a failure that may be flaky counts only if a second run shows it too."""
        first = self.verify(commit, name=name, only=only)
        unconfirmed = []
        for check, result in first.failures.items():
            may_have_stopped = not (result.is_runner_alone or self._select(only)[check])  # the repeat goes on
            other_side = None if may_have_stopped else self.other_side.get(check)
            repeat = choose_repeat(result, is_reference=True, other_side=other_side)
            if repeat is not Repeat.NOTHING or (may_have_stopped and result.was_stopped):
                unconfirmed.append(check)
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

    def verify_again(self, commit: str, *, name: str, only: Selection, number: int) -> Verification:
        """Repeat checks whose results may be stored. Each further comparison of that commit gets the same repeat."""
        key = digest("again", number, [self.key(commit, check, files) for check, files in only.items()])
        verification = self.results.get(key) or self.run(commit, name=name, only=only)
        self.results.hold(key, verification)
        return verification

    def warm_caches(self, base: str) -> None:
        """Run the base's commands without their tests, where that saves later changes a download or a build."""
        if self.workspace.wants_base_check(base):
            samples: dict[str, Sample] = {check.name: {} for check in self.recipe.checks}
            replace(self, samples=samples).run(base, name="the base, to fill the caches")

    def stored(self, commit: str, only: Selection | None = None) -> Verification:
        """Return the results of those checks that have one for a commit's tree."""
        return self._join(self._read_entries(commit, only).values())

    def find_earlier(self, commit: str) -> dict[str, CheckResult]:
        """Return the stored results for a commit's tree, also those that have expired."""
        results = {}
        for check in self.recipe.checks:
            key = self.key(commit, check.name)
            if entry := self.results.get(key) or self.results.get_expired(key):
                [results[check.name]] = entry.results.values()
        return results

    def store(self, commit: str, verification: Verification, only: Selection | None = None) -> None:
        selection = self._select(only)
        follows = self._list_predecessors(verification)
        for name, result in verification.results.items():
            earlier = self._list_earlier_checks(name)
            entry = replace(verification, results={name: result}, follows=follows[name], earlier_checks=earlier)
            key = self.key(commit, name, selection[name])
            if self.servers and self.servers.contacted:  # the result is not this tree's, so no other check may use it
                self.results.hold(key, entry)
            else:
                self.results.put(key, entry)
            self.current.add(key)

    def _renew(self, commit: str, check: str) -> None:
        """Keep a stored result of the base only if the tests on which a verdict would rest still do the same.

        In the sandbox, nothing else can have changed them, so only an expired result is in doubt.
        """
        key = self.key(commit, check)
        on_change = None if self.shell.isolation.keeps_apart else self.other_side.get(check)
        entry = self.results.get(key)
        if entry and (key in self.current or not on_change):
            return
        entry = entry or self.results.get_expired(key)
        if not entry:
            return
        [stored] = entry.results.values()
        sample = renewal.choose_tests(stored, on_change)
        if sample is None or not self._still_holds(commit, check, stored, sample):
            self.results.hold(key, None)
            return
        self.results.hold(key, replace(entry, results={check: replace(stored, is_repeated=not stored.has_passed)}))
        self.current.add(key)

    def _still_holds(self, commit: str, check: str, stored: CheckResult, sample: Sample) -> bool:
        """A step is compared with two bases. If both have the same failures, one run shows the machine for both."""
        key = digest(check, sample, sorted(flaky.count_failures(stored).items()))
        if sample and key not in self.current:
            now = replace(self, samples={check: sample}).run(commit, name=Tree.RENEWAL, only={check: list(sample)})
            if not renewal.still_holds(stored, now.results[check], sample):
                return False
            self.current.add(key)
        return True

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
                has_new_predecessor = not set(self._list_earlier_checks(name)).issubset(entry.earlier_checks)
                if result.has_passed or not has_new_predecessor:  # which may build what was missing
                    entries[name] = replace(entry, results={name: result})
        return entries

    def _list_earlier_checks(self, name: str) -> list[str]:
        earlier = takewhile(lambda check: check.name != name, self.recipe.checks)
        return [digest(essence_of(check)) for check in earlier]

    def _list_predecessors(self, verification: Verification) -> dict[str, str]:
        """Return the value of `Verification.follows` for each check."""
        follows = {}
        passed: list[Check] = []
        for check in self.recipe.checks:
            follows[check.name] = digest(passed)
            if check.name in verification.results and verification.results[check.name].has_passed:
                passed.append(essence_of(check))
        return follows

    def key(self, commit: str, name: str, files: Sequence[str] = ()) -> str:
        """Return the key of one check's stored result. The recipe's other checks are no part of it."""
        check = next(check for check in self.recipe.checks if check.name == name)
        twins = [other.name for other in self.recipe.checks if essence_of(other) == essence_of(check)]
        essence = replace(essence_of(check), prepare=self.shell.restore_placeholders(check.prepare))
        entries = [*self.recipe.setups, self.recipe.as_run(essence)]
        for entry in entries:
            with suppress(OSError):  # the check gets the same error, and reports it
                self.shell.require(needs_of(entry))
        versions = versions_of(Recipe(entries), self.shell.isolation)
        selection = (files, check.only if files else "", self.samples.get(name))
        going_on = self.old_failures.get(name) or name in self.keeps_going
        mode = (FORMAT, self.workspace.is_clean, going_on, twins.index(name))
        return digest(
            self.git.tree_of(commit), entries, selection, mode, self._conditions, self.workspace.tags, *versions
        )

    @cached_property
    def _conditions(self) -> str:
        return self.environment or digest(conditions_of(self.shell.isolation), self.shell.isolation.packages)


def _list_problems(verification: Verification) -> dict[str, list[Diagnostic]]:
    """Return the checks that have failed, each with its findings if it is a linter."""
    return {name: sorted(result.diagnostics or ()) for name, result in verification.failures.items()}
