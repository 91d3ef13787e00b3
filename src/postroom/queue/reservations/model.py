"""Reservations, and the requests about them."""

import re
import unicodedata
from dataclasses import dataclass
from typing import Annotated

from pydantic import AfterValidator, Field

from postroom.core.fields import AgentName, Id, Input, Key, Line, Time
from postroom.core.repository import canonical_name
from postroom.queue.reservations.patterns import MAX_PATHS

DEFAULT_TTL_S = 3600
MAX_TTL_S = 86_400
MAX_PER_REPOSITORY = 2000


def normalize_repository(name: str) -> str:
    """Return the name under which checkouts reserve. Under any other spelling, nothing would ever conflict."""
    name = unicodedata.normalize("NFC", name).strip()
    name = re.sub(r"^((https?://)?)www\.", r"\1", name, flags=re.IGNORECASE)
    return canonical_name(f"https://{name}" if re.fullmatch(r"[\w-]+(\.[\w-]+)+/.+", name) else name)


def _read_repository(name: str) -> str:
    if re.match(r"/|(~|\.\.?)(/|$)", name.strip()):
        raise ValueError(f"{name!r} is a folder; leave the repository out, or give its clone URL")
    return normalize_repository(name)


def is_same_repository(one: str, other: str) -> bool:
    """A name without a host, such as `acme/shop`, stands for that repository on any host."""
    short, full = (one, other) if len(one) < len(other) else (other, one)
    host, _, rest = full.partition("/")
    return one == other or ("." in host and "/" in rest and rest == short.lower())


Repository = Annotated[
    Key, AfterValidator(_read_repository), Field(description="A clone URL, or a name such as `github.com/acme/shop`.")
]
Paths = Annotated[
    list[Line],
    Field(min_length=1, max_length=MAX_PATHS, description="Files, `folders/` or globs, relative to the root."),
]


@dataclass(kw_only=True)
class Reservation:
    """An agent's advisory hold on a path or glob."""

    id: str
    repository: str
    path: str
    agent: str
    reason: str | None
    """None if the caller may not read the todo."""
    todo_id: str | None
    """The todo whose current attempt it ends with."""
    created_at: Time
    expires_at: Time
    expires_in_s: int


class NewReservation(Input):
    """Paths to reserve or renew."""

    repository: Repository
    paths: Paths
    reason: Line
    ttl_s: Annotated[float, Field(ge=1, le=MAX_TTL_S)] = DEFAULT_TTL_S
    todo_id: Annotated[Id, Field(description="Defaults to the caller's claimed todo, if it has only one.")] | None = (
        None
    )


class ReservationRelease(Input):
    """Reservations to end. Without `paths`, all that the agent has in the repository."""

    repository: Repository
    paths: Paths | None = None
    agent: Annotated[AgentName, Field(description="The holder. Only admins may name another agent.")] | None = None


class ReservationFilter(Input):
    """Which reservations to list."""

    repository: Repository | None = None
    overlaps: Annotated[Line, Field(description="Only reservations that overlap this path or glob.")] | None = None


@dataclass(kw_only=True)
class Overlap:
    """A wanted path, and a reservation in its way."""

    path: str
    reservation: Reservation
