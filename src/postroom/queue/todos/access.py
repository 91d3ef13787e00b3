"""What a caller may see of a todo, and how a refusal describes it."""

from collections.abc import Sequence
from dataclasses import replace

from postroom.core.auth.model import Caller
from postroom.errors import Conflict, NotFound
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.model import Todo


def may_see(caller: Caller, queue: str) -> bool:
    """Only people see the outbox. Local agents have the admin token too, but use it under their own names."""
    return caller.may_use(queue) and (queue != OUTBOX or (caller.role == "admin" and caller.name == caller.token))


def refuse_effect(todo: Todo) -> None:
    """Raise Conflict if the todo is an effect in the outbox."""
    if todo.queue == OUTBOX:
        raise Conflict(f"{todo.id} is in the outbox, which only the daemon works on", hint="retry or cancel it")


def choose(caller: Caller, id: str, matches: Sequence[Todo]) -> Todo:
    """Return the one todo that the caller means by an id, as the caller may see it."""
    found = [todo for todo in matches if may_see(caller, todo.queue)]
    if len(found) > 1:
        found = [todo for todo in found if todo.state == "claimed" and todo.owner == caller.name] or found
    if not found:
        raise NotFound(f"there is no todo {id}")
    if len(found) > 1:
        raise Conflict(f"{id} may be {' or '.join(todo.id for todo in found)}", hint="use the whole id")
    [todo] = found
    if caller.trusted_only:  # most verbs answer with this, and a run may name any todo as a predecessor
        todo.after = todo.without_untrusted_text().after
    if todo.after:
        todo.offer_merge(caller.repository)
    return hide_lease(todo, caller)


def hide_lease(todo: Todo, caller: Caller) -> Todo:
    """Leave out what proves that a todo is its owner's, unless the caller is that."""
    return todo if todo.lease_id is None or todo.owner == caller.name else replace(todo, lease_id=None)


def check_queue(caller: Caller, name: str) -> None:
    if not caller.may_use(name):
        raise NotFound(f"there is no queue {name}", field="queue")


def describe_state(todo: Todo) -> str:
    """Say in a few words which state a todo is in."""
    match todo.state:
        case "claimed":
            return f"{todo.owner} works on it"
        case "failed" if todo.reason:
            return f"it failed for good ({todo.note})"
        case "failed":
            return "it waits for its next attempt"
        case "pending" if todo.blocked:
            return f"it waits for {todo.waits_for}"
        case "pending" if todo.available_at:
            return "its delay has not ended yet"
        case "pending" if todo.assignee:
            return f"it is for {todo.assignee}"
    return f"it is {todo.state}"
