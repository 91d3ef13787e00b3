"""The CI results of a repository: what is the same for all forges."""

import asyncio
import time
from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import contextmanager

from postroom.forges import logs
from postroom.forges.errors import BadResponse, Denied, ForgeError, Missing, RateLimited
from postroom.forges.http import Http
from postroom.forges.model import Check, CheckResults

SEARCHED_BYTES = 2**21
"""How much of a log's end is searched for the failure. Service containers can log a lot after it."""
LOG_WAIT_S = 15.0
"""How long after a job's end its log is awaited. It is stored in the background."""
STATUSES = "commit statuses"


class Ci(ABC):
    def __init__(self, http: Http) -> None:
        self._http = http

    @abstractmethod
    async def results(self, sha: str, pull: int | None) -> CheckResults: ...

    async def failure_report(self, check: Check, size: int) -> str:
        try:
            annotations = await self._annotations(check)
        except RateLimited:
            raise
        except ForgeError:
            annotations = []
        log, notice = await self._log(check)
        text = await asyncio.to_thread(self._failure, log.decode(errors="replace"))
        if len(log) == SEARCHED_BYTES:
            text = logs.EARLIER + text.partition("\n")[2]
        return logs.report(annotations, notice or text, size)

    async def _log(self, check: Check) -> tuple[bytes, str]:
        """Return the end of a log, or a notice. A firewall before the logs' host must not stall polling."""
        if check.job_id is None:
            return b"", ""
        try:
            return await self._await_log(check), ""
        except RateLimited:
            raise
        except ForgeError as error:
            is_owed = (check.ended_at and check.ran) or not isinstance(error, Missing | Denied | BadResponse)
            return b"", f"[the log could not be downloaded: {error}]" if is_owed else ""

    async def _await_log(self, check: Check) -> bytes:
        age_s = (self._http.date - check.ended_at).total_seconds() if check.ended_at and check.ran else LOG_WAIT_S
        deadline, pause_s = time.monotonic() + LOG_WAIT_S - max(age_s, 0), 0.1
        while True:
            try:
                return await self._http.tail(self._log_path(check), SEARCHED_BYTES)
            except ForgeError as error:
                if error.status != 404 or time.monotonic() >= deadline:
                    raise
            await asyncio.sleep(min(pause_s, deadline - time.monotonic()))
            pause_s *= 3

    async def _annotations(self, check: Check) -> list[str]:
        return []

    def _log_path(self, check: Check) -> str:
        return f"actions/jobs/{check.job_id}/logs"

    def _failure(self, log: str) -> str:
        """Return a log as plain text, up to its failure."""
        return logs.actions_failure(log)


@contextmanager
def noting_refusal(kind: str, refused: list[str]) -> Iterator[None]:
    """Go on without a kind of results that the token may not read."""
    try:
        yield
    except Denied:
        refused.append(kind)
