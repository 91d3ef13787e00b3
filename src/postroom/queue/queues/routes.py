"""HTTP for queues."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request

from postroom.agents.identity.routes import Caller
from postroom.core.fields import QueueName
from postroom.core.http.http import StrictRoute
from postroom.core.http.services import services_of
from postroom.queue.queues.model import Queue, QueueChanges
from postroom.queue.queues.service import Queues

router = APIRouter(prefix="/v1", route_class=StrictRoute, tags=["todos"])


async def _queues(request: Request) -> Queues:
    return services_of(request).find(Queues)


Service = Annotated[Queues, Depends(_queues)]


@router.get("/queues")
async def list_queues(queues: Service, caller: Caller) -> list[Queue]:
    """List the queues with their settings."""
    return queues.list_queues(caller)


@router.patch("/queues/{name:path}")
async def update_queue(name: QueueName, changes: QueueChanges, queues: Service, caller: Caller) -> Queue:
    """Pause a queue, or change its limits. For admins."""
    return await queues.update(caller, name, changes)


@router.delete("/queues/{name:path}", status_code=204)
async def remove_queue(name: QueueName, queues: Service, caller: Caller) -> None:
    """Remove a queue that has no unfinished todo or dead letter. For admins."""
    await queues.remove(caller, name)
