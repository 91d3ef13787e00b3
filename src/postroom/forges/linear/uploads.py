"""The files that people upload to Linear. They have a host of their own, which takes the same key as the API."""

import re
from collections.abc import Sequence

from postroom.forges.attachments import UUID, Downloads
from postroom.forges.http import Http
from postroom.forges.linear import api
from postroom.forges.model import Attachment, Ref


class _Uploads(Downloads):
    _path = re.compile(rf"({UUID}(?:/{UUID}){{1,2}})")

    async def _addresses(self, ref: Ref, keys: list[str]) -> list[str]:
        return [f"{self._url}/{key}" for key in keys]


def _uploads_url(api_url: str) -> str:
    """With another address for the API, such as a proxy's, the files are expected below its `/uploads`."""
    return "https://uploads.linear.app" if api_url == api.URL else f"{api_url}/uploads"


def links_upload(api_http: api.Api, text: str) -> bool:
    return bool(_Uploads(api_http, _uploads_url(api_http.root)).find_links([text]))


async def download_images(api_url: str, token: str, ref: Ref, texts: Sequence[str], most: int) -> list[Attachment]:
    url = _uploads_url(api_url)
    http = Http(api_url=url, repository_path="", token=token, scopes=api.SCOPES, authorization=api.authorization(token))
    async with http.client:
        return await _Uploads(http, url).images(ref, texts, most)
