"""Create the todos of due schedules, once across all daemons."""

import time
from collections.abc import Sequence
from itertools import islice, zip_longest

from postroom.core.fields import to_datetime
from postroom.errors import Invalid
from postroom.queue.schedules.model import Stored
from postroom.queue.schedules.store import ScheduleStore
from postroom.queue.schedules.timing import MAX_CATCH_UP
from postroom.queue.todos.model import Draft
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction

BATCH = 100
"""A transaction takes no further schedule once it has this many todos to create."""
TICK_BUDGET_S = 2.0
MAX_LATENESS_MS = {"skip": 60_000, "one": 86_400_000}

Run = tuple[Stored, int]
"""A schedule and a planned time."""


async def fire_due(todos: Todos) -> bool:
    """Fire in batches, leaving the rest of a long backlog to the next tick. Return whether any schedule was due."""

    async def fire(tx: TodoTransaction) -> bool:
        store, runs = ScheduleStore(tx), list[list[Run]]()
        due, now = await store.select("lock_due", limit=BATCH), await store.now()
        for schedule in due:
            if sum(map(len, runs)) < BATCH:
                runs.append([(schedule, planned) for planned in advance(schedule, now)])
        for together in zip_longest(*runs):  # a run may follow the one before it, which must be stored first
            await create_todos(todos, tx, list(filter(None, together)))
        await store.save_progress(due)
        return bool(runs)

    deadline, has_fired = time.monotonic() + TICK_BUDGET_S, False
    while time.monotonic() < deadline and await todos.db.run("schedules.any_due") and await todos.transaction(fire):
        has_fired = True
    return has_fired


def advance(schedule: Stored, now: int) -> list[int]:
    """Move a schedule past `now`, note what it skips, and return the planned times to fire, oldest first."""
    first, definition = schedule.next_at, schedule.definition
    if first is None or first > now:  # the clock was set back just now
        return []
    try:
        timing = None if schedule.is_revoked else definition.timing
    except Invalid:  # this daemon's time zone data is older than that of the one that stored it
        timing = None
    if timing is None:
        schedule.next_at, schedule.skipped_at = None, first
        schedule.skip_reason = "revoked" if schedule.is_revoked else "invalid"
        return []
    due = list(islice(timing.back(now, first), MAX_CATCH_UP + 1))
    schedule.next_at = next(run for run in timing.after(due[0]) if run > now)
    if schedule.is_busy and not definition.overlap:
        schedule.skipped_at, schedule.skip_reason = due[0], "overlap"
        return []
    wanted = MAX_CATCH_UP if definition.missed == "all" else int(now - due[0] <= MAX_LATENESS_MS[definition.missed])
    if due[wanted:]:
        schedule.skipped_at, schedule.skip_reason = due[wanted], "missed"
    return due[:wanted][::-1]


async def create_todos(todos: Todos, tx: TodoTransaction, runs: Sequence[Run]) -> None:
    """Create one todo for each of these schedules, and note it as the last run."""
    drafts = [
        Draft(
            todo=schedule.definition.make_todo(
                key=f"schedule:{schedule.name}:{to_datetime(planned).isoformat(timespec='milliseconds')[:-6]}Z",
                follows=None if schedule.definition.overlap else schedule.last_todo_id,
            ),
            created_by=schedule.created_by,
        )
        for schedule, planned in runs
    ]
    for (schedule, planned), created in zip(runs, await todos.create_in(tx, drafts), strict=True):
        schedule.last_at, schedule.last_todo_id = planned, created.todo.id
