"""Find the changed sources in whose place the user's tests run an earlier build or an installed copy. No I/O."""

from collections.abc import Iterator, Sequence
from posixpath import splitext

from postroom.checking.coverage.measuring import is_as_good
from postroom.checking.evidence import mutation
from postroom.checking.evidence.observations import Observations
from postroom.checking.execution.runs import Run, Tree
from postroom.checking.model import CheckResult


class OldCopies:
    """Suspects some changed files from what the hooks have seen, and settles that by editing them."""

    def __init__(self, seen: Observations, changed_sources: Sequence[str]) -> None:
        self._seen = seen
        sources = set()
        if seen.facts.doubt == "installed":
            sources = set(changed_sources).intersection(seen.facts.changes.files)
        self._certain: set[str] = set()
        self._possible: set[str] = set()
        self._unobserved: set[str] = set()
        """Those that a `coverage` command has measured, which may count the lines of a copy."""
        for measurement in seen.measurements:
            self._certain.update(sources.intersection(measurement.old_copies))
            self._possible.update(sources.intersection(measurement.possible_old_copies))
            if measurement.escapes is None:
                self._unobserved.update(path for path in sources if measurement.run.get(path))
        self._possible -= self._certain
        test_suffixes = {splitext(path)[1] for path in seen.facts.reported}
        compiled = filter(mutation.is_compiled, sources)
        self._compiled = {path for path in compiled if splitext(path)[1] not in test_suffixes}
        """Those that no test runner compiles by itself, such as an extension of a Python package."""

    def list_runs(self) -> Iterator[Run]:
        """Edit the files whose copies the hooks can follow. Break each other group, until one check notices."""
        head = self._seen.head
        if self._certain:  # broken code could end the command before the tests that load the copy
            only = head.with_prerequisites(self._seen.suites, list(head.results))
            yield Run(Tree.COMMENTED, dict.fromkeys(only, ()), commented=sorted(self._certain))
        for suspects in self._list_groups():
            for name in self._seen.suites:
                if not self._is_noticed(suspects):
                    only = head.with_prerequisites([name], list(head.results))
                    yield Run(Tree.BROKEN, dict.fromkeys(only, ()), broken=suspects)

    def list_unchecked(self) -> list[str]:
        """Return the suspects whose change has not been shown to reach the tests."""
        unchecked = self._certain - self._list_renewed()
        for suspects in self._list_groups():
            if not self._is_noticed(suspects):
                unchecked.update(suspects)
        return sorted(unchecked)

    def list_unsettled(self) -> list[str]:
        """Return the suspects that no run has broken: all after a failure, and else those that also ran themselves."""
        if not self._seen.failed:
            return sorted(self._possible & self._seen.run_files)
        has_failed_tests = any(comparison.head.tally for comparison in self._seen.failed)
        return sorted(self._certain | self._possible | self._compiled) if has_failed_tests else []

    def _list_groups(self) -> list[list[str]]:
        """A command that renews one kind of copy says nothing about another."""
        groups = [self._possible - self._seen.run_files, self._unobserved, self._compiled]
        return [sorted(group) for group in groups if group]

    def _list_renewed(self) -> set[str]:
        """Return the files that have run after their edit, and of which no test has loaded an old copy."""
        run_files: set[str] = set()
        stale: set[str] = set()
        for name in self._seen.suites:
            result = self._seen.latest.get((Tree.COMMENTED, name))
            if not (result and is_as_good(result, self._seen.head.results[name])):
                return set()
            if measurement := result.coverage:
                run_files.update(path for path, lines in measurement.run.items() if lines)
                stale.update(measurement.old_copies)
                # The hook for Python is sure only of a copy that equals its source.
                stale.update(path for path in measurement.possible_old_copies if path.endswith(".py"))
        return run_files - stale

    def _is_noticed(self, suspects: Sequence[str]) -> bool:
        usual = self._seen.head.results
        for run, results, _ in self._seen.history:
            suites = results.keys() & self._seen.suites
            if run.broken == suspects and any(is_worse(results[name], usual[name]) for name in suites):
                return True
        return False


def is_worse(result: CheckResult, usual: CheckResult) -> bool:
    """Return whether a check has noticed that its code is broken."""
    return not result.has_passed and (usual.has_passed or not is_as_good(result, usual))
