"""What the steps of a start share: the subject at each of its sources, and who is to do the work."""

from typing import NamedTuple

from postroom.issues.model import Record
from postroom.queue.todos.model import Todo
from postroom.runners.model import TAKE
from postroom.sources.polling.model import Poll


class Side(NamedTuple):
    """A subject at one of its sources."""

    poll: Poll
    record: Record


def is_for_agent(todo: Todo) -> bool:
    """Return False if a person has taken the todo. A person waits for nothing, and is shown no task."""
    return todo.claim_key != TAKE
