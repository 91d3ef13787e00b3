"""What happens: the story of one todo, event or message, the state of everything, and a stream of changes."""

from collections.abc import AsyncIterator, Collection
from contextlib import suppress
from dataclasses import dataclass
from importlib.metadata import version
from typing import Annotated, Any, Literal

from fastapi import APIRouter, Depends, Query, Request, Response
from fastapi.sse import EventSourceResponse, ServerSentEvent
from prometheus_client import CollectorRegistry, Gauge, generate_latest
from pydantic import Field

from postroom.agents.routes import Caller
from postroom.auth import model
from postroom.auth.routes import identify
from postroom.db import Change, Database
from postroom.delivery.tmux import find_commands
from postroom.edges.http import StrictRoute
from postroom.errors import NotFound, Unauthenticated, Unavailable
from postroom.fields import Id, Time
from postroom.messages.model import Delivery
from postroom.messages.service import Messages
from postroom.runners.service import Runners
from postroom.todos.model import Todo
from postroom.todos.service import Todos
from postroom.webhooks.model import Event
from postroom.webhooks.service import Webhooks


@dataclass
class Step:
    """Something that happened, that is so now, or that will happen."""

    at: Time
    what: str
    """received, created, notified, claimed, ran, failed, released, expired, done, dead, cancelled, waiting, running,
    due; for messages sent, queued, delivered, acknowledged, answered, failed."""
    id: str
    """The event, todo or message to which it happened."""
    who: str | None
    """The agent, person or source that did it."""
    text: str = ""


@dataclass
class Trace:
    """The whole story of an event, todo or message, in the order of time."""

    id: str
    title: str
    steps: list[Step]


@dataclass
class QueueStatus:
    """How many todos of a queue are in each state."""

    queue: str
    paused: bool = False
    waiting: int = 0
    """They can be claimed now."""
    delayed: int = 0
    running: int = 0
    failed: int = 0
    """They wait for their next attempt."""
    dead: int = 0
    oldest_at: Time | None = None
    """When the oldest waiting one was created."""


@dataclass
class MailStatus:
    """Messages to an agent that wait, or that have failed in the last day, all for the same reason."""

    agent: str
    state: str
    """queued or failed."""
    count: int
    oldest_at: Time
    reason: str | None


@dataclass
class Problem:
    """Something that does not go on by itself."""

    kind: Literal["work", "dead", "mail", "talk", "agent", "source", "settings"]
    """Work that nobody takes, dead letters, mail that does not arrive, talk without end; or who needs a person."""
    name: str
    """The queue, agent or source."""
    what: str
    why: str
    since: Time | None
    fix: str
    """A command that helps."""
    agent: str | None = None
    """Who could take the work, if nobody listens to its queue."""
    count: Annotated[int, Field(exclude=True)] = 0
    """How many dead letters there are."""


@dataclass
class Status:
    """The state of everything that the caller may see."""

    version: str
    now: Time
    fault: str | None
    """Why the database cannot be used."""
    queues: list[QueueStatus]
    mail: list[MailStatus]
    problems: list[Problem]


