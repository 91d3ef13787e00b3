"""Give overlapping pull requests their turns for a conflict repair. `decide/turns.py` has the rules."""

from dataclasses import dataclass
from functools import partial
from typing import Protocol

from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.polling.model import Poll
from postroom.unattended.issues import state
from postroom.unattended.issues.decide import turns
from postroom.unattended.issues.forge_view import View
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.origin import subject_origin
from postroom.unattended.issues.pulls.model import Line, OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls


class Reconcile(Protocol):
    """Reconciles a pull request's subject if that `is_needed`, or else if the pull request has changed."""

    async def __call__(self, poll: Poll, pull: OwnPull, *, is_needed: bool) -> None: ...


@dataclass(frozen=True, kw_only=True)
class ConflictLine:
    """Moves a repository's line on. The reconciler puts pull requests into it, and creates their repairs."""

    todos: Todos
    replies: Replies
    reconcile: Reconcile

    async def advance(self, poll: Poll) -> None:
        """End the turns that are over, and begin the next. While nothing changes, the forge is not asked."""
        line = await self._read(poll)
        if not line.pulls:
            return
        for pull in line.pulls:
            if pull.turn == "repairing" and not await self._is_under_way(poll, pull):
                await self.reconcile(poll, pull, is_needed=True)  # its repair has ended, or a crash came before it
        for pull in turns.contenders(await self._read(poll)):
            await self.reconcile(poll, pull, is_needed=False)  # its last reading may be older than the merge
        for pull in await self.todos.transaction(partial(self._give_turns, poll)):
            await self.reconcile(poll, pull, is_needed=True)

    async def _read(self, poll: Poll) -> Line:
        return await OwnPulls(self.todos.db).line(poll.source.name, poll.repository)

    async def _is_under_way(self, poll: Poll, pull: OwnPull) -> bool:
        origin = subject_origin(poll.source, pull.subject, pull.repository)
        return turns.is_under_way(await state.load(self.todos.db, poll.source, origin, View()))

    async def _give_turns(self, poll: Poll, tx: TodoTransaction) -> list[OwnPull]:
        """Store each pull request's place, and return those whose turn has come."""
        store = OwnPulls(tx)
        line = await store.lock_line(poll.source.name, poll.repository)
        for pull in line.pulls:
            if pull.turn == "repaired" and turns.has_expired(pull, line.now):
                await store.set_turn(pull, "")
                await store.set_precedence(pull, min(pull.precedence, 0) - 1)
        due = []
        for pull, behind in turns.places(line):
            if not behind:
                await store.set_turn(pull, "repairing")
                due.append(pull)
            elif behind.url != pull.waits_behind:
                await store.set_turn(pull, "waiting", waits_behind=behind.url)
                await self.replies.refresh(tx, subject_origin(poll.source, pull.subject, pull.repository))
        return due
