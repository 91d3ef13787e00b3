"""The history of one todo, event or message."""

from postroom.core.auth import model
from postroom.core.db import Database
from postroom.errors import Forbidden, NotFound
from postroom.mail.messages.model import Delivery
from postroom.mail.messages.service import Messages
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.model import Attempt, Retry, Todo
from postroom.queue.todos.service import Todos
from postroom.server.monitoring.model import Step, Trace
from postroom.server.monitoring.stalls import explain_wait
from postroom.server.monitoring.story import Story
from postroom.sources.model import Event
from postroom.sources.service import Webhooks
from postroom.unattended.runners.service import Runners

MAX_ATTEMPTS = 1000
"""A todo can be released without end, and each time is an attempt."""


class Tracer:
    """Sees all parts, and changes nothing. Callers learn only of what they may see."""

    def __init__(self, db: Database, todos: Todos, messages: Messages, webhooks: Webhooks, runners: Runners) -> None:
        self.db = db
        self.todos = todos
        self.messages = messages
        self.webhooks = webhooks
        self.runners = runners

    async def trace(self, caller: model.Caller, id: str) -> Trace:
        """Return the story of a todo, event or message. Six characters of its id are enough."""
        for trace in (self._trace_todo, self._trace_event, self._trace_message):
            try:
                found = await trace(caller, id)
            except NotFound:
                continue
            found.steps.sort(key=lambda step: step.at)
            return found
        raise NotFound(f"there is no todo, event or message {id}")

    async def _trace_todo(self, caller: model.Caller, id: str) -> Trace:
        todo = await self.todos.get(caller, id)
        events = [Event(*row) for row in await self.db.run("trace.events", todo_id=todo.id)]
        steps = [*map(_received, events), *await self._todo_steps(caller, todo)]
        has_story = todo.queue != OUTBOX and not caller.run  # it would show a run the titles of unapproved todos
        story = await Story(todos=self.todos, runners=self.runners).of(caller, todo) if has_story else []
        return Trace(id=todo.id, title=todo.title, steps=steps, subject=todo.thread, story=story)

    async def _trace_event(self, caller: model.Caller, id: str) -> Trace:
        event = await self.webhooks.get(caller, id)
        steps = [_received(event)]
        for made in event.todos:
            if made.queue and caller.may_use(made.queue):
                steps += await self._todo_steps(caller, await self.todos.get(caller, made.id))
        return Trace(event.id, event.title, steps)

    async def _trace_message(self, caller: model.Caller, id: str) -> Trace:
        receipt = await self.messages.get(caller, id)
        message = receipt.message
        to = message.recipient or message.channel or "the attached agent"
        steps = [Step(message.created_at, "sent", message.id, message.sender, f"to {to}")]
        for delivery in receipt.deliveries:
            steps += await self._delivery_steps(delivery)
        steps += [Step(answer.created_at, "answered", answer.id, answer.sender) for answer in receipt.answers]
        return Trace(message.id, message.body.partition("\n")[0][:200], steps)

    async def _todo_steps(self, caller: model.Caller, todo: Todo) -> list[Step]:
        """Return what happened to a todo, and what it waits for."""
        if caller.trusted_only and not todo.trusted:
            raise Forbidden(f"todo {todo.id} is withheld from runs until it is approved")
        steps = [Step(todo.created_at, "created", todo.id, todo.created_by, f"in {todo.queue}: {todo.title}")]
        if todo.approved_at:
            steps.append(Step(todo.approved_at, "approved", todo.id, todo.approved_by))
        for each in todo.questions:
            if each.answered_at:
                is_plan = each.kind == "plan"
                steps.append(
                    Step(each.answered_at, "answered", todo.id, each.answered_by, each.answer or "", is_plan=is_plan)
                )
        attempts = await self.todos.store.attempts([todo.id], MAX_ATTEMPTS + 1)
        if len(attempts) > MAX_ATTEMPTS:
            text = f"only the newest {MAX_ATTEMPTS:,} attempts are shown"
            steps.append(Step(attempts.pop(0).ended_at, "earlier", todo.id, None, text))
        steps += _attempt_steps(todo, attempts, await self.todos.store.retries(todo.id))
        for rejection in todo.rejections:
            steps.append(Step(rejection.rejected_at, "rejected", todo.id, rejection.agent, rejection.reason))
        for at, message, agent, standing in await self.db.run("trace.notices", todo_id=todo.id):
            steps.append(Step(at, "notified", message, agent, standing))
        for run in await self.runners.list_runs(todo_id=todo.id):
            facts = f"branch {run.branch}" if run.branch else "", f"session {run.session}" if run.session else ""
            steps.append(Step(run.started_at, "ran", run.id, run.agent, ", ".join(filter(None, facts))))
        checks = await self.messages.agents.store.describe_checks(caller, todo.owner, todo.id)
        match todo:
            case Todo(state="done", completed_at=int(at)):
                steps.append(Step(at, "done", todo.id, todo.owner))
            case Todo(reason=str()):
                steps.append(_ending(todo.id, todo, attempts))
            case Todo(state="claimed") if checks:  # its lease is renewed meanwhile
                steps.append(Step(await self._now(), "checking", todo.id, todo.owner, " ".join(checks)))
            case Todo(state="claimed", lease_expires_at=int(at)):
                text = "the lease will expire at this time unless it is renewed"
                owner = await self.messages.agents.store.get(todo.owner or "")
                if owner and owner.status not in (None, "is working"):
                    text = f"{owner.name} {owner.status}; {text}"
                steps.append(Step(at, "due", todo.id, todo.owner, text))
            case Todo(follows=None, available_at=int(at)):
                steps.append(Step(at, "due", todo.id, None, "it can be claimed"))
            case _:
                steps.append(Step(await self._now(), "waiting", todo.id, None, await self._why_waiting(todo)))
        return steps

    async def _why_waiting(self, todo: Todo) -> str:
        """Say why nobody works on a todo."""
        if todo.blocked:
            return f"for {todo.waits_for}"
        if todo.queue == OUTBOX:
            return f"for {todo.assignee or 'a daemon'}"
        if (await self.todos.queues.get(todo.queue)).paused:
            return f"{todo.queue} is paused"
        if not await self.todos.has_room(todo.queue):
            return f"{todo.queue} runs as many todos as it may"
        runners = {each.name: each.state for each in self.runners.list_runners() if todo.queue in each.queues}
        if todo.assignee in runners:
            return f"for {todo.assignee}"
        reasons = await explain_wait(self.db, todo.id, todo.queue)
        if todo.assignee:
            return "; ".join([f"for {todo.assignee}", *reasons])
        reasons += [f"{name} {state}" for name, state in runners.items()]
        return "; ".join(reasons) or f"no agent listens to {todo.queue}"

    async def _delivery_steps(self, delivery: Delivery) -> list[Step]:
        """Return what happened to a message on its way to one agent."""
        id, agent, steps = delivery.message_id, delivery.agent, []
        if delivery.delivered_at:
            steps.append(Step(delivery.delivered_at, "delivered", id, agent, delivery.last_error or ""))
        if delivery.acknowledged_at:
            steps.append(Step(delivery.acknowledged_at, "acknowledged", id, agent))
        if delivery.state == "failed":
            steps.append(Step(delivery.updated_at, "failed", id, agent, delivery.last_error or delivery.reason or ""))
        if delivery.state in ("pending", "sending"):
            recipient = await self.messages.agents.get(agent)
            why = "is away" if recipient.is_away else recipient.waiting_for or delivery.last_error
            steps.append(Step(await self._now(), "queued", id, agent, why or "has not read its inbox"))
        return steps

    async def _now(self) -> int:
        """Return the time by the database's clock."""
        [(now,)] = await self.db.run("trace.now")
        return int(now)


