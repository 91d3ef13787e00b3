"""HTTP: which agent calls, and where agents are."""

import re
from dataclasses import replace
from typing import Annotated
from urllib.parse import parse_qsl, unquote

from fastapi import APIRouter, Depends, Request

import postroom.core.auth.routes
from postroom.core.auth import model
from postroom.core.http.http import StrictRoute
from postroom.core.http.services import services_of
from postroom.core.process import canonical_id
from postroom.core.text import printable
from postroom.core.work import Checkout
from postroom.errors import Forbidden, Invalid
from postroom.mail.identity.model import Agent, AgentView, Attachment, Origin
from postroom.mail.identity.service import Agents

ID = re.compile(r"pid:[\w.-]+:\d{1,9}:\w+|tmux:.+:\d{1,9}:%\d+|(?!pid:|tmux:)[\w.:-]{1,128}")
"""What a caller may be known by. Anything else is passed over."""
MAX_REPOSITORY = 500

router = APIRouter(prefix="/v1/agents", route_class=StrictRoute, tags=["agents"])


async def _agents(request: Request) -> Agents:
    return services_of(request).find(Agents)


async def identify(request: Request) -> model.Caller:
    """Return which agent sent a request; raise Unauthenticated if it has no valid token."""
    caller = await postroom.core.auth.routes.identify(request)
    if caller.run:  # the token names the agent, whatever the request says
        await (await _agents(request)).register_run(caller.name)
        return caller
    origin = await _own_origin(request)
    name = await (await _agents(request)).identify(caller, origin)
    checkout = _read_checkout(request)
    return replace(caller, name=name, repository=origin.repository, team_id=origin.team_id, checkout=checkout)


def _read_checkout(request: Request) -> Checkout | None:
    header = request.headers.get("postroom-checkout")
    if header is None:
        return None
    try:
        return Checkout(**{name: printable(value) for name, value in parse_qsl(header)})
    except (TypeError, ValueError) as error:
        raise Invalid(f"the header Postroom-Checkout is wrong: {error}") from None


async def _own_origin(request: Request) -> Origin:
    """Return the request's origin without what its process has only inherited."""
    headers = _own_headers(request)
    origin, process = _origin(headers), headers.get("process", "")
    if not ID.fullmatch(process):
        return origin
    return await (await _agents(request)).drop_inherited(origin, canonical_id(process))


def _own_headers(request: Request) -> dict[str, str]:
    """Return the `Postroom-` headers, without that prefix."""
    own = (header for header in reversed(request.scope["headers"]) if header[0].startswith(b"postroom-"))
    return {name[len("postroom-") :].decode("latin-1"): unquote(value.decode("latin-1")) for name, value in own}


def _origin(headers: dict[str, str]) -> Origin:
    ids, name, program, directory = (headers.get(key, "") for key in ("ids", "agent", "program", "directory"))
    valid = tuple(canonical_id(id) for id in ids.split(",") if ID.fullmatch(id))
    repository = printable(headers["repository"][:MAX_REPOSITORY]) if headers.get("repository") else None
    return Origin(
        ids=valid,
        name=name or None,
        program=program or None,
        directory=directory or None,
        repository=repository,
        team_id=headers.get("team"),
    )


Service = Annotated[Agents, Depends(_agents)]
Caller = Annotated[model.Caller, Depends(identify)]
"""The agent that calls a route, with what its token allows."""


@router.get("")
async def list_agents(agents: Service, caller: Caller) -> list[AgentView]:
    """List agents with their subscriptions and when they were last seen."""
    return await agents.list_agents(caller)


@router.post("", status_code=201)
async def attach(new: Attachment, agents: Service, caller: Caller, request: Request) -> Agent:
    """Register an agent's delivery endpoint. Panes can be attached over the daemon's Unix socket only."""
    origin = _origin(_own_headers(request)) if new.replace else await _own_origin(request)
    ids = (new.place,) if new.place else origin.ids
    if new.place == "inbox":
        ids = ()
    if request.client and any(id.startswith("tmux:") for id in ids):
        raise Forbidden("a pane can be attached over the daemon's Unix socket only")
    if new.place is None:
        return await agents.attach_caller(caller, new, origin)
    return await agents.attach(caller, await agents.find_place(ids), new, origin)


@router.delete("/{name}", status_code=204)
async def detach(name: str, agents: Service, caller: Caller) -> None:
    """Detach an agent. Its messages stay queued."""
    await agents.detach(caller, name)
