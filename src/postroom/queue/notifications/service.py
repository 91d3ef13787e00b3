"""Turn todo transitions into notifications, and send them to the `[[notify]]` targets."""

import asyncio
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from postroom.core import settings_loader
from postroom.core.auth.model import Caller
from postroom.core.db import Row
from postroom.core.problem import Problem
from postroom.core.settings import NotifyEvent, NotifyTarget, Settings
from postroom.errors import Invalid, NotFound
from postroom.queue.notifications.model import Digest, Item, NotifyResult, Topic, excerpt
from postroom.queue.notifications.sender import Sender
from postroom.queue.outbox.model import Attempt, Effect, EffectFailed, Handler
from postroom.queue.outbox.service import Outbox
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.store import TodoStore
from postroom.queue.todos.transitions import Kind, Observer, TodoTransaction, Transition

KIND = "notification"
JOIN_S = 5
"""How long a notification waits for more events. By default, ntfy sustains one request in five seconds."""
EVENTS: dict[Kind, NotifyEvent] = {"dead": "dead", "asked": "question", "blocked": "approval", "done": "done"}
LABELS = {"dead": "Dead letter", "question": "Question", "plan": "Plan", "approval": "Approval needed", "done": "Done"}


class Notifications:
    """Each target gets its own effects, so that a failing target neither delays nor repeats another's messages."""

    def __init__(self, outbox: Outbox, initial: Settings | None = None) -> None:
        """An embedded client has no settings. It only stores notifications, which a daemon sends."""
        self.outbox = outbox
        self.settings = initial or Settings(config=Path())
        self._unusable: list[Problem] = []
        self._shared: list[dict[str, str]] | None = None
        self.observers = {event: Observer(handle=self._observe, kinds=()) for event in EVENTS.values()}
        self.configure(self.settings.notify)
        for observer in self.observers.values():
            outbox.todos.observe(observer)
        outbox.todos.observe(Observer(handle=self._observe, kinds={"dead"}, queues={OUTBOX}))
        outbox.register(KIND, Handler(perform=self._perform, merge=_merge))

    async def share_targets(self) -> None:
        """Store what this daemon's targets want, if that has changed, so that embedded clients notify them too."""
        rows = [
            {"name": target.name, "events": " ".join(target.events), "queues": " ".join(target.queues)}
            for target in self.targets.values()
        ]

        async def store(tx: TodoTransaction) -> None:
            await tx.run("notifications.forget_targets", daemon=self.outbox.daemon)
            await tx.run("notifications.add_targets", daemon=self.outbox.daemon, rows=rows)

        if rows != self._shared:
            await self.outbox.todos.transaction(store)
            self._shared = rows

    def follow(self, shared: Sequence[Row]) -> None:
        """Use the targets that daemons have stored."""
        self.configure(
            [
                NotifyTarget(name=name, url="", events=events.split(), queues=queues.split())
                for name, events, queues in shared
            ]
        )

    def problems(self) -> list[Problem]:
        """Return the targets that the last `check_targets` found unusable."""
        return self._unusable

    async def check_targets(self) -> None:
        """Find the targets whose URL cannot be read or understood."""
        problems = []
        for name, target in self.targets.items():
            try:
                await asyncio.to_thread(Sender, target.url)
            except EffectFailed as error:
                what, fix = f"notifications to {name} cannot be sent", "postroom notify test"
                problems.append(Problem(kind="notification", name=name, what=what, why=str(error), since=None, fix=fix))
        self._unusable = problems

    async def add(self, tx: TodoTransaction, items: Sequence[Item]) -> None:
        """Store a notification for each target that wants any of these events."""
        for name, target in sorted(self.targets.items()):
            if wanted := [item for item in items if _wants(target, item)]:
                effect = Effect(
                    kind=KIND,
                    title=f"Notify {name}",
                    payload=Digest.of(name, wanted).model_dump(),
                    delay_s=JOIN_S,
                    merge_key=name,
                )
                await self.outbox.add(tx, effect)

    async def test(self, caller: Caller) -> list[NotifyResult]:
        """Send a test message to each target of the file as it is now, without the outbox."""
        caller.check_admin()
        try:
            values = {
                "config": self.settings.config,
                "notify": settings_loader.read(self.settings.config).get("notify", []),
            }
            self.configure(settings_loader.check(Settings, values, self.settings.config).notify)
        except ValueError as error:
            raise Invalid(str(error)) from None
        if not self.targets:
            raise NotFound(
                "no notifications are configured", hint=f"add [[notify]] with name and url to {self.settings.config}"
            )
        return await asyncio.gather(*(asyncio.to_thread(self._test, target) for target in self.targets.values()))

    def configure(self, targets: Sequence[NotifyTarget]) -> None:
        """Use these targets, and observe only what one of them wants."""
        self.targets = {target.name: target for target in targets}
        for kind, event in EVENTS.items():
            scopes = [target.queues for target in targets if event in target.events]
            self.observers[event].kinds = {kind} if scopes else ()
            self.observers[event].queues = {queue for scope in scopes for queue in scope} if all(scopes) else None

    async def _observe(self, tx: TodoTransaction, transitions: Sequence[Transition]) -> None:
        """A dead notification causes no other, or they would never end."""
        asking = [t.todo.id for t in transitions if t.kind == "asked"]
        questions = await TodoStore(tx).questions(asking) if asking else []
        latest = {question.todo_id: question.kind for question in questions}
        wanted = [t for t in transitions if (t.todo.queue, t.todo.kind) != (OUTBOX, KIND)]
        await self.add(tx, [_describe(t, is_plan=latest.get(t.todo.id) == "plan") for t in wanted])

    async def _perform(self, attempt: Attempt) -> None:
        digest = Digest.model_validate(attempt.payload)
        target = self.targets.get(digest.target)
        if target is None:  # another daemon may have it
            raise EffectFailed(f"there is no [[notify]] named {digest.target} in {self.settings.config}")
        sender = await asyncio.to_thread(Sender, target.url)
        title = digest.title()  # a service without titles gets it as the body's first line
        body = digest.body(self._base_url(target), sender.max_length - len(title) - 2)
        await asyncio.to_thread(sender.send, title=title, body=body)

    def _test(self, target: NotifyTarget) -> NotifyResult:
        try:
            Sender(target.url).send(title="Postroom: test", body=f"Notifications work.\n{self._base_url(target)}/")
        except EffectFailed as error:
            return NotifyResult(name=target.name, error=str(error))
        return NotifyResult(name=target.name, error=None)

    def _base_url(self, target: NotifyTarget) -> str:
        return (target.base_url or self.settings.browser_url).rstrip("/")


def _wants(target: NotifyTarget, item: Item) -> bool:
    event = "question" if item.event == "plan" else item.event
    return event in target.events and (not target.queues or item.queue is None or item.queue in target.queues)


def _describe(transition: Transition, *, is_plan: bool) -> Item:
    todo = transition.todo
    event: Topic = EVENTS[transition.kind]
    detail = excerpt(todo.note or "", 300)
    if is_plan:
        event = "plan"
        detail += "\nRead the whole plan here:"
    queue = None if todo.queue == OUTBOX else todo.queue
    return Item(
        event=event,
        headline=f"{LABELS[event]} in {queue or 'the outbox'}: {excerpt(todo.title, 120)}",
        detail=detail,
        path=f"/todos/{todo.id}",
        queue=queue,
    )


def _merge(waiting: Any, new: Any) -> Any:
    return Digest.model_validate(waiting).join(Digest.model_validate(new)).model_dump()
