"""Let a runner check a commit again. That is no run: it takes no agent, only a slot of the machine."""

import asyncio
import json
import subprocess
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from tempfile import TemporaryFile

from pydantic import TypeAdapter
from pydantic_core import to_json

from postroom.checking.findings import Finding
from postroom.core.db import Transaction
from postroom.core.settings import Runner
from postroom.programs.personal.server_variables import reserve_for_servers
from postroom.programs.variants import program_of, variants
from postroom.sandbox import child_process
from postroom.sandbox.config import Environment
from postroom.unattended.runners.configuration.variants import config_of
from postroom.unattended.runners.job import RunnerConfig
from postroom.unattended.runners.launch import supervisor_variables
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.rechecks.recheck_model import RecheckJob, RecheckRequest, RecheckResult
from postroom.unattended.runners.scheduling.scheduler import Scheduler

PROCESS = "postroom.unattended.runners.rechecks.recheck_process"
POLL_S = 0.1


class Rechecker:
    """Starts the process of a recheck."""

    def __init__(self, scheduler: Scheduler) -> None:
        self._scheduler = scheduler
        self._locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)
        """By runner, since its rechecks share a workspace."""

    def available(self) -> dict[str, Runner]:
        """Return the runners that can do a recheck now."""
        scheduler = self._scheduler
        busy = {run.runner for run in scheduler.running.values()}
        runners = {}
        for name, member in scheduler.fleet.members.items():
            runner = member.settings
            if name not in busy or self._keeps_apart(runner):
                runners[name] = runner
        return runners

    def would_disturb(self, runner: Runner) -> bool:
        """Whether further commands could collide with those of a run or a recheck."""
        has_run = any(run.runner == runner.name for run in self._scheduler.running.values())
        return (has_run or self._locks[runner.name].locked()) and not self._keeps_apart(runner)

    def _keeps_apart(self, runner: Runner) -> bool:
        return config_of(runner, self._scheduler.data, private=()).sandbox_config.keeps_apart()

    async def perform(
        self, runner: Runner, request: RecheckRequest, credentials: dict[str, str]
    ) -> RecheckResult | None:
        """Return the result, or None if the recheck has given way to a run. Each of its commands has a deadline."""
        job = await asyncio.to_thread(self._plan, runner, request, credentials)
        values = asdict(job) | {"config": job.config.as_json()}
        async with self._locks[runner.name], self._scheduler.slots.hold_for_check(self._scheduler.fleet) as has_slot:
            if not has_slot:
                return None
            process = await run_process(PROCESS, values, lambda: runner.name in self.available())
        if not process:
            return None
        if process.returncode != 0:
            return RecheckResult(problem="Postroom's process has failed; see the daemon's log")
        return TypeAdapter(RecheckResult).validate_json(process.stdout)

    async def add_screenshots(self, tx: Transaction, run_id: str, findings: Sequence[Finding]) -> None:
        """Complete the evidence of a run that has left its screenshots for later."""
        for row in await tx.run("runners.get", id=run_id):
            run = Run(*row)
            others = [finding for finding in run.evidence if finding.kind != "pages_pending"]
            if others != run.evidence:
                await tx.run("runners.set_evidence", id=run_id, evidence=to_json([*others, *findings]).decode())

    def conditions(self, runner: Runner, credentials: dict[str, str]) -> tuple[RunnerConfig, Environment, list[str]]:
        """Return what a runner's checks run with, and the keys of its model, which they must not get."""
        scheduler = self._scheduler
        variant = variants(runner)[0]
        config = config_of(variant, scheduler.data, private=scheduler.secrets.files)
        environment = replace(scheduler.environment(runner.name), fetch_variables=credentials)
        environment = reserve_for_servers(environment, runner)
        keys = program_of(variant).model_keys(environment.variables, config.sandbox_config.folders.login)
        return config, environment, list(keys)

    def _plan(self, runner: Runner, request: RecheckRequest, credentials: dict[str, str]) -> RecheckJob:
        config, environment, model_keys = self.conditions(runner, credentials)
        return RecheckJob(
            request=request,
            config=config,
            environment=environment,
            model_keys=model_keys,
            waits_for_broken_base=runner.pause_on_broken_base,
        )


async def run_process(
    module: str, request: object, may_go_on: Callable[[], bool]
) -> subprocess.CompletedProcess[bytes] | None:
    """Run a module that reads its request as JSON, and ends when its input closes. Return None if it had to stop."""
    with TemporaryFile() as output:
        process = child_process.start(module, output=output, variables=supervisor_variables())
        assert process.stdin
        with suppress(BrokenPipeError), process.stdin as pipe:
            await asyncio.to_thread(print, json.dumps(request), file=pipe, flush=True)
            while process.poll() is None:
                if not may_go_on():
                    return None
                await asyncio.sleep(POLL_S)
        output.seek(0)
        return subprocess.CompletedProcess(module, 0 if process.returncode == 0 else 1, output.read())
