"""Read what CI checks today, and what it checked when a recipe was proved."""

import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from os.path import relpath
from pathlib import PurePosixPath
from typing import NamedTuple

from postroom.checking.detect import ci
from postroom.checking.detect.candidates.folder import MAX_BYTES, Folder
from postroom.checking.detect.ci import checks, gitlab
from postroom.checking.detect.ci.commands import Command, ResolvedJob
from postroom.checking.detect.ci.model import Notes, Unusable
from postroom.checking.detect.ci.roles import Purpose
from postroom.checking.detect.ci.steps import provisions
from postroom.checking.detect.commit_folder import open_commit
from postroom.checking.detect.proof.ci_steps import checks_changes
from postroom.checking.recipes.ci_record import CI_PATHS
from postroom.core.checks import Check
from postroom.core.files import decode, normalize_newlines
from postroom.core.fingerprint import digest
from postroom.git.listings import Listings
from postroom.git.repository import Git, GitError

_INCLUDED = re.compile(r"(?<!lock)\.(ya?ml|sh)$|(^|/)\.(nvmrc|\w+-versions?)$")
"""Reading CI also opens manifests, which change often and for other reasons."""


class CiCheck(NamedTuple):
    """A test or a linter of CI, as the rules would copy it."""

    check: Check
    purpose: Purpose
    unavailable: set[str]
    """The names of the secrets, containers and actions that it has there, and that cannot be copied."""


class CiState(NamedTuple):
    """CI at one time."""

    checks: list[CiCheck]
    scripts: set[tuple[str, str]]
    """The folder, variables and text of all that runs for a change, whether or not the rules understand it."""
    files: set[str]
    """The files that define it."""


@dataclass(frozen=True)
class _CiFolder(Folder):
    """A checkout that notes which files are read, and in which some files have an earlier text."""

    earlier: Mapping[str, str]
    opened: set[str] = field(default_factory=set)

    def exists(self, name: str = "") -> bool:
        return relpath(self.path / name, self.root) in self.earlier or super().exists(name)

    def text(self, name: str | PurePosixPath) -> str:
        path = relpath(self.path / name, self.root)
        self.opened.add(path)
        return self.earlier[path] if path in self.earlier else super().text(name)


def read_present(root: Folder, tracked: Collection[str]) -> CiState:
    return _read(root, tracked, {})


def read_recorded(root: Folder, git: Git, from_ci: Mapping[str, str]) -> CiState:
    """Return CI as a recipe records it. What a shallow clone lacks is left out, and so counts as new."""
    texts = {}
    for path, object_id in from_ci.items():
        with suppress(GitError, ValueError):
            blobs = {path: object_id}
            if path in CI_PATHS and not gitlab.FILES.fullmatch(path):
                names = git.records("ls-tree", "-r", "--full-tree", "--name-only", object_id)
                blobs = {f"{path}/{name}": f"{object_id}:{name}" for name in names if _INCLUDED.search(name)}
            for file, blob in blobs.items():
                texts[file] = normalize_newlines(decode(git.read("cat-file", "blob", blob, limit=MAX_BYTES)))
    return _read(root, texts, texts)


def digest_checks(git: Git, commit: str) -> str:
    """Return a digest of how a commit's CI checks a change. A new version of an action does not alter it."""
    entries = Listings(git).entries(commit)
    jobs = []
    for job in filter(checks_changes, ci.read_all(open_commit(git, entries), entries, Notes())):
        commands = [(step.directory, step.text, step.environment, step.exports) for step in job.commands]
        jobs.append((job.definition.tools, job.services, commands))
    return digest(jobs)


def _read(root: Folder, tracked: Collection[str], earlier: Mapping[str, str]) -> CiState:
    folder = _CiFolder(root.path, root.root, root.is_installed, earlier)
    scripts: set[tuple[str, str]] = set()
    copies = []
    for job in ci.read_all(folder, tracked, Notes()):
        scripts.update((step.directory, step.script) for step in job.definition.foreign_steps)
        for command in job.commands:
            if command.purpose.role != "skip" or not provisions(command):
                variables = " ".join([*map("=".join, command.environment.items()), *command.exports])
                scripts.add((command.directory, f"{variables} {command.purpose.text}"))
            if command.purpose.role in ("test", "lint") and not command.may_fail:
                copies.append(_copy(job, command, root))
    return CiState(copies, scripts, {path for path in folder.opened if path in tracked and _INCLUDED.search(path)})


def _copy(job: ResolvedJob, command: Command, root: Folder) -> CiCheck:
    if job.deploys:  # its variables may lead to a live system
        check = Check(directory=command.directory, services=job.services, tools=job.definition.tools)
        return CiCheck(check, command.purpose, set(command.environment))
    unknown = {name: value for name, value in command.environment.items() if "${{" in value}
    try:
        check = checks.check_of(job, command, root, is_whole=False)
        unavailable = {name for name, value in unknown.items() if "vars." in value}
    except Unusable:
        known = {name: value for name, value in command.environment.items() if name not in unknown}
        check = Check(directory=command.directory, environment=known, services=job.services)
        unavailable = set(unknown)
    unavailable |= {re.split("[:@]", name)[0] for name in job.definition.omitted}
    return CiCheck(replace(check, tools=job.definition.tools), command.purpose, unavailable)
