"""Jira's attachments. A text names one by its id in Atlassian's media service, which the API does not list."""

import re
from collections.abc import Callable
from datetime import datetime
from typing import Any

from postroom.forges.attachments import UUID, Downloads
from postroom.forges.errors import Missing
from postroom.forges.jira.http import JiraHttp
from postroom.forges.jira.records import read_account
from postroom.forges.model import AttachedFile, Ref

MAX_LINKS = 30
"""For how many of an issue's files the link is looked up, which takes a request each."""


class JiraAttachments(Downloads):
    _path = re.compile(f"attachment:({UUID})")
    _http: JiraHttp

    def __init__(self, http: JiraHttp, issue_path: Callable[[Ref], str]) -> None:
        super().__init__(http, "")
        self._issue_path = issue_path

    async def list_files(self, ref: Ref) -> list[AttachedFile]:
        """Return all files of an issue, newest first."""
        files = await self._files(ref)
        for path in list(files)[:MAX_LINKS]:
            if key := await self._media_id(path):
                files[path] = files[path].model_copy(update={"link": f"attachment:{key}"})
        return list(files.values())

    async def _addresses(self, ref: Ref, keys: list[str]) -> list[str]:
        paths: dict[str, str] = {}
        for path in await self._files(ref):
            if paths.keys() >= set(keys):
                break
            paths[await self._media_id(path)] = path
        return [paths.get(key, "") for key in keys]

    async def _files(self, ref: Ref) -> dict[str, AttachedFile]:
        """Return an issue's files without their links, newest first, by the path of their download."""

        def read(raw: Any) -> dict[str, AttachedFile]:
            entries = raw.get("fields", {}).get("attachment") or ()
            return {
                f"/attachment/content/{int(entry['id'])}": AttachedFile(
                    ref=ref,
                    name=entry["filename"],
                    author=read_account(entry.get("author")),
                    created_at=datetime.fromisoformat(entry["created"]),
                    link="",
                )
                for entry in sorted(entries, key=lambda entry: int(entry["id"]), reverse=True)
            }

        return await self._http.get(self._issue_path(ref), read, {"fields": "attachment"})

    async def _media_id(self, path: str) -> str:
        """Return the id in a download's redirect, or "". A file's name would be ambiguous, and can be guessed."""
        location = await self._http.location(path)
        match = re.search(f"/file/({UUID})/", location.partition("?")[0])
        return match[1] if match else ""

    async def _download(self, address: str) -> bytes:
        if not address:
            raise Missing("the issue has no such attachment")
        return await super()._download(address)
