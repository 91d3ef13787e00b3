"""The pages of todos: the list, and the story of one."""

import asyncio
from collections import Counter
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Annotated, NamedTuple

from fastapi import Query
from fastapi.responses import Response
from pydantic_core import from_json

from postroom.errors import PostroomError
from postroom.fields import Id
from postroom.pages.view import HEADERS, Form, Visit, clock, duration, router, sentence
from postroom.text import printable
from postroom.todos.model import Search, Todo
from postroom.trace import Status, Step

STATES = ("waiting", "running", "failed", "dead", "done")
MAX_SHOWN_JSON = 64 * 1024
"""A longer payload is shown as its beginning."""
LONG_MS = (60_000, 180_000, 480_000)
"""From these lengths on, the line between two steps is drawn longer."""
WORDS = {
    "received": ("event", "", ""),
    "created": ("waiting", "Todo", ""),
    "notified": ("event", "", "was notified"),
    "claimed": ("running", "", "claimed it"),
    "failed": ("failed", "", "failed"),
    "expired": ("failed", "", "lost it"),
    "released": ("event", "", "gave it back"),
    "done": ("done", "", "finished it"),
    "cancelled": ("dead", "Todo", "cancelled"),
    "waiting": ("waiting", "Now", "it waits"),
    "due": ("waiting", "Then", "it can be claimed"),
}
"""For each kind of step its mark, who did it if nobody is named, and what that was."""


@router.get("/todos")
async def list_todos(view: Visit, wanted: Annotated[Search, Query()]) -> Response:
    """Show todos that can be filtered."""
    status, found = await asyncio.gather(view.status(), view.services.todos.search(view.caller, wanted))
    counts = found.counts if wanted.queue or wanted.agent or wanted.q else {**_count(status), **found.counts}
    notes = Counter(todo.note for todo in found.todos if wanted.state == "dead" and todo.note)
    return await view.show(
        "todos.html",
        "Todos",
        status,
        wanted=wanted,
        found=found,
        counts=[("All", None, None), *((state, state, counts.get(state, 0)) for state in STATES)],
        common_note=next(((note, count) for note, count in notes.most_common(1) if count > 1), None),
        agents=await view.services.agents.list_agents(view.caller),
    )


@router.post("/todos")
async def retry(view: Visit, form: Form) -> Response:
    """Retry the todos whose ids the button has."""
    ids = form["retry"].split()
    if len(ids) == 1:
        await view.services.todos.retry(view.caller, ids[0])
    else:
        await view.services.todos.retry_all(view.caller, ids)
    return view.reload()


@router.get("/todos/{id}")
async def show_todo(view: Visit, id: Id) -> Response:
    """Show everything that happened to a todo, and what can be done about it."""
    services, caller = view.services, view.caller
    todo = await services.todos.get(caller, id)
    status = await view.status()
    moments = _describe((await services.tracer.trace(caller, todo.id)).steps, todo, status.now)
    if rules := await _explain(view, todo):
        moments[0].title, moments[0].more = "What today's rules make of it", rules
    payload = todo.payload or "null"
    return await view.show(
        "todo.html",
        todo.title,
        status,
        todo=todo,
        parts=_draw_strip(moments, todo, status.now),
        moments=_fold(moments),
        alike=await services.todos.store.count_alike(todo) if todo.shown == "dead" else 0,
        payload=from_json(payload) if len(payload) <= MAX_SHOWN_JSON else f"{payload[:MAX_SHOWN_JSON]} …",
        size=len(payload.encode()),
        result=from_json(todo.result or "null"),
        agents=await services.agents.list_agents(caller),
        runs=await services.runners.list_runs(todo.id),
    )


@router.post("/todos/{id}")
async def change(view: Visit, id: Id, form: Form) -> Response:
    """Do to a todo what a button says."""
    todos = view.services.todos
    match form:
        case {"assign": _, "agent": agent}:
            await todos.assign(view.caller, id, agent)
        case {"release": _}:
            await todos.take_back(view.caller, id)
        case {"retry": _}:
            await todos.retry(view.caller, id)
        case {"cancel": _}:
            await todos.cancel(view.caller, id)
    return view.reload()


@router.get("/todos/{id}/payload.json")
async def show_payload(view: Visit, id: Id) -> Response:
    """Show the payload as it is stored."""
    todo = await view.services.todos.get(view.caller, id)
    return Response(todo.payload or "null", media_type="application/json", headers=HEADERS)


@router.get("/runs/{id}.log")
async def show_log(view: Visit, id: str) -> Response:
    """Show the end of what the program of a run has written."""
    text = await view.services.runners.read_log(id)
    return Response("\n".join(map(printable, text.splitlines())), media_type="text/plain", headers=HEADERS)


def _count(status: Status) -> dict[str, int]:
    counts = {"waiting": sum(queue.waiting + queue.delayed for queue in status.queues)}
    return counts | {state: sum(getattr(queue, state) for queue in status.queues) for state in STATES[1:4]}


