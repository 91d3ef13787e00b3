"""Tell which files are source code although they are named like tests, such as `src/e2e/keys.js`."""

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property

from postroom.git import objects
from postroom.git.listings import Listings
from postroom.git.raw_diff import FileChange
from postroom.git.repository import Git
from postroom.verify.coverage.languages import is_auxiliary
from postroom.verify.evidence.declarations import declares_tests, is_source
from postroom.verify.evidence.imports import Imports
from postroom.verify.recipe import Recipe, is_test, patterns_for_tests, scripts_of

_PLAINLY_TESTS = re.compile(r"(^|/)(tests|__tests__)/|[._](test|spec)\.\w+$")
"""If such a file has tests, nothing is searched for its importers."""
_TOPIC_FOLDER = re.compile(r"(.*/)?(e2e|specs?)/")
"""These are as often about encryption or specifications as they are about tests."""
_STARTS_TESTS = re.compile(r"(^|/)(run_?tests?|setupTests|conftest|[^/]*[.-]setup)\.\w+$|(^|/)testing/")
_TEST_WORD = "(test|spec|e2e|__mocks__|__fixtures__)"
_MAY_IMPORT_TESTS = (
    f"(import|from|require).*{_TEST_WORD}|^[[:space:]]+([[:alnum:]_]+ )?[^[:space:]]*{_TEST_WORD}[^(=]*$"
)
"""The second form is an entry in a list of imports."""
_GO_MODULE = re.compile(r'(?m)^\s*module\s+"?([^\s"]+)')


def find_misnamed_sources(git: Git, base: str, head: str, files: Mapping[str, FileChange], recipe: Recipe) -> set[str]:
    """Return those of the changed `files` that are source code, and only named like tests.

    What is source on the base stays source, and what has tests there stays a test file, whatever the change does.
    """
    candidates = {path: change for path, change in files.items() if is_source(path) and _is_test_by_name(path, recipe)}
    old_blobs = {path: change.old.id for path, change in candidates.items() if change.old.is_file}
    sources, tests = _Commit(git, base, recipe).divide(old_blobs)
    undecided = candidates.keys() - sources - tests
    new_blobs = {path: files[path].new.id for path in undecided if files[path].new.is_file}
    new_sources, _ = _Commit(git, head, recipe).divide(new_blobs)
    return sources | new_sources


def _is_test_by_name(path: str, recipe: Recipe) -> bool:
    return is_test(path, recipe) and not patterns_for_tests(path, recipe)


class _Commit:
    """What one commit shows about the files that are named like tests."""

    def __init__(self, git: Git, commit: str, recipe: Recipe) -> None:
        self._git = git
        self._commit = commit
        self._recipe = recipe
        self._check_scripts = scripts_of(recipe)

    def divide(self, blobs: Mapping[str, str]) -> tuple[set[str], set[str]]:
        """Return the paths that are source, and the others that have tests."""
        sources = set()
        tests = set()
        for path, text in zip(blobs, objects.read_texts(self._git, list(blobs.values())), strict=True):
            has_tests = declares_tests(path, text)
            if has_tests and _PLAINLY_TESTS.search(path):
                tests.add(path)
            elif path in self._imported_by_code or self._is_in_folder_without_tests(path):
                sources.add(path)
            elif has_tests:
                tests.add(path)
        return sources, tests

    @cached_property
    def _blobs(self) -> dict[str, str]:
        entries = Listings(self._git).entries(self._commit)
        return {path: entry.id for path, entry in entries.items() if entry.is_file}

    @cached_property
    def _imported_by_code(self) -> set[str]:
        """The files named like tests that the code imports, also through each other."""
        named = [path for path in self._blobs if is_source(path) and _is_test_by_name(path, self._recipe)]
        imports = Imports(named, tracked=self._blobs, go_modules=self._find_go_modules())
        pending = []
        for match in self._git.records("grep", "-liIE", "--no-color", _MAY_IMPORT_TESTS, self._commit, "--"):
            path = match.partition(":")[2]
            if self._is_code(path):
                pending.append(path)
        imported: set[str] = set()
        while pending:
            found = set()
            for path, text in self._read(pending):
                if path in imported or not declares_tests(path, text):
                    found |= imports.of(path, text)
            pending = sorted(found - imported)
            imported |= found
        return imported

    def _is_code(self, path: str) -> bool:
        """Whether a file belongs to the product. Tools, examples and the tests' own setup may import any helper."""
        if path in self._check_scripts:
            return False
        return is_source(path) and not (is_test(path, self._recipe) or is_auxiliary(path) or _STARTS_TESTS.search(path))

    def _is_in_folder_without_tests(self, path: str) -> bool:
        folder = _TOPIC_FOLDER.match(path)
        if not folder or is_test(f"{folder[1] or ''}{path[folder.end() :]}", self._recipe):
            return False
        inside = [other for other in self._blobs if other.startswith(folder[0]) and is_source(other)]
        if any(is_test(posixpath.basename(other), self._recipe) for other in inside):
            return False
        return not [other for other, text in self._read(inside) if declares_tests(other, text)]

    def _find_go_modules(self) -> dict[str, str]:
        modules = {}
        for path, text in self._read([path for path in self._blobs if posixpath.basename(path) == "go.mod"]):
            if module := _GO_MODULE.search(text):
                modules[posixpath.dirname(path)] = module[1]
        return modules

    def _read(self, paths: Sequence[str]) -> Iterator[tuple[str, str]]:
        """Yield those of the paths that the commit has, each with its text."""
        present = [path for path in paths if path in self._blobs]
        if present:
            yield from zip(present, objects.read_texts(self._git, [self._blobs[path] for path in present]), strict=True)
