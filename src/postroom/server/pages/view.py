"""What every page has in common: who looks at it, how it is drawn, and what guards its forms."""

import asyncio
import hashlib
import json
import re
import secrets
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Annotated, Any
from urllib.parse import quote, urlencode

import jinja2
from fastapi import APIRouter, Depends, Request
from fastapi.responses import HTMLResponse, RedirectResponse, Response
from fastapi.sse import EventSourceResponse, ServerSentEvent
from pydantic import ValidationError
from starlette.routing import Match

from postroom.checking.reporting.api import Summary, fold_notes
from postroom.core.auth import readers
from postroom.core.auth.model import Caller
from postroom.core.auth.service import SESSION_S, Auth
from postroom.core.db.tasks import wait_until_set
from postroom.core.http import http
from postroom.core.http.body import read_form
from postroom.core.http.services import services_of
from postroom.core.money import describe_cost, dollars
from postroom.core.text import clean, explain, printable
from postroom.core.version import VERSION
from postroom.errors import Forbidden, Invalid, Unauthenticated, Unavailable
from postroom.server.monitoring.excerpts import excerpt_error, excerpt_markdown
from postroom.server.monitoring.model import Status
from postroom.server.pages import markdown
from postroom.server.pages.submissions import PageRoute, key_of
from postroom.server.pages.task_runners import TaskRunner, list_task_runners
from postroom.server.pages.time_zone import local_time
from postroom.server.services import Services
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls

FOLDER = Path(__file__).parent
HEADERS = {
    "content-security-policy": "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
    "referrer-policy": "same-origin",
    "x-content-type-options": "nosniff",
    "cache-control": "no-store",
}
CHANGES = ("queue", "todos", "agent", "message", "runner", "schedule", "check")
"""The kinds of topics whose changes pages show."""
REFRESH_S = 30
"""How often a page is refreshed if nothing happens, since it shows how long things take."""
STARTED = int(time.time())


