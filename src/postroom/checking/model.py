"""What a recipe says about one tree, and the workspace in which it is run."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Literal, NamedTuple, Protocol

from postroom.checking.recipes.recipe import Recipe
from postroom.checking.testing.linters import Diagnostic
from postroom.checking.testing.model import Case, SuiteReport
from postroom.sandbox.isolation import Area
from postroom.sandbox.model import CommandResult


@dataclass(frozen=True, kw_only=True)
class Measurement:
    """What one coverage report says about the files that were asked for."""

    run: dict[str, list[int]] = field(default_factory=dict)
    missed: dict[str, list[int]] = field(default_factory=dict)
    """It has the same files as `run`. A line that is in both has run."""
    untaken: dict[str, list[int]] = field(default_factory=dict)
    """For the same files, the lines on which branches start, of which none was taken."""
    taken: dict[str, list[int]] = field(default_factory=dict)
    """Those of which all were taken."""
    partly_taken: dict[str, list[int]] = field(default_factory=dict)
    skipped: dict[str, list[list[int]]] = field(default_factory=dict)
    """From the hooks for Node: each line that has run, followed by the columns of its code that has not."""
    escapes: dict[str, str] | None = None
    """Why each of some files may have run unseen. None if the report is not the hooks', so that nobody has looked."""
    old_copies: list[str] = field(default_factory=list)
    """The files whose lines have run in a build or an installed copy that is older than their checkout."""
    possible_old_copies: list[str] = field(default_factory=list)
    """Those of whose package the tests have loaded such a copy, which cannot be traced to single files."""
    ambiguous: list[str] = field(default_factory=list)
    """Those whose name in the report fits another file too. They have no lines."""
    languages: list[str] = field(default_factory=list)
    """Those of all files in the report."""
    problem: str = ""
    """Why there is no report to use, as a short clause."""
    reads_checkout: bool = False
    """Whether a test has read a measured file or asked git, if the hooks were to note that."""


class Instrument(NamedTuple):
    """Measures which lines a check's command runs. Both functions get the folder of the watch."""

    sources: Sequence[str]
    """The files that the hooks measure."""
    wrap: Callable[[str, Path], str]
    """Returns the script to run in place of the command."""
    read: Callable[[Path], Measurement]
    only_measures: bool = False
    """Whether the run gives no verdict."""
    notes_reads: bool = False


@dataclass(frozen=True, kw_only=True)
class CheckResult:
    """What one check has said about one tree."""

    step: Literal["tool", "setup", "service", "prepare", "check"]
    """The last one that ran."""
    script: str
    command: CommandResult
    report: SuiteReport | None = None
    report_problem: str = ""
    """Why the report that the command should write is not used."""
    is_watched: bool = False
    """Whether the report comes from the records of watched test runners."""
    is_runner_alone: bool = False
    """Whether only failed tests or one linter have caused the exit code, and all the rest of the command has run."""
    failure_names: list[str] = field(default_factory=list)
    """The failed tests, as the hooks name them."""
    was_stopped: bool = False
    """Whether a watched runner has exited with its failure, since that was not known to be an old one."""
    diagnostics: list[Diagnostic] | None = None
    """The findings of a linter that has failed, if its output can be compared."""
    earlier_failure: str | None = None
    """The output of a failure on the same tree, if the check passes now."""
    coverage: Measurement | None = None
    """Only for a run in which lines were measured."""
    measured: list[str] = field(default_factory=list)
    """The files that the hooks were asked to measure."""
    is_linter: bool = False
    """Whether no test was seen, and the command or a script that it has echoed names a linter."""
    is_repeated: bool = False
    """Whether its failure has been seen twice."""
    is_doubtful: bool = False
    """Whether the hooks may have caused its failure, by measuring lines or by holding back an exit code."""
    listed: dict[str, list[str]] | None = None
    """By file, the function of each case that was only collected. None if its runners cannot list their tests."""
    unfinished: list[str] = field(default_factory=list)
    """The tests that were collected, and have no result."""
    snapshots: list[str] = field(default_factory=list)
    """The tracked files that a test runner has used as snapshots."""
    migrations: list[str] = field(default_factory=list)
    """The tracked files that Django has applied as migrations."""

    @property
    def has_passed(self) -> bool:
        return not self.command.failure

    @property
    def has_failed_tests(self) -> bool:
        cases = self.report.cases if self.report else []
        return not self.has_passed and any(case.outcome == "failed" for case in cases)

    @property
    def hides_failure(self) -> bool:
        """Whether tests have failed, although the command has exited with 0."""
        return not (self.has_passed or self.command.code or self.command.was_cut_off) and self.step == "check"

    @property
    def is_unmet(self) -> bool:
        """Whether a tool or service has failed, for which the machine may be to blame."""
        return self.step in ("tool", "service")

    @property
    def is_setup_error(self) -> bool:
        """Whether setup has failed without being cut off, as it may when it meets its earlier results."""
        return self.step == "setup" and not self.command.was_cut_off

    @property
    def reason(self) -> str:
        if self.is_unmet:
            return str(self.command.failure)
        return f"{self.step} `{self.script}` failed ({self.command.failure})"

    @classmethod
    def from_json(cls, values: dict[str, Any]) -> "CheckResult":
        if report := values["report"]:
            cases, unloaded, is_partial = report
            report = SuiteReport(
                [Case(*fields) for fields in cases], [Case(*fields) for fields in unloaded], is_partial
            )
        coverage = Measurement(**values["coverage"]) if values.get("coverage") else None
        diagnostics = [Diagnostic(*fields) for fields in values.get("diagnostics") or ()] or None
        command = CommandResult(*values["command"])
        command = command._replace(closed_registries=tuple(command.closed_registries))
        return cls(**values | {"command": command, "report": report, "coverage": coverage, "diagnostics": diagnostics})


