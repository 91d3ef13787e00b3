"""Find the forge behind a clone's remote, and the user's token for it. Any request may raise a ForgeError."""

import asyncio
from collections.abc import Mapping, Sequence
from typing import Any

from postroom.forges import credentials
from postroom.forges.connect import FORGES, connect, locate, parse_remote
from postroom.forges.errors import ForgeError
from postroom.forges.model import Location
from postroom.forges.public import PublicPull, read_pull

Sources = Sequence[Mapping[str, Any]]
"""The tables `[[source]]` of the settings file."""


def find_location(remote_url: str, sources: Sources) -> Location:
    """`init` may have been told the forge of a remote that does not reveal it, such as an SSH alias."""
    origin, path = parse_remote(remote_url)
    is_ssh = not remote_url.startswith(("http://", "https://"))
    known = [source for source in sources if source.get("provider") in FORGES and _has_repository(source, path)]
    if is_ssh and len(known) == 1 and origin not in ("https://github.com", "https://gitlab.com"):
        return asyncio.run(locate(remote_url, kind=known[0]["provider"], url=_url_of(known[0])))
    return asyncio.run(locate(remote_url))


def find_token(location: Location, sources: Sources) -> str:
    """Return "" if this machine has none."""
    on_forge = [source for source in sources if source.get("token") and _url_of(source) == location.url]
    on_forge.sort(key=lambda source: not _has_repository(source, location.repository))
    credential = credentials.find(location, [source["token"] for source in on_forge])
    return credential.token if credential else ""


def list_sources_of(location: Location, sources: Sources) -> Sources:
    return [
        source for source in sources if _url_of(source) == location.url and _has_repository(source, location.repository)
    ]


def read_target(remote_url: str, number: int, sources: Sources) -> PublicPull:
    """Return a pull request's target and description. Only a repository that is not public needs the user's token."""
    location = find_location(remote_url, sources)
    try:
        return asyncio.run(read_pull(location, number))
    except ForgeError:
        token = find_token(location, sources)
        if not token:
            raise

    async def read_with_token() -> PublicPull:
        async with connect(location, token) as forge:
            pull = await forge.pull_request(number)
        return PublicPull(pull.base, "\n\n".join(filter(None, [pull.title, pull.body])))

    return asyncio.run(read_with_token())


def _url_of(source: Mapping[str, Any]) -> str:
    return str(source.get("url") or f"https://{source.get('provider')}.com").rstrip("/")


def _has_repository(source: Mapping[str, Any], path: str) -> bool:
    return path.lower() in map(str.lower, source.get("repositories", ()))
