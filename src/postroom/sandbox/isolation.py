"""What keeps a run's commands apart from the machine. Each kind is a subclass."""

import os
from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import ClassVar, NamedTuple

from postroom.core.untrusted import UntrustedFolder
from postroom.git import places
from postroom.git.clone import Settings
from postroom.sandbox import mounts, quarantine, toolchain
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.model import Log, LoginAdvice
from postroom.sandbox.needs import NO_NEEDS, Needs
from postroom.sandbox.profile import SandboxProfile
from postroom.sandbox.tools import ToolProvider, requests_of

Probe = Callable[[str], str | None]
"""Looks for a command inside. Returns None if it is there, or else the output of the attempt."""
MARK = f"postroom-stage-{os.urandom(8).hex()}:"
"""Begins the lines in which the harness announces its stages."""
NO_SANDBOX = (
    "services need the sandbox, since commands would otherwise reach this machine's own database. "
    "Turn it on with: postroom init --update --sandbox"
)


class Unavailable(OSError):
    """A service cannot be started. The message says what to do."""


class Area(NamedTuple):
    """A workspace, and the folders that its commands need."""

    root: Path
    writable: Sequence[Path] = ()
    read_only: Sequence[Path] = ()

    def has_folder(self, directory: str) -> bool:
        """Whether a command can start there. A branch may have removed the folder, or linked it to outside."""
        files = UntrustedFolder(self.root)
        try:
            return files.is_dir(files.resolve(directory))
        except OSError:
            return False

    def folder(self, directory: str) -> Path:
        """Return where an agent or a person starts: in the root, if the directory is missing."""
        return self.root / directory if self.has_folder(directory) else self.root


class Launch(NamedTuple):
    """How to start one command."""

    prefix: list[str]
    variables: dict[str, str]
    descriptors: Sequence[int] = ()
    diagnose_logins: Callable[[str], LoginAdvice] = lambda output: LoginAdvice()
    state_folder: Path | None = None
    """Where the `state_folder` of the profile is on this machine."""


@dataclass
class Contacts:
    """The hosts that commands have asked for, as entries of `allow_hosts`."""

    reached: set[str] = field(default_factory=set)
    refused: set[str] = field(default_factory=set)
    all_refused: set[str] = field(default_factory=set)
    """Only a local sandbox fills this and the following, for all of its commands."""
    has_left_network: bool = False
    """A command has asked a name server, or addressed another machine, without the proxy."""
    has_closed_port: bool = False
    """A connection to a port inside was refused."""

    def pop_refused(self) -> list[str]:
        """Return the hosts that were refused since the last call."""
        hosts = sorted(self.refused)
        self.refused = set()
        return hosts


