"""End the pause for a broken base once a recheck passes, or let a person start work in spite of it."""

import asyncio
import logging
import time
from typing import NamedTuple

from postroom.checking.findings import Base
from postroom.core.auth.model import Caller
from postroom.core.db.tasks import logging_errors
from postroom.core.settings import Runner
from postroom.errors import Conflict
from postroom.git import remotes
from postroom.git.repository import Repository
from postroom.unattended.runners.progress import base_holder_of
from postroom.unattended.runners.rechecks.recheck_model import RecheckRequest
from postroom.unattended.runners.rechecks.rechecking import Rechecker
from postroom.unattended.runners.rechecks.reproving import Credentials
from postroom.unattended.runners.scheduling.scheduler import Scheduler

FETCH_EVERY_S = 30
RECHECK_EVERY_S = 900
"""For a base that has not moved, since the machine may have been repaired."""

logger = logging.getLogger(__name__)


class _Failure(NamedTuple):
    """A recheck that has found the base still broken."""

    commit: str
    checked_at: float


class BasePauses:
    """The pauses of runners whose base is broken. Only a run begins one."""

    def __init__(self, scheduler: Scheduler, rechecker: Rechecker) -> None:
        self._scheduler = scheduler
        self._store = scheduler.store
        self._rechecker = rechecker
        self._failures: dict[str, _Failure] = {}

    async def exempt(self, caller: Caller, todo_id: str) -> None:
        """Let a todo and its follow-ups run for as long as the present pause lasts."""
        todo = await self._scheduler.todos.get(caller, todo_id)
        hint = f"postroom trace {todo.id}"
        if todo.is_finished:
            raise Conflict(f"todo {todo.id} has already ended", hint=hint)
        if todo.blocked and todo.blocked != "subject":
            raise Conflict(f"todo {todo.id} waits for {todo.waits_for}", hint=hint)
        runners = [member.settings.name for member in self._scheduler.fleet.on(todo.queue)]
        if not await self._store.exempt(runners, todo.thread):
            raise Conflict(f"no runner of {todo.queue} is paused for a broken base", hint=hint)
        for runner in runners:
            self._scheduler.announce(runner)

    async def watch(self, credentials: Credentials) -> None:
        """Recheck the broken bases until cancelled."""
        while True:
            await asyncio.sleep(FETCH_EVERY_S)
            await self.recheck_due(credentials)

    async def recheck_due(self, credentials: Credentials) -> None:
        """Fetch each broken base, and check it if it has moved or its last check is old."""
        for name, member in self._scheduler.fleet.members.items():
            with logging_errors(logger, f"cannot check the base of {name}"):
                if not member.base_pause(self._scheduler.pauses):
                    self._failures.pop(name, None)
                elif name in self._rechecker.available():
                    await self._recheck(member.settings, await credentials(member.settings))

    async def _recheck(self, runner: Runner, credentials: dict[str, str]) -> None:
        try:
            base = await asyncio.to_thread(_fetch_base, runner, credentials)
        except OSError as error:
            self._failures.pop(runner.name, None)
            logger.warning("cannot fetch the base of %s: %s", runner.name, error)
            await self._record(runner, "the base was broken, and now cannot be fetched; see the daemon's log")
            return
        failure = self._failures.get(runner.name)
        if failure and failure.commit == base.commit and time.monotonic() < failure.checked_at + RECHECK_EVERY_S:
            return
        result = await self._rechecker.perform(runner, RecheckRequest.for_base(base), credentials)
        if not result:
            return
        await self._record(runner, result.problem)
        if result.problem:
            self._failures[runner.name] = _Failure(base.commit, time.monotonic())

    async def _record(self, runner: Runner, problem: str) -> None:
        if problem:
            await self._store.renew_base_pause(runner.name, problem)
        else:
            await self._store.resume([base_holder_of(runner.name)])
        await self._scheduler.refresh()
        self._scheduler.announce(runner.name, "" if problem else "resumed")


def _fetch_base(runner: Runner, credentials: dict[str, str]) -> Base:
    git = Repository(runner.repository, **credentials)
    commit = remotes.current_commit(git, runner.base, online=runner.fetch, warnings=[])
    return Base(commit, remotes.branch_name(git, runner.base))
