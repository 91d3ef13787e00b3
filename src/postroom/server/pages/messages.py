"""The page of messages: who writes to whom, and how far each message has come."""

from collections import defaultdict
from functools import partial
from typing import Annotated, NamedTuple

from fastapi import Query
from fastapi.responses import Response

from postroom.core.text import clean
from postroom.mail.identity.model import AgentView
from postroom.mail.messages.model import MAX_BODY, Delivery, NewMessage, Receipt
from postroom.server.pages.view import Form, Visit, duration, plural, read_text, router

MOST = 500
"""Messages per page, in a conversation and behind the list of conversations."""
NOTABLE_MS = 60_000
"""A message says how long it has waited if it was longer."""

Cursor = Annotated[int | None, Query(ge=0, lt=2**63)]


class Conversation(NamedTuple):
    """What the same people wrote to each other, or what was written to a channel."""

    people: tuple[str, ...]
    receipts: list[Receipt]
    """The newest first."""

    @property
    def state(self) -> str:
        """How far the last message has come, or that one has failed."""
        return "failed" if self.failed else next(map(_state_of, self.receipts[0].deliveries), "queued")

    @property
    def failed(self) -> int:
        """How many messages did not arrive everywhere."""
        return sum("failed" in map(_state_of, receipt.deliveries) for receipt in self.receipts)


@router.get("/messages")
async def show_messages(view: Visit, agent: str = "", cursor: Cursor = None, list_cursor: Cursor = None) -> Response:
    """Show a page of one conversation, and a page of the list of conversations.

    `agent` is a channel, two names separated by a comma, or one name, which selects that agent's latest conversation.
    """
    read = partial(view.services.messages.conversation, view.caller, limit=MOST)
    agents = await view.services.agents.list_agents(view.caller)
    by_name = {agent.name: agent for agent in agents}
    listed = await read(cursor=list_cursor)
    conversations = _group(listed.messages)
    people = tuple(filter(None, clean(agent).split(",")))
    if len(people) == 1 and (found := _group((await read(name=people[0])).messages)):
        people = min(found, key=lambda each: each.state != "failed").people  # links from problems lead to the failure
    elif not people and conversations:
        people = conversations[0].people
    page = await read(name=people[0], peer=people[-1], cursor=cursor) if people else listed
    unread = [receipt.message.id for receipt in page.messages if _is_unread(receipt, view.caller.name)]
    if people and await view.services.messages.mark_delivered(view.caller.name, unread):
        return await show_messages(view, ",".join(people), cursor, list_cursor)
    pair = f"{people[0]},{people[-1]}" if people else None
    return await view.show(
        "messages.html",
        "Messages",
        conversations=conversations,
        current=Conversation(tuple(sorted({*people})), page.messages),
        pair=pair,
        live_url=view.link(agent=pair),  # the latest conversation may be another one by then
        state_of=_state_of,
        cursors={"cursor": (cursor, page.next_cursor), "list_cursor": (list_cursor, listed.next_cursor)},
        agents=agents,
        me=view.caller.name,
        channels=sorted({channel for agent in agents for channel in agent.channels}),
        explain=lambda delivery, receipt: _explain(delivery, receipt, by_name.get(delivery.agent)),
    )


@router.post("/messages")
async def change_messages(view: Visit, form: Form) -> Response:
    """Send a message, or retry or cancel its delivery to one recipient."""
    for action, change in (("retry", view.services.messages.retry), ("cancel", view.services.messages.cancel)):
        if action in form:
            await change(view.caller, form[action], form.get("recipient"))
            return view.reload()
    kind, _, name = form["to"].partition(":")
    new = {kind: name, "body": read_text(form, MAX_BODY), "priority": form.get("priority", "normal")}
    new["id"] = f"msg_{view.submission_key}"
    await view.services.messages.send(view.caller, NewMessage.model_validate(new))
    return view.reload(agent=name if kind == "channel" else f"{name},{view.caller.name}")


def _is_unread(receipt: Receipt, name: str) -> bool:
    return any(delivery.agent == name and delivery.state == "pending" for delivery in receipt.deliveries)


def _group(receipts: list[Receipt]) -> list[Conversation]:
    """Return the conversations, the newest first."""
    found: defaultdict[tuple[str, ...], list[Receipt]] = defaultdict(list)
    for receipt in receipts:
        message = receipt.message
        people = {message.sender, *(delivery.agent for delivery in receipt.deliveries)}
        found[(message.channel,) if message.channel else tuple(sorted(people))].append(receipt)
    return [Conversation(*each) for each in found.items()]


def _state_of(delivery: Delivery) -> str:
    """A message that was withdrawn is stored as failed, but is no failure."""
    return "cancelled" if delivery.reason == "cancelled" else delivery.shown


def _explain(delivery: Delivery, receipt: Receipt, agent: AgentView | None) -> str:
    """Say why a message has not arrived, or why it took long."""
    match delivery.shown:
        case "failed" if delivery.reason == "cancelled":
            return (delivery.last_error or "") if delivery.in_doubt else ""
        case "failed" if delivery.reason == "unclaimed":
            return f"nobody has used the name {delivery.agent}"
        case "failed":
            return f"after {plural(delivery.attempts, 'attempt')}: {delivery.last_error or delivery.reason}"
        case "queued" if agent and agent.waiting_for and agent.waiting_for != delivery.last_error:
            return f"held back, since {agent.name} {agent.waiting_for}"
        case "queued" if delivery.attempts and delivery.last_error:
            return f"retrying after {plural(delivery.attempts, 'attempt')}: {delivery.last_error}"
        case "queued":
            is_here = agent and agent.state != "gone"
            return f"it waits until {delivery.agent} {'reads its messages' if is_here else 'is there'}"
    waited = (delivery.delivered_at or 0) - receipt.message.created_at
    return f"it was held back for {duration(waited)}" if waited > NOTABLE_MS else ""