async def _explain(view: Visit, todo: Todo) -> list[str]:
    """Return what today's rules say about the event of a todo, if that and its source are still there."""
    if todo.event_id:
        try:
            explained = await view.services.webhooks.explain(view.caller, todo.event_id)
        except PostroomError:
            return []
        return list(explained.rules)
    return []


@dataclass
class Moment:
    """A step of a todo's story, in the words of the page."""

    at: int
    icon: str
    who: str
    what: str
    text: str = ""
    log: str = ""
    """The other lines of a long text."""
    tag: str = ""
    title: str = ""
    more: list[str] = field(default_factory=list)
    """What can be unfolded below that title."""
    line: str = ""
    """How the line to the next moment is drawn: good, lost or run while somebody works, wait while nobody does."""
    gap: int = 0
    """The time until then."""

    @property
    def length(self) -> int:
        """Return how long that line is, from 0 to 3."""
        return sum(self.gap >= limit for limit in LONG_MS)


class Part(NamedTuple):
    """A part of a todo's time, in percent, with the one who worked then."""

    line: str
    x: float
    width: float
    who: str
    text: str


def _describe(steps: list[Step], todo: Todo, now: int) -> list[Moment]:
    """Return the story of a todo for people. Its last moment may be now, or yet to come."""
    moments: list[Moment] = []
    claims, attempt = sum(step.what == "claimed" for step in steps), 1
    for step in steps:
        if step.what in ("dead", "ran"):  # the same moments as those of the last failure and of the claim
            continue
        text, _, log = step.text.partition("\n")
        moment = Moment(step.at, *WORDS[step.what], text, log)
        moment.who = step.who or moment.who
        match step.what:
            case "received":
                kind, _, rule = text.partition(": ")
                moment.what, moment.text = f"sent the event {kind}", f"It matches the rule {rule}"
            case "created":
                moment.who, moment.what = "Todo", f"created in {todo.queue}"
                moment.text = "" if todo.event_id else f"By {todo.created_by.replace('source:', 'the webhooks of ')}"
            case "waiting":
                moment.text = sentence(text)
            case "due" if todo.state != "claimed":
                moment.text = ""
            case "claimed" if claims > 1:
                moment.tag = f"attempt {attempt}"
            case "failed" | "expired":
                attempt += 1
            case "done":
                result = from_json(todo.result or "null")
                summary = result.get("summary") if isinstance(result, dict) else result
                moment.text = summary if isinstance(summary, str) else ""
            case "due":
                text = f"The lease ends at {clock(step.at)}, unless {moment.who} renews it."
                moment = Moment(now, "running", moment.who, "works on it", text)
        moments.append(moment)
    if todo.shown == "dead":
        last = [moment for moment in moments if moment.icon == "failed"][-1]
        why = next(step.text for step in steps if step.what == "dead")
        last.icon, last.what = "dead", f"{last.what}, and {why}"
    return _connect(moments)


def _connect(moments: list[Moment]) -> list[Moment]:
    """Set what is drawn between each moment and the next."""
    is_created = False
    for moment, following in pairwise(moments):
        is_created = is_created or moment.who == "Todo"
        moment.gap = following.at - moment.at
        moment.line = "wait" if is_created else ""
        if moment.icon == "running":
            moment.line = {"done": "good", "running": "run"}.get(following.icon, "lost")
    return moments


def _fold(moments: list[Moment]) -> list[Moment]:
    """Put attempts that ended like the one before and the one after below the first of these."""
    ends = [place for place, moment in enumerate(moments) if moment.icon in ("failed", "dead")]
    first, hidden = ends[0] if ends else 0, set()
    for before, place, after in zip(ends, ends[1:], ends[2:], strict=False):
        if moments[before].text == moments[place].text == moments[after].text:
            hidden |= set(range(before + 1, place + 1))
            moments[first].title = "Other attempts ended in the same way"
            moments[first].more.append(f"{clock(moments[place].at, '%H:%M:%S')} {moments[place].who}")
        else:
            first = place
    return _connect([moment for place, moment in enumerate(moments) if place not in hidden])


def _draw_strip(moments: list[Moment], todo: Todo, now: int) -> list[Part]:
    """Return the parts of a todo's time from its creation on."""
    end = min(moments[-1].at, now)
    whole, parts = max(end - todo.created_at, 1), []
    for moment, following in pairwise(moments):
        if moment.line and moment.at < end:
            x, width = 100 * (moment.at - todo.created_at) / whole, 100 * (min(following.at, end) - moment.at) / whole
            works = moment.icon == "running"
            ending = {"running": "still running", "event": "given back"}.get(following.icon, following.icon)
            parts.append(
                Part(
                    moment.line, x, width, moment.who if works else "", f"{duration(moment.gap, exact=True)}, {ending}"
                )
            )
    return parts
