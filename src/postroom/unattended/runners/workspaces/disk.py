"""Count and bound what a runner keeps between runs: idle workspaces, check workspaces, and package caches.

Supervisors measure and evict after their run, and write the sizes down, so that nobody else walks a tree.
"""

import json
import shutil
import time
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import NamedTuple

from postroom.checking.recipes.api import Recipe
from postroom.core.file_locks import LockBusy, locked
from postroom.core.files import MIN_FREE_BYTES, write_atomically
from postroom.core.folders import delete, size
from postroom.git import places
from postroom.sandbox.config import folders_of
from postroom.sandbox.conversations import CONVERSATIONS
from postroom.unattended.runners.job import Job, RunnerConfig
from postroom.unattended.runners.workspaces import setups
from postroom.unattended.runners.workspaces.removal import TRASH
from postroom.unattended.runners.workspaces.workspace import IDLE, METADATA, Workspace

MAX_IDLE_S = 30 * 86_400
"""Also ends the workspaces of runners that were renamed or removed."""
HANDOVER_S = 3600
"""Without `reuse_workspace`, how long a workspace waits for the next program."""


class DiskUsage(NamedTuple):
    """How many idle workspaces a runner has, and the size of all that it keeps."""

    workspaces: int = 0
    bytes: int = 0


@dataclass(frozen=True, kw_only=True)
class IdleWorkspace:
    """A workspace that no run uses."""

    runner: str
    repository: str
    folder: str
    branch: str
    since: float
    bytes: int = 0

    @property
    def workspace(self) -> Workspace:
        return Workspace(repository=self.repository, folder=self.folder, branch=self.branch)

    def write(self) -> None:
        write_atomically(self.workspace.idle_file, json.dumps(asdict(self)))


class Caches:
    """The home folder of a runner's sandbox, which is disposable between runs."""

    def __init__(self, data: Path, runner: str) -> None:
        self._home = folders_of(data.resolve(), runner).home
        self._folder = self._home.parent

    def in_use(self) -> AbstractContextManager[None]:
        """Keep the caches from being cleared."""
        self._folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        return locked(self._folder, shared=True)

    @property
    def generation(self) -> str:
        """A text that changes when the caches are cleared."""
        return f"{self._home} {self._read('home.cleared')}"

    @property
    def bytes(self) -> int:
        """The size after the last run."""
        return int(self._read("home.size") or 0)

    def measure(self) -> None:
        if self._folder.exists():
            write_atomically(self._folder / "home.size", str(size(self._home)))

    def clear(self) -> None:
        """Delete the caches, unless they are in use."""
        aside = self._folder / "home.deleted"
        delete(aside)
        with suppress(LockBusy, FileNotFoundError), locked(self._folder, timeout_s=0):
            (self._folder / "home.size").unlink(missing_ok=True)  # on a full disk, the next file needs its block
            write_atomically(self._folder / "home.cleared", str(time.time_ns()))
            self._home.rename(aside)
        delete(aside)
        self.measure()

    def _read(self, name: str) -> str:
        with suppress(FileNotFoundError):
            return (self._folder / name).read_text()
        return ""


