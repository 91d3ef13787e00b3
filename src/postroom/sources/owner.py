"""What receiving and polling need from the owner of issues, which is in a higher package."""

from collections.abc import Collection, Sequence
from typing import Protocol

from postroom.forges.model import Activity
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.arrival import Arrival
from postroom.sources.model import Facts, Stored
from postroom.sources.polling.model import Poll
from postroom.sources.settings import Source


class IssueOwner(Protocol):
    """See `issues.service.Issues`."""

    async def record(self, tx: TodoTransaction, arrivals: Sequence[Arrival]) -> list[Stored]: ...

    async def take_webhook(self, source: Source, facts: Facts) -> str: ...

    async def note_other_installations(self, poll: Poll, activities: Sequence[Activity]) -> None: ...

    async def find_feedback(self, poll: Poll) -> Collection[str]: ...

    async def wake(self, tx: TodoTransaction, poll: Poll) -> None: ...

    async def reconcile(self, poll: Poll) -> None: ...
