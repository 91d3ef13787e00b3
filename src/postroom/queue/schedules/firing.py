"""Create the todos of due schedules, once across all daemons."""

import time
from collections.abc import Sequence
from itertools import accumulate, islice

from postroom.core.db import Row
from postroom.core.fields import to_datetime
from postroom.errors import Invalid
from postroom.queue.schedules.model import Stored
from postroom.queue.schedules.store import ScheduleStore
from postroom.queue.schedules.timing import MAX_CATCH_UP
from postroom.queue.todos.requests import Draft
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction

BATCH = 100
BATCH_BYTES = 2 * 1024 * 1024
"""A transaction ends at so many todos, or so many bytes of them. Parsed JSON takes many times its size."""
TICK_BUDGET_S = 2.0
MAX_LATENESS_MS = 60_000
"""A later run counts as missed."""

Run = tuple[Stored, int]
"""A schedule and a planned time."""


async def fire_due(todos: Todos) -> bool:
    """Fire in batches, leaving the rest of a long backlog to the next tick. Return whether any schedule was due."""

    async def fire(tx: TodoTransaction) -> bool:
        store = ScheduleStore(tx)
        candidates = await tx.run("schedules.lock_due", limit=BATCH)
        if len(candidates) < BATCH:
            candidates += await tx.run("schedules.lock_behind", limit=BATCH - len(candidates))
        due, now = await store.load_locked(_first_batch(candidates)), await store.now()
        for schedule in due:
            planned = advance(schedule, now)
            schedule.backlog = [*schedule.backlog, *planned][-MAX_CATCH_UP:]
        count = size = 0
        while count < BATCH and size < BATCH_BYTES and (behind := [each for each in due if each.backlog]):
            # One run of each at a time: it may follow the one before it, which must be stored first.
            await create_todos(todos, tx, [(each, each.backlog.pop(0)) for each in behind])
            count, size = count + len(behind), size + sum(each.size for each in behind)
        await store.save_progress(due)
        return bool(due)

    deadline, has_fired = time.monotonic() + TICK_BUDGET_S, False
    while await todos.db.run("schedules.any_due"):
        if not await todos.transaction(fire):
            break
        has_fired = True
        if time.monotonic() > deadline:
            break
    return has_fired


def _first_batch(candidates: Sequence[Row]) -> list[str]:
    """Return the names of the first schedules that fit into one transaction."""
    earlier = accumulate((size for _, size in candidates), initial=0)
    return [name for (name, _), size in zip(candidates, earlier, strict=False) if size < BATCH_BYTES]


def advance(schedule: Stored, now: int) -> list[int]:
    """Move a schedule past `now`, note what it skips, and return the planned times to fire, oldest first."""
    first, definition = schedule.next_at, schedule.definition
    if first is None or first > now:  # it has only a backlog, or another daemon was faster
        return []
    try:
        timing = None if schedule.is_revoked else definition.timing
    except Invalid:  # this daemon's time zone data is older than that of the one that stored it
        timing = None
    if timing is None:
        schedule.next_at, schedule.skipped_at, schedule.backlog = None, first, []
        schedule.skip_reason = "revoked" if schedule.is_revoked else "invalid"
        return []
    due = list(islice(timing.back(now, first), MAX_CATCH_UP + 1))
    schedule.next_at = next(run for run in timing.after(due[0]) if run > now)
    if schedule.is_busy and not definition.overlap:
        schedule.skipped_at, schedule.skip_reason = due[0], "overlap"
        return []
    wanted = MAX_CATCH_UP if definition.missed == "all" else 1
    if definition.missed == "skip" and now - due[0] > MAX_LATENESS_MS:
        wanted = 0
    if due[wanted:]:
        schedule.skipped_at, schedule.skip_reason = due[wanted], "missed"
    return due[:wanted][::-1]


async def create_todos(todos: Todos, tx: TodoTransaction, runs: Sequence[Run]) -> None:
    """Create one todo for each of these schedules, and note it as the last run."""
    last_ids = [each.last_todo_id or "" for each, _ in runs]
    unmerged: dict[str | None, str] = dict(await tx.run("schedules.unmerged", ids=last_ids))
    drafts = [
        Draft(
            todo=schedule.definition.make_todo(
                key=f"schedule:{schedule.name}:{to_datetime(planned).isoformat(timespec='milliseconds')[:-6]}Z",
                follows=None if schedule.definition.overlap else schedule.unfinished_id,
                subject=unmerged.get(schedule.last_todo_id),
            ),
            created_by=schedule.created_by,
        )
        for schedule, planned in runs
    ]
    for (schedule, planned), created in zip(runs, await todos.create_in(tx, drafts), strict=True):
        schedule.last_at = planned
        schedule.last_todo_id = schedule.unfinished_id = created.todo.id
    alone = [{"todo_id": each.last_todo_id, "name": each.name} for each, _ in runs if not each.definition.overlap]
    await tx.run("schedules.extend_series", rows=alone)
