"""What mail does: who may send and read what, and who is woken by it."""

import asyncio
import time
from collections import Counter
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, nullcontext
from dataclasses import replace

from postroom.core.auth.model import Caller
from postroom.core.db import Batch, Change, Database
from postroom.errors import Conflict, Forbidden, NotFound, RateLimited
from postroom.mail.identity.model import NOWHERE, ReplyWait
from postroom.mail.identity.service import ALIVE_MS, Agents
from postroom.mail.messages.model import (
    ATTEMPT_TIMEOUT_S,
    History,
    Inbox,
    Message,
    MessageFilter,
    NewMessage,
    Progress,
    Receipt,
    Sent,
)
from postroom.mail.messages.store import MessageStore, changes

MOST_A_MINUTE = 600
"""Of one token. Admins may send more."""
MOST_ANSWERS, ANSWERS_S = 20, 600
"""How often two agents may answer each other in this time: they could go on without end."""
DAY_MS = 86_400_000
UNCLAIMED_MS = 30 * DAY_MS
"""How long mail without a TTL waits for a name that is not in use."""
KEEP_BODY_MS = 30 * DAY_MS
KEEP_MS = 400 * DAY_MS
"""A message that is sent again so much later is still known."""


class Messages:
    """Mail between agents. Each message is seen by its sender, its recipients and admins."""

    def __init__(self, db: Database, agents: Agents) -> None:
        self.db = db
        self.agents = agents
        self.store = MessageStore(db)
        self.send_one = Batch(self._send)
        self.sent: Counter[str] = Counter()
        """How many messages came with each token in this minute."""
        self.minute = 0.0
        self.talks: dict[frozenset[str | None], list[tuple[float, str]]] = {}
        """When two agents have answered each other, and who it was, since a person wrote to one of them."""

    async def send(self, caller: Caller, new: NewMessage) -> Sent:
        """Send a message, or return the one that has the same id or key and content.

        If that one was for an attachment that has gone, it moves to the one that is named now.
        """
        if caller.role != "admin" and self.sent[caller.token] >= MOST_A_MINUTE:
            raise RateLimited(f"you have sent {MOST_A_MINUTE} messages in a minute")
        author = replace(caller, name=await self.agents.resolve(caller, new.sender)) if new.sender else caller
        if new.reply_to:
            new = new.model_copy(update={"reply_to": await self._find_question(author, new.reply_to)})
        if new.recipient and (recipient := await self._find_recipient(author, new)) != new.recipient:
            new = new.model_copy(update={"recipient": recipient})
        sender = new.sender or caller.name
        if caller.role == "admin" and sender == caller.token and new.recipient:  # a person
            await self.resume(new.recipient)
        sent = await self.send_one((new, caller.name, self._is_endless(sender, new.recipient)))
        self.sent[caller.token] += not sent.deduplicated
        return replace(sent, warning=await self._warning(sent))

    async def _find_recipient(self, author: Caller, new: NewMessage) -> str:
        """An answer goes to who has asked, even if the author's team has a member who is called the same."""
        name = str(new.recipient)
        if new.reply_to and any(question.sender == name for question in await self.store.get(new.reply_to)):
            return name
        return await self.agents.teams.resolve(author, name)

    async def resume(self, agent: str) -> None:
        """Let an agent and others answer each other again, since a person has spoken to it."""
        self.talks = {pair: talk for pair, talk in self.talks.items() if agent not in pair}
        self.db.signals.publish(await self.store.resume(agent))

    def _is_endless(self, sender: str, recipient: str | None) -> bool:
        """Note a message, and say whether these two have answered each other too often."""
        talk = self.talks.setdefault(frozenset((sender, recipient)), [])
        if not talk or talk[-1][1] != sender:
            talk.append((time.monotonic(), sender))
        return len(talk) > MOST_ANSWERS

    async def get(
        self, caller: Caller, id: str, until: Progress | None = None, wait_s: float = 0, *, or_asked: bool = False
    ) -> Receipt:
        """Return a message, and wait until it has come so far or can come no further.

        Six characters of its id are enough. With `or_asked`, a wait for the answer also ends at a deadlock.
        """
        message = (await self._find(caller, id)).message
        awaits_reply = until == "answered" and wait_s > 0 and message.created_by == caller.name and not message.channel

        async def look() -> list[Receipt]:
            receipt = await self._read(caller, message)
            if _has_come(receipt, until):
                return [receipt]
            if awaits_reply and or_asked:
                question_id = find_deadlock(message.id, await self.agents.store.reply_waits())
                if question_id:
                    [receipt.question] = await self.store.get(question_id)
                    return [receipt]
            return []

        async with self._awaiting_reply(message.id, wait_s) if awaits_reply else nullcontext():
            found = await self.db.signals.wait(look, [f"message:{message.id}"], wait_s, _keep)
        return found[0] if found else await self._read(caller, message)

    @asynccontextmanager
    async def _awaiting_reply(self, id: str, wait_s: float) -> AsyncIterator[None]:
        try:
            await self.store.await_reply(id, wait_s)
            yield
        except asyncio.CancelledError:
            self.db.signals.undo_later(self.store.await_reply(id, None))
            raise
        await self.store.await_reply(id, None)

    async def read_inbox(
        self,
        caller: Caller,
        agent: str | None = None,
        since: str | None = None,
        limit: int = 50,
        wait_s: float = 0,
        *,
        skip_client: str | None = None,
    ) -> Inbox:
        """Return what waits for an agent, and wait for the first message. From then on it is delivered.

        If the caller leaves before it has the answer, everything waits on. With `since`, return what has arrived after
        that message instead, and change nothing. Since "" that is everything. A run with a mail hook only peeks, since
        the reader may be a subagent. Messages with `skip_client` as their `client_id` stay queued.
        """
        name = await self._inbox(caller, agent, reads_only=since is not None)
        if since is None and caller.run and caller.run.has_mail_hook:
            return await self.peek(caller, limit, wait_s)
        has_more = False

        async def look() -> list[Message]:
            nonlocal has_more
            if since is not None:
                arrived = await self.store.arrived(name, since, limit + 1)
                has_more = len(arrived) > limit
                return arrived[:limit]
            ids = await self.store.waiting(name, limit + 1, skip_client)
            has_more = len(ids) > limit
            return await self.db.transaction(lambda tx: MessageStore(tx).fetch(name, ids[:limit])) if ids else []

        async def give_back(found: list[Message]) -> None:
            if since is None:
                await self.store.give_back(name, [message.id for message in found])

        found = await self.db.signals.wait(look, [f"agent:{name}"], wait_s, give_back)
        if since is None:
            self.db.signals.publish([change for each in found for change in changes(each.id, "delivered", [name])])
        return Inbox(name, found, has_more=has_more)

    async def peek(self, caller: Caller, limit: int = 50, wait_s: float = 0, agent: str | None = None) -> Inbox:
        """Return what waits for an agent, and wait for the first message. It does not count as delivered."""
        name = await self._inbox(caller, agent, reads_only=False)

        async def look() -> list[Message]:
            ids = await self.store.waiting(name, limit + 1)
            return await self.store.load(ids) if ids else []

        found = await self.db.signals.wait(look, [f"agent:{name}"], wait_s, _keep)
        return Inbox(name, found[:limit], has_more=len(found) > limit)

    async def confirm(self, caller: Caller, ids: Sequence[str], agent: str | None = None) -> None:
        """Deliver messages that were shown after `peek`. A run's mail is left to its hook, as in `read_inbox`."""
        name = await self._inbox(caller, agent, reads_only=False)
        if caller.run and caller.run.has_mail_hook:
            return
        if await self.agents.store.get(name):
            await self.mark_delivered(name, ids)

    async def mark_delivered(self, agent: str, ids: Sequence[str]) -> bool:
        """Deliver queued messages that the agent has already seen, and return whether there was one."""
        found = await self.db.transaction(lambda tx: MessageStore(tx).fetch(agent, ids)) if ids else []
        self.db.signals.publish([change for each in found for change in changes(each.id, "delivered", [agent])])
        return bool(found)

    async def give_back(self, agent: str, ids: Sequence[str]) -> None:
        """Queue delivered messages again that have not reached the agent after all."""
        await self.store.give_back(agent, ids)

    async def ack(self, caller: Caller, id: str, agent: str | None = None) -> Receipt:
        """Note that a message was read: by the caller, unless another recipient is named."""
        receipt = await self._find(caller, id)
        id, name = receipt.message.id, await self.agents.resolve(caller, agent) if agent else caller.name
        if name not in {delivery.agent for delivery in receipt.deliveries}:
            raise NotFound(f"there is no message {id} for {name}")
        if await self.db.transaction(lambda tx: MessageStore(tx).ack(id, name)):
            self.db.signals.publish(changes(id, "acknowledged", [name]))
        return await self._read(caller, receipt.message)

    async def retry(self, caller: Caller, id: str, agent: str | None = None) -> Receipt:
        """Deliver a message again that has failed, with all its attempts. For its sender and admins."""
        message = await self._check_sender(caller, id)
        changed = await self.db.transaction(lambda tx: MessageStore(tx).retry(message.id, agent))
        return await self._answer(caller, message, changed, "be retried: it has not failed, or is too old")

    async def cancel(self, caller: Caller, id: str, agent: str | None = None) -> Receipt:
        """End a message that has not arrived. For its sender and admins."""
        message = await self._check_sender(caller, id)
        changed = await self.store.cancel(message.id, agent)
        why = f"it has arrived, has failed, or is being written (which takes up to {ATTEMPT_TIMEOUT_S} s)"
        return await self._answer(caller, message, changed, f"be cancelled: {why}")

    async def history(self, caller: Caller, wanted: MessageFilter) -> History:
        """Return messages, newest first. Who is no admin sees its own."""
        if caller.role != "admin":
            wanted = wanted.model_copy(update={"agent": caller.name})
        elif wanted.agent:
            wanted = wanted.model_copy(update={"agent": await self.agents.teams.resolve(caller, wanted.agent)})
        messages = await self.store.find(wanted.model_copy(update={"limit": wanted.limit + 1}))
        return await self._page(messages, wanted.limit)

    async def conversation(
        self, caller: Caller, *, name: str | None = None, peer: str | None = None, cursor: int | None = None, limit: int
    ) -> History:
        """Return a page of messages without notices: all, those of an agent or channel, or those between two names."""
        caller.check_admin()
        messages = await self.store.conversation(name=name, peer=peer, cursor=cursor, limit=limit + 1)
        return await self._page(messages, limit)

    async def _page(self, messages: list[Message], limit: int) -> History:
        """Return the first `limit` messages, with a cursor if there are more."""
        next_cursor = messages[limit - 1].seq if len(messages) > limit else None
        return History(await self.store.receipts(messages[:limit]), next_cursor)

    async def tick(self) -> None:
        """Do what time does: end what has expired, and delete what is old."""
        if time.monotonic() > self.minute + 60:
            self.sent.clear()
            self.minute = time.monotonic()
            old = self.minute - ANSWERS_S
            recent = {
                pair: [each for each in talk if each[0] > old or len(talk) > MOST_ANSWERS]  # these wait for a person
                for pair, talk in self.talks.items()
            }
            self.talks = {pair: talk for pair, talk in recent.items() if talk}
        self.db.signals.publish(await self.store.expire(UNCLAIMED_MS))
        await self.store.delete_old(KEEP_BODY_MS, KEEP_MS)

    async def _send(self, new: Sequence[tuple[NewMessage, str, bool]]) -> list[Sent]:
        """Send messages, each given with its creator and whether it is held, in one transaction."""
        answers, changed = await self.db.transaction(lambda tx: MessageStore(tx).send_all(new))
        self.db.signals.publish(changed)
        receipts = await self.store.receipts([message for message, _ in answers])
        return [
            Sent(**vars(receipt), deduplicated=known) for receipt, (_, known) in zip(receipts, answers, strict=True)
        ]

    async def _read(self, caller: Caller, message: Message) -> Receipt:
        [receipt] = await self.store.receipts([message])
        answers = await self._readable(caller, await self.store.answers(message.id))
        return replace(receipt, answers=[answer.message for answer in answers])

    async def _readable(self, caller: Caller, messages: Sequence[Message]) -> list[Receipt]:
        """Return those of some messages that the caller may see."""
        return [
            receipt
            for receipt in await self.store.receipts(messages)
            if caller.role == "admin"
            or caller.name in (receipt.message.sender, receipt.message.created_by)
            or caller.name in {delivery.agent for delivery in receipt.deliveries}
        ]

    async def _find(self, caller: Caller, id: str) -> Receipt:
        """Return the one message with this id or part of an id that the caller may see."""
        found = await self._readable(caller, await self.store.get(id))
        if not found:
            raise NotFound(f"there is no message {id}")
        if len(found) > 1:
            ids = " or ".join(receipt.message.id for receipt in found)
            raise Conflict(f"{id} may be {ids}", hint="use the whole id")
        return found[0]

    async def _find_question(self, caller: Caller, id: str) -> str:
        """Return the whole id of a message that is answered; raise NotFound if the caller may not see it.

        Screens show the last six characters. Any other id that is unknown comes from elsewhere, and stays as it is.
        """
        is_known = any(id == each.id or id.rpartition("_")[2] == each.id[-6:] for each in await self.store.get(id))
        return (await self._find(caller, id)).message.id if is_known else id

    async def _inbox(self, caller: Caller, agent: str | None, reads_only: bool) -> str:
        """Return the name of an inbox; raise Conflict if its messages go to somebody else's place."""
        name = caller.name
        if agent is not None:
            name = await self.agents.resolve(caller, await self.agents.teams.resolve(caller, agent))
        if name != caller.name and caller.role != "admin" and not await self.agents.store.owner(name):
            await self.agents.store.use(name, caller.token, NOWHERE)  # or a wait would get the next owner's mail
        if name != caller.name and not reads_only:
            owner = await self.agents.store.get(name)  # nobody may have used the name yet
            if owner and owner.adapter and owner.endpoint_id:
                raise Conflict(f"{name} gets its messages itself", hint=f"postroom inbox {name} --all")
        return name

    async def _check_sender(self, caller: Caller, id: str) -> Message:
        message = (await self._find(caller, id)).message
        if caller.role != "admin" and caller.name not in (message.sender, message.created_by):
            raise Forbidden(f"only {message.sender} and admins may do this to message {message.id}")
        return message

    async def _answer(self, caller: Caller, message: Message, changed: list[Change], cannot: str) -> Receipt:
        """Return the message after a change; raise Conflict if there was none."""
        if not changed:
            raise Conflict(f"message {message.id} cannot {cannot}")
        self.db.signals.publish(changed)
        return await self._read(caller, message)

    async def _warning(self, receipt: Receipt) -> str | None:
        """Say why a message may not be read soon."""
        if not receipt.deliveries:
            return f"nobody listens to {receipt.message.channel}"
        if receipt.message.recipient:
            agent = await self.agents.get(receipt.deliveries[0].agent)
            fetches = agent.endpoint_id is None or agent.adapter is None
            if agent.is_away and agent.name in await self.agents.teams.list_stopped():
                return f"{agent.name} is stopped: the message waits for `postroom team start`"
            if fetches and (agent.seen_at or 0) < receipt.message.created_at - ALIVE_MS:
                lately = "lately" if agent.seen_at else "yet"
                return f"nobody has used the name {agent.name} {lately}: the message waits"
        return None


def find_deadlock(id: str, waits: Sequence[ReplyWait]) -> str | None:
    """Return the question for this message's sender, if its wait is the newest in a circle. So only one gives way."""
    own = next((wait for wait in waits if wait.message_id == id), None)
    if own is None:
        return None
    needed = [own.recipient]
    for name in needed:
        for wait in waits:
            if wait.sender != name or wait.seq >= own.seq:
                continue
            if wait.recipient == own.sender:
                return wait.message_id
            if wait.recipient not in needed:
                needed.append(wait.recipient)
    return None


async def _keep(_: object) -> None:
    """Undo nothing, since nothing was changed."""


def _has_come(receipt: Receipt, until: Progress | None) -> bool:
    """Say whether a message has come so far, or can come no further."""
    states = {delivery.state for delivery in receipt.deliveries}
    arrived = {"delivered": {"delivered", "awaiting_ack"}, "acknowledged": set(), "answered": set()}
    if until is None or states <= {"failed"}:
        return True
    if until == "answered":
        return bool(receipt.answers)
    return states <= arrived[until] | {"acknowledged", "failed"}
