"""Find the servers of other checkouts to which a command connects. They do not run the code that is being checked."""

import re
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path

from postroom.core.files import warn_on_error
from postroom.core.process import inspection_errors
from postroom.core.untrusted import UntrustedFolder

MAX_NOTES_BYTES = 16 * 1024 * 1024
_LOCAL_PORT = re.compile(rb"(?m)^(?:localhost|(?:::ffff:)?127\.[\d.]+|0\.0\.0\.0|::1?|) (\d{1,5})$")
_RUNTIME = re.compile(r"(?i)/(python|pypy|uwsgi|node|bun|deno|ruby|php|perl|java|dotnet|beam)[^/]*$|/go-build")
_DATABASE = re.compile(r"/(postgres|mysqld|mariadbd|mongod|redis-server|valkey-server)[^/]*$")


@dataclass
class OtherServers:
    """Collects the servers that the runs in the checkout `own` have talked to. All paths are real."""

    checkouts: Collection[Path]
    own: Path
    reachable: Collection[int] | None = None
    """In a sandbox, the only ports that lead outside."""
    contacted: set[str] = field(default_factory=set)
    asked_ports: set[int] = field(default_factory=set)
    """Those of this machine to which the tests have tried to connect."""

    @contextmanager
    def watch(self, folder: Path) -> Iterator[None]:
        """Enclose a command whose hooks are in `folder`. Look before it too, since a server may end meanwhile."""
        notes = folder / "connections"
        notes.touch()
        servers = self._list_servers()
        yield
        with warn_on_error(__name__, "cannot read the tests' connections, so no other server is reported"):
            ports = set(map(int, _LOCAL_PORT.findall(UntrustedFolder(folder).read(notes.name, MAX_NOTES_BYTES))))
            self.asked_ports |= ports
            if self.reachable is not None:
                ports.intersection_update(self.reachable)
            if ports:
                servers |= self._list_servers()
                self.contacted |= {f"{checkout} (port {port})" for checkout, port in servers if port in ports}

    def _list_servers(self) -> set[tuple[Path, int]]:
        """Ask each process by itself, since on a Mac only root may list all connections."""
        if self.reachable is not None and not self.reachable:
            return set()
        import psutil

        servers = set()
        with suppress(*inspection_errors()):  # an agent's sandbox may refuse the list of processes
            for pid in psutil.pids():
                with suppress(*inspection_errors()):  # it has ended, or is another user's
                    process = psutil.Process(pid)
                    folder = f"{process.cwd()}/"
                    around = [checkout for checkout in [*self.checkouts, self.own] if folder.startswith(f"{checkout}/")]
                    checkout = max(around, default=self.own)  # a worktree may lie inside its clone
                    if checkout != self.own and _may_run_code_of(checkout, process.exe()):
                        sockets = process.net_connections("tcp")
                        servers |= {(checkout, socket.laddr.port) for socket in sockets if socket.status == "LISTEN"}
        return servers


def _may_run_code_of(checkout: Path, program: str) -> bool:
    """A database or a tunnel does not, wherever it was started. Package managers install databases in checkouts too."""
    return bool(_RUNTIME.search(program)) or (program.startswith(f"{checkout}/") and not _DATABASE.search(program))
