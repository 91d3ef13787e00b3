"""Send this machine's heartbeat, and judge the other machines by theirs."""

import json
import math
import time
from collections.abc import Mapping, Sequence

from pydantic_core import to_json

from postroom.core.db import Database
from postroom.core.version import VERSION
from postroom.unattended.runners.machines.model import Machine, MachineRunner, MachineState

BEAT_EVERY_S = 10.0
AWAY_AFTER_MS = 60_000
GRACE_S = 30.0
"""After this daemon's start or absence, how long the others have to report. The database may have been down."""
KEEP_MS = 30 * 86_400_000


class Machines:
    """All daemons on this database, as one of them sees them."""

    def __init__(self, db: Database, *, daemon: str, name: str, lost_after_s: int) -> None:
        self.daemon = daemon
        self.name = name
        self.lost_after_ms = 1000 * lost_after_s
        self._db = db
        self._version = VERSION
        self._sent_runners: Sequence[MachineRunner] = ()
        self._beat_due_at = 0.0
        self._seen_at = 0
        self._present_since = math.inf

    async def beat(self, runners: Sequence[MachineRunner], settings: Mapping[str, object]) -> None:
        """Store a heartbeat if one is due, or if the runners have changed. A joining machine reads the `settings`."""
        if runners == self._sent_runners and time.monotonic() < self._beat_due_at:
            return
        [(now,)] = await self._db.run(
            "machines.beat",
            daemon=self.daemon,
            name=self.name,
            version=self._version,
            runners=to_json(runners).decode(),
            settings=to_json(settings).decode(),
        )
        if now - self._seen_at > AWAY_AFTER_MS:
            self._present_since = time.monotonic()
        keep_ms = KEEP_MS if self._db.dialect == "postgresql" else 0  # SQLite has one daemon
        await self._db.run("machines.forget", daemon=self.daemon, keep_ms=keep_ms)
        self._seen_at = now
        self._sent_runners = runners
        self._beat_due_at = time.monotonic() + BEAT_EVERY_S

    async def list_all(self) -> list[Machine]:
        """Return the machines by name, including this one."""
        machines = []
        for daemon, name, release, runners, seen_at, silence_ms in await self._db.run("machines.list"):
            is_local = daemon == self.daemon
            machines.append(
                Machine(
                    daemon=daemon,
                    name=name,
                    version=release,
                    state="online" if is_local else self._judge(silence_ms, now=seen_at + silence_ms),
                    seen_at=seen_at,
                    is_local=is_local,
                    runners=[MachineRunner(**values) for values in json.loads(runners)],
                )
            )
        return machines

    async def list_available_elsewhere(self, queue: str) -> list[str]:
        """Return the other daemons that are not lost, and have a working runner for a queue."""
        daemons = []
        for machine in await self.list_all():
            can_work = any(
                queue in runner.queues and runner.status in ("idle", "running") for runner in machine.runners
            )
            if can_work and not machine.is_local and machine.state != "lost":
                daemons.append(machine.daemon)
        return daemons

    async def find_awaited(self, subject: str) -> Machine | None:
        """Return the machine that is away with a subject's unpushed work, if there is one."""
        away = [machine for machine in await self.list_all() if machine.state == "away"]
        if not away:
            return None
        daemons = {daemon for (daemon,) in await self._db.run("machines.with_local_work", subject=subject)}
        return next((machine for machine in away if machine.daemon in daemons), None)

    def _judge(self, silence_ms: int, *, now: int) -> MachineState:
        if silence_ms <= AWAY_AFTER_MS:
            return "online"
        was_present = now - self._seen_at <= AWAY_AFTER_MS and time.monotonic() >= self._present_since + GRACE_S
        return "lost" if was_present and silence_ms > self.lost_after_ms else "away"
