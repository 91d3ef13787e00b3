"""The verbs of queues."""

from datetime import timedelta

from postroom.library.backend import Verbs
from postroom.library.model import Queue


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
    ) -> Queue:
        """Change the given settings of a queue, creating it if necessary. For admins.

        Args:
            paused: A paused queue accepts todos but gives none out.
            max_running: How many todos may be claimed at once, across all workers; 0 for no limit.
            lease_s: The lease of claims that name none; 0 for the default.
            max_attempts: The default for new todos.
        """
        changes = {"paused": paused, "max_running": max_running, "lease_s": lease_s, "max_attempts": max_attempts}
        return Queue(await self._call("PATCH /v1/queues/{name}", name=name, **changes))

    async def remove_queue(self, name: str) -> None:
        """Remove a queue that has no unfinished todo or dead letter. For admins."""
        await self._call("DELETE /v1/queues/{name}", name=name)
