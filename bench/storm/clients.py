"""The programs that use Postroom in a storm: `clients.py KIND NAME FOLDER`. Each may be killed at any moment."""

import asyncio
import itertools
import json
import os
import random
import re
import signal
import sys
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

from standardwebhooks import Webhook

from postroom.client import Client, Todo
from postroom.core.address import ADMIN_TOKEN, SOCKET, Daemon
from postroom.errors import PostroomError, Unavailable
from postroom.worker import Release, Retry, Worker
from storm.history import Facts, Log, Recorder

QUEUES = ("builds", "reviews", "fixes")
SUBJECT_QUEUES = ("issues", "comments")
"""Their todos have subjects, which span both queues, and may need approval or an answer."""
RECIPIENTS = 3 * ("reader-0", "reader-1") + 2 * ("pane-0", "pane-1") + ("session-0", "session-1")
"""Each gets about as many messages as it can take."""
CRASHES = "crashes"
"""The queue in which some todos kill their worker."""
POISON = "poison"
SECRET = "whsec_c3Rvcm0gc3Rvcm0gc3Rvcm0gc3Rvcm0="
LEASE_S = 4
SCHEDULE = "/v1/schedules/storm"
CREATING = ("/v1/todos", "/v1/todos/batch", "/v1/plans", "/hooks/shop")
BACKLOG = "backlog"
"""While a file of this name exists, nobody creates todos."""


class Agent:
    """Somebody who asks any daemon, and asks again until it has an answer."""

    def __init__(self, name: str, folder: Path) -> None:
        self.name = name
        self.folder = folder
        Recorder.log = Log(folder / "history", name)
        self.clients: dict[Path, Recorder] = {}
        self.numbers = itertools.count()

    def client(self) -> Recorder:
        """Return a client of one of the daemons."""
        data = random.choice(list(self.folder.glob("daemon-?")))
        if data not in self.clients:
            token = (data / ADMIN_TOKEN).read_text()
            self.clients[data] = Recorder(Daemon(f"unix:{data / SOCKET}", token, self.name))
        return self.clients[data]

    async def ask(self, method: str, path: str, body: Facts | None = None, **headers: str) -> Any:
        """Return the answer, or None if the request is refused."""
        while path in CREATING and (self.folder / BACKLOG).exists():
            await asyncio.sleep(0.1)
        while True:
            client = self.client()
            client.http.headers.update({key.replace("_", "-"): value for key, value in headers.items()})
            try:
                return await client.request(method, path, body)
            except Unavailable:
                await asyncio.sleep(random.random() / 10)
            except PostroomError:
                return None


async def create(agent: Agent) -> None:
    """Create todos: with an id, twice with a key that others use too, or many at once."""
    for number in agent.numbers:
        new: Facts = {"queue": random.choice(QUEUES), "title": f"{agent.name} {number}", "max_attempts": 100}
        match random.randrange(4):
            case 0:
                await agent.ask("POST", "/v1/todos", new | {"id": f"td_{agent.name}-{os.getpid()}-{number}"})
            case 1:
                await agent.ask("POST", "/v1/todos", new | {"delay_s": random.random()})
            case 2:
                new |= {"idempotency_key": f"key-{random.randrange(9)}", "delay_s": random.random()}
                await asyncio.gather(*(agent.ask("POST", "/v1/todos", new) for _ in range(2)))
            case 3:
                await agent.ask("POST", "/v1/todos/batch", {"todos": [new] * random.randint(2, 5)})
        await asyncio.sleep(random.random() / 5)


async def write(agent: Agent) -> None:
    """Create a few todos for each subject, with priorities that contradict their order. Some are untrusted."""
    for number in agent.numbers:
        subject = f"issue-{int(time.monotonic())}-{random.randrange(2)}"
        for _ in range(4):  # a burst, so that several wait
            new = {
                "id": f"td_{time.monotonic_ns():020}",
                "queue": random.choice(SUBJECT_QUEUES),
                "title": f"{agent.name} {number}",
                "subject": subject,
                "trusted": random.random() < 0.8,
                "priority": random.randrange(3),
                "max_attempts": 100,
            }
            await agent.ask("POST", "/v1/todos", new)
        await asyncio.sleep(4 * random.random())


