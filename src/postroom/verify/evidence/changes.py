"""The files of a change by their role, and the trees that mix its tests and its code with those of the base."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from pathlib import PurePosixPath

from postroom.git import objects
from postroom.git.edits import commit_with
from postroom.git.listings import Listings, TreeEntry
from postroom.git.raw_diff import FileChange, read_raw_diff
from postroom.git.repository import Git
from postroom.verify.coverage.languages import has_no_code
from postroom.verify.coverage.syntax import read_outline
from postroom.verify.evidence.declarations import declares_tests, is_source
from postroom.verify.evidence.imports import Imports
from postroom.verify.evidence.roles import find_misnamed_sources
from postroom.verify.recipe import Recipe, is_test
from postroom.verify.setups import is_manifest


@dataclass(frozen=True)
class Changes:
    """The files that differ between two commits, divided into tests and code."""

    git: Git
    base: str
    head: str
    tests: dict[str, FileChange]
    code: dict[str, FileChange]
    """Everything that is no test."""

    @classmethod
    def read(cls, git: Git, base: str, head: str, recipe: Recipe) -> "Changes":
        changes = cls(git, base, head, {}, {})
        files = read_raw_diff(git, "diff-tree", "-r", "--no-renames", base, head)
        misnamed = find_misnamed_sources(git, base, head, files, recipe)
        for path, change in files.items():
            group = changes.tests if is_test(path, recipe) and path not in misnamed else changes.code
            group[path] = change
        return changes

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
    def test_texts(self) -> list[tuple[str, str, str]]:
        """What `read_texts` yields for the source files among the tests."""
        return list(self.read_texts(filter(is_source, self.tests)))

    @cached_property
    def old_texts(self) -> dict[str, str]:
        """The changed files that declare tests on the base, with their text. The others only support tests."""
        return {path: old for path, old, _ in self.test_texts if declares_tests(path, old)}

    @cached_property
    def new_texts(self) -> dict[str, str]:
        return {path: new for path, _, new in self.test_texts if declares_tests(path, new)}

    def find_imported_tests(self, *, by: Collection[str]) -> set[str]:
        """Return the edited test files that one of the unchanged files `by` imports, as for a table of cases."""
        edited = self.old_texts.keys() & self.new_texts.keys()
        importers = set(by) - self.tests.keys()
        if not (edited and importers):
            return set()
        entries = Listings(self.git).entries(self.head)
        paths = [path for path in importers if path in entries and entries[path].is_file]
        imports = Imports(edited, tracked=entries, go_modules={})
        stems = {PurePosixPath(path).stem for path in edited}
        imported = set()
        for path, text in zip(paths, objects.read_texts(self.git, [entries[path].id for path in paths]), strict=True):
            if any(stem in text for stem in stems):  # parsing every file would take seconds
                imported |= imports.of(path, text)
        return imported

    def has_fix(self) -> bool:
        """Return whether anything has changed besides tests, documentation and comments."""
        paths = [path for path in self.code if is_manifest(path) or not has_no_code(path, b"")]
        if not all(is_source(path) and self.code[path].status == "M" for path in paths):
            return True
        return any(_code_of(path, old) != _code_of(path, new) for path, old, new in self.read_texts(paths))

    def with_old_tests(self) -> str:
        """Return a commit of the change with the test files of the base."""
        return self._combine(self.head, {path: str(change.old) for path, change in self.tests.items()})

    def without_fix(self) -> str:
        """Return a commit of the base with the changed test files."""
        return self._combine(self.base, {path: str(change.new) for path, change in self.tests.items()})

    def _combine(self, commit: str, files: Mapping[str, str]) -> str:
        """Return a commit with some files replaced. Mode 0 deletes a file."""
        return commit_with(self.git, commit, files, "Combine tests and code")


def _blob_of(entry: TreeEntry) -> str:
    return entry.id if entry.is_file else ""


def _code_of(path: str, text: str) -> list[str]:
    code = read_outline(path, text.encode()).by_line
    return [line for number, line in enumerate(text.split("\n"), 1) if number in code]
