"""Expand a runner's `wrapper`, and make the daemon reachable from inside it."""

import sys
from collections.abc import Sequence
from pathlib import Path

from postroom.runners.workspaces.workspace import Workspace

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
    installation = dict.fromkeys([Path(sys.base_prefix), Path(sys.prefix), Path(__file__).parents[2]])
    return [*(path for path in installation if not data.is_relative_to(path.resolve())), (data / SHARED_SOCKET).parent]


def expand(
    wrapper: Sequence[str], *, workspace: Workspace, data: Path, runner: str, attachments: str = ""
) -> list[str]:
    """Fill in the placeholders. An item with a list placeholder is split at spaces and repeated for each path."""
    mounts = workspace.mounts()
    state = data / "homes" / runner
    state.mkdir(parents=True, exist_ok=True)
    lists = {
        "{state}": [state],
        "{writable}": mounts.writable,
        "{read_only}": [*own_folders(data), *mounts.read_only, *([Path(attachments)] if attachments else [])],
    }
    words = []
    for item in wrapper:
        if name := next((name for name in lists if name in item), None):
            words += [word.replace(name, str(path)) for path in lists[name] for word in item.split()]
        else:
            words.append(item)
    return [word.replace("{workspace}", str(workspace.folder)).replace("{home}", str(Path.home())) for word in words]
