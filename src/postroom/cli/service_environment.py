"""Select the environment variables for a daemon that outlives this shell."""

import os
import shutil
from collections.abc import Collection, Iterable
from fnmatch import fnmatchcase
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from postroom.errors import Invalid
from postroom.known_programs import KNOWN_PROGRAMS

if TYPE_CHECKING:
    from postroom.core.settings import Settings

_MACHINE = (
    # Files and the locale
    "XDG_*_HOME", "GITA_PROJECT_HOME", "TMUX_TMPDIR", "LANG", "LC_*", "TZ",
    # The network
    "*_PROXY", "*_proxy", "SSL_CERT_*", "*_CA_BUNDLE", "NODE_EXTRA_CA_CERTS",
)  # fmt: skip
_LOGIN = ("HOME", "USER", "LOGNAME", "SHELL", "XDG_RUNTIME_DIR", "DBUS_SESSION_BUS_ADDRESS")
"""What a service would get from its manager."""
CARRIED = (
    *_MACHINE, "PATH", "PG*",
    # Toolchains and package mirrors
    "*ENV_ROOT", "RUSTUP_HOME", "JAVA_HOME", "PIP_*INDEX_URL", "PIP_CERT", "UV_*INDEX", "UV_*INDEX_URL", "*_REGISTRY",
    "npm_config_registry", "NPM_CONFIG_USERCONFIG", "npm_config_userconfig", "PNPM_CONFIG_HOME", "GOPROXY",
    # The agent programs that runners start
    "*_API_KEY", "ANTHROPIC_*", "OPENAI_*",
    *(name for program in KNOWN_PROGRAMS for name in program.variables.paths),
    *(pattern for program in KNOWN_PROGRAMS for pattern in program.variables.for_service),
)  # fmt: skip
CLOUDS = {switch: patterns for program in KNOWN_PROGRAMS for switch, patterns in program.variables.clouds.items()}
"""A provider's variables, which are carried only where its switch is set."""
UNREPORTED = (
    "_", "HOME", "USER", "LOGNAME", "SHELL", "SHLVL", "PWD", "OLDPWD", "HOSTNAME", "PS1", "TERM*", "COLORTERM",
    "LS_COLORS", "LESS*", "TMUX", "TMUX_PANE", "XDG_*", "DBUS_*", "SSH_CLIENT", "SSH_CONNECTION", "SSH_TTY",
)  # fmt: skip
"""Variables that describe the terminal, or that the service manager sets itself."""


class Environment(NamedTuple):
    """The service's variables, and the names of the shell's variables that it will lack."""

    carried: dict[str, str]
    dropped: list[str]


def select(settings: "Settings", extra: Collection[str]) -> Environment:
    """Keep settings, the secrets that they name, well-known variables and `extra`, which may hold glob patterns.

    The rest is left out because the service file is stored on disk, and runs inherit most of its variables.
    """
    for pattern in extra:
        if not any(fnmatchcase(name, pattern) for name in os.environ):
            name = pattern.partition("=")[0]
            raise Invalid(f"--env {name}: give the name of an exported variable", hint=f"export {name}=…")
    patterns = [*CARRIED, *extra, *_list_cloud_variables(settings), *_list_login_variables(settings)]
    carried = {name: value for name, value in os.environ.items() if _matches(name, patterns)}
    carried |= settings.environment()
    dropped = sorted(name for name in os.environ if name not in carried and not _matches(name, UNREPORTED))
    return Environment(carried=carried, dropped=dropped)


def select_for_background(settings: "Settings") -> dict[str, str]:
    """Keep what describes the user and the machine, and what the settings need. The rest may be one project's."""
    patterns = [*_MACHINE, *_LOGIN]
    if settings.database.startswith("postgres"):
        patterns.append("PG*")
    variables = {name: value for name, value in os.environ.items() if _matches(name, patterns)}
    path = [entry for entry in os.get_exec_path() if not _belongs_to_project(Path(entry))]
    tmux = shutil.which("tmux")
    if tmux and not shutil.which("tmux", path=os.pathsep.join(path)):  # no message would reach a pane
        path.append(str(Path(tmux).absolute().parent))
    return variables | {"PATH": os.pathsep.join(path)} | settings.environment()


def _belongs_to_project(entry: Path) -> bool:
    """Return whether a folder of the PATH is in a virtual environment, or in the current project."""
    if not entry.is_absolute() or any(os.path.exists(entry.parent / mark) for mark in ("pyvenv.cfg", "conda-meta")):
        return True
    here = Path.cwd()
    project = next((folder for folder in (here, *here.parents) if os.path.exists(folder / ".git")), here)
    return entry.resolve().is_relative_to(project) and not Path.home().resolve().is_relative_to(project)


def _list_cloud_variables(settings: "Settings") -> list[str]:
    """A switch may be exported, or stand in Claude Code's settings or a runner's."""
    from postroom.programs.claude_settings import read_user_settings
    from postroom.programs.profile_builder import HostEnvironment
    from postroom.programs.variants import variants

    places = [os.environ, read_user_settings(HostEnvironment(os.environ))[1]]
    places += [each.environment for runner in settings.runner for each in variants(runner)]
    switches = {name for place in places for name in CLOUDS if place.get(name, "") not in ("", "0", "false")}
    return [pattern for name in switches for pattern in CLOUDS[name]]


def _list_login_variables(settings: "Settings") -> list[str]:
    """Return the variables that the runners' chosen MCP servers and registry logins need."""
    from postroom.programs.personal.server_variables import find_server_variables
    from postroom.sandbox.registries.access import RegistryAccess
    from postroom.sandbox.registries.logins import FILE_VARIABLES

    names: list[str] = []
    for runner in settings.runner:
        names += find_server_variables(runner)
        for login in RegistryAccess(outside=os.environ, hosts=runner.registry_logins).granted:
            names += [login.source, *login.variables, *FILE_VARIABLES, "NETRC", "UV_INDEX_*_USERNAME"]
    return names


def _matches(name: str, patterns: Iterable[str]) -> bool:
    return any(fnmatchcase(name, pattern) for pattern in patterns)
