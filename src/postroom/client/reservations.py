"""The verbs of file reservations."""

import os
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

from postroom.client.backend import Verbs
from postroom.client.model import Seconds
from postroom.client.record import Record
from postroom.core.repository import Located, locate

Paths = str | Path | Iterable[str | Path]


class Reservation(Record):
    """An agent's advisory hold on a path or glob."""

    id: str
    repository: str
    path: str
    agent: str
    reason: str | None
    todo_id: str | None
    created_time: datetime
    expires_time: datetime
    expires_in_s: int


class ReservationVerbs(Verbs):
    """Reserve files."""

    async def reserve_files(
        self,
        paths: Paths,
        *,
        reason: str,
        ttl_s: Seconds | None = None,
        todo_id: str | None = None,
        repository: str | None = None,
    ) -> list[Reservation]:
        """Reserve or renew all paths. Raises `Conflict`, and reserves none, if another agent holds any.

        Args:
            paths: Files, folders or globs: absolute, or relative to the working directory.
            reason: What you are changing. Other agents see this.
            ttl_s: The time limit: an hour by default, a day at most.
            todo_id: The reservations end when this todo does. By default, the caller's only claimed todo.
            repository: A clone URL or name. Paths are then relative to its root.
        """
        files = _locate(paths, repository)._asdict()
        reserved = await self._call("POST /v1/reservations", reason=reason, ttl_s=ttl_s, todo_id=todo_id, **files)
        return list(map(Reservation, reserved))

    async def release_files(
        self, paths: Paths | None = None, *, holder: str | None = None, repository: str | None = None
    ) -> list[Reservation]:
        """End reservations, and return them.

        Args:
            paths: By default all of the holder's in the repository.
            holder: The caller by default. Admins may name another agent.
        """
        files = _locate([] if paths is None else paths, repository)
        wanted = {"repository": files.repository, "paths": None if paths is None else files.paths, "agent": holder}
        return list(map(Reservation, await self._call("POST /v1/reservations/release", **wanted)))

    async def list_reservations(
        self, path: str | Path | None = None, *, repository: str | None = None
    ) -> list[Reservation]:
        """Return the reservations that overlap a path or are in a repository; without either, all."""
        if path is not None:
            repository, [path] = _locate(path, repository)
        return list(map(Reservation, await self._call("GET /v1/reservations", repository=repository, overlaps=path)))


def _locate(paths: Paths, repository: str | None) -> Located:
    listed = [paths] if isinstance(paths, str | Path) else paths
    return locate([os.fspath(path) for path in listed], repository=repository)
