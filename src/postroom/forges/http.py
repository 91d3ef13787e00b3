"""The HTTP layer of all forges: deadlines, bounded bodies, conditional requests, paging and redirects.

Only a refusal in a burst is retried here, because callers keep their backoff in the database.
"""

import asyncio
import re
import time
import zlib
from collections import OrderedDict, deque
from collections.abc import Awaitable, Callable, Mapping
from contextvars import ContextVar
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import cache, partial
from typing import Any, TypeVar

import httpx2

from postroom.forges.errors import BadResponse, BadToken, Missing, Moved, Rejected, Temporary
from postroom.forges.model import Quota
from postroom.forges.responses import CHECK_URL, UPDATE_LOCATION, Response

T = TypeVar("T")
Query = Mapping[str, str | int]

TIMEOUT_S = 30.0
KEEP_ALIVE_S = 15
"""Longer than the interval that `init` sets, so that a poll needs no new connection."""
RESERVE, MAX_PAUSE_S = 10, 61
"""With so few requests left of a limit that ends so soon, the next one waits. A refusal would waste those before it,
and git needs some of gitlab.com's 100 a minute too."""
BURST = 50
"""After so many requests in a minute, a short refusal is waited out too, since not every limit shows in the headers.
Otherwise a step that needs more than the limit would start again for ever."""
MAX_BODY_BYTES = 16 * 2**20
MAX_CACHE_BYTES = 4 * 2**20
MAX_CACHE_ENTRIES = 500
MAX_PAGES = 1000
MAX_REDIRECTS = 5
_REDIRECTS = (301, 302, 303, 307, 308)
_ssl_context = cache(httpx2.create_ssl_context)


@dataclass
class Usage:
    """Counts of responses, and the quota that the forge last reported."""

    requests: int = 0
    quota: Quota | None = None


def create_client() -> httpx2.AsyncClient:
    limits = httpx2.Limits(max_connections=100, max_keepalive_connections=20, keepalive_expiry=KEEP_ALIVE_S)
    return httpx2.AsyncClient(verify=_ssl_context(), timeout=None, limits=limits, headers={"user-agent": "postroom"})


Tap = Callable[[httpx2.Request, Callable[[], Awaitable[Response]]], Awaitable[Response]]
tap: ContextVar[Tap | None] = ContextVar("tap", default=None)
"""Gets each request, and the function that sends it. A rehearsal records them, and a command names a slow one."""


async def exchange(
    client: httpx2.AsyncClient, request: httpx2.Request, *, name: str, tail: int = 0, limit: int = 0
) -> Response:
    """Send one request within the deadline.

    With `tail`, keep only that many final bytes of a successful response. With `limit`, refuse a larger one.
    """
    send = partial(_exchange, client, request, name=name, tail=tail, limit=limit)
    return await (around(request, send) if (around := tap.get()) else send())


async def _exchange(
    client: httpx2.AsyncClient, request: httpx2.Request, *, name: str, tail: int, limit: int
) -> Response:
    body = bytearray()
    try:
        async with asyncio.timeout(TIMEOUT_S):
            response = await client.send(request, stream=True)
            try:
                declared = response.headers.get("content-length", "")
                if limit and declared.isdecimal() and int(declared) > limit:
                    raise _too_large(limit)
                async for chunk in response.aiter_raw() if limit else response.aiter_bytes():
                    body += chunk
                    if limit and len(body) > limit:
                        raise _too_large(limit)
                    if tail and response.is_success:
                        del body[:-tail]
                    if len(body) > MAX_BODY_BYTES:
                        raise BadResponse(f"{name} returned more than {MAX_BODY_BYTES:,} bytes", hint=CHECK_URL)
            finally:
                await response.aclose()
    except TimeoutError:
        raise Temporary(f"{name} did not finish within {TIMEOUT_S:g} s") from None
    except httpx2.ConnectError as error:
        raise Temporary(f"{name} could not connect: {error}", hint=CHECK_URL) from None
    except (httpx2.HTTPError, httpx2.InvalidURL, OSError) as error:  # the text of these may quote headers
        raise Temporary(f"{name} failed: {type(error).__name__}") from None
    return Response(
        request=name,
        status=response.status_code,
        headers=response.headers,
        body=bytes(body),
        next_page=response.links.get("next", {}).get("url"),
    )


