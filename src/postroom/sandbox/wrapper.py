"""A runner's `wrapper`, and how the daemon is reached from inside a wrapper or sandbox."""

import shutil
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from postroom.sandbox.isolation import Area, Isolation, Launch, Probe
from postroom.sandbox.needs import NO_NEEDS, Needs
from postroom.sandbox.profile import SandboxProfile

RUNS_SOCKET = "runs.sock"
"""Unlike the daemon's main socket, this one grants nothing without a token."""
PEER = ("sandbox", 0)
"""The client address of its requests."""
SHARED_SOCKET = "shared/socket"
"""A hard link to that socket, alone in a folder. A mount of the socket itself would go stale at a restart."""


def share_socket(data: Path) -> None:
    """Point the shared socket at this daemon."""
    link = data / SHARED_SOCKET
    if not (link.exists() and link.samefile(data / RUNS_SOCKET)):
        link.parent.mkdir(exist_ok=True)
        link.unlink(missing_ok=True)
        link.hardlink_to(data / RUNS_SOCKET)


def own_folders(data: Path) -> list[Path]:
    """Return Postroom's installation, for the MCP server and the mail hook, and the folder of the shared socket."""
    return [*list_own_installation(data), (data / SHARED_SOCKET).parent]


def list_own_installation(data: Path) -> list[Path]:
    installation = dict.fromkeys([Path(sys.base_prefix), Path(sys.prefix), Path(__file__).parents[1]])
    return [path for path in installation if not data.is_relative_to(path.resolve())]


class Wrapper(Isolation):
    """A command prefix of the user's own."""

    git_settings = "included"
    daemon_socket = SHARED_SOCKET
    has_own_tools = True

    @contextmanager
    def enter(
        self,
        area: Area,
        folder: Path,
        profile: SandboxProfile | None = None,
        needs: Needs = NO_NEEDS,
        prepare_limit_s: float = 0,
    ) -> Iterator[Launch]:
        """Put the wrapper before a command.

        The wrapper runs outside and may be a script, so the workspace's environment is not on its PATH.
        """
        state = self.home or self.quarantine or Path(self.config.data, "homes", self.config.name)
        state.mkdir(parents=True, exist_ok=True)
        variables, folders = self.with_tools(self.variables_for(profile), needs)
        area = area._replace(read_only=[*area.read_only, *folders])
        program, *arguments = expand(self.config.wrapper, area=area, data=Path(self.config.data), state=state)
        change_directory = ["/bin/sh", "-c", 'cd "$0" && exec "$@"', str(folder)] if folder != area.root else []
        program = shutil.which(program, path=self.variables.get("PATH")) or program
        yield Launch([program, *arguments, *change_directory], variables | {"PWD": str(folder)})

    def find_missing(self, program: str, probe: Probe) -> str | None:
        output = probe(program)
        return None if output is None else f"{program} cannot be started inside the wrapper\n{output}"


def expand(wrapper: Sequence[str], *, area: Area, data: Path, state: Path) -> list[str]:
    """Fill in the placeholders. An item with a list placeholder is split at spaces and repeated for each path."""
    lists = {"{state}": [state], "{writable}": area.writable, "{read_only}": [*own_folders(data), *area.read_only]}
    words = []
    for item in wrapper:
        if name := next((name for name in lists if name in item), None):
            words += [word.replace(name, str(path)) for path in lists[name] for word in item.split()]
        else:
            words.append(item)
    return [word.replace("{workspace}", str(area.root)).replace("{home}", str(Path.home())) for word in words]
