"""The first page: what waits for the user, the queues, the last hours, and who does what."""

from collections import defaultdict
from typing import NamedTuple

from fastapi.responses import RedirectResponse, Response
from pydantic import TypeAdapter

from postroom.core.fields import QueueName
from postroom.errors import Conflict
from postroom.mail.messages.model import NewMessage
from postroom.queue.queues.model import QueueChanges
from postroom.server.monitoring.activity import SPAN_MS, Running, Work
from postroom.server.pages.runs import find_resumable
from postroom.server.pages.time_zone import local_time
from postroom.server.pages.view import HEADERS, Form, Visit, clock, router
from postroom.unattended.issues.pulls.store import OwnPulls

HOUR_MS = 3_600_000
QUARTER_MS = HOUR_MS // 4
STRIP_MS = 3 * HOUR_MS
"""How much of each agent's time is shown."""


class Bar(NamedTuple):
    """A part of an agent's time, in percent of its strip."""

    outcome: str
    x: float
    width: float
    text: str


@router.get("/")
async def overview(view: Visit) -> Response:
    """Show what needs somebody, and how it goes. A reader begins at the issues."""
    if view.caller.is_reader:
        return RedirectResponse("/issues", 303, HEADERS)
    status = await view.status()
    works = await view.services.activity.ended(status.now)
    running = {each.agent: each for each in await view.services.activity.running()}
    runners = {runner.name: runner for runner in view.services.runners.list_runners()}

    def bars_of(name: str, blocked_at: int | None = None) -> list[Bar]:
        return _draw_bars(name, works, running.get(name), blocked_at=blocked_at, now=status.now)

    agents = [
        (agent, running.get(agent.name), bars_of(agent.name, agent.status_since if agent.state == "blocked" else None))
        for agent in await view.services.agents.list_agents(view.caller)
        if agent.name not in runners
    ]
    agents = [(agent, todo, bars) for agent, todo, bars in agents if bars or (agent.program and agent.state != "gone")]
    agents.sort(key=lambda each: each[0].state == "gone")
    if not (status.queues or status.problems or status.waits):
        polled = [source for source in view.services.webhooks.sources.values() if source.poll]
        steps = bool(agents or runners), bool(view.services.webhooks.sources), False
        return await view.show("first-run.html", "Ready", status, steps=steps, polled=polled)
    charts = {
        "quarters": _count_quarters(works, status.now),
        "hours": _mark_times(status.now, 12 * HOUR_MS, minutes=180),
        "half_hours": _mark_times(status.now, STRIP_MS, minutes=30),
    }
    return await view.show(
        "overview.html",
        "Overview",
        status,
        agents=agents,
        pulls=await OwnPulls(view.services.database).list_open(),
        runners=[(runner, running.get(name), bars_of(name)) for name, runner in runners.items()],
        resumable=find_resumable(runners.values()),
        **charts,
    )


@router.post("/")
async def act(view: Visit, form: Form) -> Response:
    """Do what a button says."""
    if "retry" in form:
        dead = await view.services.monitor.find_dead(form["retry"])
        if len(dead) > int(form.get("seen", len(dead))):
            raise Conflict(f"nothing was retried, since more todos have died in {form['retry']} meanwhile")
        await view.services.todos.retry_all(view.caller, dead)
    if queue := form.get("pause") or form.get("resume"):
        name = TypeAdapter(QueueName).validate_python(queue)
        await view.services.queues.update(view.caller, name, QueueChanges(paused="pause" in form))
    if "resume_runner" in form:
        await view.services.runners.resume(form["resume_runner"])
    if "talk" in form:
        await view.services.messages.send(view.caller, NewMessage(recipient=form["talk"], body="Go on."))
    if "listen" in form:
        agent, queue = form["listen"].split()
        await view.services.agents.add_queue(view.caller, agent, queue)
    return view.reload()


def _count_quarters(works: list[Work], now: int) -> list[tuple[int, int, int]]:
    """Return for each quarter of an hour when it began, and how many attempts were done and failed then."""
    counts: defaultdict[tuple[int, str], int] = defaultdict(int)
    for work in works:
        counts[work.span * SPAN_MS // QUARTER_MS, work.outcome] += work.attempts
    last = now // QUARTER_MS
    return [(each * QUARTER_MS, counts[each, "done"], counts[each, "failed"]) for each in range(last - 47, last + 1)]


def _mark_times(now: int, length: int, minutes: int) -> list[tuple[float, str]]:
    """Return the local times that are written below the last hours, and their places in percent."""
    marks = []
    for at in range((now - length) // QUARTER_MS * QUARTER_MS, now, QUARTER_MS):
        local = local_time(at)
        x = 100 * (at - now + length) / length
        if (60 * local.hour + local.minute) % minutes == 0 and 4 < x < 96:
            marks.append((x, f"{local:%H:%M}"))
    return marks


def _draw_bars(agent: str, works: list[Work], todo: Running | None, *, blocked_at: int | None, now: int) -> list[Bar]:
    """Return what an agent did in the last hours."""
    parts = [(work.outcome, work.began_at, work.ended_at) for work in works if work.agent == agent]
    if todo:
        asked_at = blocked_at or now
        parts += [("running", todo.claimed_at, asked_at), ("failed", asked_at, now)]
    begin, bars = now - STRIP_MS, []
    for outcome, began_at, ended_at in parts:
        if ended_at > begin:
            start = max(began_at, begin)
            x, width = 100 * (start - now + STRIP_MS) / STRIP_MS, 100 * (ended_at - start) / STRIP_MS
            bars.append(Bar(outcome, x, max(width, 0.4), f"{clock(start)} to {clock(ended_at)}, {outcome}"))
            begin = ended_at
    return bars