PATIENCE_MS = 300_000
"""After which it is a problem that nobody takes work or gets a message."""
AGENTS = "postroom agents"
KINDS = {"td": "todo", "ev": "event", "msg": "message"}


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

    async def status(self, caller: model.Caller) -> Status:
        """Return the state of everything, and what does not go on by itself."""
        now = await self._now()
        queues = {queue.name: QueueStatus(queue.name, queue.paused) for queue in self.todos.list_queues(caller)}
        for name, state, count, oldest_at in await self.db.run("trace.queues"):
            if name in queues:
                setattr(queues[name], state, count)
                queues[name].oldest_at = oldest_at or queues[name].oldest_at
        mail = [MailStatus(*row) for row in await self.db.run("trace.mail")]
        mail = [each for each in mail if caller.role == "admin" or each.agent == caller.name]
        problems = [*await self._stuck_queues(queues, now), *_stuck_mail(mail, now)]
        if caller.role == "admin":
            for kind, name, what, why, since, fix in await self.db.run("trace.stuck"):
                agents = [await self.messages.agents.get(name)] if kind == "agent" else []
                problems.append(Problem(kind, name, what, why, since, (await find_commands(agents)).get(name) or fix))
            for runner in self.runners.list_runners():
                what, _, why = f"{runner.name} {runner.state}".partition(": ")
                if why:
                    problems.append(Problem("agent", runner.name, what, why, None, "postroom config"))
            if wrong := self.webhooks.problem:
                what = "the newest settings are not used"
                problems.append(Problem("settings", "", what, wrong, None, "correct postroom.toml"))
        return Status(version("postroom"), now, self.db.fault, list(queues.values()), mail, problems)

    async def find_dead(self, queue: str) -> list[str]:
        """Return the ids of the dead letters that `status` names as a queue's problem, newest first."""
        return [id for (id,) in await self.db.run("trace.dead_in", queue=queue)]

    async def watch(
        self, caller: model.Caller, queues: Collection[str], agents: Collection[str], kinds: Collection[str]
    ) -> AsyncIterator[Change]:
        """Give each change as it happens, until the daemon ends. A slow reader misses the oldest ones."""
        with self.db.signals.watch() as changes:
            while (change := await changes.get()) and not self.db.signals.ending:
                topic, _, name = change.topic.partition(":")
                queue = name if topic in ("queue", "todos") else None
                may_see = caller.role == "admin" or (caller.may_use(queue) if queue else name == caller.name)
                wanted = ((queues, queue), (agents, change.agent), (kinds, kind_of(change)))
                is_new = topic != "message"  # what happens to a message is also published for each recipient
                if is_new and may_see and all(value in names for names, value in wanted if names):
                    yield change

    async def _trace_todo(self, caller: model.Caller, id: str) -> Trace:
        todo = await self.todos.get(caller, id)
        events = [Event(*row) for row in await self.db.run("trace.events", todo_id=todo.id)]
        return Trace(todo.id, todo.title, [*map(_received, events), *await self._todo_steps(caller, todo)])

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
        steps = [Step(todo.created_at, "created", todo.id, todo.created_by, f"in {todo.queue}: {todo.title}")]
        for attempt in todo.attempts:
            steps.append(Step(attempt.claimed_at, "claimed", todo.id, attempt.owner))
            steps.append(Step(attempt.ended_at, attempt.outcome, todo.id, attempt.owner, attempt.note))
        if todo.claimed_at and todo.claimed_at not in {attempt.claimed_at for attempt in todo.attempts}:
            steps.append(Step(todo.claimed_at, "claimed", todo.id, todo.owner))
        worked = [(attempt.claimed_at, attempt.ended_at) for attempt in todo.attempts]
        until = todo.updated_at if todo.reason else todo.claimed_at if todo.state in ("claimed", "done") else None
        notices = await self.db.run("trace.notices", todo_id=todo.id, queue=f"queue:{todo.queue}")
        for at, message, agent, standing in notices:
            if todo.created_at <= at <= (until or at) and not any(start < at < end for start, end in worked):
                steps.append(Step(at, "notified", message, agent, standing))
        for run in await self.runners.list_runs(todo_id=todo.id):
            facts = f"branch {run.branch}" if run.branch else "", f"session {run.session}" if run.session else ""
            steps.append(Step(run.started_at, "ran", run.id, run.agent, ", ".join(filter(None, facts))))
        match todo:
            case Todo(state="done", completed_at=int(at)):
                steps.append(Step(at, "done", todo.id, todo.owner))
            case Todo(reason="cancelled"):
                steps.append(Step(todo.updated_at, "cancelled", todo.id, None, todo.note or ""))
            case Todo(reason=str(reason)):
                why = "no attempt is left" if reason == "exhausted" else "it is not to be tried again"
                steps.append(Step(todo.updated_at, "dead", todo.id, None, why))
            case Todo(state="claimed", lease_expires_at=int(at)):
                steps.append(Step(at, "due", todo.id, todo.owner, "the lease ends unless it is renewed"))
            case Todo(follows=None, available_at=int(at)):
                steps.append(Step(at, "due", todo.id, None, "it can be claimed"))
            case _:
                steps.append(Step(await self._now(), "waiting", todo.id, None, await self._why_waiting(todo)))
        return steps

    async def _why_waiting(self, todo: Todo) -> str:
        """Say why nobody works on a todo."""
        if todo.follows:
            return f"for the end of {todo.follows}"
        if self.todos.queues[todo.queue].paused:
            return f"{todo.queue} is paused"
        if not await self.todos.store.queues_with_room([todo.queue]):
            return f"{todo.queue} runs as many todos as it may"
        if todo.assignee:
            return f"for {todo.assignee}"
        listeners = await self.db.run("trace.listeners", queue=todo.queue)
        listeners += [(each.name, each.state) for each in self.runners.list_runners() if todo.queue in each.queues]
        return "; ".join(f"{name} {doing}" for name, doing in listeners) or f"no agent listens to {todo.queue}"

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
            why = (await self.messages.agents.get(agent)).waiting_for or delivery.last_error
            steps.append(Step(await self._now(), "queued", id, agent, why or "has not read its inbox"))
        return steps

    async def _now(self) -> int:
        """Return the time by the database's clock."""
        [(now,)] = await self.db.run("trace.now")
        return int(now)

    async def _stuck_queues(self, queues: dict[str, QueueStatus], now: int) -> list[Problem]:
        unheard: dict[str, str | None] = dict(await self.db.run("trace.unheard"))
        problems = []
        for name, queue in queues.items():
            if queue.oldest_at and queue.oldest_at < now - PATIENCE_MS and not queue.running and not queue.paused:
                why = "no agent listens to it" if name in unheard else "the agents that listen to it do not claim them"
                what = f"{_count(queue.waiting, 'todo')} waiting in {name}"
                fix = f"postroom run --queue {name} -- claude" if name in unheard else AGENTS
                for runner in self.runners.list_runners():
                    if name in runner.queues:
                        why, fix = f"{runner.name} {runner.state}", "postroom runner list"
                problems.append(Problem("work", name, what, why, queue.oldest_at, fix, unheard.get(name)))
        for name, count, since, note in await self.db.run("trace.dead"):
            if name in queues:
                what, why = f"{_count(count, 'todo')} dead in {name}", note.partition("\n")[0]
                fix = f"postroom todo list --queue {name} --state dead"
                problems.append(Problem("dead", name, what, why, since, fix, count=count))
        return problems


