"""What the work queue does: who may do what in which state, and who is woken by it."""

from collections.abc import Awaitable, Callable, Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import TypeVar

from postroom.core.auth.model import Caller
from postroom.core.db import Batch, Database, Row, Transaction, UniqueViolation
from postroom.core.db.engine import LIMIT_S
from postroom.core.inline import compute
from postroom.core.streams import Stream, collect
from postroom.errors import Conflict, Forbidden, Invalid, NotFound, Unavailable
from postroom.mail.identity.service import Agents
from postroom.queue.queues.model import OUTBOX
from postroom.queue.queues.service import Queues
from postroom.queue.todos import metrics
from postroom.queue.todos.access import check_queue, choose, describe_state, hide_lease, refuse_effect
from postroom.queue.todos.chunks import Chunks
from postroom.queue.todos.claims import Claims
from postroom.queue.todos.dependencies import Dependencies, check_graph
from postroom.queue.todos.leases import WHOLE_ID_LENGTH, Leases, Propose
from postroom.queue.todos.model import Created, Held, Page, Todo
from postroom.queue.todos.reader import TodoReader
from postroom.queue.todos.requests import Changes, Claim, Draft, NewTodo, Outcome, TakenBack, TodoFilter
from postroom.queue.todos.requirements import follow_payload
from postroom.queue.todos.retention import Retention
from postroom.queue.todos.store import TodoStore
from postroom.queue.todos.transitions import Observer, TodoTransaction, Transition, Transitions
from postroom.queue.todos.upkeep import Upkeep

T = TypeVar("T")

RETRY_BATCH = 50
"""How many todos one transaction retries. A transaction for thousands would hold up all others."""
LONGEST_GAP_MS = 15_000.0
"""After a longer time without a tick the computer has slept, or no daemon ran: no agent could renew its lease."""


