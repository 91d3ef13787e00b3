"""The databases that Postroom has made for an agent or its checks. It drops no others."""

import json
import logging
import threading
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, Self

from postroom.core.files import write_atomically
from postroom.provisioning.databases.addresses import Server

if TYPE_CHECKING:
    from contextlib import AbstractContextManager

    from postroom.provisioning.databases.postgresql import Session

logger = logging.getLogger(__name__)


@dataclass(frozen=True, kw_only=True)
class Database:
    """A database on a local PostgreSQL server, of which each agent and each check has its own."""

    server: Server
    template: str
    """Its name, with `{name}`."""
    source: str = ""
    """The database to copy. There is none if the user's own commands create it."""
    is_source_own: bool = False
    """Whether that is an agent's copy, and not the user's original."""

    @classmethod
    def from_json(cls, values: dict[str, Any]) -> Self:
        return cls(**values | {"server": Server(**values["server"])})

    def name_for(self, owner: str) -> str:
        return self.template.replace("{name}", owner)


@dataclass(frozen=True)
class Entry:
    """A database's place. No password is stored."""

    server: Server
    name: str


class Ledger:
    """The databases of one owner, which is a value of `{name}`. Each is recorded before it is made."""

    def __init__(self, data: Path, owner: str) -> None:
        self.owner = owner
        self._file = data / "databases" / f"{owner}.json"
        self._lock = threading.Lock()

    def read(self) -> dict[Entry, bool]:
        """Return each entry, and whether its database was finished."""
        with suppress(FileNotFoundError):
            rows = json.loads(self._file.read_bytes())
            return {Entry(Server(**server), name): is_whole for server, name, is_whole in rows}
        return {}

    def record(self, entry: Entry, *, is_whole: bool) -> None:
        with self._lock:
            self._write(self.read() | {entry: is_whole})

    def move_to(self, other: "Ledger") -> None:
        """Let another owner drop these databases."""
        for entry, is_whole in self.read().items():
            other.record(entry, is_whole=is_whole)
        self._write({})

    def drop(self, session: "Session", entry: Entry) -> None:
        """Drop a database if it is recorded."""
        with self._lock:
            entries = self.read()
            if entry in entries:
                session.drop(entry.name)
                del entries[entry]
                self._write(entries)

    def _write(self, entries: dict[Entry, bool]) -> None:
        if not entries:
            self._file.unlink(missing_ok=True)
            return
        rows = [[asdict(replace(entry.server, password="")), entry.name, whole] for entry, whole in entries.items()]
        self._file.parent.mkdir(0o700, parents=True, exist_ok=True)
        write_atomically(self._file, json.dumps(rows), mode=0o600, durable=True)


def open_session(server: Server) -> "AbstractContextManager[Session]":
    from postroom.provisioning.databases.postgresql import connect  # slow to load, and seldom needed

    return connect(server)


def provide_copy(ledger: Ledger, database: Database, name: str) -> str:
    """Copy a database unless that was done before. Return how it was done now, or else "". Raise OSError."""
    entry = Entry(database.server, name)
    with open_session(database.server) as session:
        session.lock(name)
        if ledger.read().get(entry) is False:  # a process was killed while it made the copy
            ledger.drop(session, entry)
        if session.exists(name):
            return ""
        ledger.record(entry, is_whole=False)
        way = ""
        if session.exists(database.source):  # otherwise the project's commands may create it
            way = session.copy(database.source, name, may_disconnect=database.is_source_own)
        ledger.record(entry, is_whole=True)
        return way


class CheckDatabases:
    """The databases of one check. All of its runs begin with what the sources had at the first."""

    def __init__(self, ledger: Ledger, databases: Sequence[Database]) -> None:
        self.ledger = ledger
        self.databases = databases
        self.created: set[Entry] = set()
        """What the tests have created under names of their own. After a kill, it is no longer known to be ours."""
        self.refused: set[str] = set()
        """The other databases that the tests have asked for."""
        self.warnings: set[str] = set()
        self._snapshots: dict[Database, str] = {}

    def owns(self, entry: Entry) -> bool:
        return self.ledger.owner in entry.name or entry in self.created

    def renew(self) -> None:
        """Replace all databases with fresh copies. If the server fails, so will the tests, which name the cause."""
        self._drop_all(keep=list(self._snapshots.values()))
        for number, database in enumerate(self.databases):
            try:
                if database.source:
                    self._renew(database, snapshot=f"postroom_{self.ledger.owner}_{number}")
            except OSError as error:
                self.warnings.add(f"the database {database.source} could not be copied for the check: {error}")

    def close(self) -> None:
        self._drop_all(keep=[])

    def _renew(self, database: Database, snapshot: str) -> None:
        if database not in self._snapshots:
            way = provide_copy(self.ledger, database, snapshot)
            if way.startswith("empty"):
                self.warnings.add(f"the check's copy of the database {database.source} is {way}")
            self._snapshots[database] = snapshot
        of_snapshot = replace(database, source=snapshot, is_source_own=True)
        provide_copy(self.ledger, of_snapshot, database.name_for(self.ledger.owner))

    def _drop_all(self, *, keep: Sequence[str]) -> None:
        for server in {database.server for database in self.databases}:
            recorded = [entry for entry in self.ledger.read() if entry.server == server and entry.name not in keep]
            created = [entry for entry in self.created if entry.server == server]
            try:
                with open_session(server) as session:
                    for entry in recorded:
                        self.ledger.drop(session, entry)
                    for entry in created:
                        session.drop(entry.name)
                        self.created.remove(entry)
            except OSError as error:  # the next run tries again, and so does `team clean`
                logger.warning("cannot drop the check's databases: %s", error)
