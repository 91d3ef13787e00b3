"""A team whose agents act only when they are told, while a person changes the queues and kills agents and daemons.

The oracle is `claim_next` itself: when nobody has anything left to do, it must give no agent a todo.
"""

import random
import re
from contextlib import AsyncExitStack, suppress
from dataclasses import dataclass

from asgi_server import serve_app
from conftest import Post
from postroom.core.auth.model import Caller
from postroom.errors import Conflict, Unavailable
from postroom.server.app import create_app

QUEUES = ("inbox", "docs")
ADMIN = Caller("admin", "admin", token="admin")


class Daemon:
    """A daemon in this process, whose clock can be moved."""

    def __init__(self, settings):
        self.settings = settings

    async def start(self):
        self.stack = AsyncExitStack()
        self.clients = {}
        app = create_app(self.settings)
        await self.stack.enter_async_context(app.router.lifespan_context(app))
        await self.stack.enter_async_context(serve_app(app, self.settings.socket))
        self.post = Post(app, self.settings)
        self.state = app.state.services

    async def client(self, name):
        if name not in self.clients:
            self.clients[name] = await self.stack.enter_async_context(self.post.agent(name))
        return self.clients[name]

    async def crash(self, calls):
        """End in the middle of a tick: after this many calls, nothing more reaches the database."""

        def limit(method):
            async def call(*arguments, **values):
                nonlocal calls
                calls -= 1
                if calls < 0:
                    raise Unavailable("the daemon was killed")
                return await method(*arguments, **values)

            return call

        database = self.state.database
        database.run = limit(database.run)
        database.transaction = limit(database.transaction)
        with suppress(Unavailable):
            await self.post.let_pass(0)
        calls = 0
        await self.stack.aclose()


@dataclass
class Agent:
    name: str
    queues: tuple
    habit: str = "works"
    """Or `ignores` every notice, or `releases` each todo at once."""
    is_alive: bool = False
    todo: object = None
    wakes: int = 0
    claims: int = 0
    starts: int = 0


