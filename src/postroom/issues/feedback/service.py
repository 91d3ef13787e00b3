"""Inspect our open pull requests in every poll of their repository."""

from collections.abc import Mapping, Sequence

from postroom.forges.model import Action
from postroom.issues.feedback import cleanup
from postroom.issues.feedback.inspection import REMARKS, inspect
from postroom.issues.feedback.reaction import Outlets, Reaction
from postroom.issues.feedback.starting import Starter
from postroom.issues.feedback.unpolled import Unpolled
from postroom.issues.publishing.effects import handler
from postroom.issues.publishing.model import OwnPull
from postroom.issues.publishing.pulls import OwnPulls
from postroom.issues.publishing.service import Publishing
from postroom.queue.notifications.service import Notifications
from postroom.queue.todos.transitions import TodoTransaction
from postroom.runners.service import Runners
from postroom.sources.polling.model import Poll, Watched
from postroom.sources.polling.service import Polling


class Feedback:
    """Follows the pull requests of the sources that have `publish = true`."""

    def __init__(
        self, *, polling: Polling, publishing: Publishing, runners: Runners, notifications: Notifications
    ) -> None:
        outbox, webhooks = notifications.outbox, polling.webhooks
        self._todos = outbox.todos
        self._pulls = OwnPulls(outbox.db)
        self._outlets = Outlets(outbox=outbox, replies=publishing.replies, notifications=notifications)
        self.unpolled = Unpolled(webhooks, self._follow)
        cleaner = cleanup.Cleanup(todos=outbox.todos, runners=runners, connections=webhooks.forges)
        outbox.register(cleanup.CLEANUP, handler(cleaner.perform, timeout_s=cleanup.TIMEOUT_S))
        polling.watchers.append(self._watch)
        webhooks.is_feedback = self.unpolled.take_webhook
        runners.before_start = Starter(webhooks=webhooks, publishing=publishing).before_start

    async def _watch(self, poll: Poll) -> Watched:
        if not poll.source.publish:
            return Watched()
        pulls = await self._pulls.list_open(poll.source.name, poll.repository)
        active = {each.issue.ref.number for each in poll.activities if each.issue.ref.pull}
        for number in sorted(active - {pull.number for pull in pulls}):
            pull = await self._pulls.by_number(poll.source.name, poll.repository, number)
            if pull and pull.state != "merged":  # it may have been reopened
                pulls.append(pull)
        return await self._follow(poll, pulls)

    async def _follow(self, poll: Poll, pulls: Sequence[OwnPull]) -> Watched:
        findings = [await inspect(self._todos.db, poll, pull) for pull in pulls]
        await self._todos.add_queues([each.pull.queue for each in findings if each.remarks or each.needs_repair])

        async def store(tx: TodoTransaction, event_ids: Mapping[str, str]) -> None:
            for each in findings:
                await Reaction(tx, self._outlets, poll.source, each.pull).apply(each, event_ids)

        numbers = {pull.number for pull in pulls}
        ours = [each for each in poll.activities if each.issue.ref.pull and each.issue.ref.number in numbers]
        handled = {each.id for each in ours if each.action in (*REMARKS, Action.COMMENT_EDITED)}
        return Watched(handled=handled, store=store)
