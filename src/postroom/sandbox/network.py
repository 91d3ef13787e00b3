"""Which hosts a sandbox may reach, and the connection to one."""

import base64
import ipaddress
import re
import socket
import ssl
from collections.abc import Iterable, Mapping
from contextlib import suppress
from urllib.parse import SplitResult, unquote, urlsplit
from urllib.request import proxy_bypass_environment  # type: ignore[attr-defined]

from postroom.core.hosts import Host

CONNECT_TIMEOUT_S = 30.0
MAX_HEAD = 64 * 1024


class Refused(OSError):
    """The host may not be reached. `entry` is what `allow_hosts` would need."""

    def __init__(self, entry: str, reason: str) -> None:
        super().__init__(reason)
        self.entry = entry


class Network:
    """Connects to allowed hosts, through the user's proxy if `variables` name one. `is_open` allows every name."""

    def __init__(
        self, allowed: Iterable[Host], variables: Mapping[str, str], *, is_open: bool = False, spare_proxy: str = ""
    ) -> None:
        self.allowed = list(allowed)
        self._is_open = is_open
        self._resolved: dict[Host, list[str]] = {}
        """Yarn opens a connection for each package, and a name server drops some of so many queries."""
        lower = {name.lower(): value for name, value in sorted(variables.items())}  # lower case wins, as in curl
        self._proxies = {kind: lower.get(f"{kind}_proxy") or lower.get("all_proxy", "") for kind in ("http", "https")}
        self._bypass = {"no": lower.get("no_proxy", "")}
        is_spare = spare_proxy and not any(self._proxies.values())
        self.spare = Network(self.allowed, {**variables, "all_proxy": spare_proxy}) if is_spare else None
        """The way for a host that cannot be reached directly: a proxy that only one tool's settings name."""

    def admit(self, host: Host) -> None:
        if not (self._is_open or any(entry.covers(host) for entry in self.allowed)):
            raise Refused(str(host), f"{host} is not in the sandbox's allow_hosts")

    def proxy_for(self, host: Host, scheme: str) -> SplitResult | None:
        """Return the user's proxy, unless the host is exempt from it."""
        proxy = self._proxies[scheme]
        if not proxy or host.is_loopback or proxy_bypass_environment(host.authority, self._bypass):
            return None
        url = urlsplit(proxy if "://" in proxy else f"http://{proxy}")
        if url.scheme not in ("http", "https"):
            raise OSError(f"the sandbox supports HTTP proxies, but yours is {url.scheme}")
        return url

    def tunnel(self, host: Host, *, is_trusted: bool = False) -> socket.socket:
        """Return a connection to an admitted host. One that `is_trusted` comes from the user's own variables."""
        proxy = self.proxy_for(host, "https")
        if not proxy:
            return _dial(host) if is_trusted else self.connect(host)
        connection = self.connect_proxy(proxy, host, is_trusted=is_trusted)
        try:
            lines = [f"CONNECT {host.authority} HTTP/1.1", f"Host: {host.authority}", *credentials(proxy)]
            connection.sendall(encode_head(lines))
            status = read_head(connection)[0]
            if status.split()[1:2] != ["200"]:
                raise OSError(f"your proxy answered {status[:100]}")
        except OSError:
            connection.close()
            raise
        return connection

    def connect(self, host: Host) -> socket.socket:
        """Connect directly, to the very address that was examined."""
        errors = []
        for address in self._addresses(host):
            try:
                return _dial(host._replace(name=address))
            except OSError as error:
                errors.append(error)
        self._resolved.pop(host, None)  # it may have moved
        raise errors[0]

    def connect_proxy(self, proxy: SplitResult, host: Host, *, is_trusted: bool = False) -> socket.socket:
        if not is_trusted:  # the proxy may be on this machine
            with suppress(socket.gaierror):  # or be the only one that can resolve names
                self._addresses(host)
        connection = _dial(Host.of(proxy))
        return secure(connection, Host.of(proxy)) if proxy.scheme == "https" else connection

    def _addresses(self, host: Host) -> list[str]:
        """Resolve a name. An address of this machine counts only if it is listed itself."""
        addresses = self._resolved.get(host)
        if not addresses:
            answers = socket.getaddrinfo(host.name, host.port, type=socket.SOCK_STREAM)
            addresses = [str(socket_address[0]) for *_, socket_address in answers]
            self._resolved[host] = addresses
        usable = [address for address in addresses if not _is_here(address) or self._lists_local(host, address)]
        if not usable:
            entry = str(Host(addresses[0], host.port))
            raise Refused(entry, f"{host} is on this machine, and {entry} is not in the sandbox's allow_hosts")
        return usable

    def _lists_local(self, host: Host, address: str) -> bool:
        """Return whether `allow_hosts` permits an address of this machine that a host has resolved to."""
        for entry in self.allowed:
            if entry.name == "localhost" and not host.is_loopback:
                continue
            if entry.covers(Host(address, host.port)) or (entry.is_loopback and entry.covers(host)):
                return True
        return False


def secure(connection: socket.socket, host: Host) -> socket.socket:
    return ssl.create_default_context().wrap_socket(connection, server_hostname=host.name)


def credentials(proxy: SplitResult) -> list[str]:
    """Return the header that logs in to a proxy, if its URL has a user."""
    login = base64.b64encode(f"{unquote(proxy.username or '')}:{unquote(proxy.password or '')}".encode()).decode()
    return [f"Proxy-Authorization: Basic {login}"] if proxy.username else []


def read_head(connection: socket.socket) -> list[str]:
    """Read the lines of an HTTP head, and nothing after it."""
    head = bytearray()
    while not head.endswith(b"\r\n\r\n"):
        byte = connection.recv(1) if len(head) <= MAX_HEAD else b""
        if not byte:
            raise OSError("the HTTP head is incomplete or too long")
        head += byte
    return re.split(r"\r\n|\r|\n", head[:-4].decode("latin-1"))


def header_name(header: str) -> str:
    return header.partition(":")[0].strip().lower()


def encode_head(lines: Iterable[str]) -> bytes:
    return "\r\n".join([*lines, "", ""]).encode("latin-1")


def _dial(host: Host) -> socket.socket:
    return socket.create_connection((host.name, host.port), CONNECT_TIMEOUT_S)


def _is_here(address: str) -> bool:
    """Whether an address is this machine's, or link-local like a cloud's metadata service."""
    ip = ipaddress.ip_address(address.partition("%")[0])
    ip = getattr(ip, "ipv4_mapped", None) or ip
    if ip.is_loopback or ip.is_link_local or ip.is_unspecified:
        return True
    with (
        suppress(OSError),
        socket.socket(socket.AF_INET6 if ip.version == 6 else socket.AF_INET, socket.SOCK_DGRAM) as probe,
    ):
        probe.connect((str(ip), 9))  # only asks the routing table
        return bool(probe.getsockname()[0] == str(ip))
    return False
