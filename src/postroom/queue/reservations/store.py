"""The statements of `reservations.sql` as methods."""

import re
from collections.abc import Collection, Sequence
from typing import Any

from postroom.core.auth.model import Caller
from postroom.core.db import Database, Transaction
from postroom.core.ids import new_id
from postroom.queue.reservations.model import NewReservation, Overlap, Reservation, is_same_repository
from postroom.queue.todos.model import Held, Todo


class ReservationStore:
    """Reservations and the warnings about them, inside a transaction or outside."""

    def __init__(self, db: Database | Transaction) -> None:
        self.db = db

    async def lock(self, repository: str) -> None:
        """Keep others from reserving in the repository until the transaction ends."""
        await self.db.run("reservations.lock", name=_last_name(repository))

    async def live(self, reader: Caller, repository: str | None) -> list[Reservation]:
        """Return the reservations in force. A reason may quote its todo, so it is only as visible as the todo."""
        found = []
        ending = re.sub(r"[^a-z0-9]", "_", _last_name(repository or ""))
        for *row, queue, trusted in await self.db.run("reservations.live", ending=f"%{ending}"):
            reservation = _read(row)
            if repository and not is_same_repository(repository, reservation.repository):
                continue
            if queue and not (reader.may_use(queue) and (trusted or not reader.trusted_only)):
                reservation.reason = reservation.todo_id = None
            found.append(reservation)
        return found

    async def delete_ended(self, repository: str, live: list[Reservation]) -> None:
        """Delete a locked repository's other rows."""
        await self.db.run("reservations.delete_ended", repository=repository, live=[each.id for each in live])

    async def upsert(
        self, new: NewReservation, *, paths: list[str], agent: str, todo: Held | Todo | None
    ) -> list[Reservation]:
        """Add or renew an agent's reservations."""
        rows = await self.db.run(
            "reservations.upsert",
            rows=[{"id": new_id("rs"), "path": path} for path in paths],
            repository=new.repository,
            agent=agent,
            reason=new.reason,
            todo_id=todo and todo.id,
            lease_id=todo and todo.lease_id,
            ttl_ms=int(1000 * new.ttl_s),
        )
        return sorted(map(_read, rows), key=lambda reservation: reservation.path)

    async def delete(self, reservations: list[Reservation]) -> None:
        """End these reservations."""
        await self.db.run("reservations.delete", ids=[each.id for each in reservations])

    async def delete_of_agents(self, agents: Collection[str]) -> None:
        """End all reservations of these agents."""
        await self.db.run("reservations.delete_of_agents", agents=agents)

    async def add_warnings(self, session: str, overlaps: list[Overlap]) -> list[Overlap]:
        """Record that a session is warned, and return the overlaps that are new to it."""
        rows = [{"id": each.reservation.id, "path": each.path} for each in overlaps]
        ids = [each.reservation.id for each in overlaps]
        added = set(await self.db.run("reservations.add_warnings", session=session, rows=rows, ids=ids))
        return [each for each in overlaps if (each.reservation.id, each.path) in added]

    async def delete_warnings(self, session: str, overlaps: list[Overlap]) -> None:
        """Forget that a session was warned."""
        ids = [each.reservation.id for each in overlaps]
        await self.db.run("reservations.delete_warnings", session=session, ids=ids)


def _last_name(repository: str) -> str:
    """Return what all spellings of a repository share."""
    return repository.rpartition("/")[2].lower()


def _read(row: Sequence[Any]) -> Reservation:
    id, repository, path, agent, reason, todo_id, created_at, expires_at, now = row
    return Reservation(
        id=id,
        repository=repository,
        path=path,
        agent=agent,
        reason=reason,
        todo_id=todo_id,
        created_at=created_at,
        expires_at=expires_at,
        expires_in_s=(expires_at - now) // 1000,
    )
