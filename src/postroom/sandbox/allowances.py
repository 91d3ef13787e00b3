"""The entries of `--allow`, which open the sandbox of a local check for a host, a port or a path."""

import os
import shlex
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple, Self

from postroom.core.hosts import FIRST_UNPRIVILEGED_PORT, Host
from postroom.errors import Invalid

_HINT = "--allow api.example.com, --allow 6379 or --allow ~/.cache/models"


class Allowances(NamedTuple):
    """What the user shares with the checks on purpose."""

    hosts: list[Host]
    """Other machines."""
    ports: list[int]
    """Services of this machine."""
    paths: list[Path]
    """Real paths, to which the checks may also write."""

    @classmethod
    def parse(cls, entries: Iterable[str]) -> Self:
        """Raise Invalid. A path is absolute, or begins with a dot or a tilde."""
        allowances = cls([], [], [])
        for entry in entries:
            if entry.startswith(("/", ".", "~")):
                allowances.paths.append(_parse_path(entry))
                continue
            host = _parse_host(entry)
            if not host.is_loopback:
                allowances.hosts.append(host)
            elif host.port and host.port >= FIRST_UNPRIVILEGED_PORT:
                allowances.ports.append(host.port)
            else:
                problem = (
                    f"for a server on this machine, name its port, which must be {FIRST_UNPRIVILEGED_PORT} or higher"
                )
                raise Invalid(f"--allow {entry}: {problem}", hint=_HINT)
        return allowances

    @property
    def entries(self) -> list[str]:
        """Entries that mean the same in any folder."""
        return [str(entry) for entry in (*self.hosts, *self.ports, *self.paths)]

    def covers(self, host: Host) -> bool:
        if host.is_loopback:
            return host.port in self.ports
        return any(entry.covers(host) for entry in self.hosts)

    def has_path(self, path: Path) -> bool:
        return any(map(path.is_relative_to, self.paths))


def option_to_allow(entries: Iterable[object]) -> str:
    return " ".join(f"--allow {shlex.quote(str(entry))}" for entry in entries)


def _parse_path(entry: str) -> Path:
    path = Path(os.path.realpath(os.path.expanduser(entry)))
    if not path.exists():
        raise Invalid(f"--allow {entry}: there is no {path}", hint=_HINT)
    if path == path.parent:
        raise Invalid(f"--allow {entry} would expose all files, which defeats the sandbox", hint="--no-sandbox")
    return path


def _parse_host(entry: str) -> Host:
    try:
        return Host.parse(f"localhost:{entry}" if entry.isdecimal() else entry)
    except ValueError:
        raise Invalid(f"--allow {entry} is not a host, port or path. Begin a path with / or ./", hint=_HINT) from None
