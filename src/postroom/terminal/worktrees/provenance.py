"""What Postroom has made for an agent, so that `postroom team clean` can tell that from the user's and the agent's."""

import json
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path

from postroom.core.dotenv import is_settings_file
from postroom.core.files import write_atomically
from postroom.git.generated import stamp_files
from postroom.git.repository import Repository

RECORDS = "postroom/agents"
"""In the clone's git directory. A record outlasts its worktree, whose branches and copies may be left."""
AGENT_FILE = "postroom-agent"
"""In the git directory of a worktree that Postroom has made: the agent's name."""
PREPARED_FILE = "postroom-prepared"
"""Beside it: a digest of the last `--prepare` that has passed there, and of its database."""
_COPIED_FILE = "postroom-copied.json"
"""Beside it: the modification time of each ignored file that the worktree began with."""


@dataclass(kw_only=True)
class WorktreeRecord:
    """The worktree that was made for an agent's name."""

    name: str
    folder: str
    has_made_branch: bool
    """False if `agent/NAME` was there before."""
    other_branches: dict[str, str] = field(default_factory=dict)
    """The branches that were made in a removed worktree, with the commits that they had then."""

    def save(self, clone: Repository) -> None:
        (clone.git_dir / RECORDS).mkdir(parents=True, exist_ok=True)
        write_atomically(clone.git_dir / RECORDS / f"{self.name}.json", json.dumps(asdict(self)))

    def delete(self, clone: Repository) -> None:
        (clone.git_dir / RECORDS / f"{self.name}.json").unlink(missing_ok=True)


def read_records(clone: Repository) -> dict[str, WorktreeRecord]:
    records = {}
    for file in sorted((clone.git_dir / RECORDS).glob("*.json")):
        with suppress(FileNotFoundError, ValueError):  # a power cut may empty it, and its worktree then stays
            records[file.stem] = WorktreeRecord(**json.loads(file.read_bytes()))
    return records


def record_worktree(clone: Repository, worktree: Repository, name: str, *, has_made_branch: bool) -> None:
    """Call this before git makes them, so that a kill cannot make the branch look like the user's."""
    record = read_records(clone).get(name) or WorktreeRecord(name=name, folder="", has_made_branch=False)
    record.folder = str(worktree.folder)
    record.has_made_branch |= has_made_branch
    record.save(clone)


def record_copy(worktree: Repository, paths: Iterable[str]) -> None:
    write_atomically(worktree.own_git_dir / _COPIED_FILE, json.dumps(read_times(worktree.folder, paths)))


def read_copied_times(worktree: Repository) -> dict[str, int]:
    with suppress(FileNotFoundError, ValueError):  # the copy was interrupted, so each file counts as new
        return dict(json.loads((worktree.own_git_dir / _COPIED_FILE).read_bytes()))
    return {}


def read_times(folder: Path, paths: Iterable[str]) -> dict[str, int]:
    """Return when the files at or below these paths were modified, without packages and caches.

    When `--env` rewrites a `.env` file, or replaces a link to one, this time stays the same.
    """
    times = {}
    for path in stamp_files(folder, paths):
        file = folder / path
        times[path] = file.stat(follow_symlinks=is_settings_file(path) and file.is_file()).st_mtime_ns
    return times
