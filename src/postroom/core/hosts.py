"""An entry of a runner's `allow_hosts`, or a host that is asked for."""

import ipaddress
import re
from contextlib import suppress
from typing import NamedTuple, Self
from urllib.parse import SplitResult

WEB_PORTS = (80, 443)
FIRST_UNPRIVILEGED_PORT = 1024
"""A sandbox cannot listen on a lower one."""
_ENTRY = re.compile(r"((?:\*\.)?[a-z0-9_-]+(?:\.[a-z0-9_-]+)*|\[[0-9a-f:]+\])\.?(?::(\d{1,5}))?")


class Host(NamedTuple):
    name: str
    port: int | None = None
    """None stands for the ports of HTTP and HTTPS."""

    @classmethod
    def parse(cls, entry: str) -> Self:
        found = _ENTRY.fullmatch(entry.strip().lower())
        if not found or not 0 < int(found[2] or 1) < 2**16:
            raise ValueError(f"{entry[:100]!r} is not NAME, *.NAME or NAME:PORT")
        return cls(found[1].strip("[]"), int(found[2]) if found[2] else None)

    @classmethod
    def of(cls, url: SplitResult) -> Self:
        return cls.parse(url.netloc.rpartition("@")[2])._replace(port=url.port or WEB_PORTS[url.scheme == "https"])

    def __str__(self) -> str:
        """Return the shortest entry that covers the host."""
        return self.authority.removesuffix(f":{self.port}") if self.port in (None, *WEB_PORTS) else self.authority

    @property
    def authority(self) -> str:
        return f"[{self.name}]:{self.port}" if ":" in self.name else f"{self.name}:{self.port}"

    @property
    def is_loopback(self) -> bool:
        with suppress(ValueError):
            return ipaddress.ip_address(self.name).is_loopback
        return self.name == "localhost"

    def covers(self, other: "Host") -> bool:
        has_name = other.name.endswith(self.name[1:]) if self.name.startswith("*.") else other.name == self.name
        return has_name and other.port in ((self.port,) if self.port else WEB_PORTS)
