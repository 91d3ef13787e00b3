"""Every system of the comparison, by its name in the tables."""

from floor import Floor, SQLiteFloor
from peers import Embedded, Graphile, Huey, Pgqueuer, Procrastinate, Synchronous, System, ThroughDaemon
from testbed import Engine

SYSTEMS: dict[str, tuple[type[System], Engine]] = {
    "embedded": (Embedded, "postgresql"),
    "daemon": (ThroughDaemon, "postgresql"),
    "floor": (Floor, "postgresql"),
    "pgqueuer": (Pgqueuer, "postgresql"),
    "graphile-worker": (Graphile, "postgresql"),
    "procrastinate": (Procrastinate, "postgresql"),
    "embedded-sqlite": (Embedded, "sqlite"),
    "daemon-sqlite": (ThroughDaemon, "sqlite"),
    "sync-sqlite": (Synchronous, "sqlite"),
    "floor-sqlite": (SQLiteFloor, "sqlite"),
    "huey": (Huey, "sqlite"),
}
