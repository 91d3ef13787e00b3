"""Name what the sandbox has kept from a command, and the option that would allow it."""

import os
import re
import socket
from collections.abc import Collection, Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from postroom.core.text import some_of
from postroom.provisioning.databases.addresses import NOT_SHARED, NOWHERE_HOST, NOWHERE_PORT
from postroom.provisioning.databases.copies import CheckDatabases
from postroom.sandbox import browser_hosts
from postroom.sandbox.allowances import option_to_allow
from postroom.sandbox.closed_ports import ClosedPorts
from postroom.sandbox.mounts import SYSTEM, may_show
from postroom.sandbox.version_managers import home_of

if TYPE_CHECKING:
    from postroom.sandbox.local import LocalSandbox

NEEDS_DOCKER = (
    "The tests have asked for Docker, through which they would have all your rights. "
    "To run them without the sandbox, start again with --no-sandbox"
)
PROBE_TIMEOUT_S = 1
_TO_GET_A_COPY = "let the project take its address from the environment or from .env"
_NOWHERE = re.compile(rf"{NOT_SHARED}|{re.escape(NOWHERE_HOST)}(?::|\W+port ){NOWHERE_PORT}\b(?!\.\d)")
_DOCKER = re.compile(r"(?i)docker\.sock|docker daemon|docker environment|DockerException|container runtime strategy")
_GPU = re.compile(r"(?i)no CUDA|CUDA (is )?(not |un)available|NVIDIA driver")
_FILE_ERROR = re.compile(
    r"(?im)^.*(?:no such file|ENOENT|not found|n.t exist|can.?n.t (?:find|open)|unable to|read-only).*$"
)
_PATH = re.compile(r"(?<![\w.])/[^\s\"'`:,;()<>\[\]]+")
_MAX_LINE = 2000


def describe_services(
    sandbox: "LocalSandbox", databases: CheckDatabases, output: str, asked_ports: Collection[int] = ()
) -> list[str]:
    """Return a sentence for each kind of service that was refused. `asked_ports` are those that hooks have noted."""
    sentences = []
    if databases.refused:
        sentences.append(
            f"The sandbox has refused your database {some_of(sorted(databases.refused))}. "
            f"To get a copy instead, {_TO_GET_A_COPY}"
        )
    closed = ClosedPorts([*sandbox.allowances.ports, *(port for port in sandbox.services if isinstance(port, int))])
    closed.read(output)
    if sandbox.contacts.has_closed_port:
        closed.add(asked_ports)
    if ports := sorted(filter(_is_listening, closed.ports)):
        sentences.append(
            f"The sandbox has refused the service on port {some_of(list(map(str, ports)))} of this machine. "
            f"If that is PostgreSQL, {_TO_GET_A_COPY}, so that each agent and check gets a copy of the database. "
            f"To let the agents' code change the service's own data, start again with {option_to_allow(ports)}"
        )
    if _NOWHERE.search(output):
        sentences.append(
            "The tests need a database that Postroom cannot copy, so they cannot reach it. "
            "To share it, start again with the --allow option that the launch has printed"
        )
    hosts, _ = browser_hosts.set_apart(sorted(sandbox.contacts.all_refused))
    if hosts:
        sentences.append(
            f"The sandbox has refused {some_of(hosts)}. To allow that, start again with {option_to_allow(hosts)}"
        )
    if _DOCKER.search(output):
        sentences.append(NEEDS_DOCKER)
    if _GPU.search(output) and (devices := sorted(Path("/dev").glob("nvidia*"))):
        sentences.append(f"The sandbox has no GPU. To share yours, start again with {option_to_allow(devices)}")
    return sentences


def describe_network(sandbox: "LocalSandbox") -> list[str]:
    if not sandbox.contacts.has_left_network:
        return []
    remedy = "If they need a host, start again with --allow HOST. If they ignore proxies, use --allow HOST:PORT"
    return [f"The tests have tried to leave the sandbox's private network. {remedy}"]


def describe_files(sandbox: "LocalSandbox", output: str) -> list[str]:
    """Only for the user's own code. An agent's could print any path, so that the user is advised to share it."""
    paths = sorted(set(_list_refused_paths(sandbox, output)))
    if not paths:
        return []
    names = some_of(list(map(str, paths)))
    remedy = f"To let the agents' code read and change it, start again with {option_to_allow(paths)}"
    return [f"In the sandbox, {names} is hidden or read-only. {remedy}"]


def _list_refused_paths(sandbox: "LocalSandbox", output: str) -> Iterator[Path]:
    home = home_of(sandbox.variables)
    lines = [line for line in output.splitlines() if "/" in line and len(line) < _MAX_LINE and _FILE_ERROR.match(line)]
    for line in lines:
        for written in _PATH.findall(line):
            path = Path(os.path.realpath(written.rstrip(".")))
            shown = next((folder for folder in sandbox.toolchains.folders if path.is_relative_to(folder)), None)
            if shown and "read-only" in line.lower():
                yield shown
            elif not (shown or sandbox.allowances.has_path(path) or any(map(path.is_relative_to, SYSTEM))):
                is_own = os.path.exists(path) and path.stat().st_uid == os.getuid() and len(path.parts) > 2
                if is_own and may_show(path, home=home, private=sandbox.private):
                    yield next((folder for folder in path.parents if folder.parent == home / ".cache"), path)


def _is_listening(port: int) -> bool:
    try:
        socket.create_connection(("localhost", port), PROBE_TIMEOUT_S).close()
    except (OSError, OverflowError):
        return False
    return True
