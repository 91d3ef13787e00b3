"""Set, list, pause, run and remove schedules."""

from collections.abc import Awaitable, Callable
from dataclasses import replace
from itertools import chain, islice

from postroom.core.auth.model import Caller
from postroom.core.db import Change
from postroom.errors import Conflict, Forbidden, Invalid, NotFound
from postroom.queue.schedules import firing
from postroom.queue.schedules.model import Definition, Schedule, ScheduleFilter, SchedulePage, Stored
from postroom.queue.schedules.store import ScheduleStore
from postroom.queue.schedules.timing import check_steps
from postroom.queue.todos.model import Todo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction

NEXT_RUNS = 3
ABSENT = "absent"
"""The version of a schedule that does not exist."""


class Schedules:
    """A caller sees the schedules of its queues, and changes those that its token has set. Admins change all."""

    def __init__(self, todos: Todos) -> None:
        self.todos = todos
        self.store = ScheduleStore(todos.db)

    async def set(self, caller: Caller, name: str, definition: Definition, *, replaces: str | None = None) -> Schedule:
        """Create or replace a schedule. Unless its timing changes, the next run stays; a pause stays too.

        With `replaces`, this is refused unless that is the stored definition's version.
        Raise Conflict if the name is that of another queue's schedule, which the caller hardly means to delete.
        """
        timing = definition.timing
        check_steps(definition.cron or "")
        await self.todos.check_new(caller, [definition.make_todo(key=name, follows=None)])
        await self.todos.add_queues([definition.queue])
        values = {"name": name, "definition": definition, "token": caller.token, "created_by": caller.name}

        async def save(tx: TodoTransaction) -> Schedule:
            store = ScheduleStore(tx)
            next_at = next(timing.after(await store.now()))
            is_new = await tx.run("schedules.add", **values, next_at=next_at)
            if not (found := await store.lock("lock", name=name)) or not _owns(caller, found[0]):
                raise Conflict(f"the name {name} is taken by another token's schedule", field="name")
            [stored] = found
            if replaces is not None:
                _check_version(name, ABSENT if is_new else stored.definition.version, expected=replaces)
            if stored.definition.queue != definition.queue:
                problem = f"{name} is the name of a schedule of the queue {stored.definition.queue}"
                raise Conflict(problem, field="name", hint=f"choose another, or first: postroom schedule remove {name}")
            if stored.next_at and stored.definition.timing != timing:
                stored.next_at = next_at
            stored.definition, stored.created_by = definition, caller.name
            await tx.run("schedules.redefine", **values)
            if definition.overlap:
                await tx.run("schedules.end_series", name=name)
            await store.save_progress([stored])
            return replace(_show(stored), replaced=not is_new)

        schedule = await self.todos.transaction(save)
        self._publish()
        return schedule

    async def get(self, caller: Caller, name: str) -> Schedule:
        """Return a schedule with its payload."""
        return _show(_visible(caller, name, await self.store.load([name])))

    async def get_definition(self, caller: Caller, name: str) -> Definition:
        """Return what a schedule was last set to."""
        return _visible(caller, name, await self.store.load([name])).definition

    async def find(self, caller: Caller, wanted: ScheduleFilter) -> SchedulePage:
        """List schedules by name."""
        found = await self.store.page(wanted)
        schedules = [_show(each) for each in found if caller.may_use(each.definition.queue)]
        return SchedulePage(schedules=schedules, next_cursor=found[-1].name if len(found) == wanted.limit else None)

    async def pause(self, caller: Caller, name: str) -> Schedule:
        """Stop firing."""

        async def pause(tx: TodoTransaction, stored: Stored) -> None:
            stored.next_at, stored.backlog = None, []

        return _show(await self._change(caller, name, pause))

    async def resume(self, caller: Caller, name: str) -> Schedule:
        """Fire again from now on. Runs that were due during the pause are skipped."""

        async def resume(tx: TodoTransaction, stored: Stored) -> None:
            if stored.is_revoked:
                raise Conflict(f"the token that set {name} was revoked", hint="set the schedule again, then resume it")
            stored.next_at = stored.next_at or next(stored.definition.timing.after(await ScheduleStore(tx).now()))

        return _show(await self._change(caller, name, resume))

    async def run_now(self, caller: Caller, name: str) -> Todo:
        """Create one extra todo, also while the schedule is paused."""

        async def run(tx: TodoTransaction, stored: Stored) -> None:
            if stored.unfinished_id and not stored.definition.overlap:
                hint = f"postroom todo show {stored.unfinished_id}"
                raise Conflict(f"a todo of {name} is unfinished, and its runs may not overlap", hint=hint)
            await firing.create_todos(self.todos, tx, [(stored, await ScheduleStore(tx).now())])

        return await self.todos.get(caller, str((await self._change(caller, name, run)).last_todo_id))

    async def remove(self, caller: Caller, name: str, *, summary: str | None = None) -> Schedule:
        """Delete a schedule; with `summary`, only if it still has that one. Its todos stay."""

        async def remove(tx: TodoTransaction, stored: Stored) -> None:
            if summary is not None and summary != _show(stored).summary:
                raise Conflict(f"the schedule {name} was not removed, since it has changed meanwhile")
            await tx.run("schedules.remove", name=name)
            await tx.run("schedules.end_series", name=name)
            stored.next_at = None

        return _show(await self._change(caller, name, remove))

    async def tick(self) -> None:
        """Fire what is due."""
        if await firing.fire_due(self.todos):
            self._publish()

    async def _change(
        self, caller: Caller, name: str, change: Callable[[TodoTransaction, Stored], Awaitable[None]]
    ) -> Stored:
        async def work(tx: TodoTransaction) -> Stored:
            stored = _visible(caller, name, await ScheduleStore(tx).lock("lock", name=name))
            if not _owns(caller, stored):
                raise Forbidden(f"only {stored.created_by} and admins may change the schedule {name}")
            await change(tx, stored)
            await ScheduleStore(tx).save_progress([stored])
            return stored

        stored = await self.todos.transaction(work)
        self._publish()
        return stored

    def _publish(self) -> None:
        self.todos.db.signals.publish([Change("schedule")])


def _owns(caller: Caller, stored: Stored) -> bool:
    return caller.role == "admin" or caller.token == stored.token


def _check_version(name: str, version: str, *, expected: str) -> None:
    if version == expected:
        return
    if expected == ABSENT:
        raise Conflict(f"there is already a schedule {name}; edit that one, or choose another name", field="name")
    if version == ABSENT:
        raise NotFound(f"the schedule {name} was removed after you opened it")
    raise Conflict(f"the schedule {name} was changed after you opened it")


def _visible(caller: Caller, name: str, found: list[Stored]) -> Stored:
    if not found or not caller.may_use(found[0].definition.queue):
        raise NotFound(f"there is no schedule {name}", hint="postroom schedule list")
    return found[0]


def _show(stored: Stored) -> Schedule:
    try:
        timing = stored.definition.timing
        when = timing.explain()
        runs = list(islice(chain([stored.next_at], timing.after(stored.next_at)), NEXT_RUNS)) if stored.next_at else []
    except Invalid as error:
        when, runs = str(error), []
    return Schedule(
        **stored.definition.model_dump(),
        name=stored.name,
        when=when,
        paused=stored.next_at is None,
        next_runs=runs,
        last_at=stored.last_at,
        last_todo_id=stored.last_todo_id,
        skipped_at=stored.skipped_at,
        skip_reason=stored.skip_reason,
        created_by=stored.created_by,
    )