def _attempt_steps(todo: Todo, attempts: list[Attempt], retries: list[Retry]) -> list[Step]:
    """Return each claim with its end, and each retry with the ending that it has undone."""
    plans = {question.question for question in todo.questions if question.kind == "plan"}
    episodes: list[tuple[int, list[Step]]] = []
    for retry in retries:
        steps = [Step(retry.retried_at, "retried", todo.id, retry.retried_by)]
        if retry.reason:
            ending = _ending(todo.id, retry, [attempt for attempt in attempts if attempt.claimed_at < retry.retried_at])
            ending.at = min(ending.at, retry.retried_at)
            steps.insert(0, ending)
        episodes.append((retry.retried_at, steps))
    claims = {}
    states: list[Retry | Todo] = [*retries, todo]
    for state in states:  # a claim that was cancelled has left no attempt
        if state.claimed_at:
            claims[state.claimed_at] = state.owner
    for attempt in attempts:
        claims.pop(attempt.claimed_at, None)
        claim = Step(attempt.claimed_at, "claimed", todo.id, attempt.owner)
        end = Step(attempt.ended_at, attempt.outcome, todo.id, attempt.owner, attempt.note)
        end.is_plan = attempt.note in plans
        episodes.append((attempt.claimed_at, [claim, end]))
    episodes += [(at, [Step(at, "claimed", todo.id, owner)]) for at, owner in claims.items()]
    episodes.sort(key=lambda episode: episode[0])  # this decides the order of steps within one millisecond
    return [step for _, steps in episodes for step in steps]


def _ending(id: str, state: Todo | Retry, attempts: list[Attempt]) -> Step:
    """Return how a todo has failed for good: now, or before a retry."""
    if state.dismissed_at:
        return Step(state.dismissed_at, "dismissed", id, None, state.note or "")
    if state.reason == "cancelled":
        return Step(state.updated_at, "cancelled", id, None, state.note or "")
    why = "no attempt is left" if state.reason == "exhausted" else "it is not to be tried again"
    at = max([state.updated_at, *(attempt.ended_at for attempt in attempts)])  # the attempt is recorded a moment later
    return Step(at, "dead", id, None, why)


def _received(event: Event) -> Step:
    times = f" ({event.deliveries} times)" if event.deliveries > 1 else ""
    return Step(event.received_at, "received", event.id, event.source, f"{event.kind}{times}: {event.decision}")