class CheckFolder:
    """Holds the check workspace of one of a runner's agents. It is disposable between runs."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._size_file = folder / "size"

    @classmethod
    def of(cls, job: Job) -> "CheckFolder":
        return cls(places.choose(Path(job.config.data), "checks").resolve() / job.config.runner / job.agent)

    @classmethod
    def for_rechecks(cls, config: RunnerConfig) -> "CheckFolder":
        return cls(places.choose(Path(config.data), "checks").resolve() / config.runner / "_recheck")

    @classmethod
    def for_proofs(cls, config: RunnerConfig) -> "CheckFolder":
        return cls(cls.for_rechecks(config).folder.with_name("_proof"))

    @classmethod
    def find(cls, data: Path, runner: str = "*") -> list["CheckFolder"]:
        folders = []
        for root in places.search(data, "checks"):
            folders += sorted(root.resolve().glob(f"{runner}/*"))
        return [cls(folder) for folder in folders]

    @contextmanager
    def in_use(self) -> Iterator[Path]:
        self.folder.mkdir(0o700, parents=True, exist_ok=True)
        with locked(self.folder):
            yield self.folder

    @property
    def bytes(self) -> int:
        """The size after the last run."""
        with suppress(FileNotFoundError):
            return int(self._size_file.read_text())
        return 0

    def measure(self) -> None:
        if self.folder.exists():
            write_atomically(self._size_file, str(size(self.folder)))

    def clear(self, *, unused_s: float = 0) -> None:
        with suppress(LockBusy, FileNotFoundError), locked(self.folder, timeout_s=0):
            if time.time() - self.folder.stat().st_mtime >= unused_s:
                for entry in list(self.folder.iterdir()):
                    delete(entry)


def recipe(job: Job, commands: Recipe, versions: Sequence[object] = ()) -> setups.SetupKey:
    """Return all that the setup in a job's workspace depends on, besides the repository's files."""
    config = job.config.sandbox_config
    steps = commands.setups
    caches = config.sandbox and Caches(Path(config.data), config.name).generation
    context: object = [[step.directory, step.environment] for step in steps]
    if len(steps) == 1 and not steps[0].environment:
        context = steps[0].directory  # as release 0.4 stored it, so that its workspaces stay warm
    return setups.SetupKey(commands.setup_script, json.dumps([context, config.wrapper, caches, *versions]))


def release(job: Job, workspace: Workspace, *, is_handed_over: bool = False) -> list[str]:
    """Keep a finished run's workspace for the subject's next run or program, or else remove it. Return warnings."""
    with suppress(OSError, ValueError):  # a full disk, or a damaged state
        if (job.policy.reuse_workspace or is_handed_over) and workspace.keep():
            folder = str(workspace.folder)
            IdleWorkspace(
                runner=job.config.runner,
                repository=job.config.repository,
                folder=folder,
                branch=job.branch,
                since=time.time(),
            ).write()
            return []
    return workspace.remove(later=shutil.disk_usage(job.config.data).free > MIN_FREE_BYTES)  # the report needs room


def trim(job: Job) -> list[str]:
    """Keep the runner under its limit: the longest idle workspaces go first, then check workspaces, then caches."""
    data = Path(job.config.data)
    caches = Caches(data, job.config.runner)
    caches.measure()
    CheckFolder.of(job).measure()
    return _remove_expired(data, job) + _evict(data, job, caches)


def _remove_expired(data: Path, job: Job) -> list[str]:
    """Delete the trash and what has been unused for too long, measure the rest, and return warnings."""
    warnings = []
    for folder in CheckFolder.find(data):
        folder.clear(unused_s=MAX_IDLE_S)
    for conversation in folders_of(data, job.config.runner).login.with_name(CONVERSATIONS).glob("*"):
        with suppress(OSError):  # another run is deleting it
            if time.time() - conversation.stat().st_mtime >= MAX_IDLE_S:
                delete(conversation)
    for trash in list_trash(data):
        try:
            delete(trash)
        except OSError as error:
            warnings.append(f"The work is saved, but {trash} could not be deleted: {error}")
    for idle in list_idle(data):
        max_idle_s = MAX_IDLE_S
        if idle.runner == job.config.runner and not job.policy.reuse_workspace:
            max_idle_s = HANDOVER_S if job.slot.has_fallback else 0
        if time.time() - idle.since >= max_idle_s:
            warnings += idle.workspace.remove(if_idle=True)
        elif not idle.bytes:
            _measure(idle)
    return warnings


def _evict(data: Path, job: Job, caches: Caches) -> list[str]:
    """Delete what the runner keeps until it is under its limit, and return warnings."""
    runner = job.config.runner

    def is_over_limit() -> bool:
        return usage(data, runner).bytes > job.policy.disk_limit_bytes

    warnings = []
    for idle in list_idle(data):
        if idle.runner == runner and is_over_limit():
            warnings += idle.workspace.remove(if_idle=True)
    if not runner:  # a job of release 0.2 names none
        return warnings
    for folder in CheckFolder.find(data, runner):
        if is_over_limit():
            folder.clear()
    if caches.bytes and is_over_limit():
        caches.clear()
    return warnings


def remove_idle(data: Path, branch: str) -> list[str]:
    """Remove the idle workspaces of a branch, and return warnings."""
    return _remove_all([idle for idle in list_idle(data) if idle.branch == branch])


def remove_runner(data: Path, runner: str) -> list[str]:
    """Remove all that is kept for a runner that no longer exists, and return warnings."""
    warnings = _remove_all([idle for idle in list_idle(data) if idle.runner == runner])
    checks = {check.folder.parent for check in CheckFolder.find(data, runner)}
    for folder in (*checks, folders_of(data.resolve(), runner).home.parent, *list_trash(data)):
        try:
            delete(folder)
        except OSError as error:
            warnings.append(f"{folder} could not be deleted: {error}")
    places.prune(data, "worktrees", "checks", "trials")
    return warnings


def list_trash(data: Path) -> list[Path]:
    """Return the saved workspaces that are yet to be deleted."""
    return _find(data, f"*{TRASH}")


def list_kept(data: Path) -> list[Path]:
    """Return the folders of all runners with files that could not be saved."""
    return sorted(folder for folder in _find(data, "*.kept-*") if folder.suffix != TRASH)


def usage(data: Path, runner: str) -> DiskUsage:
    sizes = [idle.bytes for idle in list_idle(data) if idle.runner == runner]
    checks = sum(folder.bytes for folder in CheckFolder.find(data, runner))
    return DiskUsage(workspaces=len(sizes), bytes=sum(sizes) + checks + Caches(data, runner).bytes)


def _remove_all(workspaces: Sequence[IdleWorkspace]) -> list[str]:
    warnings = []
    for idle in workspaces:
        warnings += idle.workspace.remove(if_idle=True)
    return warnings


def list_idle(data: Path) -> list[IdleWorkspace]:
    """Return the idle workspaces of all runners, the longest idle first."""
    workspaces = []
    for file in _find(data, f"*{METADATA}/{IDLE}"):
        with suppress(OSError, ValueError):  # it is being removed
            workspaces.append(IdleWorkspace(**json.loads(file.read_text())))
    return sorted(workspaces, key=lambda idle: idle.since)


def _find(data: Path, pattern: str) -> list[Path]:
    """Search beside the workspaces, never inside one. Release 0.2 had no folder for each repository."""
    paths: list[Path] = []
    for root in places.search(data, "worktrees"):
        for parent in (root, *root.glob("[0-9a-f]" * 8)):
            paths += parent.resolve().glob(pattern)
    return paths


def _measure(idle: IdleWorkspace) -> None:
    folder = Path(idle.folder)
    file = idle.workspace.idle_file
    measured = replace(idle, bytes=size(folder, file.parent))
    with suppress(FileNotFoundError), locked(folder.parent):
        if json.loads(file.read_text()) == asdict(idle):  # no run has taken it up meanwhile
            measured.write()