async def plan(agent: Agent) -> None:
    """Create random plans, and todos after their steps just as those are being finished. Keep a schedule firing."""
    for number in agent.numbers:
        name = f"{agent.name}-{os.getpid()}-{number}"
        new = {"queue": random.choice(QUEUES), "title": name, "max_attempts": 100}
        steps = [
            new
            | {"ref": ref, "queue": random.choice(QUEUES), "after": random.sample(range(ref), random.randint(0, ref))}
            for ref in range(random.randint(2, 6))
        ]
        stored = await agent.ask("POST", "/v1/plans", {"title": name, "key": name, "steps": steps})
        for late in range(2):
            after = [step["id"] for step in random.sample(stored["steps"], 2)]
            await agent.ask("POST", "/v1/todos", new | {"id": f"td_{name}-{late}", "after": after})
        if number % 10 == 0:  # a new interval restarts a schedule that a jump of the clock has left in the future
            await agent.ask("PUT", SCHEDULE, new | {"every_s": random.randint(1, 3), "overlap": True})
        await asyncio.sleep(4 * random.random())


async def unblock(agent: Agent) -> None:
    """Approve todos and answer questions. The listings stay out of the history, which they would flood."""
    Recorder.log.note("start")
    for queue in itertools.cycle((*SUBJECT_QUEUES, "repairs")):
        await asyncio.sleep(random.random())
        with suppress(Unavailable):
            async with Client(agent.client().daemon) as unrecorded:
                page = await unrecorded.request("GET", f"/v1/todos?queue={queue}&state=pending&limit=200")
            for todo in reversed(page["todos"]):
                if not todo["trusted"]:
                    if queue == "repairs":  # for the runner's program to check
                        (agent.folder / f"{todo['id']}.approved").touch()
                    await agent.ask("POST", f"/v1/todos/{todo['id']}/approve", {})
                elif todo["blocked"] == "answer":
                    await agent.ask("POST", f"/v1/todos/{todo['id']}/answer", {"answer": todo["id"]})


async def post(agent: Agent) -> None:
    """Post signed webhooks as a provider does: each until it was accepted."""
    for number in agent.numbers:
        body = {"type": "order.paid", "id": f"{agent.name}-{os.getpid()}-{number}"}
        signature = Webhook(SECRET).sign(body["id"], now := datetime.now(UTC), json.dumps(body))
        proof = {"webhook_timestamp": str(int(now.timestamp())), "webhook_signature": signature}
        await agent.ask("POST", "/hooks/shop", body, webhook_id=body["id"], **proof)
        await asyncio.sleep(random.random() / 5)


async def claim(agent: Agent, queues: tuple[str, ...] = QUEUES) -> None:
    """Claim todos and end them, sometimes so late that the lease is over."""
    while True:
        wanted = {"queues": queues, "limit": random.randint(1, 5), "lease_s": LEASE_S, "wait_s": 1}
        wanted |= random.choice([{}, {"claim_key": os.urandom(8).hex()}])
        wanted["trusted_only"] = queues == SUBJECT_QUEUES
        for todo in (await agent.ask("POST", "/v1/todos/claim", wanted))["todos"]:
            await asyncio.sleep(random.expovariate(50) if random.random() < 0.99 else LEASE_S * 2 * random.random())
            lease = {"id": todo["id"], "lease_id": todo["lease_id"]}
            if random.random() < 0.1:
                await agent.ask("POST", "/v1/todos/heartbeats", {"leases": [lease]})
            outcome = random.choices(["done", "failed", "released", "asked"], [20, 1, 1, 5 if todo["subject"] else 0])[
                0
            ]
            ending = lease | {"outcome": outcome, "result": todo["lease_id"], "delay_s": random.random()}
            if outcome == "asked":
                ending = lease | {"outcome": outcome, "note": "Which one?"}
            await agent.ask("POST", "/v1/todos/outcomes", {"outcomes": [ending]})


