"""The operations on queues."""

from postroom.core.auth.model import Caller
from postroom.core.fields import QueueName
from postroom.core.operations import Operations
from postroom.queue.queues.model import Queue, QueueChanges
from postroom.queue.queues.service import Queues

operation = Operations("todos")


@operation("GET /v1/queues")
async def list_queues(service: Queues, caller: Caller) -> list[Queue]:
    """List the queues with their settings."""
    return service.list_queues(caller)


@operation("PATCH /v1/queues/{name:path}")
async def update_queue(name: QueueName, changes: QueueChanges, service: Queues, caller: Caller) -> Queue:
    """Pause a queue, or change its limits. For admins."""
    return await service.update(caller, name, changes)


@operation("DELETE /v1/queues/{name:path}", status=204)
async def remove_queue(name: QueueName, service: Queues, caller: Caller) -> None:
    """Remove a queue that has no unfinished todo or dead letter. For admins."""
    await service.remove(caller, name)