def kind_of(change: Change) -> str:
    """Return what has changed: a todo, event or message, or else a queue or agent."""
    return KINDS.get(change.id.partition("_")[0]) or change.topic.partition(":")[0]


def _received(event: Event) -> Step:
    times = f" ({event.deliveries} times)" if event.deliveries > 1 else ""
    return Step(event.received_at, "received", event.id, event.source, f"{event.kind}{times}: {event.decision}")


def _stuck_mail(mail: list[MailStatus], now: int) -> list[Problem]:
    problems = []
    for each in mail:
        if each.state == "failed" or each.oldest_at < now - PATIENCE_MS:
            way = "not delivered to" if each.state == "failed" else "waiting for"
            what = f"{_count(each.count, 'message')} {way} {each.agent}"
            why = each.reason or "it has not read its inbox"
            problems.append(Problem("mail", each.agent, what, why, each.oldest_at, AGENTS))
    return problems


def _count(number: int, what: str) -> str:
    return f"{number} {what}{'s' if number != 1 else ''}"


router = APIRouter(route_class=StrictRoute, tags=["state"])


async def _tracer(request: Request) -> Tracer:
    tracer: Tracer = request.app.state.tracer
    return tracer


Service = Annotated[Tracer, Depends(_tracer)]
Names = Annotated[tuple[str, ...], Query()]


@router.get("/v1/trace/{id}")
async def trace(id: Id, tracer: Service, caller: Caller) -> Trace:
    """Tell the whole story of an event, todo or message."""
    return await tracer.trace(caller, id)


@router.get("/v1/status")
async def status(tracer: Service, caller: Caller) -> Status:
    """Return the state of everything, and what needs somebody."""
    return await tracer.status(caller)


@router.get("/v1/stream", response_class=EventSourceResponse)
async def stream(
    request: Request, tracer: Service, caller: Caller, queue: Names = (), agent: Names = (), kind: Names = ()
) -> AsyncIterator[ServerSentEvent]:
    """Send each change as it happens. What you miss, you do not get later: read it again."""
    with suppress(Unauthenticated, Unavailable):
        async for change in tracer.watch(caller, queue, agent, kind):
            await identify(request)  # the token may have been revoked since
            yield ServerSentEvent(event=kind_of(change), data=change._asdict())


@router.get("/metrics", response_class=Response)
async def metrics(tracer: Service, caller: Caller) -> Response:
    """Give the numbers of the status to Prometheus."""
    status, registry = await tracer.status(caller), CollectorRegistry()
    todos = Gauge(
        "postroom_todos", "Todos that are not done, by queue and state.", ["queue", "state"], registry=registry
    )
    oldest = Gauge("postroom_oldest_todo_seconds", "How long a todo has waited.", ["queue"], registry=registry)
    messages = Gauge("postroom_messages", "Messages that wait or failed, by state.", ["state"], registry=registry)
    for queue in status.queues:
        for state in ("waiting", "delayed", "running", "failed", "dead"):
            todos.labels(queue.queue, state).set(getattr(queue, state))
        oldest.labels(queue.queue).set((status.now - queue.oldest_at) / 1000 if queue.oldest_at else 0)
    for mail in status.mail:
        messages.labels(mail.state).inc(mail.count)
    return Response(generate_latest(registry), media_type="text/plain; version=0.0.4")


@router.get("/ready")
async def ready(tracer: Service) -> dict[str, Any]:
    """Say whether the daemon can do its work."""
    if tracer.db.fault:
        raise Unavailable(tracer.db.fault)
    return {"status": "ready"}