def duration(milliseconds: float, exact: bool = False) -> str:
    """Return a length of time in its two largest units. Seconds are left out of minutes unless it has to be exact."""
    seconds = max(0, round(milliseconds / 1000))
    parts = [(seconds // 86400, "d"), (seconds // 3600 % 24, "h"), (seconds // 60 % 60, "min"), (seconds % 60, "s")]
    first = next((place for place, (number, _) in enumerate(parts) if number), 3)
    shown = parts[first : first + (1 if first == 2 and not exact else 2)]
    return " ".join(f"{number} {unit}" for number, unit in shown if number) or "0 s"


def clock(milliseconds: int, form: str = "") -> str:
    """Return a time in the reader's zone, with its date and its year if they are not today's."""
    local = local_time(milliseconds)
    today = local_time(1000 * time.time()).date()
    if form or local.date() == today:
        return local.strftime(form or "%H:%M")
    return local.strftime("%d %b %H:%M" if local.year == today.year else "%d %b %Y %H:%M")


def plural(number: int, what: str) -> str:
    """Return `1 todo`, `2 todos` or `1,000+ todos`."""
    return f"{few(number)} {what}{'s' if number != 1 else ''}"


def few(number: int) -> str:
    """Return a number up to 1,000: nobody reads more from a larger one."""
    return str(number) if number < 1000 else "1,000+"


def sentence(text: str) -> str:
    """Return a text with a capital letter at its beginning."""
    return text[:1].upper() + text[1:]


def explain_refusal(error: Exception | None) -> str:
    """Say why a form was not saved."""
    if isinstance(error, ValidationError):
        return "; ".join(": ".join([*map(str, wrong["loc"][:1]), explain(wrong)]) for wrong in error.errors())
    return str(error or "")


def element_id(*names: object) -> str:
    """Return an id by which a live update recognizes an element, whatever characters its names have."""
    return "id-" + hashlib.sha256(repr(names).encode()).hexdigest()[:12]


def _show(value: Any) -> Any:
    """Make text safe to read. What jinja2 itself has made is a subclass of `str`."""
    return printable(value) if type(value) is str else value


templates = jinja2.Environment(
    loader=jinja2.FileSystemLoader(FOLDER / "templates"),
    autoescape=True,
    trim_blocks=True,
    lstrip_blocks=True,
    undefined=jinja2.StrictUndefined,
    finalize=_show,
)
templates.filters |= {"duration": duration, "clock": clock, "plural": plural, "few": few, "sentence": sentence}
templates.filters["money"] = lambda record: describe_cost(record.cost_usd, record.unreported_usd)
templates.filters |= {"dollars": dollars, "markdown": markdown.render, "code": markdown.with_code}
templates.filters |= {"error_line": excerpt_error, "prose_line": excerpt_markdown}
templates.filters["json"] = lambda value: json.dumps(value, ensure_ascii=False)
templates.globals |= {"version": VERSION, "started": STARTED, "summarize": Summary}
templates.globals |= {"nonce": partial(secrets.token_hex, 16), "element_id": element_id, "fold_notes": fold_notes}


def draw(template: str, values: dict[str, Any], code: int = 200) -> Response:
    """Return a page, with headers that let it load nothing from elsewhere."""
    now = local_time(1000 * time.time())
    return HTMLResponse(templates.get_template(template).render(now=now, **values), code, HEADERS)


class View:
    """A request for a page, by somebody who has signed in."""

    def __init__(self, request: Request, caller: Caller) -> None:
        self.request = request
        self.services: Services = request.app.state.services
        self.caller = caller

    @property
    def todo_access(self) -> Caller:
        """The caller with which to read the todos of an issue or run, once that is known to be visible."""
        return replace(self.caller, queues=None) if self.caller.is_reader else self.caller

    @property
    def submission_key(self) -> str:
        """The idempotency key for what this form creates. Unlike `Submissions`, it lasts through a restart."""
        return str(self.request.state.submission_key)

    async def check_session(self) -> None:
        """Raise Unauthenticated if the session has ended since the request began."""
        await _identify(self.request)

    async def status(self) -> Status:
        """Return the state of everything. It may be a second old, if nothing has changed since."""
        database = self.services.database
        rights = (self.caller.role, self.caller.queues)
        published, status = self.services.last_status.get(rights, (0, None))
        [(now,)] = await database.run("trace.now")
        if status is None or published != database.signals.published or not 0 <= now - status.now < 1000:
            published = database.signals.published
            status = await self.services.monitor.status(self.caller)
            self.services.last_status[rights] = published, status
        return status

    async def show(self, template: str, title: str, status: Status | None = None, **values: Any) -> Response:
        """Return a page. Its template also gets `status`, the state of everything."""
        status = status or await self.status()
        known = {"path": self.request.url.path, "link": self.link, "engine": self.services.database.dialect}
        known["find_screenshot"] = self.services.runners.find_screenshot
        known["task_runners"] = partial(self.task_runners, status)
        known["caller"] = self.caller
        return draw(template, {"title": title, "status": status, **known, **values})

    def task_runners(self, status: Status) -> list[TaskRunner]:
        """Return the runners that the caller can give a task."""
        return list_task_runners(self.caller, self.services.runners.list_runners(), status.machines)

    async def pull_of(self, subject: str | None) -> OwnPull | None:
        """Return a subject's latest pull request."""
        return next(reversed(await OwnPulls(self.services.database).of_subject(subject)), None) if subject else None

    def link(self, **changes: str | None) -> str:
        """Return the address of this page with other filters. None removes one."""
        filters = {**self.request.query_params, **changes}
        return f"{self.request.url.path}?{urlencode({name: value for name, value in filters.items() if value})}"

    def reload(self, **query: str) -> Response:
        """Let the browser show the same page again, with the same or another query. Return this after an action."""
        return RedirectResponse(_own_address(self.request, urlencode(query)), 303, HEADERS)


def _own_address(request: Request, query: str = "") -> str:
    """Return a request's path with its own or another query. It has no host, which a proxy may have changed."""
    path = "/" + quote(request.scope["path"]).lstrip("/")
    query = query or request.scope["query_string"].decode("latin-1")
    return f"{path}?{query}" if query else path


def _form_address(request: Request) -> str:
    """Return the page that a form was on. The text boxes are sent to other addresses than their pages'."""
    referrer = re.fullmatch(r"https?://[^/]+(/(\w.*)?)", request.headers.get("referer", ""))
    return referrer[1] if referrer else _own_address(request)


async def _identify(request: Request) -> Caller:
    services: Services = request.app.state.services
    caller = await services.auth.identify_session(request.cookies.get(_cookie(request), ""))
    readers.admit(caller, request.scope)
    return caller


async def find_signed_in(request: Request) -> Caller | None:
    """Return as whom the browser is signed in, if it is."""
    with suppress(Unauthenticated):
        return await services_of(request).find(Auth).identify_session(request.cookies.get(_cookie(request), ""))
    return None


async def _open(request: Request) -> View:
    return View(request, await _identify(request))


async def _check_origin(request: Request) -> None:
    """Raise Forbidden for a form that was not on one of our own pages. A foreign origin was refused before."""
    site = request.headers.get("sec-fetch-site", "same-origin" if "origin" in request.headers else "")
    if request.method == "POST" and site != "same-origin":
        raise Forbidden("this form was not sent from a page of Postroom, so nothing was done")


@asynccontextmanager
async def _receive_form(request: Request, *, needs_session: bool) -> AsyncIterator[dict[str, str]]:
    """Give the fields of a form, unless it has been accepted before."""
    try:
        form = await read_form(request)
        request.state.unsent_text = form.get("text", "").strip()  # the page of an error gives it back
        if needs_session:
            await _identify(request)  # the token may have been revoked while the body arrived
        nonce = form.pop("nonce", "") or secrets.token_hex()
        key = key_of(_own_address(request), form | {"nonce": nonce})
        request.state.submission_key = key
        async with request.app.state.submissions.once(request, key):
            yield form
    except ValidationError as error:
        raise Invalid(f"nothing was done: {explain_refusal(error)}") from error
    except (LookupError, ValueError) as error:
        raise Invalid("this form has a missing or invalid field, so nothing was done") from error


async def _read_form(request: Request) -> AsyncIterator[dict[str, str]]:
    async with _receive_form(request, needs_session=True) as form:
        yield form


async def _read_public_form(request: Request) -> AsyncIterator[dict[str, str]]:
    async with _receive_form(request, needs_session=False) as form:
        yield form


def read_text(form: dict[str, str], limit: int) -> str:
    """Return what was typed into a form's text box; raise Invalid if that is blank or too long."""
    text: str = clean(form["text"]).strip()
    if not text:
        raise Invalid("the text is empty, so nothing was done")
    if len(text) > limit:
        raise Invalid(f"the text is longer than {limit:,} characters, so nothing was done")
    return text


Visit = Annotated[View, Depends(_open)]
"""What the route of a page gets."""
Form = Annotated[dict[str, str], Depends(_read_form)]
"""What was filled in, and the name and value of the button that was pressed."""
PublicForm = Annotated[dict[str, str], Depends(_read_public_form)]
"""The same, from a browser that need not be signed in."""

router = APIRouter(route_class=PageRoute, include_in_schema=False, dependencies=[Depends(_check_origin)])
"""Has the routes of all pages."""


@router.get("/sign-in")
async def sign_in(request: Request, code: str) -> Response:
    """Sign in the browser that opens a link for the first time."""
    return start_session(request, await services_of(request).find(Auth).sign_in(code))


@router.post("/sign-out")
async def sign_out(request: Request) -> Response:
    """Take its cookie from a browser. The token, and its other browsers, stay valid."""
    answer = RedirectResponse("/", 303, HEADERS)
    answer.delete_cookie(_cookie(request))
    return answer


def start_session(request: Request, session: str) -> Response:
    """Give a browser its cookie, and lead it to the first page."""
    answer = RedirectResponse("/", 303, HEADERS)
    is_https = request.headers.get("x-forwarded-proto") == "https"
    answer.set_cookie(_cookie(request), session, max_age=SESSION_S, httponly=True, samesite="strict", secure=is_https)
    return answer


@router.get("/changes", response_class=EventSourceResponse)
async def changes(view: Visit) -> AsyncIterator[ServerSentEvent]:
    """Tell a page to refresh itself: now, and after changes, but at most once a second. Ends with the session."""
    signals = view.services.database.signals
    with signals.listen(CHANGES) as changed, suppress(Unauthenticated, Unavailable):
        while not signals.ending:
            changed.clear()
            yield ServerSentEvent(data="changed")
            await asyncio.sleep(1)
            await _wait_for_refresh(view, changed)


async def _wait_for_refresh(view: View, changed: asyncio.Event) -> None:
    """Wait for a change, or for the periodic refresh; raise Unauthenticated if the session ends meanwhile."""
    deadline = time.monotonic() + REFRESH_S
    while True:
        await wait_until_set(changed, timeout_s=http.RECHECK_S)
        is_due = changed.is_set() or time.monotonic() >= deadline
        await view.check_session()
        if is_due:
            return


async def refuse(request: Request, error: Exception) -> Response:
    """Answer an error with a page if a page was asked for, and else as `core/http/http.py` does."""
    answer = await http.refuse(request, error)
    is_page = any(route.matches(request.scope)[0] is not Match.NONE for route in router.routes)
    if not answer.body or not (is_page or "text/html" in request.headers.get("accept", "")):
        return answer
    refusal = json.loads(bytes(answer.body))["error"]
    unsent = getattr(request.state, "unsent_text", "")
    page = draw(
        "error.html",
        {
            "hint": "",
            **refusal,
            "status": None,
            "unsent": unsent,
            "url": _form_address(request),
            "is_form": request.method == "POST",
            "is_reader": readers.FOR_READER in request.scope,
        },
        answer.status_code,
    )
    if answer.status_code == 401 and request.headers.get("sec-fetch-site") == "cross-site":
        # A link elsewhere led here, so that no cookie was sent.
        page.headers["refresh"] = f"0; url={_own_address(request)}"
    if answer.status_code == 503 and request.method == "GET":
        page.headers["refresh"] = "5"
    return page


def _cookie(request: Request) -> str:
    """Return the name of our cookie. Browsers send it to all ports, where there may be other daemons."""
    return f"postroom-{services_of(request).port}"
