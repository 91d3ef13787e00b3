"""What an event does to the existing work on its issue or thread: cancel, answer, update, approve, or add to it."""

from dataclasses import replace
from functools import cached_property

from postroom.forges.model import Action
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Draft, NewTodo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.intake import Intake, Planned, plan
from postroom.sources.issues import is_own
from postroom.sources.model import EventTodo, Facts, IssueTodo
from postroom.sources.providers.provider import prose, text
from postroom.sources.rules import Decision, make_payload
from postroom.sources.settings import Source
from postroom.sources.store import WebhookStore

COVERED = ("item", "title", "text", "ref")
"""A label approves this issue or pull request with its current text and commit, and none of its comments."""


class Lifecycle:
    """Applies one new event, inside its transaction."""

    def __init__(self, todos: Todos, tx: TodoTransaction, *, source: Source, event_id: str, facts: Facts) -> None:
        self.todos = todos
        self.tx = tx
        self.store = WebhookStore(tx)
        self.changes = TodoChanges(todos, tx)
        self.source = source
        self.event_id = event_id
        self.facts = facts
        self.actor = f"{source.name}:{facts.provenance.actor}"
        self.notes: list[str] = []
        """What happened besides the rules, for the event's `decision`."""

    @cached_property
    def visible(self) -> Facts:
        """The facts without hidden comments."""
        return self.source.visible(self.facts)

    def only_creates(self, planned: list[Planned]) -> bool:
        """Return whether, on an issue without earlier todos, `apply` would create these todos and do nothing else."""
        return not (
            self.source.trust.approves(self.facts.provenance) or any(self._is_repeat(each, []) for each in planned)
        )

    async def apply(self, decision: Decision) -> list[EventTodo]:
        """Return the todos that the event has created or given new content."""
        if any(is_own(action, self.facts.text) for action in self.facts.issue.actions):
            return []
        earlier = await self.store.issue_todos(self.source.name, self.facts.subject)
        await self._cancel([todo for todo in earlier if todo.is_live])
        links = [] if await self._answer(earlier) else await self._create(decision, earlier)
        if not links and self.facts.issue.did(Action.EDITED, Action.COMMENT_EDITED):
            links = await self._update(earlier)
        if self.notes:
            summary = ", ".join(dict.fromkeys([*(link.rule for link in links), *self.notes]))
            await self.store.decide_again(self.event_id, self.facts.kind, self.facts.title, summary)
        return links

    async def _cancel(self, live: list[IssueTodo]) -> None:
        policy, facts = self.source.issues, self.facts
        reason = policy.withdrawal(facts.issue)
        if not reason and policy.is_unassigned(facts.issue):
            reason, live = "was unassigned", [todo for todo in live if todo.was_assigned]
        by_agent = policy.is_agent(facts.author) or self.source.ignores(facts.author)
        for todo in live if reason else ():
            # An agent may close its issue just before it reports the todo as done.
            if todo.is_about(facts.subject) and not (by_agent and todo.is_started):
                await self.changes.cancel(todo.id, note=f"cancelled by {self.actor}: {facts.number} {reason}")
                self.notes.append(f"cancels the work: {facts.number} {reason}")

    async def _answer(self, earlier: list[IssueTodo]) -> bool:
        """Take a trusted comment as the answer to the oldest open question that was asked before it."""
        facts, source = self.facts, self.source
        is_reply = source.replies and facts.issue.did(Action.COMMENT) and not source.ignores(facts.author)
        if not (is_reply and source.trust.trusts_actor(facts.provenance)):
            return False
        answer = self.visible.text.strip()
        questions = await self.store.questions([todo.id for todo in earlier if todo.is_live], before=facts.issue.at)
        for id in [id for id, given in questions if given is None and answer]:
            if await self.changes.answer(id, answer, by=self.actor):
                self.notes.append(f"answers the question of {id}")
                return True
        if is_repeated := any(given == answer for _, given in questions):  # Slack sends a mention as two events
            self.notes.append("repeats an answer")
        return is_repeated

    async def _create(self, decision: Decision, earlier: list[IssueTodo]) -> list[EventTodo]:
        wanted = plan(decision, event_id=self.event_id, source=self.source.name)
        planned = [each for each in wanted if not self._is_repeat(each, earlier)]
        if len(planned) < len(wanted):
            self.notes.append(f"asks for no new work on {self.facts.number}")
        limit = self.source.todos_per_issue
        is_capped = self.source.is_forge and sum(todo.counts_today for todo in earlier) >= limit
        if is_capped and planned:
            planned = [replace(each, todo=each.todo.model_copy(update={"trusted": False})) for each in planned]
            self.notes.append(f"needs approval: over todos_per_issue ({limit} a day)")
        links = await Intake(self.todos, self.tx).receive(planned)
        if self.source.trust.approves(self.facts.provenance) and not is_capped:
            await self._approve()
        return links

    def _is_repeat(self, new: Planned, earlier: list[IssueTodo]) -> bool:
        """Return whether a preset rule would start again what is under way or finished."""
        if not self.source.is_preset(new.rule):
            return False
        issue, same = self.facts.issue, [todo for todo in earlier if todo.kind == new.todo.kind]
        if issue.did(Action.EDITED, Action.COMMENT_EDITED) and new.todo.kind == "mention":
            return any(text(todo.payload, "item") == self.facts.item for todo in earlier)
        if new.todo.kind != "issue":
            return False
        if self.source.issues.withdrawal(issue):
            return True
        live = next((todo for todo in same if todo.is_live), None)
        if live and not live.is_started:
            return False  # the event only updates it
        if not self.source.issues.is_request(issue):
            return bool(same) or self.source.require_label
        return live is not None and all(prose(live.payload, n) == prose(new.todo.payload, n) for n in ("title", "text"))

    async def _approve(self) -> None:
        """Approve the todos that have the labelled text, whichever rules created them."""
        for todo in await self.store.unapproved(self.source.name, self.facts.subject):
            if all(prose(todo.payload, name) == getattr(self.visible, name) for name in COVERED):
                await self.changes.approve(todo.id, event_id=todo.event_id, by=self.actor)

    async def _update(self, earlier: list[IssueTodo]) -> list[EventTodo]:
        """Give edited text to the waiting todos made from it. An untrusted edit never reaches a trusted todo."""
        if self.source.ignores(self.facts.author) or not self.source.preset:
            return []
        is_trusted, links = not self.source.trust.objection(self.facts.provenance), []
        for todo in earlier:
            if not (
                todo.is_live and todo.kind in ("issue", "mention") and text(todo.payload, "item") == self.facts.item
            ):
                continue
            waiting = await self.store.waiting(todo.queue, todo.key)
            if waiting is None or (waiting.trusted and not is_trusted):
                continue
            prefix = todo.title.removesuffix(text(todo.payload, "title"))
            new = NewTodo(
                queue=todo.queue,
                title=todo.title if prefix == todo.title else (prefix + self.facts.title)[:500] or todo.title,
                payload=make_payload(self.visible),
                idempotency_key=todo.key,
                trusted=waiting.trusted,
            )
            name = self.source.name
            draft = Draft(todo=new, created_by=f"source:{name}", source=name, event_id=self.event_id)
            await self.todos.create_in(self.tx, [draft], replace=True)
            links.append(EventTodo(event_id=self.event_id, id=waiting.id, rule="edit", queue=todo.queue))
            self.notes.append("updates the waiting todo")
        await self.store.link(links)
        return links
