"""The dispatcher: it gives messages that are due to the adapters, one at a time for each agent."""

import asyncio
import logging
from collections.abc import Mapping
from contextlib import suppress

from postroom.agents.model import Agent, local_reach
from postroom.agents.service import Agents
from postroom.db import Database
from postroom.delivery.adapter import Adapter, Busy, Due, Failed, Gone, Rejected
from postroom.delivery.store import DeliveryStore
from postroom.errors import Unavailable

CALL_S = 20.0
"""How long one call of an adapter may take."""
PAUSE_S = 1.0
"""When a busy agent is asked again, and how often the dispatcher looks for changes whose signal was lost."""
UNCONFIRMED_S = 60.0
"""How long a message waits at least if nobody can know whether it has arrived."""
DOUBT = "it may have arrived already"
"""The error of such a message. It is added to the errors of later attempts."""
END_S = 5.0
"""How long calls that are under way may take when the daemon ends."""

logger = logging.getLogger(__name__)


class Dispatcher:
    """Several may share a database, each under a name that stays the same when it is started again."""

    def __init__(self, db: Database, agents: Agents, adapters: Mapping[str, Adapter], name: str) -> None:
        self.db = db
        self.agents = agents
        self.adapters = adapters
        self.store = DeliveryStore(db, name)
        self.working: set[asyncio.Task[None]] = set()
        self.ending = False

    async def run(self) -> None:
        """Work for all agents that are due, each in a task of its own, until this is cancelled."""
        with self.db.signals.listen(["agent"]) as changed:
            try:
                while True:
                    changed.clear()
                    await self._take()
                    with suppress(TimeoutError):
                        async with asyncio.timeout(PAUSE_S):
                            await changed.wait()
            finally:
                self.ending = True
                if self.working:
                    _, late = await asyncio.wait(self.working, timeout=END_S)
                    for task in late:
                        task.cancel()
                    await asyncio.gather(*late, return_exceptions=True)

    async def tick(self) -> None:
        """Do what time does."""
        await self.store.inherit(list(self.adapters))
        self.db.signals.publish(await self.store.unacknowledged())

    async def _take(self) -> None:
        try:
            for name in await self.store.take(list(self.adapters), [task.get_name() for task in self.working]):
                task = asyncio.create_task(self._work(name), name=name)
                self.working.add(task)
                task.add_done_callback(self.working.discard)
        except Unavailable:
            pass  # the tick logs why
        except Exception:
            logger.exception("no agent gets messages now")

    async def _work(self, name: str) -> None:
        """Write one message after the other, until nothing is due or the agent takes nothing."""
        status, waiting_for, adapter = None, None, None
        try:
            while not self.ending and (held := await self.store.next(name)):
                agent, message = held
                reachable = agent.endpoint_id and agent.reach in ("any", local_reach())
                adapter = self.adapters.get(agent.adapter or "") if reachable else None
                try:
                    if message and message.delivery.state == "sending":
                        await self._find(adapter, agent, message)
                    elif adapter and message:
                        await self._write(adapter, agent, message)
                        status = "is working"
                    else:
                        if adapter and adapter.look_every_s and not status:
                            await self._check(adapter, agent, None)
                            status = "is idle"
                        break
                except (Busy, Failed) as error:
                    status = str(error)
                    waiting_for = status if message else None
                    break
                except (Gone, Rejected) as error:
                    logger.info("%s is no longer attached: %s", name, error)
                    if await self.agents.store.detach(name, agent.endpoint_id):
                        self.agents.leave(name)
            look_every_s = adapter.look_every_s if adapter else None
            status = status if look_every_s else None  # nobody can see a webhook work
            await self.store.release(name, status, waiting_for, PAUSE_S if waiting_for else 0, look_every_s)
        except Unavailable:
            pass  # the agent is taken again as soon as the database answers
        except Exception:
            logger.exception("the messages for %s have to wait", name)

    async def _write(self, adapter: Adapter, agent: Agent, message: Due) -> None:
        """Write a message that is due; raise Busy, Failed or Gone if the others have to wait too."""
        attempts = message.delivery.attempts + 1
        try:
            await self._check(adapter, agent, message)
            if not await self.store.start(agent, message):
                return
            async with asyncio.timeout(CALL_S):
                await adapter.deliver(agent, message)
        except (Busy, Gone):
            await self.store.give_back(message)
            raise
        except Rejected as error:
            await self._retry(adapter, message, attempts, str(error), "rejected")
        except Failed as error:
            await self._retry(adapter, message, attempts, str(error), "exhausted")
            raise
        except Exception as error:
            logger.info("it is not known whether %s has arrived at %s: %r", message.id, agent.name, error)
        else:
            self.agents.saw(agent.name, working=True)
            self.db.signals.publish(await self.store.delivered(message))

    async def _check(self, adapter: Adapter, agent: Agent, message: Due | None) -> None:
        """Ask the agent whether it takes a message, and note whether it works, which renews its claims."""
        try:
            async with asyncio.timeout(CALL_S):
                await adapter.check(agent, message)
        except Busy as busy:
            self.agents.saw(agent.name, working=busy.working)
            raise
        except (Failed, Gone, Rejected):
            raise
        except Exception as error:
            raise Failed(f"cannot be asked: {error!r}") from error
        self.agents.saw(agent.name, working=False)

    async def _find(self, adapter: Adapter | None, agent: Agent, message: Due) -> None:
        """Settle a write whose end nobody saw, in this daemon or in one that was killed."""
        has_moved = agent.address != message.delivery.written_to
        try:
            async with asyncio.timeout(CALL_S):
                arrived = await adapter.find(agent, message) if adapter and not has_moved else None
        except (Gone, Rejected):
            arrived = None
        except Busy:
            raise
        except Exception as error:
            raise Busy(f"cannot be asked whether {message.id} has arrived: {error!r}") from error
        attempts = message.delivery.attempts
        if arrived:
            self.db.signals.publish(await self.store.delivered(message))
        elif arrived is None:
            await self._retry(adapter, message, attempts, DOUBT, "unconfirmed")
        else:
            await self._retry(adapter, message, attempts, "the write was cut short", "exhausted")

    async def _retry(self, adapter: Adapter | None, message: Due, attempts: int, error: str, reason: str) -> None:
        """Let a message wait for its next attempt, or fail if this was the last one."""
        delays = adapter.delays if adapter else [0]
        delay_s = delays[min(attempts, len(delays)) - 1]
        if reason == "unconfirmed":
            delay_s = max(delay_s, UNCONFIRMED_S)
        elif DOUBT in (message.delivery.last_error or ""):
            error = f"{error}; {DOUBT}"
        last = reason == "rejected" or attempts >= message.delivery.max_attempts
        await self.store.fail(message, attempts, error, reason if last else None, delay_s)
