"""The pages of todos: the list, and the story of one."""

import asyncio
from collections import Counter
from typing import Annotated, Any

from fastapi import Query
from fastapi.responses import RedirectResponse, Response
from pydantic import TypeAdapter
from pydantic_core import from_json

from postroom.checking.reporting.api import Summary
from postroom.core.fields import MAX_NOTE, Id
from postroom.errors import PostroomError
from postroom.queue.todos.model import Todo
from postroom.queue.todos.requests import QuestionNumber, Search
from postroom.server.monitoring.model import Status
from postroom.server.pages.diff import read_stored_report
from postroom.server.pages.timeline import describe, draw_strip, fold
from postroom.server.pages.view import HEADERS, Form, Visit, read_text, router
from postroom.unattended.issues.model import FEEDBACK, REVIEW, WorkRequest
from postroom.unattended.issues.results import opinions_of
from postroom.unattended.issues.store import IssueStore

STATES = ("waiting", "running", "failed", "dead", "cancelled", "done")
QUESTION_NUMBER = TypeAdapter(QuestionNumber)
DEPENDENTS = 20
MAX_SHOWN_JSON = 64 * 1024
"""A longer payload is shown as its beginning."""


@router.get("/todos")
async def list_todos(view: Visit, wanted: Annotated[Search, Query()]) -> Response:
    """Show todos that can be filtered."""
    status, found = await asyncio.gather(view.status(), view.services.search.search(view.caller, wanted))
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
async def act(view: Visit, form: Form) -> Response:
    """Dismiss or retry the todos whose ids the button has."""
    if "dismiss" in form:
        await view.services.todos.dismiss(view.caller, form["dismiss"])
    elif len(ids := form["retry"].split()) == 1:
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
    trace = await services.tracer.trace(caller, todo.id)
    moments = describe(trace.steps, todo, status.now)
    if moments and (label := await _find_label(view, todo)):
        moments[0].who, moments[0].what = label.actor, label.action_phrase
    if rule := await _find_rule(view, todo):
        moments[0].text = f"It matches the rule {rule}"
    if rules := await _explain(view, todo):
        moments[0].title, moments[0].more = "Result of the current rules", rules
    runs = await services.runners.list_runs(todo.id)
    payload = todo.payload or "null"
    text = from_json(payload) if payload.startswith('"') else payload
    return await view.show(
        "todo.html",
        todo.title,
        status,
        todo=todo,
        parts=draw_strip(moments, todo, status.now),
        awaited_approval=await services.runners.find_awaited_approval(caller, todo.id),
        story=trace.story,
        moments=fold(moments),
        alike=await services.search.count_alike(todo) if todo.shown == "dead" else 0,
        payload=from_json(payload) if len(payload) <= MAX_SHOWN_JSON else f"{text[:MAX_SHOWN_JSON]} …",
        is_shortened=len(payload) > MAX_SHOWN_JSON,
        size=len(payload.encode()),
        result=_beyond_summary(from_json(todo.result or "null")),
        pull=await view.pull_of(todo.thread) if todo.source else None,
        agents=await services.agents.list_agents(caller),
        runs=runs,
        evidence=[*runs[0].evidence, *opinions_of(todo, runs[0])] if runs else [],
        plan=todo.linked and await services.plans.plan_of(caller, todo.id),
        predecessors=[(each, from_json(each.result or "null")) for each in todo.after],
        dependents=await services.plans.dependents(caller, todo.id, DEPENDENTS + 1) if todo.linked else [],
        most_dependents=DEPENDENTS,
        **await _describe_work(view, todo),
    )


@router.post("/todos/{id}")
async def change(view: Visit, id: Id, form: Form) -> Response:
    """Do to a todo what a button says."""
    todos = view.services.todos
    match form:
        case {"assign": _, "agent": agent}:
            await todos.assign(view.caller, id, agent)
        case {"release": claimed_at}:
            await todos.take_back(view.caller, id, claimed_at=int(claimed_at))
        case {"retry": _}:
            await todos.retry(view.caller, id)
        case {"accept": commit}:
            await view.services.checks.accept(view.caller, id, commit=commit)
        case {"approve": event_id}:
            await view.services.blocking.approve(view.caller, id, event_id or None, text_digest=form.get("seen"))
        case {"answer": number}:
            question = QUESTION_NUMBER.validate_python(int(number))
            await view.services.blocking.answer(view.caller, id, read_text(form, MAX_NOTE), question)
        case {"follow_up": _}:
            new = await view.services.blocking.follow_up(
                view.caller, id, read_text(form, MAX_NOTE), view.submission_key
            )
            return RedirectResponse(f"/todos/{new.id}", 303, HEADERS)
        case {"unblock": _}:
            await view.services.blocking.unblock(view.caller, id)
        case {"run_now": _}:
            await todos.run_now(view.caller, id)
        case {"dismiss": _}:
            await todos.dismiss(view.caller, id)
        case {"cancel": _}:
            await todos.cancel(view.caller, id, claimed_at=int(form["seen"]) if "seen" in form else None)
    return view.reload()


@router.get("/todos/{id}/payload.json")
async def show_payload(view: Visit, id: Id) -> Response:
    """Show the payload as it is stored."""
    todo = await view.services.todos.get(view.caller, id)
    return Response(todo.payload or "null", media_type="application/json", headers=HEADERS)


async def _describe_work(view: Visit, todo: Todo) -> dict[str, Any]:
    """Return the report of a todo's check, its diff, and the warnings that the report does not show."""
    report, changes = await read_stored_report(view, todo)
    shown = [line.on_one_line for line in Summary(report.findings).lines] if report else []
    return {
        "report": report,
        "changes": changes,
        "other_warnings": [warning for warning in todo.work.warnings if warning not in shown] if todo.work else [],
    }


def _beyond_summary(result: Any) -> Any:
    """The timeline shows a result's text."""
    if isinstance(result, dict) and isinstance(result.get("summary"), str):
        return {name: value for name, value in result.items() if name != "summary"} or None
    return None if isinstance(result, str) else result


async def _find_label(view: Visit, todo: Todo) -> WorkRequest | None:
    requests = await IssueStore(view.services.database, todo.source).requests_of(todo.id) if todo.source else []
    return next((each for each in requests if (each.kind, each.disposition) == ("label", "started")), None)


def _count(status: Status) -> dict[str, int]:
    counts = {"waiting": sum(queue.waiting + queue.delayed + queue.blocked for queue in status.queues)}
    return counts | {state: sum(getattr(queue, state) for queue in status.queues) for state in STATES[1:4]}


async def _find_rule(view: Visit, todo: Todo) -> str | None:
    """Return the rule that has made a todo of its event. Follow-ups and reviews only pose as rules."""
    if not todo.event_id:
        return None
    try:
        event = await view.services.webhooks.get(view.caller, todo.event_id)
    except PostroomError:
        return None
    rule = next((link.rule for link in event.todos if link.id == todo.id), None)
    return None if rule in (FEEDBACK, REVIEW) else rule


async def _explain(view: Visit, todo: Todo) -> list[str]:
    """Return what today's rules say about the event of a todo, if that and its source are still there."""
    if todo.event_id:
        try:
            explained = await view.services.webhooks.explain(view.caller, todo.event_id)
        except PostroomError:
            return []
        return list(explained.rules)
    return []
