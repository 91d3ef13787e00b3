"""Notice in a command's output that it has missed a server of the machine, whose loopback the sandbox lacks."""

import re
from collections.abc import Collection

from postroom.core.checks import SERVICE_PORTS
from postroom.core.text import some_of
from postroom.sandbox.config import command_to_allow

MAX_PORTS = 5
_REFUSED = re.compile(
    r"connection (to \S+ )?refused|ECONNREFUSED|connect call failed|(failed to|can't) connect to|\.s\.PGSQL\.\d",
    re.IGNORECASE,
)
_PORT = re.compile(r"(?:\bport[ =]|(?:localhost|127\.0\.0\.1|::1\]?)(?::|', )|\.s\.PGSQL\.)(\d{4,5})\b")
_MYSQL = re.compile(r"Can't connect to (local )?(MySQL )?server")
_REACH = 200
"""How far from the words a port may stand, in characters."""


class ClosedPorts:
    """Collects the ports to which a command's output reports a refused connection."""

    def __init__(self, served: Collection[int]) -> None:
        """`served` are the ports of the command's own services."""
        self._served = served
        self._ports: set[int] = set()
        self._has_unnamed = False

    def read(self, text: str) -> None:
        if "conn" not in text.lower() and "PGSQL" not in text:  # far quicker than the pattern
            return
        for match in _REFUSED.finditer(text):
            start = max(text.rfind("\n", 0, match.start()) + 1, match.start() - _REACH)
            line = text[start : match.end() + _REACH].partition("\n")[0]
            ports = [int(port) for port in _PORT.findall(line)]
            if not ports and _MYSQL.search(line):
                ports = [SERVICE_PORTS["mysql"]]
            self._ports.update(ports)
            if not ports and "refused" in match[0].lower():
                self._has_unnamed = True

    def add(self, ports: Collection[int]) -> None:
        """Take ports that are known from elsewhere."""
        self._ports.update(ports)

    @property
    def ports(self) -> set[int]:
        return self._ports.difference(self._served)

    def describe(self, runner: str) -> str:
        """Return the cause and its remedies, or "" if no connection was refused."""
        ports = sorted(self.ports)
        if not (ports or (self._has_unnamed and not self._ports)):
            return ""
        shown = [str(port) for port in ports[:MAX_PORTS]]
        target = f" to port {some_of(shown, limit=MAX_PORTS, total=len(ports))}" if ports else ""
        known = ", ".join(f'"{name}"' for name, port in SERVICE_PORTS.items() if port in ports)
        entry = known or f'{{ command = "…", port = {ports[0] if ports else "…"} }}'
        hosts = [f"127.0.0.1:{port}" for port in shown or ["PORT"]]
        return (
            f"A connection{target} was refused, and the sandbox does not reach this machine's servers. "
            f"If the check needs one, give it `services = [{entry}]`. "
            f"To let it use the machine's own, with its data: {command_to_allow(runner, hosts)}"
        )
