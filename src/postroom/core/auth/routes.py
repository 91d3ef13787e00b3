"""HTTP: who calls, and tokens."""

import re
from typing import Annotated

from fastapi import APIRouter, Depends, Request

from postroom.core.auth import model, readers
from postroom.core.auth.invitations import Invitations
from postroom.core.auth.model import Invitation, Link, NewInvitation, NewToken, Token
from postroom.core.auth.service import Auth
from postroom.core.db.signals import wait_guard
from postroom.core.fields import Id
from postroom.core.http.http import StrictRoute
from postroom.core.http.services import services_of

RUN_REQUESTS = re.compile(
    r"GET /v1/((todos|messages)(/[^/]+)?|agents|queues|inbox|status|trace/[^/]+|events/[^/]+(/body)?)"
    r"|GET /v1/reservations|POST /v1/reservations(/release)?"
    r"|GET /v1/plans(/[^/]+)?|POST /v1/plans|POST /v1/runners/(verify|screenshot)"
    r"|GET (/swarm/inbox|/metrics)|POST /v1/inbox/delivered"
    r"|POST (/mcp|/swarm/send|/v1/hooks/(mail|[^/]+/[^/]+)|/v1/messages(/[^/]+/(ack|cancel|retry))?)"
    r"|POST /v1/todos(/batch|/outcomes|/heartbeats|/[^/]+/(heartbeat|complete|fail|release|ask|cancel|retry))?"
)
"""All that a run's token may request, so that a new route is closed to runs until it is listed here."""

router = APIRouter(prefix="/v1", route_class=StrictRoute, tags=["tokens"])


async def _auth(request: Request) -> Auth:
    return services_of(request).find(Auth)


async def identify(request: Request) -> model.Caller:
    """Return who sent a request; raise Unauthenticated if it has no valid token."""
    token = re.sub(r"(?i)^bearer\s", "", request.headers.get("authorization", "")).strip()
    auth = await _auth(request)
    wait_guard.set(lambda: auth.identify(token))  # any daemon may revoke the token during a long poll
    caller = await auth.identify(token)
    if caller.run and not RUN_REQUESTS.fullmatch(f"{request.method} {request.scope['path']}"):
        caller.check_not_run()
    readers.admit(caller, request.scope)
    return caller


Service = Annotated[Auth, Depends(_auth)]
Caller = Annotated[model.Caller, Depends(identify)]
"""The caller of a route."""


@router.post("/tokens", status_code=201)
async def create_token(new: NewToken, auth: Service, caller: Caller) -> Token:
    """Create a token. Its secret appears only in this response."""
    return await auth.add(caller, new)


@router.get("/tokens")
async def list_tokens(auth: Service, caller: Caller) -> list[Token]:
    """List tokens, without their secrets."""
    return await auth.tokens(caller)


@router.delete("/tokens/{name}", status_code=204)
async def delete_token(name: str, auth: Service, caller: Caller) -> None:
    """Revoke a token, and end its long polls, streams and browser sessions."""
    await auth.remove(caller, name)


@router.post("/links", status_code=201)
async def create_link(auth: Service, caller: Caller, request: Request) -> Link:
    """Create a single-use sign-in link for the web pages, valid for one minute."""
    port, code = services_of(request).port, auth.create_code(caller)
    return Link(*(f"http://{host}:{port}/sign-in?code={code}" for host in ("postroom.localhost", "127.0.0.1")))


@router.post("/invitations", status_code=201)
async def create_invitation(new: NewInvitation, caller: Caller, request: Request) -> Invitation:
    """Create a link that signs a colleague in to the web pages. It appears only in this response."""
    return await services_of(request).find(Invitations).create(caller, new)


@router.get("/invitations")
async def list_invitations(caller: Caller, request: Request) -> list[Invitation]:
    """List the invitations that can still be accepted, without their links."""
    return await services_of(request).find(Invitations).list_open(caller)


@router.delete("/invitations/{id}", status_code=204)
async def revoke_invitation(id: Id, caller: Caller, request: Request) -> None:
    """Revoke an open invitation by its id, or all for a name."""
    await services_of(request).find(Invitations).revoke(caller, id)
