"""The statements of `messages.sql` as methods: plain values in, models out."""

import hashlib
from collections.abc import Collection, Iterable, Sequence
from typing import Any

from pydantic_core import to_json

from postroom.core.db import Change, Database, Row, Transaction
from postroom.errors import Conflict, Unavailable
from postroom.mail.identity.service import ALIVE_MS
from postroom.mail.identity.store import AgentStore
from postroom.mail.messages.model import (
    ATTEMPT_TIMEOUT_S,
    DOUBT_NOTE,
    PRIORITIES,
    Delivery,
    Message,
    MessageFilter,
    NewMessage,
    Receipt,
)


class MessageStore:
    """The tables `messages` and `deliveries`, inside a transaction or outside."""

    def __init__(self, db: Database | Transaction) -> None:
        self.db = db

    async def send(self, new: NewMessage, created_by: str = "postroom") -> list[Change]:
        """Send one message, and return what to publish after the commit."""
        _, changed = await self.send_all([(new, created_by, False)])
        return changed

    async def send_all(
        self, new: Sequence[tuple[NewMessage, str, bool]]
    ) -> tuple[list[tuple[Message, bool]], list[Change]]:
        """Store messages, each given with its creator and whether it is held, with a delivery for each recipient.

        Return them, whether each one had been sent before, and what to publish after the commit. To send the same again
        changes nothing, but if it was for an attachment that has gone, it moves to the one that is named now.
        Raise Conflict if an id or key belongs to another message.
        """
        rows = [_row(message, created_by) | {"held": held} for message, created_by, held in new]
        in_order = sorted(rows, key=lambda row: (row["client_id"], row["idempotency_key"] or "", row["id"]))
        stored = {row[1]: Message(*row) for row in await self.db.run("messages.insert", rows=in_order)}
        changed = await self._deliver([row | {"seq": stored[row["id"]].seq} for row in rows if row["id"] in stored])
        answers = []
        for (message, *_), row in zip(new, rows, strict=True):
            first = stored.pop(row["id"], None)
            is_known = first is None
            if first is None:
                first = await self.existing(message)
                if first.digest and first.digest != row["digest"]:  # an imported key may have outlived its content
                    field = "idempotency_key" if first.id != message.id else "id"
                    raise Conflict(f"there is another message {first.id}", field=field)
                if message.endpoint_id:
                    changed += await self.rebind(first.id, message.endpoint_id)
            answers.append((first, is_known))
        return answers, changed

    async def _deliver(self, rows: Sequence[dict[str, Any]]) -> list[Change]:
        """Let messages wait for their recipients. A recipient that is not known yet becomes an agent."""
        agents = AgentStore(self.db)
        recipients = {row["recipient"] for row in rows if row["recipient"]}
        known = await agents.by_ids(recipients) if recipients else {}
        names = {id: known[id].name if id in known else id for id in recipients}
        for name in sorted(names.values()):
            await agents.use(name)
        rows = [row | {"recipient": names.get(row["recipient"])} for row in rows]
        delivered = await self.db.run("messages.deliver", rows=rows) if rows else []
        await self.wake({agent for _, agent in delivered})
        for row in rows:
            if row["endpoint_id"] and row["id"] not in {id for id, _ in delivered}:
                raise Unavailable(f"the endpoint {row['endpoint_id']} has ended", field="endpoint_id")
        return [
            *(change for id, agent in delivered for change in changes(id, "pending", [agent])),
            *(Change(f"message:{row['reply_to'] or row['id']}", row["id"], "pending") for row in rows),
        ]

    async def existing(self, new: NewMessage) -> Message:
        """Return the message that has the id or the key of this one."""
        key = {"client_id": new.client_id, "idempotency_key": new.idempotency_key}
        [row] = await self.db.run("messages.existing", id=new.id, **key)
        return Message(*row)

    async def rebind(self, id: str, endpoint_id: str) -> list[Change]:
        """Move a message whose attachment has gone to this one; raise Conflict if it is for one that lives."""
        values = {"id": id, "endpoint_id": endpoint_id, "alive_ms": ALIVE_MS}
        if rows := await self.db.run("messages.other_endpoint", **values):
            raise Conflict(f"message {id} is for the endpoint {rows[0][0]}", field="endpoint_id")
        names = _first(await self.db.run("messages.rebind", **values))
        await self.wake(names)
        return changes(id, "pending", names)

    async def wake(self, names: Collection[str]) -> None:
        """Let a dispatcher look at these agents now."""
        if names:
            await self.db.run("messages.wake", names=names)

    async def get(self, id: str) -> list[Message]:
        """Return the message with this id or else, from six characters on, the newest ones with this in their ids."""
        rows = await self.db.run("messages.get", id=id)
        if not rows and len(id) >= 6:
            rows = await self.db.run("messages.get_short", id=id)
        return [Message(*row) for row in rows]

    async def receipts(self, messages: Collection[Message]) -> list[Receipt]:
        """Return messages with their deliveries."""
        rows = await self.db.run("messages.deliveries", ids=[message.id for message in messages])
        deliveries: dict[str, list[Delivery]] = {message.id: [] for message in messages}
        for delivery in (Delivery(*row) for row in rows):
            deliveries[delivery.message_id].append(delivery)
        return [Receipt(message, deliveries[message.id]) for message in messages]

    async def answers(self, id: str) -> list[Message]:
        """Return the messages that reply to one, oldest first."""
        return [Message(*row) for row in await self.db.run("messages.answers", id=id)]

    async def await_reply(self, id: str, wait_s: float | None) -> None:
        """Record for how long a message's sender waits for the reply. None: it has stopped."""
        await self.db.run("messages.await_reply", id=id, wait_ms=None if wait_s is None else int(1000 * wait_s))

    async def find(self, wanted: MessageFilter) -> list[Message]:
        """Return messages, newest first."""
        return [Message(*row) for row in await self.db.run("messages.find", **vars(wanted))]

    async def conversation(
        self, *, name: str | None, peer: str | None, cursor: int | None, limit: int
    ) -> list[Message]:
        """Return messages other than notices, newest first."""
        rows = await self.db.run("messages.conversation", name=name, peer=peer, cursor=cursor, limit=limit)
        return [Message(*row) for row in rows]

    async def waiting(self, agent: str, limit: int, skip_client: str | None = None) -> list[str]:
        """Return the ids of what waits for an agent: the most urgent first, then the oldest."""
        return _first(await self.db.run("messages.waiting", agent=agent, limit=limit, skip_client=skip_client))

    async def fetch(self, agent: str, ids: Collection[str]) -> list[Message]:
        """Deliver what waits to the agent itself, unless somebody else has done so meanwhile."""
        first = await self.give_places(agent, len(ids))
        places = [{"id": id, "place": place} for place, id in enumerate(ids, first)]
        fetched = _first(await self.db.run("messages.fetch", agent=agent, rows=places))
        return await self.load(fetched)

    async def load(self, ids: Collection[str]) -> list[Message]:
        """Return messages in delivery order."""
        return [Message(*row) for row in await self.db.run("messages.fetched", ids=ids)]

    async def give_back(self, agent: str, ids: Collection[str]) -> None:
        """Let fetched messages wait again. This costs no attempt."""
        await self.db.run("messages.give_back", agent=agent, ids=ids)
        await self.wake([agent])

    async def give_places(self, agent: str, places: int = 1) -> int:
        """Return the first of some new places at the end of an inbox, which nobody else changes meanwhile."""
        [(last,)] = await self.db.run("messages.give_places", agent=agent, places=places)
        return int(last) + 1

    async def arrived(self, agent: str, since: str, limit: int) -> list[Message]:
        """Return what arrived after a message. Of one that never did, ids are compared as text."""
        rows = await self.db.run("messages.place", agent=agent, id=since)
        after = {"since": rows[0][0], "since_id": ""} if rows and rows[0][0] else {"since": 0, "since_id": since}
        return [Message(*row) for row in await self.db.run("messages.arrived", agent=agent, limit=limit, **after)]

    async def ack(self, id: str, agent: str) -> bool:
        """Note that the agent has read a message. This counts from any state."""
        return bool(await self.db.run("messages.ack", id=id, agent=agent, place=await self.give_places(agent)))

    async def retry(self, id: str, agent: str | None) -> list[Change]:
        """Let failed deliveries start again, with all their attempts."""
        names = _first(await self.db.run("messages.retry", id=id, agent=agent))
        await self.wake(names)
        return changes(id, "pending", names)

    async def cancel(self, id: str, agent: str | None) -> list[Change]:
        """End deliveries that are queued, unacknowledged or stalled."""
        note = f"cancelled during a stalled write, so check the agent's prompt; {DOUBT_NOTE}"
        rows = await self.db.run(
            "messages.cancel", id=id, agent=agent, stalled_ms=1000 * ATTEMPT_TIMEOUT_S, stalled_note=note
        )
        return changes(id, "failed", _first(rows))

    async def resume(self, agent: str) -> list[Change]:
        """Let held messages from and to an agent go on."""
        rows = await self.db.run("messages.resume", agent=agent)
        await self.wake({name for _, name in rows})
        return [change for id, name in rows for change in changes(id, "pending", [name])]

    async def expire(self, unclaimed_ms: int) -> list[Change]:
        """End deliveries past their TTL, and those that have waited this long for a name that is not in use."""
        rows = await self.db.run("messages.expire")
        rows += await self.db.run("messages.fail_unclaimed", unclaimed_ms=unclaimed_ms)
        return [change for id, agent in rows for change in changes(id, "failed", [agent])]

    async def delete_old(self, keep_body_ms: int, keep_ms: int) -> None:
        """Empty some old messages, and delete some that are even older."""
        await self.db.run("messages.empty_old", keep_body_ms=keep_body_ms)
        await self.db.run("messages.delete_old", keep_ms=keep_ms)


def changes(id: str, state: str, agents: Iterable[str]) -> list[Change]:
    """Return what to publish when deliveries of a message have changed."""
    return [Change(topic, id, state, agent) for agent in agents for topic in (f"agent:{agent}", f"message:{id}")]


def _row(new: NewMessage, created_by: str) -> dict[str, Any]:
    sender = new.sender or created_by
    content = to_json([sender, new.recipient, new.channel, new.target_repo, new.body])
    return {
        **vars(new),
        "sender": sender,
        "priority": PRIORITIES.index(new.priority),
        "digest": hashlib.sha256(content).hexdigest(),
        "created_by": created_by,
    }


def _first(rows: Iterable[Row]) -> list[str]:
    return [row[0] for row in rows]
