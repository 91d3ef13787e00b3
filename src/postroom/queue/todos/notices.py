"""Notices: messages that say that work waits in a queue, was given to somebody, or has ended."""

import asyncio
import json
import logging

from postroom.agents.messages.model import NewMessage
from postroom.agents.messages.store import MessageStore
from postroom.core.auth.model import matches_queue
from postroom.core.db import Change, Database, Transaction

PAUSE_S = 0.25
"""How long changes are gathered, and how much earlier those who wait for work learn of it than those who do not."""

logger = logging.getLogger(__name__)


class Notices:
    """Tells one idle agent after the other that a queue has work, until somebody claims it."""

    def __init__(self, db: Database) -> None:
        self.db = db

    async def run(self) -> None:
        """Call `tick` when something has changed in a queue, until cancelled."""
        with self.db.signals.listen(["queue"]) as changed:
            while await changed.wait():
                if self.db.signals.awaits_work(besides=changed):
                    await asyncio.sleep(PAUSE_S)
                changed.clear()
                try:
                    await self.tick()
                except Exception as error:
                    logger.info("notices wait for the next tick: %s", error)
                await asyncio.sleep(PAUSE_S)

    async def tick(self) -> None:
        """Send what is due, and withdraw what nobody has to know any more."""
        for (message_id,) in await self.db.run("notices.end"):
            self.db.signals.publish(await MessageStore(self.db).cancel(message_id, None))
        for queue, earlier, waiting, agent in await self.db.run("notices.due"):
            if agent:
                await self._notify(agent, queue, waiting, earlier)
        for news, recipient, allowed, key, id, queue, title, state, owner, note in await self.db.run("notices.news"):
            if allowed and not matches_queue(json.loads(allowed), queue):
                continue
            ending = f"is done by {owner}" if state == "done" else f"has failed for good: {note}"
            body = f"The todo {id} in the queue {queue} {'is for you' if news == 'given' else ending}\n{title}"
            kind = "task.assign" if news == "given" else "status.update"
            ids = {"correlation_id": id, "client_id": "todos", "idempotency_key": key}
            new = NewMessage(recipient=recipient, kind=kind, body=body, **ids)
            await self._send(new)

    async def _send(self, new: NewMessage) -> None:
        self.db.signals.publish(await self.db.transaction(lambda tx: MessageStore(tx).send(new)))

    async def _notify(self, agent: str, queue: str, waiting: int, earlier: str | None) -> None:
        """Tell an agent that a queue has work, unless another daemon has just done so."""
        todos = "1 todo waits" if waiting == 1 else f"{waiting} todos wait"
        body = f"{todos} in the queue {queue}. Call claim_next to get one."
        new = NewMessage(recipient=agent, kind="notice", priority="low", body=body, correlation_id=f"queue:{queue}")

        async def work(tx: Transaction) -> list[Change]:
            if not await tx.run("notices.record", queue=queue, message_id=new.id, agent=agent):
                return []
            store = MessageStore(tx)
            cancelled = await store.cancel(earlier, None) if earlier else []
            return cancelled + await store.send(new)

        self.db.signals.publish(await self.db.transaction(work))
