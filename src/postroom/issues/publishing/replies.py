"""Status comments and new comments as outbox effects."""

from postroom.issues.publishing.delivery import Delivery
from postroom.issues.publishing.effects import COMMENT, STATUS, Message, NewComment, handler
from postroom.issues.publishing.origin import Origin, facts_of, parse_origin
from postroom.issues.publishing.pulls import OwnPulls
from postroom.issues.publishing.status import read_status
from postroom.queue.outbox.model import Attempt, Effect
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.model import Todo
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.service import Webhooks

TIMEOUT_S = 120


class Replies:
    """Adds replies inside the caller's transaction. Nothing is added unless the source has `replies = true`."""

    def __init__(self, *, outbox: Outbox, webhooks: Webhooks) -> None:
        self._outbox, self._webhooks, self._connections = outbox, webhooks, webhooks.forges
        outbox.register(STATUS, handler(self._send_status, timeout_s=TIMEOUT_S))
        outbox.register(COMMENT, handler(self._send_comment, timeout_s=TIMEOUT_S))

    async def refresh(self, tx: TodoTransaction, source: str, subject: str) -> None:
        """Bring the status comment of a subject's issue or thread up to date."""
        if origin := self._origin(source, subject):
            effect = Effect(
                kind=STATUS,
                title=f"Update the status of {subject}",
                payload=origin.model_dump(),
                subject=_sequence(origin),
                merge_key=_sequence(origin),
            )
            await self._outbox.add(tx, effect)

    async def say(self, tx: TodoTransaction, source: str, subject: str, text: str, *, on_pull: bool = False) -> None:
        """Comment on a subject's issue or latest pull request. The text is sent as it is, so it must be our own."""
        pulls = await OwnPulls(tx).of_subject(subject) if on_pull else []
        if origin := self._origin(source, subject, pulls[-1].repository if pulls else ""):
            await self.comment(tx, origin.at_pull(pulls[-1].number) if pulls else origin, Message(text=text))

    async def comment(self, tx: TodoTransaction, origin: Origin, message: Message) -> None:
        """Post a new comment, which unlike an edit notifies people."""
        source = self._webhooks.sources.get(origin.source)
        if source and source.replies and origin.item:
            payload = NewComment(origin=origin, message=message).model_dump(exclude_defaults=True)
            title = f"Comment on {origin.subject}"
            await self._outbox.add(tx, Effect(kind=COMMENT, title=title, payload=payload, subject=_sequence(origin)))

    def _origin(self, name: str, subject: str, repository: str = "") -> Origin | None:
        source = self._webhooks.sources.get(name)
        return parse_origin(source, subject, repository) if source and source.replies else None

    async def _send_status(self, attempt: Attempt) -> dict[str, str]:
        origin = Origin.model_validate(attempt.payload)
        status, delivery = await read_status(self._outbox.todos, origin), Delivery(self._outbox.db, origin, STATUS)
        return {"outcome": await delivery.send(self._connections, status.message, edit_only=status.edit_only)}

    async def _send_comment(self, attempt: Attempt) -> dict[str, str]:
        comment = NewComment.model_validate(attempt.payload)
        delivery = Delivery(self._outbox.db, comment.origin, attempt.effect_id)
        return {"outcome": await delivery.send(self._connections, comment.message)}


async def reply_target(pulls: OwnPulls, origin: Origin, todo: Todo) -> Origin:
    """Return our pull request for a todo that came from there, and otherwise the issue."""
    number = facts_of(todo).get("number")
    for pull in await pulls.of_subject(origin.subject):
        if number != origin.item and number in (f"#{pull.number}", f"!{pull.number}"):
            return origin.at_pull(pull.number)
    return origin


def _sequence(origin: Origin) -> str:
    """An issue's replies are ordered among themselves, also across queues, and never hold up a push."""
    return f"replies:{origin.subject.partition('@')[0]}"
