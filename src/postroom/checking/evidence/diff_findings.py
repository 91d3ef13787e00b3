"""Name what a reviewer should see in a diff, whatever the checks say."""

import re
from collections import Counter
from collections.abc import Collection

from postroom.checking import manifests
from postroom.checking.coverage.languages import grammar_of
from postroom.checking.evidence.changes import Changes
from postroom.checking.evidence.check_scripts import find_scripts
from postroom.checking.evidence.declarations import find_edited_inline_tests, is_source
from postroom.checking.evidence.expectations import find_lost_expectations
from postroom.checking.evidence.line_findings import list_entries
from postroom.checking.findings import Finding, Kind, title_of
from postroom.checking.manifests import is_manifest
from postroom.checking.recipes.recipe import Recipe, scripts_of

BLANK_OR_IMPORT = re.compile(r"$|import |from \S+ import |(const|let|var) .*= require\(")
_ASSERTION = re.compile(r"(?i)\s*+(?!#|//).*(assert|expect|should)")
_SUPPRESSION = re.compile(
    r"(?:#|//|/\*) *((?:ruff: |flake8: )?noqa\b(?:: ?\w+(?:, ?\w+)*)?|(?:type|pyright|ty): ?ignore(?:\[[\w, -]*\])?"
    r"|pylint: ?disable=[\w,-]*|nosec\b|pragma: ?no ?cover|nolint\b[:\w,]*|@ts-(?:ignore|nocheck|expect-error)"
    r"|(?:(?:es|ox)lint-disable|biome-ignore)[\w-]*(?: [\w@][\w/-]*)?|(?:istanbul|[cv]8|node:coverage) ignore"
    r"|!?\[allow\([\w:, ]*\)\])"
)
_HOOK_VERSION = re.compile(r"(?m)^ *rev: .*")
_CI = re.compile(
    r"\.(github|gitea|forgejo)/(workflows|actions)/.*|\.(circleci|buildkite|woodpecker|gitlab/ci)/.*|Jenkinsfile"
    r"|(\.gitlab-ci|\.travis|\.drone|\.woodpecker|\.?appveyor|azure-pipelines|bitbucket-pipelines)\.ya?ml"
)
_CONFIGURATION = re.compile(
    r"(.*/)?(\.postroom\.toml|conftest\.py|noxfile\.py|(GNU)?[Mm]akefile|[Jj]ustfile|Rakefile|setup\.cfg|phpunit\.xml.*"
    r"|\.?(pytest|tox|mypy|ruff|clippy|golangci|rubocop|pre-commit-config)\.\w+|\.(flake8|rspec|taprc|coveragerc|nycrc.*)"
    r"|\.(eslint|mocha|prettier)(rc|ignore).*|(jest|vitest|vite|ava|eslint|karma|playwright)\.conf(ig)?\.\w+"
    r"|(tsconfig.*|biome)\.json)"
)


def about_diff(
    changes: Changes, reading: "DiffReading", *, reported: Collection[str] = (), others: Collection[Finding] = ()
) -> list[Finding]:
    """`reported` are the test files for which other findings say what has become of each old test."""
    removed = reading.removed_lines
    deleted = [path for path, change in changes.tests.items() if change.status == "D"]
    findings = _about_expectations(reading, others) if changes.tests else [Finding("no_tests")]
    if removed:
        is_minor = all(path in reported for path in removed) and not reading.has_lost_assertions
        findings.append(Finding.about("removed_lines", removed, number=sum(removed.values()), is_minor=is_minor))
    if deleted:
        findings.append(Finding.about("deleted_tests", deleted, is_minor=all(path in reported for path in deleted)))

    named: dict[Kind, dict[str, str]] = {
        "inline_tests_changed": reading.inline_tests,
        "suppressions": reading.suppressions,
        "new_dependencies": reading.new_dependencies,
    }
    for kind, files in named.items():
        if files:
            findings.append(Finding.about(kind, set(files.values()), names=sorted(files)))
    if reading.dependencies:
        findings.append(Finding.about("dependencies", reading.dependencies, is_minor=reading.knows_dependencies))
    groups: dict[Kind, Collection[str]] = {
        "only_tests": [] if changes.code else changes.tests,
        "ci": [path for path in changes.all if _CI.fullmatch(path)],
        "check_configuration": reading.configuration,
        "new_files": [path for path, change in changes.all.items() if change.status == "A"],
    }
    return findings + [Finding.about(kind, paths) for kind, paths in groups.items() if paths]


