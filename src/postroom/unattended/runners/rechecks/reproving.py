"""Watch each runner's base, and prove its recipe again when CI has changed there."""

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import asdict, replace

from postroom.checking.recipes.api import RETRY_PROOF_S, BrokenProject, CiProofs, Recipe, read_recipe
from postroom.core.settings import Runner
from postroom.errors import Unavailable
from postroom.git import remotes
from postroom.git.repository import Git, Repository
from postroom.sandbox.variables import is_model_key
from postroom.unattended.runners.configuration.gaps import find_gaps
from postroom.unattended.runners.configuration.variants import commands_of
from postroom.unattended.runners.fleet import Member
from postroom.unattended.runners.rechecks.rechecking import Rechecker, run_process
from postroom.unattended.runners.scheduling.scheduler import Scheduler

FIRST_WAIT_S = 10.0
INTERVAL_S = 120.0
Credentials = Callable[[Runner], Awaitable[dict[str, str]]]
"""Returns git's variables for fetching a runner's base."""

logger = logging.getLogger(__name__)


class Reprover:
    """Runs one proof at a time. That is no run: it takes no agent, only a slot of the machine."""

    def __init__(self, scheduler: Scheduler, rechecker: Rechecker) -> None:
        self._scheduler = scheduler
        self._rechecker = rechecker
        self._retry_at: dict[str, float] = {}
        """For the runners whose proof has ended without a result."""

    async def run(self, credentials: Credentials) -> None:
        """Work until cancelled."""
        await asyncio.sleep(FIRST_WAIT_S)
        while True:
            for member in list(self._scheduler.fleet.members.values()):
                try:
                    with suppress(BrokenProject, Unavailable):  # `status` names a broken file or database
                        await self._watch(member, credentials)
                except OSError as error:
                    logger.info("cannot prove the checks of %s: %s", member.settings.name, error)
                except Exception:
                    logger.exception("cannot prove the checks of %s", member.settings.name)
            await asyncio.sleep(INTERVAL_S)

    async def _watch(self, member: Member, credentials: Credentials) -> None:
        runner = member.settings
        recipe = await asyncio.to_thread(_read_recipe, runner, runner.base)
        if not recipe.from_ci or time.monotonic() < self._retry_at.get(runner.name, 0):
            return
        variables = await credentials(runner)
        commit = await asyncio.to_thread(self._find_unproved, runner, variables)
        if not (commit and self._may_prove(runner)):
            return
        request = await asyncio.to_thread(self._plan, runner, commit, variables)
        async with self._scheduler.slots.hold_for_check(self._scheduler.fleet) as has_slot:
            if not has_slot:
                return
            process = await run_process(
                "postroom.unattended.runners.rechecks.proof_process", request, lambda: self._may_prove(runner)
            )
        if process and process.returncode:
            self._retry_at[runner.name] = time.monotonic() + RETRY_PROOF_S
        member.gaps = await asyncio.to_thread(find_gaps, runner, self._scheduler.data)

    def _may_prove(self, runner: Runner) -> bool:
        member = self._scheduler.fleet.members.get(runner.name)
        return member is not None and member.settings == runner and not self._rechecker.would_disturb(runner)

    def _find_unproved(self, runner: Runner, variables: dict[str, str]) -> str | None:
        """Fetch the base, and return its commit if that needs a proof."""
        git = Repository(runner.repository, **variables)
        commit = remotes.current_commit(git, runner.base, online=runner.fetch, warnings=[])
        proofs = CiProofs(self._scheduler.data, runner.repository, runner.name)
        change = proofs.find_change(_read_recipe(runner, commit))
        return commit if change and change.needs_proof else None

    def _plan(self, runner: Runner, commit: str, variables: dict[str, str]) -> object:
        config, environment, keys = self._rechecker.conditions(runner, variables)
        if runner.sandbox:  # a trial without an agent does not know these keys
            kept = {name: value for name, value in environment.variables.items() if not is_model_key(value, keys)}
            environment = replace(environment, variables=kept)
        return [replace(config, base=commit).as_json(), asdict(environment)]


def _read_recipe(runner: Runner, base: str) -> Recipe:
    return read_recipe(Git(runner.repository), base, commands_of(runner))
