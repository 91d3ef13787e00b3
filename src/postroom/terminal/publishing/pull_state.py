"""Keep the daemon's record of a plan's pull request."""

import asyncio
from dataclasses import asdict, replace
from typing import Literal

from postroom.core.plans import PlanPull
from postroom.core.version import call_internal
from postroom.errors import Unauthenticated
from postroom.forges import credentials
from postroom.forges.connect import connect
from postroom.forges.errors import Temporary
from postroom.forges.model import Location, PullRequest
from postroom.forges.remotes import Sources, find_token


def describe_pull(location: Location, pull: PullRequest, *, step: str) -> PlanPull:
    return PlanPull(
        url=pull.url,
        forge=location.kind,
        forge_url=location.url,
        repository=location.repository,
        number=pull.number,
        state=state_of(pull),
        branch=pull.head,
        step=step,
    )


def state_of(pull: PullRequest) -> Literal["open", "merged", "closed"]:
    if pull.open:
        return "open"
    return "merged" if pull.merged else "closed"


def record_pull(plan_id: str, pull: PlanPull) -> None:
    call_internal("PUT", f"/v1/plans/{plan_id}/pull-request", asdict(pull))


def locate_pull(pull: PlanPull) -> Location:
    return Location(kind=pull.forge, url=pull.forge_url, repository=pull.repository)


def require_token(location: Location, sources: Sources) -> str:
    token = find_token(location, sources)
    if not token:
        hint = f"set ${credentials.variables(location)[0]}"
        raise Unauthenticated(f"reading a pull request needs a token for {location.url}", hint=hint)
    return token


def refresh_pull(plan_id: str, recorded: PlanPull, sources: Sources, *, timeout_s: float | None = None) -> PlanPull:
    """Ask the forge for the state, and record an end. Raise ForgeError or PostroomError."""
    location = locate_pull(recorded)
    token = require_token(location, sources)

    async def read() -> PullRequest:
        async with asyncio.timeout(timeout_s), connect(location, token) as forge:
            return await forge.pull_request(recorded.number)

    try:
        current = replace(recorded, state=state_of(asyncio.run(read())))
    except TimeoutError:
        raise Temporary(f"{location.url} has not answered in time") from None
    if current != recorded:
        record_pull(plan_id, current)
    return current