@dataclass(frozen=True)
class Verification:
    """What all checks have said about one tree."""

    results: dict[str, CheckResult]
    """By the name of the check."""
    edits: list[str] = field(default_factory=list)
    """The tracked files that the checks have written."""
    is_clean: bool = False
    """Whether the checks ran in a clean checkout."""
    reuses_setup: bool = False
    """Whether they used the work of an earlier setup."""
    follows: str = ""
    """In the store, which has one for each check: a digest of the checks that passed before it, in its workspace."""
    earlier_checks: list[str] = field(default_factory=list)
    """Also in the store: a digest of each check that its recipe had before it, whether that has run or not."""

    @property
    def failures(self) -> dict[str, CheckResult]:
        return {name: result for name, result in self.results.items() if not result.has_passed}

    @property
    def exit_code(self) -> int:
        """That of the first check that has failed, or 0."""
        return next((result.command.code for result in self.failures.values()), 0)

    @property
    def output(self) -> str:
        """The end of the output of the checks that have failed, or else of all."""
        results = self.failures or self.results
        if len(results) == 1:
            [result] = results.values()
            return result.command.tail
        return "\n\n".join(f"{name}:\n{result.command.tail}" for name, result in results.items())

    def with_prerequisites(self, names: Collection[str], order: Sequence[str]) -> list[str]:
        """Return these checks, and those before them in `order` whose files they may need, such as a build.

        Neither a linter without findings nor a test suite that passes is taken to need an earlier test suite.
        """
        needed = set(names)
        for name in names:
            result = self.results.get(name)
            if result and result.is_linter:
                may_need_suite = bool(result.diagnostics)
            else:
                may_need_suite = result is not None and not (result.report and result.has_passed)
            for earlier in order[: order.index(name)]:
                other = self.results.get(earlier)
                if other and (may_need_suite if other.report else other.has_passed or other.diagnostics):
                    needed.add(earlier)
        return [name for name in order if name in needed]

    @property
    def unmet(self) -> CheckResult | None:
        return next((result for result in self.results.values() if result.is_unmet), None)


class VerifierWorkspace(Protocol):
    """A workspace that has one commit checked out at a time. Its methods raise OSError.

    Each `checkout` removes what the checks have written.
    """

    is_clean: bool
    """Whether it has nothing but what the commit, `copy` and setup have made."""
    is_set_up: bool
    """Whether the last `checkout` has kept a setup that holds for its commit."""

    @property
    def area(self) -> Area: ...

    @property
    def tracked(self) -> Collection[str]:
        """The files of the commit that is checked out."""

    @property
    def tags(self) -> dict[str, str]:
        """The git tags on which its stored results depend, since a build may take its version from them."""

    def checkout(self, commit: str, recipe: Recipe, *, is_narrowed: bool = False) -> None:
        """Put a commit's files there. The work of the recipe's setup is kept if it still holds.

        A run that `is_narrowed` to some test files gives no verdict, so it may keep a setup made with other tests.
        """

    def needs_own_setup(self, commit: str, recipe: Recipe) -> bool:
        """Whether the verdict on a commit must not rely on the setup of another tree."""

    def has_own_setup(self, commit: str) -> bool:
        """Whether setup has run from nothing on this commit's tree, and is still in use."""

    def forget_setup(self) -> None:
        """Let setup run again for the next tree."""

    def begin_setup(self) -> str:
        """Return why an earlier setup does not hold, or "" if there was none."""

    def end_setup(self, *, has_passed: bool) -> None: ...

    def begin_checks(self) -> None: ...

    def end_checks(self, *, keep_edits: bool) -> list[str]:
        """Return the tracked files that have changed. With `keep_edits`, the agent's workspace has them too."""

    def wants_base_check(self, commit: str) -> bool:
        """Whether checking this commit of the base would fill caches that changes have missed. True only once."""

    def renew(self) -> bool:
        """Start again from nothing, after damage. Return False if that is not possible."""
