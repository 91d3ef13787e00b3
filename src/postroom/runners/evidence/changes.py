"""Sort the files of a change by their role."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import NamedTuple

from postroom.runners.evidence.model import Finding, Kind
from postroom.runners.workspaces.git import Git
from postroom.runners.workspaces.setups import is_manifest
from postroom.runners.workspaces.submodules import GITLINK

_TEST = re.compile(
    r"(.*/)?((tests?|specs?|testdata|e2e|test-d|__(tests?|snapshots|mocks|fixtures)__)/.*"
    r"|(tests?|conftest|tests?[_-][^/]*|[^/]*[_.-](tests?|spec|test-d))\.(?!(ya?ml|toml|md|rst)$)\w+"
    r"|[^/]*[a-z0-9]Tests?\.(java|kt|cs|swift|php|scala))"
)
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


class Change(NamedTuple):
    status: str
    """A, D, M or T."""
    old: str
    new: str
    """Each as "MODE ID"."""


@dataclass(frozen=True)
class Changes:
    tests: dict[str, Change]
    code: dict[str, Change]
    """Everything that is no test."""

    @classmethod
    def read(cls, git: Git, base: str, head: str, *, patterns: Sequence[str], directory: str) -> "Changes":
        """`patterns` replace the usual names of tests, and are relative to the project's `directory`."""
        records, found = git.records("diff-tree", "-r", "--raw", "--no-renames", base, head), cls({}, {})
        globs = [f"{directory}/{each}" if directory else each for each in patterns]
        for entry, path in zip(records[::2], records[1::2], strict=True):
            old_mode, new_mode, old, new, status = entry[1:].split()
            is_test = any(fnmatchcase(path, each) for each in globs) if globs else _TEST.fullmatch(path)
            (found.tests if is_test else found.code)[path] = Change(status, f"{old_mode} {old}", f"{new_mode} {new}")
        return found

    @property
    def all(self) -> dict[str, Change]:
        return self.tests | self.code

    @property
    def moves_submodule(self) -> bool:
        return any(entry.startswith(GITLINK) for each in self.all.values() for entry in (each.old, each.new))

    def tests_not(self, status: str) -> list[str]:
        return [path for path, each in self.tests.items() if each.status != status]

    def describe(self, check: str) -> list[Finding]:
        """Name what a reviewer should look at, whatever the check says."""
        scripts = {word.removeprefix("./") for word in re.findall(r"[\w./@+-]+", check)}
        configuration = [path for path in self.all if _CONFIGURATION.fullmatch(path)]
        configuration += [path for path in self.code.keys() & scripts if path not in configuration]
        groups: dict[Kind, list[str]] = {
            "only_tests": [] if self.code else list(self.tests),
            "deleted_tests": [path for path, each in self.tests.items() if each.status == "D"],
            "ci": [path for path in self.all if _CI.fullmatch(path)],
            "check_configuration": configuration,
            "dependencies": [path for path in self.code if is_manifest(path) and path not in configuration],
            "new_files": [path for path, each in self.all.items() if each.status == "A"],
        }
        found = [Finding.about(kind, paths) for kind, paths in groups.items() if paths]
        return found if self.tests else [Finding("no_tests"), *found]
