"""GitHub's attachments. The API has no download; a private image has a signed link in the rendered text."""

import html
import re
from typing import Any
from urllib.parse import urlsplit

from postroom.forges.attachments import MAX_BYTES, UUID, Attachments, read_link
from postroom.forges.model import Ref

_RENDERED = "application/vnd.github.full+json"
_PUBLIC = re.compile(rf"https://user-images\.githubusercontent\.com/\d+/\d+-{UUID}\.\w+", re.ASCII)
"""Where github.com kept images until 2023."""
_SIGNED = re.compile(rf'"(https?://([\w.:-]+)/(?:[\w-]+/)+(?:\d+-)?({UUID})(?:\.\w+)?\?(?:jwt|token)=[^"\s]+)"')


def is_hosted(url: str) -> bool:
    """Whether GitHub itself runs a server. Its API and its uploads then have hosts of their own."""
    return url == "https://github.com" or url.endswith(".ghe.com")


class GitHubAttachments(Attachments):
    _path = re.compile(
        rf"((?:user-attachments/assets|[\w-]+/(?!\.+/)[\w.-]+/assets/\d+|storage/user/\d+/files)/{UUID}"
        r"|user-attachments/files/\d+/\w[\w.-]*)",
        re.ASCII,
    )

    async def upload(self, number: int, name: str, png: bytes) -> str:
        """The route of `gh --attach`. It is not documented, and takes only the token of a user who may push."""
        root = self._url.replace("://", "://uploads.") if is_hosted(self._url) else f"{self._url}/api/uploads"
        repository = await self._http.get("", lambda raw: int(raw["id"]))
        return await self._http.upload(
            f"{root}/user-attachments/assets",
            lambda raw: read_link(raw["url"]),
            {"name": name, "content_type": "image/png", "repository_id": repository},
            content=png,
            headers={"content-type": "application/octet-stream", "accept": "application/vnd.github+json"},
        )

    def _identify(self, link: str) -> str:
        if self._url == "https://github.com" and _PUBLIC.fullmatch(link):
            return link
        path = super()._identify(link)
        return path and f"{self._url}/{path}"

    async def _addresses(self, ref: Ref, keys: list[str]) -> list[str]:
        issue, pull = f"issues/{ref.number}", f"pulls/{ref.number}"
        wanted = {key[-36:] for key in keys if re.fullmatch(UUID, key[-36:])}
        signed = await self._http.get(issue, self._signed_links, accept=_RENDERED) if wanted else {}
        for path in (f"{issue}/comments", *((f"{pull}/reviews", f"{pull}/comments") if ref.pull else ())):
            if wanted - signed.keys():
                for links in await self._http.pages(path, self._signed_links, {"per_page": 100}, accept=_RENDERED):
                    signed = links | signed
        return [signed.get(key[-36:], key) for key in keys]

    def _signed_links(self, raw: Any) -> dict[str, str]:
        """Map ids of attachments to links. The text's author can add links too, so only GitHub's hosts count."""
        own = urlsplit(self._url)
        hosts = ["private-user-images.githubusercontent.com"] if self._url == "https://github.com" else [own.netloc]
        return {
            uuid: html.unescape(link)
            for link, host, uuid in _SIGNED.findall(raw.get("body_html") or "")
            if link.startswith(f"{own.scheme}:") and (host in hosts or host == f"media.{own.netloc}")
        }

    async def _download(self, address: str) -> bytes:
        return await self._http.download(address, limit=MAX_BYTES, with_token=False)
