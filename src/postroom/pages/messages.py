"""The page of messages: who writes to whom, and how far each message has come."""

from collections import defaultdict
from typing import NamedTuple

from fastapi.responses import Response

from postroom.agents.model import AgentView
from postroom.messages.model import Delivery, MessageFilter, NewMessage, Receipt
from postroom.pages.view import Form, Visit, duration, plural, router

MOST = 500
"""How many of the newest messages the conversations have together."""
NOTABLE_MS = 60_000
"""A message says how long it has waited if it was longer."""


class Conversation(NamedTuple):
    """What the same people wrote to each other, or what was written to a channel."""

    people: tuple[str, ...]
    receipts: list[Receipt]
    """The newest first."""

    @property
    def state(self) -> str:
        """How far the last message has come, or that one has failed."""
        return "failed" if self.failed else next((each.shown for each in self.receipts[0].deliveries), "queued")

    @property
    def failed(self) -> int:
        """How many messages did not arrive everywhere."""
        return sum(any(each.shown == "failed" for each in receipt.deliveries) for receipt in self.receipts)


@router.get("/messages")
async def show_messages(view: Visit, agent: str = "") -> Response:
    """Show the newest conversation of an agent, or of several with commas between them, and a list of all."""
    history = await view.services.messages.history(view.caller, MessageFilter(limit=MOST))
    agents = await view.services.agents.list_agents(view.caller)
    by_name = {agent.name: agent for agent in agents}
    conversations = _group(history.messages)
    if await view.services.agents.store.get(agent):  # its messages may be older than those of all others
        history = await view.services.messages.history(view.caller, MessageFilter(agent=agent, limit=MOST))
    wanted = tuple(filter(None, agent.split(",")))
    found = [each for each in _group(history.messages) if {*wanted} <= {*each.people}]
    found.sort(key=lambda each: bool(wanted) and each.state != "failed")  # who follows a problem wants to see it
    return await view.show(
        "messages.html",
        "Messages",
        conversations=conversations,
        current=found[0] if found else Conversation(wanted, []),
        agents=agents,
        me=view.caller.name,
        channels=sorted({channel for agent in agents for channel in agent.channels}),
        explain=lambda delivery, receipt: _explain(delivery, receipt, by_name.get(delivery.agent)),
    )


@router.post("/messages")
async def change_messages(view: Visit, form: Form) -> Response:
    """Send a message, or one that has failed again."""
    if "retry" in form:
        await view.services.messages.retry(view.caller, form["retry"])
        return view.reload()
    kind, _, name = form["to"].partition(":")
    new = {kind: name, "body": form["text"], "priority": form.get("priority", "normal")}
    await view.services.messages.send(view.caller, NewMessage.model_validate(new))
    return view.reload(agent=name if kind == "channel" else f"{name},{view.caller.name}")


def _group(receipts: list[Receipt]) -> list[Conversation]:
    """Return the conversations, the newest first. Notices, which say that a queue has work, belong to none."""
    found: defaultdict[tuple[str, ...], list[Receipt]] = defaultdict(list)
    for receipt in receipts:
        message = receipt.message
        people = {message.sender, *(delivery.agent for delivery in receipt.deliveries)}
        if message.kind != "notice":
            found[(message.channel,) if message.channel else tuple(sorted(people))].append(receipt)
    return [Conversation(*each) for each in found.items()]


def _explain(delivery: Delivery, receipt: Receipt, agent: AgentView | None) -> str:
    """Say why a message has not arrived, or why it took long."""
    match delivery.shown:
        case "failed":
            return f"after {plural(delivery.attempts, 'attempt')}: {delivery.last_error or delivery.reason}"
        case "queued" if agent and agent.waiting_for:
            return f"held back, since {agent.name} {agent.waiting_for}"
        case "queued":
            is_here = agent and agent.state != "gone"
            return f"it waits until {delivery.agent} {'reads its messages' if is_here else 'is there'}"
    waited = (delivery.delivered_at or 0) - receipt.message.created_at
    return f"it was held back for {duration(waited)}" if waited > NOTABLE_MS else ""