@dataclass(kw_only=True)
class Isolation(ABC):
    """Decides how a command is started, and what it can see and reach."""

    config: SandboxConfig
    variables: dict[str, str]
    """What a command would get without isolation."""
    configured: Collection[str] = ()
    """The variables of the runner's `environment`, which pass whatever their names."""
    model_keys: Collection[str] = field(default=(), repr=False)
    """The agent program's secrets. Setup and checks get no variable with one of these values."""
    home: Path | None = None
    """Where to keep the home folder, if not with that of the runner's agents."""
    quarantine: Path | None = None
    """For a fork's code, a disposable folder that stands in for the runner's home and login."""
    is_learning: bool = False
    """Whether every host outside this machine may be reached, so that `contacts` shows which are needed."""
    contacts: Contacts = field(default_factory=Contacts)
    resets: Sequence[Callable[[], None]] = ()
    """Each undoes what the last run of a check has changed outside the workspace, such as a database."""

    git_settings: ClassVar[Settings]
    """How commands see the repository's git configuration."""
    daemon_socket: ClassVar[str]
    """The daemon's socket that commands can reach, in the data folder."""
    contains_processes: ClassVar[bool] = False
    """Whether nothing that a command starts outlives its process group."""
    has_services: ClassVar[bool] = False
    """Whether a command has a loopback of its own, on which services can start."""
    has_own_home: ClassVar[bool] = False
    """Whether commands get the home and the login of `config.folders` instead of the user's."""
    has_own_tools: ClassVar[bool] = False
    """Whether commands may see other versions of Python and Node than this machine has, as in a container."""
    setup_variables: ClassVar[Mapping[str, str]] = {}
    """What downloads need, and tests should not get."""

    def __post_init__(self) -> None:  # noqa: B027
        """Derive more from the fields, in a subclass."""

    @abstractmethod
    def enter(
        self,
        area: Area,
        folder: Path,
        profile: SandboxProfile | None = None,
        needs: Needs = NO_NEEDS,
        prepare_limit_s: float = 0,
    ) -> AbstractContextManager[Launch]:
        """Serve one command that starts in `folder`; raise MissingTool or Unavailable. The caller sets `environment`.

        If the command is an agent, pass its `profile`, and how long `prepare` may hold it up.
        """

    def require(self, needs: Needs, log: Log, interruption: Callable[[], str | None]) -> None:
        """Install what is missing, before `enter`. Raise MissingTool or Unavailable if the needs cannot be met."""
        if needs.services and not self.has_services:
            raise Unavailable(NO_SANDBOX)
        for wanted in needs.with_prepare:
            for request in requests_of(wanted):
                if self.config.install_tools or not request.is_implied:  # or else the service names its package
                    self.tools.provide(request, self.config, log, interruption)

    def reset(self) -> None:
        """Call this before each run of a check, and not between its `prepare` and its command."""
        for reset in self.resets:
            reset()

    @cached_property
    def tools(self) -> ToolProvider:
        return ToolProvider(Path(self.config.data), self.variables)

    @property
    def private(self) -> list[Path]:
        """What no mount may show."""
        config = self.config
        paths = (config.data, str(places.outside(Path(config.data)).parent), config.repository, *config.private)
        return [Path(path).resolve() for path in paths]

    @cached_property
    def runtimes(self) -> list[str]:
        """Identifies the machine's default Python, Node and other runtimes."""
        return toolchain.identify_defaults(self.variables)

    @cached_property
    def packages(self) -> list[str]:
        """The first result of `identify_packages`."""
        return self.identify_packages()

    def identify_packages(self) -> list[str]:
        """Identify what the user has installed, which commands may use too."""
        return sorted(set(map(toolchain.identify, self._package_folders)))

    @cached_property
    def _package_folders(self) -> list[Path]:
        return toolchain.list_package_folders(self.variables)

    @property
    def needs_profile(self) -> bool:
        """Whether an agent program lacks the user's settings or variables here, unless its profile supplies them."""
        return self.has_own_home or bool(self.quarantine)

    def variables_for(self, profile: SandboxProfile | None) -> dict[str, str]:
        """Return the variables that an agent program may get or, without one, a command of the project."""
        if not self.quarantine:
            return self.variables
        if not profile:
            return quarantine.for_project(self.variables, self.configured)
        return quarantine.for_agent(self.variables, self.configured, profile)

    def with_tools(self, variables: dict[str, str], needs: Needs) -> tuple[dict[str, str], list[Path]]:
        """Return the variables with the tools first on the PATH, and the folders to mount for them.

        All downloaded tools are mounted, since a check may use what another's setup has built with them.
        """
        data = Path(self.config.data).resolve()
        tools = self.tools.find_all(needs)
        for tool in reversed(tools):
            variables = tool.activate(variables, self.variables, data)
        path = map(Path, variables.get("PATH", "").split(":"))
        folders = [folder for folder in path if folder.parent == data / "tools"]
        if self.tools.store.prefixes.exists():
            folders.append(self.tools.store.prefixes)
        if programs := [tool.program.parent for tool in tools if not tool.prefix]:
            folders += mounts.around(programs, self.variables, private=self.private)
        return variables, folders

    @property
    def keeps_apart(self) -> bool:
        """Whether commands in two workspaces share no process, port or file, so that they can run side by side."""
        return False

    @property
    def provisioned_files(self) -> Collection[str]:
        """The files in the home that are written anew for each command."""
        return ()

    def find_obstacle(self, probe: Probe) -> str | None:
        """Return why no command can start."""
        return None

    def find_missing(self, program: str, probe: Probe) -> str | None:
        """Return why the agent program cannot start inside. Further lines are output."""
        return None


def activate(variables: dict[str, str], area: Area, folder: Path) -> dict[str, str]:
    """Return the variables with the workspace's virtual environment active."""
    additions = {"PWD": str(folder)}
    for venv in (area.root / ".venv", folder / ".venv"):
        if os.path.lexists(venv / "pyvenv.cfg"):  # `.venv` may be a link into the home
            additions |= {"VIRTUAL_ENV": str(venv), "PATH": f"{venv}/bin:{variables.get('PATH', '')}"}
    return variables | additions
