"""What Postroom has made for an agent, so that `postroom team clean` can tell that from the user's and the agent's."""

import json
import os
import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path

from postroom.core.dotenv import is_settings_file
from postroom.core.files import write_atomically
from postroom.git.generated import stamp_files
from postroom.git.repository import Repository
from postroom.provisioning.installed import list_ignored

RECORDS = "postroom/agents"
"""In the clone's git directory. A record outlasts its worktree, whose branches and copies may be left."""
AGENT_FILE = "postroom-agent"
"""In the git directory of a worktree that Postroom has made: the agent's name."""
PREPARED_FILE = "postroom-prepared"
"""Beside it: a digest of the last `--prepare` that has passed there, and of its database."""
UNFINISHED_FILE = "postroom-copying"
"""Beside it, until the worktree's checkout and copy are whole."""
_COPIED_FILE = "postroom-copied.json"
"""Beside it: the modification time of each ignored file that was copied there, or that `--prepare` has written."""
_PREPARING_FILE = "postroom-preparing.json"
"""Beside it, during `--prepare`: the agent's own ignored files. It is touched regularly, to show when a kill came."""
TOUCH_EVERY_S = 1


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


@contextmanager
def recording_preparation(worktree: Repository) -> Iterator[None]:
    """Count the ignored files that the block writes as Postroom's, unless the agent has written them before."""
    marker = worktree.own_git_dir / _PREPARING_FILE
    own = list_own_files(worktree, read_ignored_times(worktree))
    write_atomically(marker, json.dumps(sorted(own)))
    has_ended = threading.Event()

    def touch_marker() -> None:
        with suppress(OSError):  # after a kill, the later files then count as the agent's
            while not has_ended.wait(TOUCH_EVERY_S):
                os.utime(marker)

    threading.Thread(target=touch_marker, daemon=True).start()
    try:
        yield
    finally:
        has_ended.set()
        times = {path: time for path, time in read_ignored_times(worktree).items() if path not in own}
        write_atomically(worktree.own_git_dir / _COPIED_FILE, json.dumps(times))
        marker.unlink()


def list_own_files(worktree: Repository, times: dict[str, int]) -> set[str]:
    """Return those of the ignored files that somebody other than Postroom has made or edited."""
    written = {path for path, _ in times.items() - _read_copied_times(worktree).items()}
    marker = worktree.own_git_dir / _PREPARING_FILE
    with suppress(FileNotFoundError, ValueError):  # no `--prepare` was killed, or a power cut has emptied the file
        earlier = set(json.loads(marker.read_bytes()))
        killed_by_ns = marker.stat().st_mtime_ns + TOUCH_EVERY_S * 10**9
        later = {path for path in written if (worktree.folder / path).lstat().st_ctime_ns > killed_by_ns}
        written &= earlier | later
    return written


def read_ignored_times(worktree: Repository) -> dict[str, int]:
    """Return `read_times` for the ignored files of a worktree and of its submodules."""
    ignored = list_ignored(worktree)
    for path in list_submodules(worktree):
        if (worktree.folder / path / ".git").exists():
            ignored += [f"{path}/{file}" for file in list_ignored(Repository(worktree.folder / path))]
    return read_times(worktree.folder, ignored)


def list_submodules(git: Repository) -> Iterator[str]:
    """Yield the paths of the submodules, also of staged and of nested ones."""
    for entry in git.records("ls-files", "--stage"):
        if entry.startswith("160000 "):
            path = entry.partition("\t")[2]
            yield path
            if (git.folder / path / ".git").exists():
                yield from (f"{path}/{inner}" for inner in list_submodules(Repository(git.folder / path)))


def _read_copied_times(worktree: Repository) -> dict[str, int]:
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
