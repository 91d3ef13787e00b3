"""The configured runners: their agents, the repositories that they serve, and what they lack on this machine."""

import os
import re
import shutil
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from postroom.core.settings import Runner
from postroom.runners import sandbox
from postroom.runners.environment import find_unset
from postroom.runners.job import MIN_FREE_BYTES
from postroom.runners.sandbox import bubblewrap
from postroom.runners.trial.model import Commands, Failure
from postroom.runners.workspaces import disk
from postroom.runners.workspaces.git import Repository
from postroom.runners.workspaces.remotes import list_remotes
from postroom.runners.workspaces.workspace import check_copy_paths

_HOST = re.compile(r"^(\w+://[^/]+/|[\w.-]+@[\w.-]+:)")
_REPOSITORY = re.compile(r"[\w.~-]+(/[\w.~-]+)+")


@dataclass
class Member:
    """A runner's settings, and what was last found out about them."""

    settings: Runner
    fault: str | None = None
    """Why no run can start."""
    failed_trial: str | None = None
    remotes: list[str] = field(default_factory=list)
    kept: disk.Usage = field(default_factory=disk.Usage)
    _git_config: tuple[Path, int] | None = None
    """The file that `remotes` came from, and its modification time."""

    @property
    def agents(self) -> list[str]:
        name = self.settings.name
        return [name, *(f"{name}-{number}" for number in range(2, self.settings.at_once + 1))]

    @property
    def serves(self) -> set[str]:
        return {_normalize(name) for name in self.settings.serves or self.remotes}

    def inspect(self, data: Path) -> None:
        """Update what is found out. This blocks."""
        runner = self.settings
        self.failed_trial = Failure(data, runner.name).reason(Commands(runner.setup, runner.check))
        try:
            self.kept = disk.usage(data, self.settings.name)
            self.fault = self._find_fault(data)
        except OSError as error:
            self.fault = str(error)

    def _find_fault(self, data: Path) -> str | None:
        runner, git_error = self.settings, None
        try:
            self._read_remotes()
        except OSError as error:
            git_error = error
        if unset := find_unset(runner.environment):
            return f"the daemon's environment has no variable {unset[0]}"
        executable = runner.wrapper[0] if runner.wrapper else runner.program
        path = runner.environment.get("PATH", "env:PATH")
        path = os.environ.get(path.removeprefix("env:"), os.defpath) if path.startswith("env:") else path
        is_in_workspace = "/" in executable and not executable.startswith("/")
        if not is_in_workspace and not shutil.which(executable, path=path):
            return f"there is no program {executable} on its PATH"
        if git_error:
            return f"{runner.repository} is no git repository ({git_error})"
        check_copy_paths(runner.repository, runner.copy_paths)
        if shutil.disk_usage(data).free < MIN_FREE_BYTES:
            return f"disk full at {data}"
        if runner.sandbox and not shutil.which("bwrap"):
            return bubblewrap.find_obstacle()
        if runner.wrapper or runner.sandbox:
            sandbox.share_socket(data)
        return None

    def _read_remotes(self) -> None:
        with suppress(FileNotFoundError):
            if self._git_config and self._git_config[0].stat().st_mtime_ns == self._git_config[1]:
                return
        config = Repository(self.settings.repository).git_dir / "config"
        changed_at = config.stat().st_mtime_ns
        self.remotes = [remote.repository for remote in list_remotes(self.settings.repository)]
        self._git_config = config, changed_at


class Fleet:
    """All runners of one daemon."""

    def __init__(self, runners: Iterable[Runner]) -> None:
        self.members = {runner.name: Member(runner) for runner in runners}

    @property
    def queues(self) -> set[str]:
        return {queue for member in self.members.values() for queue in member.settings.queues}

    def on(self, queue: str) -> Sequence[Member]:
        return [member for member in self.members.values() if queue in member.settings.queues]

    def inspect(self, data: Path) -> None:
        for member in self.members.values():
            member.inspect(data)

    def takes(self, member: Member, *, queue: str, repository: str) -> bool:
        """Say whether a runner may work on a todo whose payload has this `repository`."""
        name = _normalize(repository)
        if "*" in member.serves or name in member.serves:
            return True
        if repository.startswith(("/", "~/")):
            return os.path.realpath(os.path.expanduser(repository)) == os.path.realpath(member.settings.repository)
        if any(name in other.serves for other in self.on(queue)):
            return False
        # Other providers put a channel, team or project there.
        return not member.serves or not _REPOSITORY.fullmatch(name)


def _normalize(repository: str) -> str:
    return _HOST.sub("", repository.strip().lower()).rstrip("/").removesuffix(".git")
