"""HTTP for mail. `service.py` decides what a request does."""

from typing import Annotated

from fastapi import APIRouter, Body, Depends, Query, Request, Response

from postroom.agents.identity.routes import Caller
from postroom.agents.messages import model
from postroom.agents.messages.model import History, Inbox, NewMessage, Progress, Receipt, Sent, Wait
from postroom.agents.messages.service import Messages
from postroom.core.fields import Id
from postroom.core.http.http import StrictRoute, while_connected
from postroom.core.http.services import services_of

router = APIRouter(prefix="/v1", route_class=StrictRoute, tags=["messages"])


async def _messages(request: Request) -> Messages:
    return services_of(request).find(Messages)


Service = Annotated[Messages, Depends(_messages)]
Recipient = Annotated[Id | None, Body(embed=True, description="Apply to this recipient only.")]


@router.post("/messages", status_code=201)
async def send(new: NewMessage, messages: Service, caller: Caller, response: Response) -> Sent:
    """Send a message. A repeated id or idempotency key returns the original message with status 200."""
    sent = await messages.send(caller, new)
    response.status_code = 200 if sent.deduplicated else 201
    return sent


@router.get("/messages")
async def history(wanted: Annotated[model.MessageFilter, Query()], messages: Service, caller: Caller) -> History:
    """List messages with their deliveries, newest first."""
    return await messages.history(caller, wanted)


@router.get("/messages/{id}")
async def get(
    id: Id, messages: Service, caller: Caller, request: Request, until: Progress | None = None, wait_s: Wait = 0
) -> Receipt:
    """Get a message, optionally long-polling until it is delivered, acknowledged or answered."""
    return await while_connected(request.receive, messages.get(caller, id, until, wait_s))


@router.post("/messages/{id}/ack")
async def ack(id: Id, messages: Service, caller: Caller, agent: Recipient = None) -> Receipt:
    """Acknowledge a message as read."""
    return await messages.ack(caller, id, agent)


@router.post("/messages/{id}/retry")
async def retry(id: Id, messages: Service, caller: Caller, agent: Recipient = None) -> Receipt:
    """Retry a failed message. Sender or admin only."""
    return await messages.retry(caller, id, agent)


@router.post("/messages/{id}/cancel")
async def cancel(id: Id, messages: Service, caller: Caller, agent: Recipient = None) -> Receipt:
    """Cancel a queued, stalled or unacknowledged message. Sender or admin only."""
    return await messages.cancel(caller, id, agent)


@router.get("/inbox")
async def read_inbox(
    messages: Service,
    caller: Caller,
    request: Request,
    agent: Id | None = None,
    since: Annotated[str | None, Query(description='Replay delivered messages after this id; "" for all.')] = None,
    limit: Annotated[int, Query(ge=1, le=200)] = 50,
    wait_s: Wait = 0,
    peek: Annotated[bool, Query(description="List queued messages without marking them delivered.")] = False,
) -> Inbox:
    """Fetch new messages and mark them delivered. `has_more` is true if `limit` left some out."""
    if peek:
        return await while_connected(request.receive, messages.peek(caller, limit, wait_s))
    return await while_connected(request.receive, messages.read_inbox(caller, agent, since, limit, wait_s))