async def work(agent: Agent) -> None:
    """Run the library's worker."""

    async def handle(todo: Todo) -> str:
        await asyncio.sleep(random.expovariate(50))
        if random.random() < 0.05:
            raise random.choice([Retry("not now", delay_s=0.5), Release("not me")])
        return str(todo["lease_id"])

    await Worker(agent.client(), QUEUES, handle, concurrency=4, lease_s=LEASE_S).run()


async def poison(agent: Agent) -> None:
    """Create many quick todos with few attempts, and among them one whose handler kills its worker."""
    while True:
        todos = [{"queue": CRASHES, "title": "harmless", "max_attempts": 2} for _ in range(40)]
        todos[random.randrange(len(todos))]["title"] = POISON
        await agent.ask("POST", "/v1/todos/batch", {"todos": todos})
        await asyncio.sleep(5 * LEASE_S)


async def crash(agent: Agent) -> None:
    """Run the library's worker, which prefetches, until a handler kills it."""

    async def handle(todo: Todo) -> str:
        await asyncio.sleep(random.expovariate(500))
        if todo["title"] == POISON:
            Recorder.log.note(POISON, todo=todo["id"])
            os.kill(os.getpid(), signal.SIGKILL)
        return str(todo["lease_id"])

    await Worker(agent.client(), CRASHES, handle, concurrency=4, lease_s=LEASE_S).run()


async def send(agent: Agent) -> None:
    """Send messages to agents of all kinds, and now and then a todo to the runner."""
    for number in agent.numbers:
        name, recipient = f"{agent.name}-{os.getpid()}-{number}", random.choice(RECIPIENTS)
        if recipient.startswith("session"):
            place = recipient.replace("session-", "ses_")
            await agent.ask("POST", "/v1/agents", {"name": recipient, "place": place, "replace": True})
        known = random.choice([{"id": f"msg_{name}"}, {"client_id": agent.name, "idempotency_key": name}])
        new = {"recipient": recipient, "body": name, "priority": random.choice(["urgent", "normal", "normal"])}
        await agent.ask("POST", "/v1/messages", new | known)
        if random.random() < 0.06:
            repair = {"queue": "repairs", "title": name, "max_attempts": 100}
            repair |= random.choice([{}, {"subject": f"repair-{int(time.monotonic() / 15)}"}])
            repair |= random.choice([{}, {"title": f"untrusted {name}", "trusted": False}])
            await agent.ask("POST", "/v1/todos", repair)
        await asyncio.sleep(random.expovariate(2 / 3))


async def read(agent: Agent) -> None:
    """Read an inbox, and go on after the last message that was read, whatever was lost."""
    last = ["", *re.findall(r'"sent": "(.+?)"', (agent.folder / f"history/{agent.name}.jsonl").read_text())][-1]
    while True:
        for message in (await agent.ask("GET", f"/v1/inbox?since={last}"))["messages"]:
            last = message["id"]
            Recorder.log.note("read", sent=last)
            if random.random() < 0.5:
                await agent.ask("POST", f"/v1/messages/{last}/ack")
        await agent.ask("GET", "/v1/inbox?wait_s=1")


KINDS: dict[str, Callable[[Agent], Awaitable[None]]] = {
    "creator": create,
    "provider": post,
    "claimer": claim,
    "author": write,
    "planner": plan,
    "asker": partial(claim, queues=SUBJECT_QUEUES),
    "approver": unblock,
    "worker": work,
    "poisoner": poison,
    "crasher": crash,
    "sender": send,
    "reader": read,
}


async def main(kind: str, name: str, folder: str) -> None:
    """Do the same four times at once. A worker does so itself, and readers and approvers go in order."""
    agent = Agent(name, Path(folder))
    copies = 1 if kind in ("worker", "poisoner", "crasher", "reader", "approver") else 4
    await asyncio.gather(*[KINDS[kind](agent) for _ in range(copies)])


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
