"""HTTP connections to a daemon."""

import asyncio
from collections.abc import AsyncGenerator
from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from pydantic_core import from_json

from postroom.client.backend import PerLoop
from postroom.core.address import Daemon
from postroom.errors import Unavailable, read_error

if TYPE_CHECKING:
    import httpx2

    from postroom.client.pool import Pool

CONNECT_TIMEOUT_S = 10
MAX_WAIT_S = 50
"""The longest long poll that the daemon accepts."""
RETRY_DELAYS_S = (0, 0.5, 1)


class Transport:
    """Sends requests with aiohttp, or with the httpx2 client once a program has taken it and may have configured it."""

    def __init__(self, daemon: Daemon, headers: dict[str, str], timeout_s: float) -> None:
        self.daemon = daemon
        self.headers = {"user-agent": "postroom/python"} | headers
        self.timeout_s = timeout_s
        self.socket = daemon.url.removeprefix("unix:") if daemon.url.startswith("unix:") else None
        self.base_url = "http://localhost" if self.socket else daemon.url.rstrip("/")
        self.httpx: httpx2.AsyncClient | None = None
        self.pools = PerLoop(self._open_pool)

    def _open_pool(self) -> "AsyncGenerator[Pool, None]":
        from postroom.client.pool import open_pool

        return open_pool(self.base_url, self.socket, CONNECT_TIMEOUT_S)

    def use_httpx(self) -> "httpx2.AsyncClient":
        """Return the httpx2 client, which carries all requests from now on."""
        import httpx2

        if self.httpx is None:
            self.httpx = httpx2.AsyncClient(
                base_url=self.base_url,
                transport=httpx2.AsyncHTTPTransport(
                    uds=self.socket, verify=self.base_url.startswith("https:"), retries=len(RETRY_DELAYS_S)
                ),
                headers=self.headers,
                timeout=httpx2.Timeout(CONNECT_TIMEOUT_S, read=self.timeout_s + MAX_WAIT_S),
            )
        return self.httpx

    def clone(self) -> "Transport":
        """Return a transport with the same identity and its own connections."""
        return Transport(self.daemon, dict(self.httpx.headers) if self.httpx else self.headers, self.timeout_s)

    async def close(self) -> None:
        """Close the connections."""
        await self.pools.close()
        if self.httpx:
            await self.httpx.aclose()

    async def request(
        self,
        method: str,
        path: str,
        body: bytes | None,
        *,
        agent: str | None,
        idempotent: bool,
        wait_s: float = 0,
        headers: dict[str, str] | None = None,
    ) -> Any:
        """Return the JSON response. After a broken connection, only an idempotent request is sent again."""
        headers = (headers or {}) | ({"postroom-agent": quote(agent)} if agent else {})
        delays = iter(RETRY_DELAYS_S)
        while True:
            try:
                if self.httpx:
                    return _read(*await self._request_httpx(method, path, body, headers))
                pool = await self.pools.get()
                return _read(*await pool.request(method, path, body, self.headers | headers, self.timeout_s, wait_s))
            except TimeoutError as error:
                raise _unavailable("the request timed out") from error
            except ConnectionError as error:
                delay = next(delays, None)
                if delay is None or not (idempotent or isinstance(error, ConnectionRefusedError)):
                    raise _unavailable(error) from error
            await asyncio.sleep(delay)

    async def _request_httpx(
        self, method: str, path: str, body: bytes | None, headers: dict[str, str]
    ) -> tuple[int, bytes]:
        import httpx2

        try:
            response = await self.use_httpx().request(method, path, content=body, headers=headers)
        except (httpx2.ReadError, httpx2.WriteError, httpx2.RemoteProtocolError) as error:
            raise ConnectionError(error) from error
        except httpx2.TransportError as error:
            raise _unavailable(error) from error
        return response.status_code, response.content


def _read(status: int, content: bytes) -> Any:
    try:
        response = from_json(content) if content else {}
        if status < 300:
            return response
        refusal = read_error(response["error"])
    except (LookupError, TypeError, ValueError) as error:  # a proxy has responses of its own
        raise _unavailable(f"status {status} with {content[:100]!r}") from error
    raise refusal


def _unavailable(why: object) -> Unavailable:
    return Unavailable(f"the daemon does not answer: {why}", hint="start it with `postroom serve`")