class Todos:
    """The work queue. A caller sees the queues that its token allows, and no others."""

    def __init__(
        self,
        db: Database,
        agents: Agents,
        *,
        after_claim: Callable[[Caller, Sequence[Todo], bool], Awaitable[None]] | None = None,
        brief_step: Callable[[Caller, Todo], Awaitable[None]] | None = None,
        propose: Propose | None = None,
    ) -> None:
        self.db = db
        self.agents = agents
        self.store = TodoStore(db)
        self.queues = Queues(db)
        self.transitions = Transitions(db, self.queues)
        self.chunks = Chunks(db)
        self.claims = Claims(self.store, self.transitions, self.chunks)
        self.upkeep = Upkeep(self.store, self.transitions, agents)
        self.create_one = Batch(self._create_singles)
        self.retention = Retention(db, self.queues)
        self.reader = TodoReader(db)
        self.leases = Leases(self.store, self.reader, self.claims, self.chunks, self.queues, propose)
        self.after_claim = after_claim
        """Awaited before the caller gets its todos, and told whether it had them already. It may refuse them."""
        self.brief_step = brief_step
        self.create_steps: Callable[[TodoTransaction, Caller, Sequence[Draft]], Awaitable[list[Created]]] | None = None
        """Takes the place of `create_in` for todos that may join a plan."""

    def observe(self, observer: Observer) -> None:
        """Call an observer inside each transaction that makes one of its transitions."""
        self.transitions.observers.append(observer)

    async def transaction(self, work: Callable[[TodoTransaction], Awaitable[T]], limit_s: float = LIMIT_S) -> T:
        """Run another part's transaction, and announce the todos that it made with `create_in` after the commit."""
        return await self.transitions.transaction(work, limit_s)

    async def create_in(self, tx: TodoTransaction, drafts: Sequence[Draft], *, replace: bool = False) -> list[Created]:
        """Create todos in existing queues. With `replace`, a waiting todo with the same key gets the new content.

        The results may be abridged.
        """
        self._resolve_assignees(draft.todo for draft in drafts)
        store, rows = TodoStore(tx), [draft.row() for draft in drafts]
        results = await (store.upsert(rows) if replace else store.create(rows))
        created = [each.todo for each in results if each.is_inserted]
        tx.replaced += [each.todo for each in results if replace and not each.created]
        await self.transitions.report(tx, [Transition("created", todo) for todo in created])
        if any(draft.todo.after for draft in drafts):
            await self._link(tx, [draft.todo for draft in drafts], results)
        tx.created += [each.todo for each in results if each.is_inserted]
        return results

    def _resolve_assignees(self, new: Iterable[NewTodo]) -> None:
        names: dict[tuple[str, str], str] = {}  # each look-up reads the records of all teams
        for todo in new:
            if todo.assignee:
                key = (todo.queue, todo.assignee)
                if key not in names:
                    names[key] = self.agents.teams.resolve_assignee(todo.queue, todo.assignee)
                todo.assignee = names[key]

    async def _link(self, tx: TodoTransaction, new: Sequence[NewTodo], results: Sequence[Created]) -> None:
        """Store dependencies, and update the results whose predecessors have finished already."""
        await self.transitions.settle(tx, await Dependencies(tx).link(new, results), is_new=True)
        settled = {todo.id: todo for todo in await TodoStore(tx).load([row[0] for row in tx.settled])}
        for each in results:
            each.todo = settled.get(each.todo.id, each.todo)

    async def create(self, caller: Caller, new: Sequence[NewTodo], *, source: str | None = None) -> list[Created]:
        """Create todos in one transaction, and return them in order."""
        return await self._fill_in(caller, await self._store_new(caller, new, source))

    async def create_streamed(self, caller: Caller, new: Sequence[NewTodo]) -> Stream[Created]:
        """Do `create`, and leave the large data of its results to be loaded as they are read."""
        created = await self._store_new(caller, new, source=None)
        to_read = [each.todo.id if each.is_abridged or each.todo.linked else None for each in created]
        return self.chunks.stream(created, to_read, lambda chunk: self._fill_in(caller, chunk))

    async def _store_new(self, caller: Caller, new: Sequence[NewTodo], source: str | None) -> list[Created]:
        names = {todo.queue for todo in new}
        is_linked = any(todo.after or todo.plan or todo.revises for todo in new)
        if is_linked:
            new = [todo.including_revised() for todo in new]
        await self.check_new(caller, new)
        await self.add_queues(names)
        self._resolve_assignees(new)
        drafts = [Draft(todo=todo, created_by=caller.name, source=source, repository=caller.repository) for todo in new]
        if is_linked and (create_steps := self.create_steps):
            return await self.transaction(lambda tx: create_steps(tx, caller, drafts))
        created: list[Created] = []
        if not (is_linked or self.transitions.is_observed("created", names)):
            created = [await self.create_one(drafts[0])] if len(drafts) == 1 else await self.store.try_insert(drafts)
            await self.transitions.announce([each.todo for each in created if each.is_inserted])
        return created or await self.transaction(lambda tx: self.create_in(tx, drafts))

    async def _fill_in(self, caller: Caller, created: list[Created]) -> list[Created]:
        await self.store.fill_in(created)
        return [each if each.created else Created(hide_lease(each.todo, caller), False) for each in created]

    async def _create_singles(self, drafts: Sequence[Draft]) -> list[Created]:
        return await self.store.try_insert(drafts) or await self.store.create([draft.row() for draft in drafts])

    async def check_new(self, caller: Caller, new: Sequence[NewTodo], tx: Transaction | None = None) -> None:
        """Raise if the caller may not create these todos, or if their dependencies are wrong. Nothing is stored."""
        for name in {todo.queue for todo in new}:
            check_queue(caller, name)
        if any(todo.subject and todo.subject.startswith(f"{OUTBOX}:") for todo in new):
            raise Invalid(f"subjects that begin with {OUTBOX}: are reserved", field="subject")
        if not (dependents := [todo for todo in new if todo.after]):
            return
        if any(todo.follows for todo in dependents):
            raise Invalid("a todo cannot have both follows and after", field="after")
        check_graph({todo.id or f"#{place}": todo.after for place, todo in enumerate(dependents)})
        outside = {id for todo in dependents for id in todo.after} - {todo.id for todo in new}
        queues = await Dependencies(tx or self.db).queues_of(outside)
        for id in sorted(outside):
            if queues.get(id, OUTBOX) == OUTBOX or not caller.may_use(queues[id]):
                hint = "use the whole id" if len(id) < WHOLE_ID_LENGTH else None
                raise NotFound(f"there is no todo {id} in a queue that you may use", field="after", hint=hint)

    async def claim_next(self, caller: Caller, wanted: Claim) -> list[Todo]:
        """Claim the next todos, and wait for the first one. If the caller leaves meanwhile, give them back.

        The same `claim_key` again returns what is still held of the first claim, so that a lost answer loses no work.
        """
        return await collect(await self.claim_streamed(caller, wanted))

    async def claim_streamed(self, caller: Caller, wanted: Claim) -> Stream[Todo]:
        """Do `claim_next`, and leave the history of its todos to be loaded as they are read."""
        for name in wanted.queues:
            check_queue(caller, name)
        key, owner = wanted.claim_key, caller.name
        if key and await self.reader.has_claim(owner, key):
            if caller.queues is not None:
                await self.queues.refresh()  # the first claim may have gone to another daemon
            if held := await self.store.repeat_claim(key, owner, self.queues.allowed_names(caller)):
                await self._after_claim(caller, held, is_repeated=True)
                return self.claims.stream(held, wanted, partial(self.brief, caller))

        async def claim() -> list[Todo]:
            names = [name for name in wanted.queues or self.queues.known if caller.may_use(name)]
            todos = await self.claims.take(names, caller.name, wanted)
            await self._after_claim(caller, todos)
            return todos

        topics = [f"queue:{name}" for name in wanted.queues] or ["queue"]
        claimed = await self.db.signals.wait(claim, topics, wanted.wait_s, self.claims.undo)
        metrics.claimed(claimed)
        self.transitions.publish_todos(claimed)
        return self.claims.stream(claimed, wanted, partial(self.brief, caller))

    async def held(self, caller: Caller) -> list[Held]:
        """Return what the caller has still to finish or to release."""
        return await self.reader.held(caller)

    async def held_without_waits(self, caller: Caller) -> list[Held]:
        """Return what the caller holds, apart from the todos that wait for their check or for its steps."""
        waiting = await self.store.awaiting_steps_or_check(caller.name)
        return [held for held in await self.held(caller) if held.id not in waiting]

    async def claim(self, caller: Caller, id: str, lease_s: int | None = None, *, claim_key: str | None = None) -> Todo:
        """Claim this todo, if it is pending and its queue gives out work. Who holds it already gets it again."""
        todo = await self.get(caller, id)
        refuse_effect(todo)
        id = todo.id
        if todo.owner == caller.name and await self.store.change("confirm_claim", id, lease_id=todo.lease_id):
            await self._after_claim(caller, [todo], is_repeated=True)
            await self.brief(caller, todo)
            return todo
        claimed = await self.claims.take_one(id, todo.queue, caller.name, Claim(lease_s=lease_s, claim_key=claim_key))
        if claimed is None and not await self.has_room(todo.queue):
            raise Conflict(f"todo {id} cannot be claimed: its queue gives out no work now")
        if claimed is None:
            raise Conflict(f"todo {id} cannot be claimed: {describe_state(todo)}")
        metrics.claimed([claimed])
        self.transitions.publish_todos([claimed])
        await self._after_claim(caller, [claimed])
        claimed = replace(claimed, attempts=todo.attempts, questions=todo.questions, after=todo.after)
        await self.brief(caller, claimed)
        return claimed

    async def brief(self, caller: Caller, todo: Todo) -> None:
        """Tell the caller how to get the work of a todo's predecessors."""
        if todo.after and not todo.is_finished and self.brief_step:
            with suppress(Unavailable):  # a claim is stored by now, so the caller has to get it
                await self.brief_step(caller, todo)

    async def _after_claim(self, caller: Caller, claimed: Sequence[Todo], *, is_repeated: bool = False) -> None:
        if not (claimed and self.after_claim):
            return
        try:
            with suppress(Unavailable):  # the claim is stored, so the caller has to get it
                await self.after_claim(caller, claimed, is_repeated)
        except Conflict as refusal:
            note = str(refusal)
            await self.claims.end(
                [Outcome(id=todo.id, lease_id=todo.lease_id or "", outcome="released", note=note) for todo in claimed]
            )
            raise

    async def retry(self, caller: Caller, id: str) -> Todo:
        """Let a failed todo start again, with all its attempts."""
        id = await self.check_creator(caller, id, allow_effect=True)
        if await self._retry([id], by=caller.name):
            todo = await self.get(caller, id)
            return await self.get(caller, id) if await self.transitions.advance([todo.subject]) else todo
        if successor := await self.store.successor(id):
            raise Conflict(f"todo {id} cannot be retried: {successor} has taken its idempotency key")
        return await self.after_change(caller, id, False, "be retried", lambda todo: todo.state == "pending")

    async def cancel(self, caller: Caller, id: str, reason: str = "", *, claimed_at: int | None = None) -> Todo:
        """End a todo for good. Its owner learns so from a notice, or at the next heartbeat.

        With `claimed_at`, refuse if somebody works on it who has claimed it at another time.
        """
        id = await self.check_creator(caller, id, allow_effect=True)
        note = f"cancelled by {caller.name}" + (f": {reason}" if reason else "")

        async def cancel(tx: Transaction) -> list[Row]:
            if claimed_at is not None:
                for state, owner, last_claimed_at in await tx.run("todos.lock_claim", id=id):
                    if state == "claimed" and last_claimed_at != claimed_at:
                        raise Conflict(f"todo {id} was not cancelled, since {owner} has claimed it meanwhile")
            return await tx.run("todos.cancel", ids=[id], note=note, created_by=None)

        changed = bool(await self.transitions.apply(cancel))
        return await self.after_change(caller, id, changed, "be cancelled", lambda todo: todo.reason == "cancelled")

    async def retry_all(self, caller: Caller, ids: Sequence[str]) -> None:
        """Let failed todos start again. Those that cannot stay as they are."""
        caller.check_admin()
        for first in range(0, len(ids), RETRY_BATCH):
            await self._retry(ids[first : first + RETRY_BATCH], by=caller.name)

    async def run_now(self, caller: Caller, id: str) -> Todo:
        """Skip the rest of a todo's delay or retry backoff."""
        id = await self.check_creator(caller, id, allow_effect=True)
        changed = await self.store.change("run_now", id)
        return await self.after_change(
            caller,
            id,
            changed,
            "run now",
            lambda todo: todo.state == "pending" and not (todo.available_at or todo.blocked),
        )

    async def dismiss(self, caller: Caller, id: str) -> Todo:
        """Take a dead letter off the list of problems. It keeps its attempts, and can still be retried."""
        id = await self.check_creator(caller, id, allow_effect=True)
        changed = await self.store.change("dismiss", id, note=f"dismissed by {caller.name}")
        return await self.after_change(caller, id, changed, "be dismissed", lambda todo: todo.reason == "cancelled")

    async def take_back(self, caller: Caller, id: str, *, claimed_at: int | None = None) -> Todo:
        """Release a todo in the place of its owner, who learns so from a notice, or at the next heartbeat.

        With `claimed_at`, refuse if the todo has been claimed again since.
        """
        id = await self.check_creator(caller, id)
        [todo] = await self.reader.get(id, caller.name)
        if todo.state == "claimed" and claimed_at not in (None, todo.claimed_at):
            raise Conflict(f"todo {id} was not released, since {todo.owner} has claimed it anew")
        lease_id = (todo.state == "claimed" and todo.lease_id) or ""
        outcome = TakenBack(id=id, lease_id=lease_id, outcome="released", note=f"{caller.name} took it back")
        [refusal] = await self.leases.finish(caller, [outcome])
        return await self.after_change(caller, id, refusal is None, "be released")

    async def assign(self, caller: Caller, id: str, agent: str) -> Todo:
        """Let only this agent claim an unfinished todo from now on, or anybody if it is empty."""
        id = await self.check_creator(caller, id)
        agent = await self._resolve_assignee(id, agent)
        return await self.after_change(caller, id, await self.store.change("assign", id, agent=agent), "be assigned")

    async def _resolve_assignee(self, id: str, name: str) -> str:
        todos = await self.store.get_all([id])
        return self.agents.teams.resolve_assignee(todos[0].queue, name) if todos else name

    async def update(self, caller: Caller, id: str, changes: Changes, *, updated_at: int | None = None) -> Todo:
        """Update a pending todo. If it has requirements, they follow the checklist in its payload.

        With `updated_at`, refuse if the todo has changed since.
        """
        id = await self.check_creator(caller, id)
        if changes.assignee:
            changes = changes.model_copy(update={"assignee": await self._resolve_assignee(id, changes.assignee)})

        async def update(tx: Transaction) -> bool:
            store = TodoStore(tx)
            todos = await store.load([id]) if changes.payload is not None else []
            if not await store.update(id, changes, updated_at=updated_at):
                return False
            for todo in todos:
                if todo.requirements and not await tx.run("todos.is_step", id=id):  # those belong to the plan
                    new = await compute(partial(follow_payload, todo, changes.payload, author=caller.name))
                    await store.set_requirements(id, old=todo.requirements, new=new)
            return True

        changed = await self.db.transaction(update)
        if not changed and updated_at is not None and (await self.get(caller, id)).state == "pending":
            raise Conflict(f"todo {id} has changed since you opened this form; save again to replace its content")
        return await self.after_change(caller, id, changed, "be updated")

    async def get(self, caller: Caller, id: str) -> Todo:
        """Return a todo with the attempts that did not finish it. Six characters of its id are enough."""
        return choose(caller, id, await self.reader.get(id, caller.name))

    async def wait(self, caller: Caller, id: str, wait_s: float) -> Todo:
        """Return a todo as soon as it is done or has failed for good, or as it is after `wait_s`."""
        todo = await self.get(caller, id)
        if todo.is_finished or not wait_s:
            return todo
        topics = [f"todos:{todo.queue}", f"queue:{todo.queue}"]
        await self.db.signals.wait(lambda: self.reader.finished(todo.id), topics, wait_s)
        return await self.get(caller, todo.id)

    async def find(self, caller: Caller, wanted: TodoFilter) -> Page:
        """Return todos without payload and result, newest first."""
        queues = [name for name in ([wanted.queue] if wanted.queue else self.queues.known) if caller.may_use(name)]
        if wanted.assignee and wanted.queue:
            wanted.assignee = self.agents.teams.resolve_assignee(wanted.queue, wanted.assignee)
        elif wanted.assignee:
            wanted.assignee = await self.agents.teams.resolve(caller, wanted.assignee)
        todos = await self.store.find(queues, wanted)
        return Page(todos, next_cursor=todos[-1].id if len(todos) == wanted.limit else None)

    async def add_queues(self, names: Collection[str]) -> None:
        """Make sure that these queues exist."""
        await self.queues.add(names)

    async def has_room(self, queue: str) -> bool:
        """Return whether a queue is neither paused nor at its concurrency limit."""
        return bool(await self.store.queues_with_room([queue]))

    async def tick(self, *, embedded: bool = False) -> None:
        """Do what time does: end delays and leases, and delete what is old. Called every second, by every daemon."""
        await self.queues.refresh()
        await self.upkeep.end_delays()
        await self.upkeep.end_leases(LONGEST_GAP_MS, embedded=embedded)
        await self.upkeep.unblock()
        await self.retention.sweep()

    async def _retry(self, ids: Sequence[str], *, by: str) -> bool:
        """Requeue the failed todos whose idempotency keys are free, and return whether there was one."""

        async def retry(tx: Transaction) -> list[Row]:
            await tx.run("blocking.join_follow_ups", ids=ids)
            in_series, retried = {id for (id,) in await tx.run("todos.lock_series", ids=ids)}, []
            store = TodoStore(tx)
            records = await store.prepare_retries(ids, by=by)
            for id in ids:
                retried += (rows := await tx.run("todos.retry", id=id))
                if rows and id in in_series:
                    await tx.run("todos.wait_for_series", id=id)
            retried_ids = {id for id, *_ in retried}
            await store.add_retries([record for record in records if record.todo_id in retried_ids])
            return retried

        while True:
            with suppress(UniqueViolation):  # a concurrent create took a key; the next round sees that todo
                changed = await self.transitions.apply(retry)
                self.transitions.publish(changed)
                return bool(changed)

    async def check_creator(self, caller: Caller, id: str, *, allow_effect: bool = False) -> str:
        """Return the whole id; raise Forbidden if the todo was created by somebody else."""
        todo = await self.get(caller, id)
        if not allow_effect:
            refuse_effect(todo)
        if caller.role != "admin" and caller.name != todo.created_by:
            raise Forbidden(f"only {todo.created_by} and admins may do this to todo {todo.id}")
        return todo.id

    async def after_change(
        self, caller: Caller, id: str, changed: bool, verb: str, is_repeated: Callable[[Todo], bool] = lambda _: False
    ) -> Todo:
        """Return the todo after a change or a repeated one; raise Conflict if its state did not allow it."""
        todo = await self.get(caller, id)
        if changed:
            self.transitions.publish_todos([todo])
            if id in await self.transitions.advance([todo.subject]):
                todo.blocked = None
        elif not is_repeated(todo):
            raise Conflict(f"todo {id} cannot {verb}: {describe_state(todo)}")
        return todo