def _too_large(limit: int) -> Rejected:
    return Rejected(f"it is larger than {limit / 1e6:g} MB")


class Http:
    """Requests with one token. A path is below the repository, below the API if it starts with a slash, or a URL."""

    def __init__(self, *, api_url: str, repository_path: str, token: str, scopes: str, authorization: str = "") -> None:
        """`authorization` is the header's value, for an API that takes no bearer token."""
        if not re.fullmatch("[!-~]+", token):
            raise BadToken("the token is empty or contains spaces or non-ASCII characters", hint="Copy it again.")
        self.usage = Usage()
        self.date = datetime.now(UTC)
        """The forge's clock at its latest successful response."""
        self.api_url = api_url
        self._origin = _origin(httpx2.URL(api_url))
        self._repository_path = repository_path
        self._places = {self._url("", None).path}
        """The paths of this repository in the API. A renamed one has several."""
        self._token = token
        self._authorization = authorization or f"Bearer {token}"
        self._scopes = scopes
        self._resume_at = 0.0
        self._sent_at: deque[float] = deque(maxlen=BURST)
        self._cache: OrderedDict[httpx2.URL, Response] = OrderedDict()
        """Responses with compressed bodies: a list of workflow runs repeats the whole repository for each run."""
        self.client = create_client()

    async def get(self, path: str, parse: Callable[[Any], T], query: Query | None = None, *, accept: str = "") -> T:
        """`accept` asks for another media type, which is never cached."""
        response = await self._follow("GET", self._url(path, query), path=path, accept=accept)
        with response.parsing():
            return parse(response.json())

    async def write(
        self, method: str, path: str, parse: Callable[[Any], T], body: Mapping[str, Any], query: Query | None = None
    ) -> T:
        """Send fields without the token, which quoted output may contain."""
        fields = {
            name: value.replace(self._token, "[redacted]") if isinstance(value, str) else value
            for name, value in body.items()
        }
        response = await self.request(method, path, query=query, body=fields)
        with response.parsing():
            return parse(response.json())

    async def pages(
        self,
        path: str,
        parse: Callable[[Any], T | None],
        query: Query | None = None,
        *,
        field: str = "",
        accept: str = "",
        until: Callable[[T], bool] = lambda _: False,
    ) -> list[T]:
        """Read all pages of a list, or stop before the first item that meets `until`. Skip items parsed as None."""
        url = self._url(path, query)
        found: list[T] = []
        visited = set()
        while True:
            visited.add(url)
            response = await self._follow("GET", url, path=path, accept=accept)
            with response.parsing():
                items = response.json()[field] if field else response.json()
                if not isinstance(items, list | None):  # Gitea sends null for an empty list
                    raise TypeError
                for item in map(parse, items or ()):
                    if item is not None:
                        if until(item):
                            return found
                        found.append(item)
            if not response.next_page:
                return found
            # Only the link's query is used: behind a proxy, forges often name a host other than the configured one.
            url = url.copy_with(query=_join(url, response.next_page, response).query)
            if url in visited or len(visited) >= MAX_PAGES:
                raise BadResponse(f"{response.request} has circular or more than {MAX_PAGES:,} pages", hint=CHECK_URL)

    async def request(
        self, method: str, path: str, *, query: Query | None = None, body: Mapping[str, Any] | None = None
    ) -> Response:
        """Return a successful response, or raise a ForgeError."""
        return await self._follow(method, self._url(path, query), path=path, body=body)

    async def upload(self, path: str, parse: Callable[[Any], T], query: Query | None = None, **content: Any) -> T:
        """Post a file with the token, and follow no redirect. `content` is `files`, or `content` and `headers`."""
        request = self.client.build_request("POST", self._url(path, query), **content)
        request.headers["authorization"] = self._authorization
        response = await exchange(self.client, request, name="the upload")
        self.usage.requests += 1
        if not 200 <= response.status < 300:
            raise response.error(token=self._token, scopes=self._scopes)
        with response.parsing():
            return parse(response.json())

    async def tail(self, path: str, size: int) -> bytes:
        """Download the end of a file. A redirect to a storage host is followed without the token."""
        return (await self._follow("GET", self._url(path, None), path=path, tail=size)).body

    async def download(self, path: str, *, limit: int, with_token: bool) -> bytes:
        """Download a file of at most `limit` bytes. Only the first host may redirect, and a redirect gets no token."""
        try:
            url = first = self._url(path, None)
        except httpx2.InvalidURL:
            raise Missing("the file's address is invalid") from None
        for hop in range(MAX_REDIRECTS):
            request = self.client.build_request("GET", url, headers={"accept-encoding": "identity"})
            request.headers.pop("cookie", None)
            if with_token and not hop and _origin(url) == self._origin:
                request.headers["authorization"] = self._authorization
            response = await exchange(self.client, request, name="the download", limit=limit)
            self.usage.requests += 1
            if response.status == 200:
                return response.body
            if response.status in (404, 410):  # a web page, without the message of an API error
                raise Missing("the file does not exist", status=response.status)
            if response.status not in _REDIRECTS:
                raise response.error(token=self._token, scopes=self._scopes)
            source, url = url, _join(url, response.headers.get("location", ""), response)
            if _origin(source) != _origin(first) or url.scheme not in ("https", first.scheme):
                break
        raise BadResponse("the download was redirected too often, or to an address that is not allowed")

    def _url(self, path: str, query: Query | None) -> httpx2.URL:
        if path.startswith(("http://", "https://")):
            return httpx2.URL(path, params=query) if query else httpx2.URL(path)
        absolute = path if path.startswith("/") else f"{self._repository_path}/{path}".rstrip("/")
        return httpx2.URL(self.api_url + absolute, params=query)

    async def _follow(
        self,
        method: str,
        url: httpx2.URL,
        *,
        path: str,
        body: Mapping[str, Any] | None = None,
        tail: int = 0,
        accept: str = "",
    ) -> Response:
        name = f"{method} {url.copy_with(query=None, userinfo=b'')}"
        suffix = httpx2.URL("/" + path.lstrip("/")).path.rstrip("/")
        for _ in range(MAX_REDIRECTS):
            response = await self._send(method, url, name=name, body=body, tail=tail, accept=accept)
            if 200 <= response.status < 300:
                self.date = response.date
                return response
            if response.status not in _REDIRECTS:
                raise response.error(token=self._token, scopes=self._scopes)
            target = _join(url, response.headers.get("location", ""), response)
            renamed = _origin(target) == self._origin and target.path.endswith(suffix)
            if renamed and path.startswith("issues/"):
                renamed = await self._is_renamed_to(target.path.removesuffix(suffix))
            shown = str(target.copy_with(query=None, fragment=None, userinfo=b"")).replace(self._token, "[token]")
            if tail and target.scheme in ("https", url.scheme):
                url = target
            elif renamed and (method == "GET" or response.status not in (302, 303)):
                url = target.copy_with(query=url.query or None)
            elif response.status in (302, 303):  # typically a login or maintenance page
                raise BadResponse(f"{name} was redirected to {shown[:300]}", hint=CHECK_URL, status=response.status)
            else:
                raise Moved(f"{name} has moved to {shown[:300]}", hint=UPDATE_LOCATION, status=response.status)
        raise BadResponse(f"{name} was redirected {MAX_REDIRECTS} times", hint=CHECK_URL)

    async def _is_renamed_to(self, place: str) -> bool:
        """A transferred issue redirects too, and may keep its number. Then its old repository does not."""
        if place not in self._places:
            url = self._url("", None)
            response = await self._send("GET", url, name=f"GET {url}", body=None, tail=0, accept="")
            if response.status in _REDIRECTS:
                self._places.add(_join(url, response.headers.get("location", ""), response).path.rstrip("/"))
            elif response.status != 200:
                raise response.error(token=self._token, scopes=self._scopes)
        return place in self._places

    async def _send(
        self, method: str, url: httpx2.URL, *, name: str, body: Mapping[str, Any] | None, tail: int, accept: str
    ) -> Response:
        headers = {"authorization": self._authorization} if _origin(url) == self._origin else {}
        if accept:
            headers["accept"] = accept
        cacheable = method == "GET" and not tail and not accept
        if cached := self._cache.get(url) if cacheable else None:
            headers["if-none-match"] = cached.headers["etag"]
        request = self.client.build_request(method, url, headers=headers, json=body)
        response = await self._within_limit(request, name=name, tail=tail)
        is_burst = len(self._sent_at) == BURST and self._sent_at[0] > time.monotonic() - MAX_PAUSE_S
        if response.status == 429 and is_burst and 0 < response.wait_s <= MAX_PAUSE_S:
            self._resume_at = time.monotonic() + response.wait_s + 1
            response = await self._within_limit(request, name=name, tail=tail)
        if cached and response.status == 304:
            merged = cached.headers.copy()
            merged.pop("date", None)
            merged.update(response.headers)
            self._remember(url, replace(cached, headers=merged))
            response = replace(cached, headers=merged, body=zlib.decompress(cached.body))
        elif cacheable and response.status == 200 and _can_revalidate(url, response):
            self._remember(url, replace(response, body=zlib.compress(response.body, 1)))
        return response

    async def _within_limit(self, request: httpx2.Request, *, name: str, tail: int) -> Response:
        """Send a request once the pause is over, and begin one if a short limit is nearly used up."""
        if (wait_s := self._resume_at - time.monotonic()) > 0:
            await asyncio.sleep(wait_s)
        response = await exchange(self.client, request, name=name, tail=tail)
        self.usage.requests += 1
        self._sent_at.append(time.monotonic())
        if quota := response.quota:
            self.usage.quota, wait_s = quota, (quota.resets_at - response.date).total_seconds()
            if 0 < quota.remaining <= RESERVE and wait_s <= MAX_PAUSE_S:
                self._resume_at = time.monotonic() + wait_s + 1
        return response

    def _remember(self, url: httpx2.URL, response: Response) -> None:
        self._cache[url] = response
        self._cache.move_to_end(url)
        size = sum(len(each.body) for each in self._cache.values())
        while size > MAX_CACHE_BYTES or len(self._cache) > MAX_CACHE_ENTRIES:
            size -= len(self._cache.popitem(last=False)[1].body)


def _can_revalidate(url: httpx2.URL, response: Response) -> bool:
    """An ETag covers only the body, so a full last page would still be "not modified" once another page follows."""
    if not re.fullmatch("[ -~]+", response.headers.get("etag", "")):
        return False
    if response.next_page or "per_page" not in url.params or url.params.get("direction") == "desc":
        return True
    items = response.json()
    return not isinstance(items, list) or str(len(items)) != url.params["per_page"]


def _origin(url: httpx2.URL) -> tuple[str, str, int | None]:
    return url.scheme, url.host, url.port


def _join(url: httpx2.URL, link: str, response: Response) -> httpx2.URL:
    try:
        return url.join(link)
    except (httpx2.InvalidURL, ValueError):
        raise BadResponse(f"{response.request} returned an invalid link", hint=CHECK_URL) from None
