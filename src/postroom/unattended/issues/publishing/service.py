"""Register the handlers that write to forges and threads."""

from dataclasses import dataclass

from postroom.forges.errors import Missing, Moved
from postroom.forges.standalone import StandaloneTracker
from postroom.queue.notifications.service import Notifications
from postroom.queue.outbox.model import Attempt
from postroom.queue.outbox.service import Outbox
from postroom.sources.connections import Connections
from postroom.unattended.issues.effects import (
    CLEANUP,
    COMMENT,
    LINK,
    PUBLISH,
    REACT,
    REFRESH,
    STATUS,
    Link,
    NewComment,
    Reaction,
)
from postroom.unattended.issues.ledger.waits import Waits
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.origin import Origin, open_tracker
from postroom.unattended.issues.publishing import cleanup, refreshing
from postroom.unattended.issues.publishing.delivery import PostedReply
from postroom.unattended.issues.publishing.handlers import handler
from postroom.unattended.issues.publishing.publisher import Publisher
from postroom.unattended.issues.publishing.status import read_status
from postroom.unattended.runners.service import Runners
from postroom.unattended.runners.workspaces.push import TIMEOUT_S as PUSH_TIMEOUT_S
from postroom.unattended.runners.workspaces.push import BranchPusher

REPLY_TIMEOUT_S = 120


def register_handlers(
    *,
    outbox: Outbox,
    runners: Runners,
    connections: Connections,
    pusher: BranchPusher,
    replies: Replies,
    waits: Waits,
    notifications: Notifications,
) -> None:
    """Let this daemon perform the effects of its sources."""
    publisher = Publisher(
        outbox=outbox, runners=runners, connections=connections, pusher=pusher, notifications=notifications
    )
    cleaner = cleanup.Cleanup(outbox=outbox, runners=runners, connections=connections)
    sender = _Sender(outbox=outbox, waits=waits, connections=connections)
    outbox.register(PUBLISH, handler(publisher.perform, timeout_s=4 * PUSH_TIMEOUT_S))
    outbox.register(CLEANUP, handler(cleaner.perform, timeout_s=cleanup.TIMEOUT_S))
    refresher = refreshing.Refresher(outbox=outbox, runners=runners, connections=connections, replies=replies)
    outbox.register(REFRESH, handler(refresher.perform, timeout_s=refreshing.TIMEOUT_S))
    senders = {STATUS: sender.status, COMMENT: sender.comment, REACT: sender.react, LINK: sender.link}
    for kind, perform in senders.items():
        outbox.register(kind, handler(perform, timeout_s=REPLY_TIMEOUT_S))


@dataclass(frozen=True, kw_only=True)
class _Sender:
    """Performs the effects that write to an issue or thread."""

    outbox: Outbox
    waits: Waits
    connections: Connections

    async def status(self, attempt: Attempt) -> dict[str, str]:
        origin = Origin.model_validate(attempt.payload)
        status = await read_status(self.outbox.todos, origin, self.waits)
        reply = PostedReply(self.outbox.db, origin, STATUS)
        return {"outcome": await reply.send(self.connections, status.message, edit_only=status.edit_only)}

    async def comment(self, attempt: Attempt) -> dict[str, str]:
        comment = NewComment.model_validate(attempt.payload)
        reply = PostedReply(self.outbox.db, comment.origin, attempt.effect_id)
        return {"outcome": await reply.send(self.connections, comment.message)}

    async def react(self, attempt: Attempt) -> dict[str, str]:
        reaction = Reaction.model_validate(attempt.payload)
        tracker = await open_tracker(self.connections, reaction.origin)
        try:
            await tracker.react(reaction.origin.ref, reaction.action, reaction.key)
        except (Missing, Moved) as error:
            return {"outcome": f"skipped: {error}"}
        return {"outcome": "reacted"}

    async def link(self, attempt: Attempt) -> dict[str, str]:
        link = Link.model_validate(attempt.payload)
        tracker = await open_tracker(self.connections, link.origin)
        assert isinstance(tracker, StandaloneTracker)
        try:
            await tracker.link(link.origin.ref, link.url, title=link.title)
        except (Missing, Moved) as error:
            return {"outcome": f"skipped: {error}"}
        return {"outcome": "linked"}
