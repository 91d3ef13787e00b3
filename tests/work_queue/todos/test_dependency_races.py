"""Nothing is claimed before its predecessors are done, and nothing stays blocked after. No tick runs here."""

import asyncio
import contextvars
import json
import random
from contextlib import suppress
from functools import partial

import psycopg
import pytest

from engines import on_postgresql
from postroom.errors import Conflict
from postroom.queue.todos.blocking import Blocking
from postroom.queue.todos.dependencies import Dependencies
from postroom.queue.todos.requests import Claim, Outcome
from processes import until
from work_queue.todos.graph import ANNA, Graph


class World:
    """Random operations through separate services, so that no two of them share a statement."""

    def __init__(self, database, seed):
        self.database, self.dice = database, random.Random(seed)
        self.after, self.policy, self.done, self.failed = {}, {}, set(), set()
        self.ever_cancelled = set()

    async def add(self, name):
        after = self.dice.sample(list(self.after)[-6:], min(len(self.after), self.dice.randint(0, 3)))
        self.policy[name] = self.dice.choice(["hold", "hold", "cancel", "run"])
        await Graph(self.database).add(" ".join([name, *after]), on_failure=self.policy[name], payload=after)
        self.after[name] = after

    async def work(self):
        todos = Graph(self.database).todos
        for todo in await todos.claim_next(ANNA, Claim(queues=("q",))):
            assert self.policy[todo.title] == "run" or self.done.issuperset(json.loads(todo.payload))
            outcome = self.dice.choices(["done", "failed", "released"], [8, 1, 1])[0]
            if outcome == "done":
                self.done.add(todo.title)
            await todos.leases.finish(ANNA, [Outcome(id=todo.id, lease_id=todo.lease_id, outcome=outcome, retry=False)])

    async def operate(self, verb, name):
        with suppress(Conflict):
            await getattr(Graph(self.database).todos, verb)(ANNA, f"td_{name}")

    def reachable_through_cancelled(self, name):
        """Return a todo's declared predecessors, and in turn those of each one that has been cancelled."""
        reachable = set(self.after[name])
        for predecessor in reachable & self.ever_cancelled:
            reachable |= self.reachable_through_cancelled(predecessor)
        return reachable

    async def predecessors(self, name):
        """Return what a todo waits for. With the policy `run`, it inherits from cancelled predecessors.

        Which todos it inherits depends on the order of concurrent operations, so they are read, and checked here.
        """
        declared = set(self.after[name])
        if self.policy[name] != "run":
            return declared
        todo = await Graph(self.database).todos.get(ANNA, f"td_{name}")
        stored = {predecessor.title for predecessor in todo.after}
        assert declared <= stored, name
        assert stored <= self.reachable_through_cancelled(name), name
        return stored

    async def check(self):
        states = dict(zip(self.after, await Graph(self.database).states(self.after), strict=True))
        self.failed = {name for name, state in states.items() if state in ("dead", "cancelled")}
        self.done = {name for name, state in states.items() if state == "done"}
        self.ever_cancelled |= {name for name, state in states.items() if state == "cancelled"}
        for name in self.after:
            after = await self.predecessors(name)
            is_free = after <= (self.done | self.failed if self.policy[name] == "run" else self.done)
            if is_free:
                assert states[name] != "dependency", name
            elif self.policy[name] != "run":  # which may have been freed by a failure that was retried since
                assert states[name] in ("dependency", "cancelled"), name


@pytest.mark.parametrize("seed", range(3))
async def test_random_concurrent_operations(graph, seed):
    world = World(graph.database, seed)
    for turn in range(100):
        operations = [*(world.work() for _ in range(3)), *map(partial(world.operate, "retry"), sorted(world.failed))]
        if turn < 15:
            operations += [world.add(f"{turn}{letter}") for letter in "ab"]
            operations += [world.operate("cancel", name) for name in world.after if world.dice.random() < 0.03]
        world.dice.shuffle(operations)
        await asyncio.gather(*operations)
        await world.check()
        if len(world.done) == 30:
            break
    assert len(world.done) == 30


async def test_the_model_expects_a_todo_to_wait_for_what_precedes_a_cancelled_one(graph):
    """The random test reaches this state only with some timings."""
    world = World(graph.database, seed=0)
    world.after = {"a": [], "b": ["a"], "c": ["b"]}
    world.policy = {"a": "hold", "b": "hold", "c": "run"}
    await graph.add("a", "b a")
    await graph.add("c b", on_failure="run")

    await world.operate("cancel", "b")
    assert await graph.states("c") == ["dependency"]
    await world.check()

    await graph.end("a")
    assert await graph.states("c") == ["waiting"]
    await world.check()


RACES = {
    "two predecessors": (["a", "b", "c a b"], lambda it: it.end("b")),
    "create": (["a", "b a"], lambda it: it.add("c a")),
    "retry": (["a", "c a"], lambda it: it.todos.retry(ANNA, "td_c")),
}


@on_postgresql
@pytest.mark.parametrize("completion_first", [True, False])
@pytest.mark.parametrize("race", RACES)
async def test_a_completion_meets_an_uncommitted_change(graph, database_url, race, completion_first):
    steps, change = RACES[race]
    await graph.add(*(steps[:1] if race == "create" and not completion_first else steps))  # an unlinked todo too
    if race == "retry":
        await graph.todos.cancel(ANNA, "td_c")
    held = await graph.todos.claim(ANNA, "td_a")

    def complete(graph):
        return graph.todos.leases.finish(ANNA, [Outcome(id=held.id, lease_id=held.lease_id)])

    first, second = (complete, change) if completion_first else (change, complete)
    others = []

    async def start_second_before_the_commit(tx, ids):
        others.append(asyncio.create_task(second(Graph(graph.database)), context=contextvars.Context()))
        with psycopg.connect(database_url, autocommit=True) as watcher:
            await until(lambda: others[0].done() or watcher.execute("select from pg_locks where not granted").rowcount)

    graph.todos.transitions.on_linked.append(start_second_before_the_commit)
    await first(graph)
    await others[0]
    assert await graph.states("c") == ["waiting"]


@on_postgresql
@pytest.mark.parametrize("way", ["cancel", "create", "unblock"])
async def test_the_order_is_kept_if_an_inherited_predecessor_is_cancelled_meanwhile(graph, way, monkeypatch):
    """In the chain a to e, e goes on without c and d. It finds b, which is cancelled before e has locked it."""
    await graph.add("a", "b a", "c b", "d c")
    await graph.todos.cancel(ANNA, "td_c")
    mark = Dependencies.mark

    async def cancel_before_the_lock(self, ids):
        if "td_b" in ids:
            cancellation = Graph(graph.database).todos.cancel(ANNA, "td_b")
            await asyncio.create_task(cancellation, context=contextvars.Context())
        await mark(self, ids)

    monkeypatch.setattr(Dependencies, "mark", cancel_before_the_lock)
    if way == "cancel":
        await graph.add("e d", on_failure="run")
        await graph.todos.cancel(ANNA, "td_d")
    elif way == "create":
        await graph.todos.cancel(ANNA, "td_d")
        await graph.add("e d", on_failure="run")
    else:
        await graph.add("e d")
        await graph.todos.cancel(ANNA, "td_d")
        await Blocking(graph.todos).unblock(ANNA, "td_e")

    assert await graph.states("abe") == ["waiting", "cancelled", "dependency"]
    await graph.end("a")
    assert await graph.states("e") == ["waiting"]
