"""Tell a conflict from a pull request that Gitea is still checking. Its API calls both "not mergeable"."""

import asyncio
import subprocess
import tempfile
import time
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

from postroom.forges.errors import Missing, Permanent, RateLimited, Temporary
from postroom.forges.http import Http
from postroom.forges.model import PullRequest

RECHECKS_S = (0.5, 1.5, 3.0)
LONGEST_CHECK_S = 900
"""After this, Gitea is believed even if each file merges: a file may also collide with a folder."""
MAX_FILES = 100
MAX_FILE_BYTES = 2**21
MERGE_TIMEOUT_S = 30


class _Commits(NamedTuple):
    head: str
    merge_base: str
    base: str


class _Doubt(NamedTuple):
    commits: _Commits
    since: float


class GiteaConflicts:
    def __init__(self, http: Http) -> None:
        self._http = http
        self._confirmed: dict[int, str] = {}
        """The head commit of each pull request with a conflict."""
        self._doubts: dict[int, _Doubt] = {}
        """The pull requests that are "not mergeable" although their files merge."""

    async def confirm(self, read: Callable[[], Awaitable[PullRequest]]) -> PullRequest:
        """Read a pull request. A new conflict counts if it persists and the files do not merge; else it is unknown."""
        pull = await read()
        number = pull.number
        for delay in RECHECKS_S:
            if pull.conflict and self._confirmed.get(number) != pull.head_sha and number not in self._doubts:
                await asyncio.sleep(delay)
                pull = await read()
        if not pull.conflict:
            self._confirmed.pop(number, None)
        elif self._confirmed.get(number) != pull.head_sha:
            if await self._is_doubtful(pull):
                return pull.model_copy(update={"conflict": None})
            self._confirmed[number] = pull.head_sha
        self._doubts.pop(number, None)
        return pull

    async def _is_doubtful(self, pull: PullRequest) -> bool:
        commits, doubt = await self._http.get(f"pulls/{pull.number}", _read_commits), self._doubts.get(pull.number)
        if doubt and doubt.commits == commits:
            return time.monotonic() - doubt.since < LONGEST_CHECK_S
        if not await self._may_merge(pull.number, commits):
            return False
        self._doubts[pull.number] = _Doubt(commits, time.monotonic())
        return True

    async def _may_merge(self, number: int, commits: _Commits) -> bool:
        """Return False if a changed file conflicts with the base, or can never be compared."""
        try:
            # After a push that merges the base, Gitea shows the old merge base until it has checked.
            if not await self._http.get("commits", bool, {"sha": commits.base, "not": commits.head, "limit": 1}):
                return True
            files = await self._http.pages(f"pulls/{number}/files", _read_paths, {"limit": 50})
            if len(files) > MAX_FILES:
                return False
            for paths in files:
                for path in paths:
                    if not await self._file_merges(path, commits):
                        return False
        except RateLimited:
            raise
        except Temporary:  # a busy server, which is also slow to check
            return True
        except Permanent:
            return False
        return True

    async def _file_merges(self, path: str, commits: _Commits) -> bool:
        old, theirs = await self._download(path, commits.merge_base), await self._download(path, commits.base)
        if old == theirs or (ours := await self._download(path, commits.head)) == theirs:
            return True
        if ours is None or old is None or theirs is None:
            return False
        return await asyncio.to_thread(_text_merges, ours=ours, old=old, theirs=theirs)

    async def _download(self, path: str, commit: str) -> bytes | None:
        try:
            return await self._http.download(f"raw/{commit}/{quote(path)}", limit=MAX_FILE_BYTES, with_token=True)
        except Missing:
            return None


def _read_commits(pull: Any) -> _Commits:
    return _Commits(head=pull["head"]["sha"], merge_base=pull["merge_base"], base=pull["base"]["sha"])


def _read_paths(file: Any) -> set[str]:
    return {file["filename"], file.get("previous_filename") or file["filename"]}


def _text_merges(**versions: bytes) -> bool:
    with tempfile.TemporaryDirectory() as folder:
        for name, content in versions.items():
            Path(folder, name).write_bytes(content)
        command = ["git", "merge-file", "ours", "old", "theirs"]
        try:
            return not subprocess.run(command, cwd=folder, capture_output=True, timeout=MERGE_TIMEOUT_S).returncode
        except (OSError, subprocess.TimeoutExpired):
            return False