def _about_expectations(reading: "DiffReading", others: Collection[Finding]) -> list[Finding]:
    """Leave out the tests whose previous version fails, since one of the `others` names them."""
    failing = {title_of(test) for other in others if other.kind == "old_tests_fail" for test in other.tests}
    losses = [lost for lost in reading.lost_expectations if lost.test not in failing]
    if not losses:
        return []
    paths = {lost.path for lost in losses}
    tests = {lost.test for lost in losses}
    output = list_entries([lost.edit for lost in losses]) if len(losses) > 1 else ""
    return [Finding.about("lost_expectations", paths, tests=tests, reason=losses[0].edit, output=output)]


class DiffReading:
    """What one pass over the old and new texts of a change finds. Names are mapped to their files."""

    def __init__(self, changes: Changes, recipe: Recipe) -> None:
        self.configuration = {path for path in changes.all if _CONFIGURATION.fullmatch(path)}
        self.scripts = scripts_of(recipe)
        """What the checks' commands name, and the scripts that those run."""
        if changes.code:
            self.scripts |= find_scripts(changes, recipe)
        self.configuration |= changes.code.keys() & self.scripts
        self.dependencies: set[str] = set()
        self.knows_dependencies = True
        """Whether all new direct dependencies are named."""
        self.new_dependencies: dict[str, str] = {}
        self.inline_tests: dict[str, str] = {}
        self.suppressions: dict[str, str] = {}
        self.removed_lines: dict[str, int] = {}
        self.has_lost_assertions = False
        """Only for languages without a grammar."""
        paths = [*changes.code, *(path for path, change in changes.tests.items() if change.status == "M")]
        added_markers: dict[str, Counter[str]] = {}
        balance = Counter[str]()
        for path, old, new in changes.read_texts(paths):
            if path in changes.tests:
                self._read_test(path, old, new)
            elif path == ".pre-commit-config.yaml" and _HOOK_VERSION.sub("", old) == _HOOK_VERSION.sub("", new):
                self.configuration.discard(path)
                self.dependencies.add(path)
            elif is_manifest(path) and path not in self.configuration:
                self._read_manifest(path, old, new)
            elif is_source(path):
                self.inline_tests |= {f"{path}: {name}": path for name in find_edited_inline_tests(path, old, new)}
                added_markers[path] = Counter(_SUPPRESSION.findall(new))
                added_markers[path].subtract(_SUPPRESSION.findall(old))
                balance.update(added_markers[path])
        test_texts = list(changes.read_texts(filter(is_source, changes.tests))) if self.removed_lines else []
        self.lost_expectations = list(find_lost_expectations(test_texts))
        for path, markers in added_markers.items():
            for marker, count in markers.items():
                if count > 0 and balance[marker] > 0:  # otherwise it has moved
                    self.suppressions[f"{path}: {marker}"] = path

    def _read_test(self, path: str, old: str, new: str) -> None:
        """Count the lost lines. Blank lines and imports do not count: a new test often changes those."""
        lost = Counter(map(str.rstrip, old.split("\n"))) - Counter(map(str.rstrip, new.split("\n")))
        count = sum(count for line, count in lost.items() if not BLANK_OR_IMPORT.match(line.strip()))
        if count:
            self.removed_lines[path] = count
        if is_source(path) and not grammar_of(path):
            self.has_lost_assertions |= any(map(_ASSERTION.match, lost))

    def _read_manifest(self, path: str, old: str, new: str) -> None:
        before = manifests.parse(path, old)
        after = manifests.parse(path, new)
        if not (before and after):
            self.dependencies.add(path)
            self.knows_dependencies &= manifests.is_lock_file(path)
            return
        self.new_dependencies |= dict.fromkeys(after.names - before.names, path)
        if before.dependencies != after.dependencies:
            self.dependencies.add(path)
        if before.settings != after.settings:
            self.configuration.add(path)
