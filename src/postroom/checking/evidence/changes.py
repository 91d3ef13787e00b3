"""The files of a change by their role, and the trees that mix its tests and its code with those of the base."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property

from postroom.checking.coverage.languages import grammar_of, has_no_code, language_of
from postroom.checking.coverage.syntax import read_outline
from postroom.checking.evidence.declarations import declares_tests, is_source
from postroom.checking.evidence.formatting import is_reformatted
from postroom.checking.evidence.roles import CommitFiles, select_tests
from postroom.checking.manifests import is_manifest
from postroom.checking.model import CheckResult
from postroom.checking.recipes.recipe import Recipe, is_test
from postroom.git import objects
from postroom.git.edits import commit_with
from postroom.git.listings import TreeEntry
from postroom.git.raw_diff import FileChange, read_raw_diff
from postroom.git.repository import Git


@dataclass(frozen=True)
class Changes:
    """The files that differ between two commits, divided into tests and code."""

    git: Git
    base: str
    head: str
    tests: dict[str, FileChange]
    code: dict[str, FileChange]
    """Everything that is no test."""
    files: Collection[str]
    old_files: Mapping[str, str]
    """All files of the two commits. Those of the base come with their blobs."""
    test_blobs: Mapping[str, str]
    """The source files among all tests of `head`, whether they have changed or not."""
    new_texts: Mapping[str, str]
    """The changed files that declare tests now."""
    old_texts: Mapping[str, str]
    """The changed files that declare tests on the base, with their text. The others only support tests."""

    @classmethod
    def read(cls, git: Git, base: str, head: str, recipe: Recipe, results: Collection[CheckResult] = ()) -> "Changes":
        """The `results` of the checks on `head` show the roles of its files. Without them, the names decide."""
        changed = read_raw_diff(git, "diff-tree", "-r", "--no-renames", base, head)
        reported = {case.file for result in results if result.report for case in result.report.cases}
        snapshots = {path for result in results for path in result.snapshots}
        old = CommitFiles(git, base, recipe, reported)
        new = CommitFiles(git, head, recipe, reported)
        tests = select_tests(changed, old, new, snapshots)
        present = [path for path in tests if path in new.blobs]
        unchanged = [path for path in new.blobs.keys() - changed.keys() if path in reported or is_test(path, recipe)]
        return cls(
            git,
            base,
            head,
            tests={path: change for path, change in changed.items() if path in tests},
            code={path: change for path, change in changed.items() if path not in tests},
            files=new.blobs.keys(),
            old_files=old.blobs,
            test_blobs={path: new.blobs[path] for path in filter(language_of, [*present, *unchanged])},
            new_texts={path: text for path, text in new.read(filter(language_of, tests)) if declares_tests(path, text)},
            old_texts={path: text for path, text in old.read(filter(is_source, tests)) if declares_tests(path, text)},
        )

    @property
    def all(self) -> dict[str, FileChange]:
        return self.tests | self.code

    def tests_not(self, status: str) -> list[str]:
        return [path for path, change in self.tests.items() if change.status != status]

    def read_texts(self, paths: Iterable[str]) -> Iterator[tuple[str, str, str]]:
        """Yield each path with its old and its new text, which is empty where it is no regular file."""
        changes = self.all
        paths = list(paths)
        blobs = []
        for path in paths:
            blobs += [_blob_of(changes[path].old), _blob_of(changes[path].new)]
        texts = objects.read_texts(self.git, blobs)
        return zip(paths, texts, texts, strict=True)

    @cached_property
    def texts(self) -> dict[str, str]:
        """The texts of the `test_blobs`. A large repository has thousands."""
        return dict(zip(self.test_blobs, objects.read_texts(self.git, list(self.test_blobs.values())), strict=True))

    @cached_property
    def reformatted(self) -> set[str]:
        """The source files of which only the layout has changed."""
        paths = [path for path, change in self.all.items() if change.status == "M" and grammar_of(path)]
        return {path for path, old, new in self.read_texts(paths) if old != new and is_reformatted(path, old, new)}

    def has_fix(self) -> bool:
        """Return whether anything has changed besides tests, documentation, comments and layout."""
        paths = [path for path in self.code if is_manifest(path) or not has_no_code(path, b"")]
        paths = [path for path in paths if path not in self.reformatted]
        if not all(is_source(path) and self.code[path].status == "M" for path in paths):
            return True
        return any(_code_of(path, old) != _code_of(path, new) for path, old, new in self.read_texts(paths))

    def with_old_tests(self) -> str:
        """Return a commit of the change with the test files of the base."""
        return self._combine(self.head, {path: str(change.old) for path, change in self.tests.items()})

    def without_fix(self, tools: Collection[str]) -> str:
        """Return a commit of the base with the changed test files, and the changed files for their `tools`."""
        changes = self.all
        return self._combine(self.base, {path: str(changes[path].new) for path in [*self.tests, *tools]})

    def _combine(self, commit: str, files: Mapping[str, str]) -> str:
        """Return a commit with some files replaced. Mode 0 deletes a file."""
        return commit_with(self.git, commit, files, "Combine tests and code")


def _blob_of(entry: TreeEntry) -> str:
    return entry.id if entry.is_file else ""


def _code_of(path: str, text: str) -> list[str]:
    code = read_outline(path, text.encode()).by_line
    return [line for number, line in enumerate(text.split("\n"), 1) if number in code]
