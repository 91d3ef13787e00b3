"""One event loop's aiohttp connections. Imported at the first request, since aiohttp is slow to load."""

import asyncio
import io
import ssl
from collections import defaultdict
from collections.abc import AsyncGenerator

import aiohttp

KEEPALIVE_S = 4
"""The daemon closes an idle connection after 5 seconds."""
MAX_CONNECTIONS = 100
STREAM_BYTES = 2**20
"""aiohttp warns about a larger body that is not streamed."""

_sessions: set[aiohttp.ClientSession] = set()
"""Keeps a forgotten client's session from being garbage collected, with a warning, before it is closed."""


class Pool:
    """Reading and claiming long polls each have their own connections, so they never hold up what they wait for."""

    def __init__(self, session: aiohttp.ClientSession, base_url: str) -> None:
        self.session = session
        self.base_url = base_url
        self.lanes: defaultdict[str, asyncio.Semaphore] = defaultdict(lambda: asyncio.Semaphore(MAX_CONNECTIONS))

    async def request(
        self, method: str, path: str, body: bytes | None, headers: dict[str, str], timeout_s: float, wait_s: float
    ) -> tuple[int, bytes]:
        """Return status and body. Raise ConnectionRefusedError if nothing was sent, else ConnectionError."""
        url = f"{self.base_url}/{path.lstrip('/')}"
        data = io.BytesIO(body) if body and len(body) > STREAM_BYTES else body
        try:
            async with (
                self.lanes[method if wait_s else ""],
                asyncio.timeout(timeout_s + wait_s),
                self.session.request(method, url, data=data, headers=headers, allow_redirects=False) as response,
            ):
                return response.status, await response.read()
        except TimeoutError:
            raise
        except aiohttp.ClientConnectorError as error:
            raise ConnectionRefusedError(error) from error
        except aiohttp.ClientError as error:
            raise ConnectionError(error) from error


async def open_pool(base_url: str, socket: str | None, connect_timeout_s: float) -> AsyncGenerator[Pool, None]:
    """Yield a pool, and close it afterwards."""
    connector = (
        aiohttp.UnixConnector(socket, limit=0, keepalive_timeout=KEEPALIVE_S)
        if socket
        else aiohttp.TCPConnector(limit=0, keepalive_timeout=KEEPALIVE_S, ssl=_trust(base_url))
    )
    session = aiohttp.ClientSession(
        connector=connector,
        cookie_jar=aiohttp.DummyCookieJar(),
        timeout=aiohttp.ClientTimeout(connect=connect_timeout_s),
    )
    _sessions.add(session)
    try:
        yield Pool(session, base_url)
    finally:
        await session.close()
        _sessions.discard(session)


def _trust(url: str) -> ssl.SSLContext | bool:
    """Trust the same certificates as `Client.http`."""
    if not url.startswith("https:"):
        return True
    import httpx2

    return httpx2.create_ssl_context()
