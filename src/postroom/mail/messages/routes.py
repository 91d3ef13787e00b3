"""The operations on mail. `service.py` decides what each one does."""

from typing import Annotated

from pydantic import Field

from postroom.core.auth.model import Caller
from postroom.core.fields import Id
from postroom.core.operations import Operations
from postroom.mail.messages import model
from postroom.mail.messages.model import History, Inbox, NewMessage, Progress, Receipt, Sent, Wait
from postroom.mail.messages.service import Messages

operation = Operations("messages")
Recipient = Annotated[Id | None, Field(description="Apply to this recipient only.")]


@operation("POST /v1/messages", status=201, keyed=True, is_new=lambda sent, _: not sent.deduplicated)
async def send(new: NewMessage, service: Messages, caller: Caller) -> Sent:
    """Send a message. A repeated id or idempotency key returns the original message with status 200."""
    return await service.send(caller, new)


@operation("GET /v1/messages")
async def history(wanted: model.MessageFilter, service: Messages, caller: Caller) -> History:
    """List messages with their deliveries, newest first."""
    return await service.history(caller, wanted)


@operation("GET /v1/messages/{id}", waits=True)
async def get(
    id: Id,
    service: Messages,
    caller: Caller,
    until: Progress | None = None,
    wait_s: Wait = 0,
    or_asked: Annotated[
        bool, Field(description="Stop waiting for an answer if the recipient waits for yours.")
    ] = False,
) -> Receipt:
    """Get a message, optionally long-polling until it is delivered, acknowledged or answered."""
    return await service.get(caller, id, until, wait_s, or_asked=or_asked)


@operation("POST /v1/messages/{id}/ack")
async def ack(id: Id, service: Messages, caller: Caller, agent: Recipient = None) -> Receipt:
    """Acknowledge a message as read."""
    return await service.ack(caller, id, agent)


@operation("POST /v1/messages/{id}/retry")
async def retry(id: Id, service: Messages, caller: Caller, agent: Recipient = None) -> Receipt:
    """Retry a failed message. Sender or admin only."""
    return await service.retry(caller, id, agent)


@operation("POST /v1/messages/{id}/cancel")
async def cancel(id: Id, service: Messages, caller: Caller, agent: Recipient = None) -> Receipt:
    """Cancel a queued, stalled or unacknowledged message. Sender or admin only."""
    return await service.cancel(caller, id, agent)


@operation("GET /v1/inbox", waits=True)
async def read_inbox(
    service: Messages,
    caller: Caller,
    agent: Id | None = None,
    since: Annotated[str | None, Field(description='Replay delivered messages after this id; "" for all.')] = None,
    limit: Annotated[int, Field(ge=1, le=200)] = 50,
    wait_s: Wait = 0,
    peek: Annotated[bool, Field(description="List queued messages without marking them delivered.")] = False,
) -> Inbox:
    """Fetch new messages and mark them delivered. `has_more` is true if `limit` left some out."""
    if peek:
        return await service.peek(caller, limit, wait_s, agent)
    return await service.read_inbox(caller, agent, since, limit, wait_s)


@operation("POST /v1/inbox/delivered", status=204)
async def confirm(shown: model.ShownMessages, service: Messages, caller: Caller) -> None:
    """Mark messages delivered that were read with `peek`."""
    await service.confirm(caller, shown.ids, shown.agent)
