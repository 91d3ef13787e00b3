"""Status comments, new comments and reactions as outbox effects."""

from postroom.forges.model import Action
from postroom.queue.outbox.model import Effect
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.model import Todo
from postroom.queue.todos.transitions import TodoTransaction
from postroom.unattended.issues.effects import COMMENT, LINK, REACT, STATUS, Link, Message, NewComment, Reaction
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.origin import Origin, facts_of, parse_origin
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.writeback import Writebacks


class Replies:
    """Adds replies inside the caller's transaction. Nothing is added unless the source has `replies = true`."""

    def __init__(self, outbox: Outbox, writebacks: Writebacks) -> None:
        self._outbox = outbox
        self._writebacks = writebacks

    async def refresh(self, tx: TodoTransaction, origin: Origin) -> None:
        """Bring the status comment of a subject's issue or thread up to date."""
        origin = await self.place_of(tx, origin)
        await self._add(tx, origin, STATUS, f"Update the status of {origin.subject}", origin.model_dump())

    async def say(self, tx: TodoTransaction, origin: Origin, text: str) -> None:
        """Post a text as it is, so it must be our own."""
        await self.comment(tx, origin, Message(text=text))

    async def comment(self, tx: TodoTransaction, origin: Origin, message: Message) -> None:
        """Post a new comment, which unlike an edit notifies people."""
        origin = await self.place_of(tx, origin)
        payload = NewComment(origin=origin, message=message).model_dump(exclude_defaults=True)
        await self._add(tx, origin, COMMENT, f"Comment on {origin.subject}", payload)

    async def react(self, tx: TodoTransaction, origin: Origin, action: Action, key: str) -> None:
        """Show that a comment or review was taken up."""
        payload = Reaction(origin=origin, action=action, key=key).model_dump()
        await self._add(tx, origin, REACT, f"React to a comment on {origin.subject}", payload)

    async def link(self, tx: TodoTransaction, link: Link) -> None:
        await self._add(tx, link.origin, LINK, f"Link the pull request in {link.origin.subject}", link.model_dump())

    async def place_of(self, tx: TodoTransaction, origin: Origin) -> Origin:
        """Return where to reply. Work without an issue on its code host is answered in its tracker's thread, if any."""
        if origin.item:
            return origin
        entry = await Ledger(tx).get(origin.subject)
        tracker = self._writebacks.get(entry.tracker) if entry else None
        if not tracker:
            return origin
        return parse_origin(tracker, origin.subject) or origin

    async def _add(self, tx: TodoTransaction, origin: Origin, kind: str, title: str, payload: object) -> None:
        """Add a reply to the outbox.

        An issue's replies are ordered among themselves, also across queues, and never hold up a push.
        """
        writeback = self._writebacks.get(origin.source)
        if writeback and writeback.replies and origin.item:
            sequence = f"replies:{origin.subject.partition('@')[0]}"
            merge_key = sequence if kind == STATUS else None
            effect = Effect(
                kind=kind, title=title, payload=payload, subject=sequence, source=origin.source, merge_key=merge_key
            )
            await self._outbox.add(tx, effect)


async def reply_target(pulls: OwnPulls, origin: Origin, todo: Todo) -> Origin:
    """Return our pull request for a todo that came from there, and otherwise the issue."""
    number = facts_of(todo).get("number")
    for pull in await pulls.of_subject(origin.subject):
        if number != origin.item and number in (f"#{pull.number}", f"!{pull.number}"):
            return origin.at_pull(pull.number)
    return origin
