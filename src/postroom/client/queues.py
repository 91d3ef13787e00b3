"""The verbs of queues."""

from datetime import timedelta

from postroom.client.backend import Verbs
from postroom.client.model import Queue, Seconds


class QueueVerbs(Verbs):
    """Manage queues."""

    async def list_queues(self) -> list[Queue]:
        """Return the queues with their settings."""
        return list(map(Queue, await self._call("GET /v1/queues")))

    async def update_queue(
        self,
        name: str,
        *,
        paused: bool | None = None,
        max_running: int | None = None,
        lease_s: int | timedelta | None = None,
        max_attempts: int | None = None,
        backoff_s: Seconds | None = None,
        backoff_cap_s: Seconds | None = None,
        keep_done_s: int | timedelta | None = None,
        keep_dead_s: int | timedelta | None = None,
    ) -> Queue:
        """Change the given settings of a queue, creating it if necessary. For admins.

        Args:
            paused: A paused queue accepts todos but gives none out.
            max_running: How many todos may be claimed at once, across all workers; 0 for no limit.
            lease_s: The lease duration for claims that do not give one; 0 for the default.
            max_attempts: The default for new todos.
            backoff_s: The delay before the first retry, which doubles with each attempt.
            backoff_cap_s: The longest delay before a retry.
            keep_done_s: How long done todos are kept.
            keep_dead_s: How long dead letters are kept.
        """
        changes = {
            "paused": paused,
            "max_running": max_running,
            "lease_s": lease_s,
            "max_attempts": max_attempts,
            "backoff_s": backoff_s,
            "backoff_cap_s": backoff_cap_s,
            "keep_done_s": keep_done_s,
            "keep_dead_s": keep_dead_s,
        }
        return Queue(await self._call("PATCH /v1/queues/{name}", name=name, **changes))

    async def remove_queue(self, name: str) -> None:
        """Remove a queue that has no unfinished todo or dead letter. For admins."""
        await self._call("DELETE /v1/queues/{name}", name=name)
