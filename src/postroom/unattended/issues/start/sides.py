"""What the steps of a start share: the subject at each of its sources, and who is to do the work."""

from typing import NamedTuple

from postroom.queue.todos.model import Todo
from postroom.sources.polling.model import Poll
from postroom.unattended.issues.record import Record
from postroom.unattended.runners.model import TAKE


class Side(NamedTuple):
    """A subject at one of its sources."""

    poll: Poll
    record: Record


def is_for_agent(todo: Todo) -> bool:
    """Return False if a person has taken the todo. A person waits for nothing, and is shown no task."""
    return todo.claim_key != TAKE
