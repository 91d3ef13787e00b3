"""The records of setup in an agent's workspace, with which the next agent can start there at once.

No verdict relies on them, since the checks have their own workspace and setup.
"""

import os
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from postroom.checking.manifests import has_manifest
from postroom.git import copies
from postroom.git.clone import Clone
from postroom.git.generated import is_environment, untouched
from postroom.git.raw_diff import read_raw_diff
from postroom.git.repository import GitError
from postroom.unattended.runners.workspaces.state import Setup, WorkspaceState


class SetupKey(NamedTuple):
    """What a setup depends on, besides the repository's files."""

    command: str
    context: str = ""
    """The settings under which the command runs, in any form."""


class SetupTimes:
    """When setup has run. That tells its ignored files from those that were written afterwards.

    The file has one line for each setup: its start and its end, in nanoseconds.
    """

    def __init__(self, file: Path) -> None:
        self._file = file
        self._periods: list[range] = []
        with suppress(FileNotFoundError, ValueError):  # a crash may have cut the last line
            for line in file.read_text().splitlines():
                start_ns, end_ns = map(int, line.split())
                self._periods.append(range(start_ns, end_ns))

    def add(self, start_ns: int, end_ns: int) -> None:
        self._periods.append(range(start_ns, end_ns))
        with self._file.open("a") as file:
            file.write(f"{start_ns} {end_ns}\n")

    def is_by_setup(self, status: os.stat_result) -> bool:
        return any(status.st_ctime_ns in period for period in self._periods)

    def is_older(self, status: os.stat_result) -> bool:
        """Whether a file is from before the first recorded setup, so that its author is unknown."""
        return not self._periods or status.st_ctime_ns < self._periods[0].start


@dataclass(frozen=True, kw_only=True)
class SetupRecords:
    """What is known about the setups in one workspace. All of it is on the disk."""

    clone: Clone
    state_file: Path
    load: Callable[[], WorkspaceState]
    is_reusable: bool
    """Whether a later run may get this workspace."""

    @property
    def times(self) -> SetupTimes:
        return SetupTimes(self.state_file.with_name("setup-times"))

    def is_current(self, key: SetupKey) -> bool:
        """Whether an earlier run's setup still holds. If not, it is forgotten: call `record` after a success."""
        state = self.load()
        setup = state.setup
        if not setup:
            return False
        is_unchanged = setup["recipe"] == list(key) and is_intact(self.clone, setup)
        if is_unchanged and not _has_other_manifests(self.clone, setup["commit"], key):
            return True
        state.setup = None
        state.write(self.state_file)
        return False

    def record(self, key: SetupKey) -> None:
        """Record the setup that has just succeeded, before the agent's first turn."""
        if self.is_reusable:
            state = self.load()
            state.setup = self._describe(key, state)
            state.write(self.state_file)

    def _describe(self, key: SetupKey, state: WorkspaceState) -> Setup | None:
        """Describe the setup that has just run. None if it saw the manifests of an unfinished merge."""
        clone = self.clone
        if _has_other_manifests(clone, state.start, key):
            return None
        changed_copies = {}
        for path in state.copied:
            original = copies.digest(clone.source.folder / path)
            if copies.digest_of_copy(clone.folder / path) != original:
                changed_copies[path] = original
        return Setup(
            recipe=list(key),
            commit=state.start,
            files=state.generated,
            environments=[path for path in state.environments if is_environment(clone.folder / path)],
            copies=changed_copies,
        )


def is_intact(clone: Clone, setup: Setup) -> bool:
    """Whether what a setup made is still there, and made from the same copies."""
    return (
        untouched(clone.folder, setup["files"]) == setup["files"]
        and all(is_environment(clone.folder / path) for path in setup["environments"])
        and all(
            copies.digest(clone.source.folder / path) == digest and clone.work_tree.stat(path)
            for path, digest in setup["copies"].items()
        )
    )


def _has_other_manifests(clone: Clone, commit: str, key: SetupKey) -> bool:
    """Compare a commit with the index. Submodules, and files that the command names, count as manifests."""
    try:
        changes = read_raw_diff(clone.indexed, "diff-index", "--cached", "--ignore-submodules=none", commit, "--")
    except GitError:  # the commit is gone
        return True
    has_submodule = any(change.old.is_submodule or change.new.is_submodule for change in changes.values())
    return has_submodule or has_manifest(changes, key.command)