class Simulation:
    def __init__(self, seed, daemons):
        self.random = random.Random(seed)
        self.daemons = daemons
        self.agents = [Agent("ann", QUEUES), Agent("bob", ("inbox",)), Agent("cat", ("docs",))]
        self.workers = list(self.agents)
        self.shirkers = [Agent("ivy", QUEUES, "ignores"), Agent("rex", QUEUES, "releases")] if seed % 2 else []
        self.agents += self.shirkers
        self.may_back_off = False
        self.elapsed_s = 0
        self.withdrawals = 0
        self.ids = []

    async def run(self, steps):
        for queue in QUEUES:
            await (await self.client()).update_queue(queue, lease_s=900, max_attempts=3)
        for agent in self.agents:
            await self.start(agent)
        operations = {
            self.create: 8,
            self.create_plan: 1,
            self.let_one_act: 16,
            self.help_a_todo: 5,
            self.change_a_todo: 4,
            self.change_a_queue: 2,
            self.wait: 2,
            self.kill_or_start_agent: 2,
            self.kill_daemon: 1,
            self.check_that_nothing_stalls: 2,
        }
        for operation in self.random.choices(list(operations), list(operations.values()), k=steps):
            print(operation.__name__)
            with suppress(Conflict):
                await operation()
        await self.finish()
        self.check_wakes()

    async def client(self, name="admin"):
        return await self.random.choice(self.daemons).client(name)

    async def let_pass(self, seconds):
        self.elapsed_s += seconds
        for daemon in self.daemons:
            daemon.state.database.clock_offset_ms = 1000 * self.elapsed_s
        for daemon in self.daemons:
            await daemon.post.let_pass(0)

    async def todos(self):
        return (await (await self.client()).list_todos(limit=200)).todos

    async def start(self, agent):
        client = await self.client(agent.name)
        await client.request("POST", "/v1/agents", {"place": "inbox", "queues": list(agent.queues)})
        agent.is_alive = True
        agent.starts += 1

    async def create(self):
        options = [{}, {}, {"delay_s": 100}, {"subject": "cart"}, {"priority": 5}, {"trusted": False}]
        if self.ids:
            earlier = self.random.choice(self.ids[-4:])
            on_failure = self.random.choice(["hold", "cancel", "run"])
            options += [{"follows": earlier}, {"after": [earlier], "on_failure": on_failure}]
        creator = await self.client(self.random.choice(["admin", "ann"]))
        assignee = self.random.choice([None, None, "ann", "bob", "cat"])
        todo = await creator.create(self.random.choice(QUEUES), "X", assignee=assignee, **self.random.choice(options))
        self.ids.append(todo.id)

    async def create_plan(self):
        steps = [{"ref": "a"}, {"ref": "b", "assignee": "bob"}, {"ref": "c", "assignee": "ann", "after": ["a", "b"]}]
        steps = [step | {"queue": "inbox", "title": f"Step {self.random.random()}"} for step in steps]
        await (await self.client("ann")).request("POST", "/v1/plans", {"title": "Plan", "steps": steps, "notify": True})

    async def help_a_todo(self):
        stuck = [todo for todo in await self.todos() if todo.blocked or todo.state == "failed" or todo.available_time]
        if stuck:
            await self.help(self.random.choice(stuck))

    async def help(self, todo):
        """Do what a todo needs from a person."""
        person = await self.client()
        if todo.reason:
            await person.retry(todo)
        elif todo.blocked == "answer":
            await person.answer(todo, "Yes")
        elif todo.blocked == "approval":
            await person.approve(todo)
        elif todo.blocked == "dependency":
            await person.unblock(todo)
        elif todo.available_time:
            await person.run_now(todo)

    async def change_a_todo(self):
        if not self.ids:
            return
        self.withdrawals += 1
        person = await self.client()
        id = self.random.choice(self.ids[-4:])
        match self.random.choice(["cancel", "assign", "follow up", "claim", "take back", "require approval"]):
            case "cancel":
                await person.cancel(id)
            case "assign":
                await person.update(id, assignee=self.random.choice(["", "ann", "bob"]), priority=9)
            case "follow up":
                self.ids.append((await person.follow_up(id, "More")).id)
            case "claim":  # and let the lease expire
                await person.claim(id, lease_s=100)
            case "take back":
                await self.daemons[0].state.todos.take_back(ADMIN, id)
                self.may_back_off = True
            case "require approval":
                await self.daemons[0].state.blocking.require_approval(set(QUEUES))

    async def change_a_queue(self):
        self.withdrawals += 1
        change = self.random.choice([{"paused": True}, {"paused": False}, {"max_running": 1}, {"max_running": 2}])
        await (await self.client()).update_queue(self.random.choice(QUEUES), **change)

    async def wait(self):
        await self.let_pass(self.random.choice([20, 110, 1000]))

    async def kill_or_start_agent(self):
        agent = self.random.choice(self.agents)
        if agent.is_alive:
            await (await self.client()).request("DELETE", f"/v1/agents/{agent.name}")
            agent.is_alive = False
            agent.todo = None
            await self.let_pass(0)
        if self.random.random() < 0.6:
            await self.start(agent)

    async def kill_daemon(self):
        daemon = self.random.choice(self.daemons)
        await daemon.crash(calls=self.random.randrange(50))
        await daemon.start()
        await self.let_pass(self.random.choice([0, 700]))

    async def let_one_act(self):
        endings = ["complete", "complete", "fail", "refuse", "ask", "ask", "release"]
        await self.act(self.random.choice(self.agents), self.random.choice(endings))

    async def act(self, agent, ending):
        """End the agent's attempt, or let it read its mail. Return whether it had anything to do."""
        if not agent.is_alive:
            return False
        client = await self.client(agent.name)
        if agent.todo:
            with suppress(Conflict):
                await self.end(client, agent.todo, ending)
            agent.todo = None
            return True
        await self.let_pass(0)
        mail = (await client.request("GET", "/v1/inbox"))["messages"]
        notices = [message["body"] for message in mail if message["kind"] in ("notice", "task.assign")]
        agent.wakes += len(notices)
        if notices and agent.habit != "ignores":
            print(f"  {agent.name} reads {notices}")
            named = re.search(r"td_\S+", notices[0])
            with suppress(Conflict, IndexError):
                agent.todo = await client.claim(named[0]) if named else (await client.claim_next())[0]
                agent.claims += 1
        if agent.todo and agent.habit == "releases":
            await self.act(agent, "release")
        return bool(notices)

    async def end(self, client, todo, ending):
        if ending == "complete":
            await client.complete(todo)
        elif ending == "ask":
            await client.ask(todo, question="May I?")
        elif ending == "release":
            await client.release(todo)
            self.may_back_off = True
        else:
            await client.fail(todo, note="No", retry=ending == "fail", delay_s=self.random.choice([0, 100]))

    async def work_until_quiet(self):
        for _ in range(200):
            if not any([await self.act(agent, "complete") for agent in self.agents]):
                return
        raise AssertionError("the agents are woken without end")

    async def check_that_nothing_stalls(self):
        """No time may pass for this, unless an agent has passed over a todo."""
        await self.work_until_quiet()
        if self.may_back_off or self.shirkers:
            for _ in range(40):
                if not await self.has_waiting_work():
                    break
                await self.let_pass(200)
                await self.work_until_quiet()
        for agent in self.workers:
            if agent.is_alive:
                client = await self.client(agent.name)
                missed = await client.claim_next(list(agent.queues), trusted_only=True)
                assert not missed, f"{agent.name} was not told of {missed[0].id}"
        assert not await self.has_waiting_work(), "an agent was not told of its todo"

    async def has_waiting_work(self):
        todos = await self.todos()
        for queue in await (await self.client()).list_queues():
            running = [todo for todo in todos if todo.queue == queue.name and todo.state == "claimed"]
            if queue.paused or len(running) >= (queue.max_running or 1000):
                todos = [todo for todo in todos if todo.queue != queue.name]
        waiting = [todo for todo in todos if todo.state == "pending" and not todo.blocked and not todo.available_time]
        return any(
            todo.assignee == agent.name if todo.assignee else todo.queue in agent.queues
            for todo in waiting
            for agent in self.workers
            if agent.is_alive
        )

    async def finish(self):
        """The person restarts, resumes and answers, but tells no agent of anything."""
        for agent in self.workers:
            if not agent.is_alive:
                await self.start(agent)
        for queue in QUEUES:
            await (await self.client()).update_queue(queue, paused=False)
        for _ in range(30):
            await self.let_pass(110)
            await self.check_that_nothing_stalls()
            unfinished = [todo for todo in await self.todos() if todo.state != "done" and not todo.reason]
            if not unfinished:
                return
            for todo in unfinished:
                with suppress(Conflict):
                    await self.help(todo)
        raise AssertionError(f"these todos never end: {unfinished}")

    def check_wakes(self):
        """A worker is woken once for each claim. Others cost 9 turns after each start, and then 2 an hour.

        A notice does not count towards those if somebody takes its todo away within the minute.
        """
        print(*self.agents, sep="\n")
        for agent in self.workers:
            assert agent.wakes == agent.claims
        for agent in self.shirkers:
            assert agent.wakes <= 9 * agent.starts + 2 * self.elapsed_s / 3600 + self.withdrawals
