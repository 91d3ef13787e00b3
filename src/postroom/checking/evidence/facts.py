"""All that is known about a change once its own checks have run. The plan and the report start from this. No I/O."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import PurePosixPath
from typing import Literal

from postroom.checking.coverage.diff import FileDiff
from postroom.checking.coverage.sources import Source
from postroom.checking.evidence.changes import Changes
from postroom.checking.evidence.declarations import Declarations, declares_tests, is_source, only_adds_tests
from postroom.checking.evidence.diff_findings import DiffReading
from postroom.checking.evidence.files import is_mixin
from postroom.checking.evidence.imports import Imports
from postroom.checking.evidence.tally import Tally
from postroom.checking.execution.history import Passes
from postroom.checking.findings import Base, Finding
from postroom.checking.model import Verification
from postroom.checking.recipes.recipe import Recipe, covers
from postroom.checking.testing.model import SuiteReport
from postroom.checking.workspaces.setups import is_test_module

Doubt = Literal["guessed", "written", "installed"] | None
"""Why a recipe has to show that it can fail. A written one has to only if source has changed.

With the user's installed environment, the tests may run other code than that of the checkout.
"""


@dataclass(frozen=True)
class ChangeToCheck:
    """The commit on which the checks run, and the base with which it is compared."""

    commit: str
    base: Base
    merge_of: str = ""
    """If `commit` is a merge into the tip `base`, the author's own commit. It is `commit` if it contains that tip."""


@dataclass(frozen=True, kw_only=True)
class Facts:
    """A change, what git says about it, and the results of its own checks."""

    change: ChangeToCheck
    recipe: Recipe
    head: Verification
    changes: Changes
    diff: DiffReading
    has_fix: bool
    is_kept_apart: bool = False
    """Whether the checks share no process, port or file with other commands."""
    doubt: Doubt = None
    sources: Sequence[Source] = ()
    """The files whose lines are accounted for, without any measurement."""
    renames: Sequence[FileDiff] = ()
    """The diff with its renamed files, if a linter's findings have to be compared."""
    stored_on_base: Collection[str] = ()
    """The checks whose result on the base is known."""
    passed_on_base: Mapping[str, Passes] = field(default_factory=dict)
    """By check, what earlier checks on this machine have seen there."""
    notes: Sequence[Finding] = ()
    """What no run changes, such as that CI has further checks."""
    _counted: list[tuple[SuiteReport, Tally]] = field(default_factory=list, init=False)

    def count(self, report: SuiteReport, *, has_old_tests: bool = False) -> Tally:
        """Count each report once. The plan looks at all results before every run, and a report can be large."""
        for counted, tally in self._counted:
            if counted == report:
                return tally
        tally = Tally(report, self.changes.old_texts if has_old_tests else self.changes.new_texts)
        self._counted.append((report, tally))
        return tally

    @cached_property
    def tallies(self) -> dict[str, Tally]:
        """The reports on the change, by the name of the check."""
        return {name: self.count(result.report) for name, result in self.head.results.items() if result.report}

    @cached_property
    def reported(self) -> set[str]:
        """The files in those reports."""
        return {file for tally in self.tallies.values() for file in tally.files}

    @cached_property
    def old_declarations(self) -> Declarations:
        return Declarations(self.changes.old_texts)

    @cached_property
    def new_declarations(self) -> Declarations:
        return Declarations(self.changes.new_texts)

    @cached_property
    def new_paths(self) -> list[str]:
        """The added and modified test files, except for those whose tests did not run."""
        run_files: set[str] = set()
        for tally in self.tallies.values():
            run_files.update(test.file for test, counts in tally.tests.items() if counts.passed or counts.bad)
        reporting = [check for check in self.recipe.checks if check.name in self.tallies]
        not_run = set()
        for path, text in self.changes.new_texts.items():
            has_run = path in run_files or is_mixin(path, text, self.recipe, self.tallies)
            if not has_run and any(covers(check, path) for check in reporting):
                not_run.add(path)
        return [path for path in self.changes.tests_not("D") if path not in not_run]

    @cached_property
    def old_paths(self) -> list[str]:
        """The modified and deleted test files, except for those whose old tests have just run as they were."""
        changes = self.changes
        edited = self.reported.intersection(changes.old_texts, changes.new_texts).difference(self.edited_support)
        extended = {path for path in edited if only_adds_tests(path, changes.old_texts[path], changes.new_texts[path])}
        return [path for path in changes.tests_not("A") if path not in extended and path not in changes.reformatted]

    @cached_property
    def edited_support(self) -> set[str]:
        """The changed files of the base that other test files may use: data, helpers and shared tests."""
        changes = self.changes
        texts = changes.old_texts
        support = set()
        for path in changes.tests_not("A"):
            if is_source(path) and path in self.reported:
                continue
            if path not in texts or is_mixin(path, texts[path], self.recipe, self.tallies):
                support.add(path)
        edited = texts.keys() & changes.new_texts.keys()
        imports = Imports(edited, tracked=changes.files, go_modules={})
        stems = {PurePosixPath(path).stem for path in edited}
        for path, text in changes.texts.items():
            if path not in changes.tests and any(stem in text for stem in stems):  # parsing all would take seconds
                support |= imports.of(path, text)
        return support

    @cached_property
    def test_tools(self) -> set[str]:
        """The changed files that give the tests new packages or settings. The code without the fix gets them too."""
        settings = self.diff.configuration.intersection(self.changes.code) - self.diff.scripts
        if settings or self.diff.new_dependencies or not self.diff.knows_dependencies:
            return settings | self.diff.dependencies
        return set()  # another version of an old dependency is more likely the fix

    @cached_property
    def unreported_on_base(self) -> set[str]:
        """The base's test files that no report on the change has."""
        changes = self.changes
        paths = {path for path in changes.old_files if is_test_module(path, self.recipe)} | changes.old_texts.keys()
        for path in changes.texts.keys() - changes.all.keys() - self.reported:
            if declares_tests(path, changes.texts[path]):
                paths.add(path)
        return paths - self.reported

    @property
    def is_reconfigured(self) -> bool:
        """Whether the change may alter which tests there are, through a setting or a file that tests share."""
        has_changed_support = any(path not in self.changes.old_texts for path in self.changes.tests_not("A"))
        return has_changed_support or bool(self.diff.configuration)
