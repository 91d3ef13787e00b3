"""Tell tests from source code by what the test runners have done, and by their names where nothing was observed."""

import posixpath
import re
from collections.abc import Collection, Iterable, Iterator
from pathlib import PurePosixPath

from postroom.checking.coverage.languages import is_auxiliary, language_of
from postroom.checking.evidence.declarations import declares_tests, is_source
from postroom.checking.evidence.imports import Imports
from postroom.checking.manifests import is_manifest
from postroom.checking.recipes.recipe import Recipe, is_test, patterns_for_tests, scripts_of
from postroom.checking.testing import go
from postroom.git import objects
from postroom.git.listings import Listings
from postroom.git.repository import Git

_PLAINLY_TESTS = re.compile(
    r"(^|/)(tests/|test/(?!src/)|testdata/|test-d/|__\w+__/|conftest\.py$)|\.test(-d)?\.\w+$|_test\.go$"
)
_TOPIC_FOLDER = re.compile(r"(.*/)?(e2e|specs?|test)/")
_TOPIC_FILE = re.compile(r"[_.-](tests?|spec)\.\w+$")
"""These are as often about encryption, specifications or statistics as they are about tests."""
_STARTS_TESTS = re.compile(r"(^|/)(run_?tests?|setupTests|conftest|[^/]*[.-]setup)\.\w+$|(^|/)testing/")
_TEST_WORDS = ("test", "spec", "e2e", "__mocks__", "__fixtures__")
_MAY_IMPORT = "(import|from|require).*({words})|^[[:space:]]+([[:alnum:]_]+ )?[^[:space:]]*({words})[^(=]*$"
"""The second form is an entry in a list of imports."""


def select_tests(changed: Collection[str], old: "CommitFiles", new: "CommitFiles", snapshots: set[str]) -> set[str]:
    """Return those of the changed files that belong to the tests.

    What is source on the base stays source, and what has tests there stays a test file, whatever the change does.
    """
    candidates = {path for path in changed if new.may_be_test(path)}
    undecided = {path for path in candidates if is_source(path) and not patterns_for_tests(path, new.recipe)}
    old_sources, old_tests = old.divide(undecided)
    new_sources, _ = new.divide(undecided - old_sources - old_tests)
    recorded = {path for path in snapshots.intersection(changed) if not (is_source(path) and path in old.blobs)}
    return (candidates - old_sources - new_sources) | recorded


def is_plainly_test(path: str, text: str, recipe: Recipe) -> bool:
    """Return whether there is no doubt about a file that was sorted among the tests. The others are measured too."""
    if not is_source(path) or patterns_for_tests(path, recipe):
        return True
    return bool(_PLAINLY_TESTS.search(path)) or (is_test(path, recipe) and declares_tests(path, text))


class CommitFiles:
    """What one commit shows about the files that may be tests. The runners have found tests in those `reported`."""

    def __init__(self, git: Git, commit: str, recipe: Recipe, reported: set[str]) -> None:
        self._git = git
        self._commit = commit
        self.recipe = recipe
        self._reported = reported
        self._check_scripts = scripts_of(recipe)
        self.blobs = {path: entry.id for path, entry in Listings(git).entries(commit).items() if entry.is_file}

    def may_be_test(self, path: str) -> bool:
        is_observed = path in self._reported and is_source(path) and not patterns_for_tests(path, self.recipe)
        return is_observed or is_test(path, self.recipe)

    def divide(self, paths: Iterable[str]) -> tuple[set[str], set[str]]:
        """Return the paths that are source, and the others that have tests."""
        sources = set()
        tests = set()
        doubtful = set()
        for path, text in dict(self.read(paths)).items():
            has_tests = declares_tests(path, text)
            if has_tests:
                tests.add(path)
            if self._is_source(path, text):
                sources.add(path)
            elif not (has_tests and _PLAINLY_TESTS.search(path)):
                doubtful.add(path)
        if doubtful:
            sources |= self._find_imported_by_code(doubtful)
        return sources, tests - sources

    def _is_source(self, path: str, text: str) -> bool:
        has_tests = declares_tests(path, text)
        if not is_test(path, self.recipe):  # doctests and in-source tests do not make a test file
            return not has_tests or path.endswith(".rs") or "import.meta.vitest" in text
        if has_tests or path in self._reported or _PLAINLY_TESTS.search(path):
            return False
        if folder := _TOPIC_FOLDER.match(path):
            return self._is_source_folder(folder[0])
        is_observed = language_of(path) in map(language_of, self._reported) and "" not in self._reported
        return is_observed and bool(_TOPIC_FILE.search(path))

    def _is_source_folder(self, folder: str) -> bool:
        """Return whether a folder that is named like tests has none, or is a package whose own tests have run."""
        inside = {path: path.removeprefix(folder) for path in self.blobs if path.startswith(folder)}
        if not self._reported.isdisjoint(inside):
            return any(name.startswith("src/") or ("/" not in name and is_manifest(name)) for name in inside.values())
        if any(is_source(path) and is_test(posixpath.basename(path), self.recipe) for path in inside):
            return False
        return not [path for path, text in self.read(filter(is_source, inside)) if declares_tests(path, text)]

    def _find_imported_by_code(self, paths: set[str]) -> set[str]:
        """Return those of the files that the code imports, also through other files that are named like tests."""
        named = {path for path in self.blobs if is_source(path) and is_test(path, self.recipe)}
        imports = Imports(named | paths, tracked=self.blobs, go_modules=self._find_go_modules())
        stems = [re.sub(r"\W", ".", PurePosixPath(path).stem) for path in paths - named]
        pattern = _MAY_IMPORT.format(words="|".join([*_TEST_WORDS, *stems]))
        pending = []
        for match in self._git.records("grep", "-liIE", "--no-color", pattern, self._commit, "--"):
            path = match.partition(":")[2]
            if self._is_code(path):
                pending.append(path)
        imported: set[str] = set()
        while pending:
            found = set()
            for path, text in self.read(pending):
                if path in imported or not declares_tests(path, text):
                    found |= imports.of(path, text)
            pending = sorted(found - imported)
            imported |= found
        return imported & paths

    def _is_code(self, path: str) -> bool:
        """Whether a file belongs to the product. Tools, examples and the tests' own setup may import any helper."""
        if path in self._check_scripts:
            return False
        return is_source(path) and not (is_test(path, self.recipe) or is_auxiliary(path) or _STARTS_TESTS.search(path))

    def _find_go_modules(self) -> dict[str, str]:
        modules = {}
        for path, text in self.read([path for path in self.blobs if posixpath.basename(path) == "go.mod"]):
            if module := go.MODULE.search(text):
                modules[posixpath.dirname(path)] = module[1]
        return modules

    def read(self, paths: Iterable[str]) -> Iterator[tuple[str, str]]:
        """Yield those of the paths that the commit has, each with its text."""
        present = [path for path in paths if path in self.blobs]
        if present:
            yield from zip(present, objects.read_texts(self._git, [self.blobs[path] for path in present]), strict=True)
