"""HTTP: the issues that Postroom has worked on, for admins and readers."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request

from postroom.core.auth.routes import Caller
from postroom.core.fields import Note
from postroom.core.http.http import StrictRoute
from postroom.core.http.services import services_of
from postroom.unattended.issues.ledger.model import IssuePage, IssueView
from postroom.unattended.issues.ledger.service import CURSOR, PAGE, Board

router = APIRouter(prefix="/v1", route_class=StrictRoute, tags=["issues"])


async def _open(request: Request) -> Board:
    return services_of(request).find(Board)


Service = Annotated[Board, Depends(_open)]


@router.get("/issues")
async def list_issues(
    board: Service,
    caller: Caller,
    repository: Note | None = None,
    cursor: Annotated[str | None, Query(pattern=f"^{CURSOR}$")] = None,
    limit: Annotated[int, Query(ge=1, le=200)] = PAGE,
) -> IssuePage:
    """List issues with their state, evidence and cost, latest activity first, and the totals of merged work."""
    return await board.find(caller, repository=repository, cursor=cursor, limit=limit)


@router.post("/issues/{name:path}/release")
async def release_issue(name: Note, board: Service, caller: Caller) -> IssueView:
    """Publish work that was held back because of a secret, auto-merge, or a request that is not public."""
    return await board.release(caller, name)


@router.get("/issues/{name:path}")
async def get_issue(name: Note, board: Service, caller: Caller) -> IssueView:
    """Return one issue. Its name is percent-encoded, as in `acme/shop%237`."""
    return await board.get(caller, name)
