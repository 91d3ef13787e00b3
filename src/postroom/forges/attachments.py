"""Download the images and text files that people uploaded to a tracker, and upload our own.

Anybody may have written the text, so a link is never requested as written. It only names an attachment, whose address
each tracker builds itself.
"""

import asyncio
import re
from abc import ABC, abstractmethod
from collections.abc import Collection, Sequence
from urllib.parse import urlsplit

from postroom.core.files import decode
from postroom.forges.errors import ForgeError, Missing
from postroom.forges.http import Http
from postroom.forges.model import Attachment, Ref

MAX_BYTES = 5_000_000
DEADLINE_S = 19.0
UUID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_WORD = re.compile(r"""(?:(?i:src|href)=)?([^\s<>"'`()\[\]\ud800-\udfff]+)""")
_TYPES = {"png": rb"\x89PNG\r\n\x1a\n", "jpg": rb"\xff\xd8\xff", "gif": rb"GIF8[79]a", "webp": rb"(?s)RIFF....WEBP"}
_WEB_PAGE = re.compile(r"\s*<(!doctype html|html)", re.IGNORECASE)
_BINARY = re.compile(r"[\x00-\x06]|^%PDF-")


class Downloads(ABC):
    _path: re.Pattern[str]
    """Matches an attachment's path below the forge's address. The first group identifies the attachment."""

    def __init__(self, http: Http, url: str) -> None:
        self._http = http
        self._url = url

    def find_links(self, texts: Sequence[str]) -> dict[str, str]:
        """Return the links in some texts that name an attachment, each with that attachment's key."""
        words = dict.fromkeys(word.rstrip(".,;:!?*") for text in texts for word in _WORD.findall(text))
        return {link: key for link in words if (key := self._identify(link))}

    async def images(self, ref: Ref, texts: Sequence[str], most: int) -> list[Attachment]:
        keys = self.find_links(texts)
        distinct = list(dict.fromkeys(keys.values()))
        wanted = distinct[: max(most, 0)]
        results = dict.fromkeys(distinct, (b"", f"only the first {most} attachments are downloaded"))
        results |= dict.fromkeys(wanted, (b"", "the download took too long"))

        async def download(key: str, address: str) -> None:
            try:
                results[key] = _read(await self._download(address))
            except Exception as error:  # a redirect to an impossible address fails deep in the network stack
                results[key] = (b"", _problem(error))

        try:
            async with asyncio.timeout(DEADLINE_S):
                addresses = await self._addresses(ref, wanted) if wanted else []
                await asyncio.gather(*map(download, wanted, addresses))
        except TimeoutError:
            pass
        except ForgeError as error:
            results |= dict.fromkeys(wanted, (b"", _problem(error)))
        found = []
        numbers = {key: number for number, key in enumerate(distinct, 1)}
        for link, key in keys.items():
            content, problem = results[key]
            extension = _extension(content)
            name = f"image-{numbers[key]}{extension}" if extension else f"file-{numbers[key]}.txt"
            found.append(Attachment(url=link, name=name, content=content, problem=problem))
        return found

    def _identify(self, link: str) -> str:
        """Return the key of the attachment that a link names, or ""."""
        path = re.split("[?#]", link, maxsplit=1)[0]
        for prefix in (f"{self._url}/", f"{urlsplit(self._url).path}/", "/", "./", ""):
            if path.lower().startswith(prefix.lower()) and (found := self._path.fullmatch(path[len(prefix) :])):
                return found[1]
        return ""

    @abstractmethod
    async def _addresses(self, ref: Ref, keys: list[str]) -> list[str]:
        """Return where to download each attachment."""

    async def _download(self, address: str) -> bytes:
        return await self._http.download(address, limit=MAX_BYTES, with_token=True)


class Attachments(Downloads):
    """A forge also takes pictures for its pull requests."""

    @abstractmethod
    async def upload(self, number: int, name: str, png: bytes) -> str:
        """Return the link for the description of a pull request."""

    async def remove_others(self, number: int, links: Collection[str]) -> None:
        """Most forges show an upload only where a text links it."""


def read_link(value: str) -> str:
    """Return a link from a forge's response if it can stand in Markdown as it is."""
    if not re.fullmatch(r"(https?://|/)[\w.:/%~+\[\]-]+", value):
        raise ValueError
    return value


def _read(content: bytes) -> tuple[bytes, str]:
    """Return an image as it is and a text as UTF-8, or else why the download is of no use."""
    if _extension(content):
        return content, ""
    text = decode(content, errors="replace")  # a log may be in a legacy code page, or end within a character
    if not text:
        return b"", "it is empty"
    if _BINARY.search(text):
        return b"", "it is neither text nor a PNG, JPEG, GIF or WebP image"
    if _WEB_PAGE.match(text):
        return b"", "the download is a web page, perhaps for signing in"
    return text.encode(), ""


def _extension(content: bytes) -> str:
    return next((f".{name}" for name, start in _TYPES.items() if re.match(start, content)), "")


def _problem(error: Exception) -> str:
    if isinstance(error, Missing):
        return "it does not exist, or the token cannot see it"
    return str(error) if isinstance(error, ForgeError) else f"the download failed: {type(error).__name__}"
