"""The stream of changes behind `postroom tail`."""

from collections.abc import AsyncIterator, Collection

from postroom.core.auth.model import Caller
from postroom.core.db import Change, Signals
from postroom.queue.queues.model import OUTBOX

KINDS = {"td": "todo", "ev": "event", "msg": "message"}


async def watch(
    signals: Signals, caller: Caller, *, queues: Collection[str], agents: Collection[str], kinds: Collection[str]
) -> AsyncIterator[Change]:
    """Yield each change that the caller may see, until the daemon stops. A slow reader misses the oldest ones."""
    with signals.watch() as changes:
        while (change := await changes.get()) and not signals.ending:
            topic, _, name = change.topic.partition(":")
            queue = name if topic in ("queue", "todos") else None
            may_see = caller.role == "admin" or (caller.may_use(queue) if queue else name == caller.name)
            wanted = ((queues, queue), (agents, change.agent), (kinds, kind_of(change)))
            is_new = topic != "message"  # what happens to a message is also published for each recipient
            if (
                is_new
                and topic not in (OUTBOX, "schedule", "check", "checker")
                and may_see
                and all(value in names for names, value in wanted if names)
            ):
                yield change


def kind_of(change: Change) -> str:
    """Return what has changed: a todo, event or message, or else a queue or agent."""
    return KINDS.get(change.id.partition("_")[0]) or change.topic.partition(":")[0]
