"""Act on the findings about one pull request, inside one transaction. Repeating it changes nothing."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from postroom.core.db.engine import LIMIT_S
from postroom.forges.model import Action, Activity, Verdict
from postroom.issues.feedback import wording
from postroom.issues.feedback.cleanup import cleanup_effect
from postroom.issues.feedback.model import FEEDBACK, MAX_ROUNDS, Condition, Findings
from postroom.issues.feedback.store import FeedbackStore
from postroom.issues.publishing import merges
from postroom.issues.publishing.model import REPAIR, OwnPull
from postroom.issues.publishing.pulls import OwnPulls
from postroom.issues.publishing.replies import Replies
from postroom.queue.notifications.model import Item, excerpt
from postroom.queue.notifications.service import Notifications
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Draft, NewTodo
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.intake import Intake, Planned
from postroom.sources.polling.events import TIMESTAMP_STEP
from postroom.sources.rules import fit_key
from postroom.sources.settings import Source

_BOT = re.compile(r".*\[bot\]|Copilot|(project|group)_\d+_bot.*|(gitea|forgejo)-actions")


@dataclass(frozen=True, kw_only=True)
class Outlets:
    outbox: Outbox
    replies: Replies
    notifications: Notifications


class Reaction:
    def __init__(self, tx: TodoTransaction, outlets: Outlets, source: Source, pull: OwnPull) -> None:
        self._tx, self._outlets, self._source, self._pull = tx, outlets, source, pull
        self._todos = outlets.outbox.todos
        self._pulls = OwnPulls(tx)
        self._store = FeedbackStore(tx, pull)
        self._changes = TodoChanges(self._todos, tx)
        self._number = f"{'!' if source.provider == 'gitlab' else '#'}{pull.number}"
        self._name = pull.repository + self._number

    async def apply(self, findings: Findings, event_ids: Mapping[str, str]) -> None:
        condition, stored = findings.condition, await self._pulls.lock(self._pull)
        is_current = stored == self._pull  # otherwise a push or another daemon came between
        keys = [stored.head, condition.head, *findings.ignored, *(each.id for each in findings.remarks)]
        new = await self._store.see(keys)
        if is_current:
            await self._track(condition)
        for remark in findings.remarks:
            if remark.id in new:
                await self._hear(remark, event_ids[remark.id])
        if is_current and findings.needs_repair:
            await self._repair(findings)

    async def _track(self, condition: Condition) -> None:
        pull, has_moved = self._pull, condition.head != self._pull.head
        if has_moved:
            await self._pulls.set_head(pull, condition.head)
        if condition.state != pull.state and await self._pulls.set_state(pull, condition.state):
            await merges.record_state(self._changes, pull.subject, condition.state)
            if condition.state != "open":
                await self._end()
            await self._outlets.replies.refresh(self._tx, pull.source, pull.subject)
        if has_moved or condition.is_healthy:
            note = "the pull request has a newer commit" if has_moved else "nothing is left to repair"
            for todo in await self._store.live():
                if todo.is_waiting_repair:
                    await self._changes.cancel(todo.id, note=note)
            if pull.stopped_at and (has_moved or _unheard_key(pull) not in await self._store.seen()):
                await self._pulls.set_stopped(pull, is_stopped=False)

    async def _end(self) -> None:
        """Cancel the subject's work, except a new request that this same poll has stored."""
        pull = await self._pulls.lock(self._pull)
        assert pull.closed_at
        just_now = max(pull.created_at, pull.closed_at - 1000 * LIMIT_S)
        for todo in await self._store.live():
            if not (todo.is_effect or (todo.kind == "issue" and todo.created_at >= just_now)):
                await self._changes.cancel(todo.id, note=f"the pull request was {pull.state}")
        if pull.state == "merged":
            await self._outlets.outbox.add(self._tx, cleanup_effect(pull))

    async def _hear(self, remark: Activity, event_id: str) -> None:
        is_person, is_approval = not _BOT.fullmatch(remark.actor), remark.verdict == Verdict.APPROVED
        if is_person:
            await self._pulls.reset_rounds(self._pull)
        if is_approval:
            await self._notify(f"{remark.actor} approved {self._name}")
        if not (remark.line_comments or (remark.text and not is_approval)):
            return
        if is_person and await self._answer(remark):
            return
        if not (is_person or await self._take_round()):
            await self._store.see([_unheard_key(await self._pulls.lock(self._pull))])
        else:
            title = f"Address the feedback on {self._name}"
            new = await self._follow_up(FEEDBACK, title, text=wording.remark(remark), url=remark.url or self._pull.url)
            is_capped = await self._store.count_today() >= self._source.todos_per_issue
            new = new.model_copy(update={"trusted": not is_capped})
            planned = Planned(event_id=event_id, source=self._source.name, rule=FEEDBACK, todo=new, appends=True)
            await Intake(self._todos, self._tx).receive([planned])

    async def _answer(self, remark: Activity) -> bool:
        """Take a comment as the answer to a question that was asked before it."""
        if self._source.replies and remark.action == Action.COMMENT:
            for todo in await self._store.live():
                if todo.asked_at and todo.asked_at <= 1000 * (remark.at + TIMESTAMP_STEP).timestamp():
                    return await self._changes.answer(todo.id, remark.text, by=f"{self._source.name}:{remark.actor}")
        return False

    async def _repair(self, findings: Findings) -> None:
        """Create the follow-up for the head's defects. Updating one that still waits uses no round."""
        condition, live = findings.condition, await self._store.live()
        if any(not todo.is_waiting_repair for todo in live) or not (live or await self._take_round()):
            return
        await self._store.see(condition.defects)
        url = next((each.url for each in condition.failures if re.match("https?://", each.url)), self._pull.url)
        title, name = wording.repair_title(condition, self._name), self._source.name
        new = await self._follow_up(REPAIR, title, text=wording.repair(findings), url=url, ref=condition.head)
        await self._todos.create_in(self._tx, [Draft(todo=new, created_by=f"source:{name}", source=name)], replace=True)

    async def _take_round(self) -> bool:
        """Count an automatic follow-up. At the limit, stop instead, and say so once."""
        pull = await self._pulls.lock(self._pull)
        if pull.rounds < MAX_ROUNDS:
            await self._pulls.count_round(pull)
            return True
        if not pull.stopped_at:
            await self._pulls.set_stopped(pull, is_stopped=True)
            await self._outlets.replies.say(self._tx, pull.source, pull.subject, wording.STOPPED, on_pull=True)
            await self._notify(f"{self._name} stopped after {MAX_ROUNDS} automatic follow-ups")
        return False

    async def _follow_up(self, kind: str, title: str, **facts: str) -> NewTodo:
        pull, (assignee, priority) = self._pull, await self._store.routing()
        return NewTodo(
            queue=pull.queue,
            kind=kind,
            title=title[:500],
            payload={"repository": pull.repository, "number": self._number, "branch": pull.branch, **facts},
            subject=pull.subject,
            idempotency_key=fit_key(f"{pull.source}:{self._name}:{kind}"),
            assignee=assignee,
            priority=priority,
        )

    async def _notify(self, headline: str) -> None:
        pull = self._pull
        item = Item(
            event="pull_request",
            headline=excerpt(headline, 120),
            detail=f"{excerpt(pull.title, 120)}\n{pull.url}",
            path=f"/todos/{pull.todo_id}",
            queue=pull.queue,
        )
        await self._outlets.notifications.add(self._tx, [item])


def _unheard_key(pull: OwnPull) -> str:
    """Marks a stop that left a bot's review unaddressed. Passing checks do not end such a stop."""
    return f"unheard@{pull.stopped_at}"
