"""Give waiting todos to idle runners, and keep a supervisor alive for each unfinished run."""

import asyncio
import logging
import math
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path

from postroom.core.auth.model import Caller
from postroom.core.auth.service import digest_of
from postroom.core.db import Change
from postroom.core.db.tasks import logging_errors, wait_until_set
from postroom.core.requirement_results import RequirementResult
from postroom.core.settings import Runner
from postroom.errors import Conflict, NotFound
from postroom.mail.identity.model import local_reach
from postroom.programs.personal.server_variables import reserve_for_servers
from postroom.programs.variants import variants
from postroom.queue.todos.model import Todo
from postroom.queue.todos.requests import Outcome
from postroom.queue.todos.service import Todos
from postroom.sandbox.config import Environment
from postroom.sandbox.environment import Secrets
from postroom.sandbox.wrapper import SHARED_SOCKET, share_socket
from postroom.unattended.runners import launch
from postroom.unattended.runners.fleet import Fleet, Member, RunnerProgram
from postroom.unattended.runners.gates.model import Gate
from postroom.unattended.runners.gates.service import Gates
from postroom.unattended.runners.handover import add_missing_work, find_step
from postroom.unattended.runners.job import Job, Take
from postroom.unattended.runners.machines.service import Machines
from postroom.unattended.runners.model import Pause, Run
from postroom.unattended.runners.run_files import RunFiles
from postroom.unattended.runners.scheduling.backlog import Backlog, Candidate
from postroom.unattended.runners.scheduling.lost_mail import LostMail
from postroom.unattended.runners.scheduling.planning import build_job, without_postponements
from postroom.unattended.runners.scheduling.prompt import save_images
from postroom.unattended.runners.scheduling.requirements import settle_requirements
from postroom.unattended.runners.scheduling.slots import Slots
from postroom.unattended.runners.start_decision import StartDecision
from postroom.unattended.runners.store import RunStore

LEASE_S = 300
"""How long an agent works on without the daemon, unless its queue sets a lease duration."""
INSPECT_EVERY_S = 5.0
HOOK_TIMEOUT_S = 140.0
"""A request to a forge may have to wait a minute for its rate limit."""
HOOK_RETRY_S = 60.0
TOPIC = "runner"

logger = logging.getLogger(__name__)


class Scheduler:
    """Starts the runs of all runners from one loop, so that idle ones cost no queries of their own."""

    def __init__(
        self,
        *,
        todos: Todos,
        store: RunStore,
        fleet: Fleet,
        data: Path,
        decide: Callable[[Runner, Todo], Awaitable[StartDecision]],
        launcher: launch.Launcher,
        machines: Machines,
        lost_mail: LostMail,
        list_reserved: Callable[[], Awaitable[list[str]]],
    ) -> None:
        """`list_reserved` returns the subjects on which this daemon must not start a run for now."""
        self.db = todos.db
        self.todos = todos
        self.store = store
        self.data = data
        self.fleet = fleet
        self.secrets = Secrets()
        self.running: dict[str, Run] = {}
        """The unfinished runs by agent, as of the last refresh."""
        self.pauses: dict[str, Pause] = {}
        self.slots = Slots(self.store, machines)
        self._machines = machines
        self._lost_mail = lost_mail
        self._backlog = Backlog(todos.db, machines, list_reserved)
        self._gates = Gates(todos.db)
        self._decide = decide
        self._launcher = launcher
        self.claim_key = f"{local_reach()}:{data}"[:256]
        self._starting: dict[str, asyncio.Task[None]] = {}
        """By runner. Each starts one run at a time, so that its limits hold."""
        self._launching: set[str] = set()
        """The runs whose first supervisor is about to start, with credentials that a later one lacks."""
        self._inspect_at = 0.0
        self._has_added_work = False

    async def run(self) -> None:
        """Schedule after each signal and once a second, until cancelled."""
        if (self.data / SHARED_SOCKET).exists():  # a sandboxed run may have outlived its runner's settings
            with suppress(OSError):
                share_socket(self.data)
        async with asyncio.TaskGroup() as tasks:
            while not self.db.signals.ending:
                with self.db.signals.listen([TOPIC, *(f"queue:{name}" for name in self.fleet.queues)]) as changed:
                    await _log_errors(self._schedule(tasks))
                    await wait_until_set(changed, timeout_s=1)

    async def refresh(self) -> None:
        """Read the runs, then the pauses: a run's pause is stored before its end."""
        runners = [member.settings for member in self.fleet.members.values()]
        running = {run.agent: run for run in await self.store.find("unfinished")}
        pauses = await self.store.pauses(runners, self.fleet.budget) if runners else {}
        self.running = running  # only now, so that no other task sees the new runs with the old pauses
        self.pauses = pauses

    def environment(self, runner: str, position: int = 0) -> Environment:
        """Return what one of a runner's programs gets. The secrets of all are redacted."""
        member = self.fleet.members.get(runner)
        if not member:
            return self.secrets.environment({})
        of_programs = [self.secrets.environment(variant.environment) for variant in variants(member.settings)]
        of_checks = [self.secrets.environment(check.environment) for check in member.settings.checks]
        secrets: dict[str, str] = {}
        for environment in of_checks + of_programs:
            secrets |= environment.secrets
        position = min(position, len(of_programs) - 1)  # the settings may have lost a fallback
        return replace(of_programs[position], secrets=secrets)

    def _environment_of(self, run: Run) -> Environment:
        job = Job.read(RunFiles(self.data, run.id).job)
        environment = self.environment(run.runner, job.slot.position)
        member = self.fleet.members.get(run.runner)
        return reserve_for_servers(environment, member.settings) if member else environment

    def announce(self, runner: str, state: str = "", run_id: str = "") -> None:
        """Wake the schedulers and the open pages. `postroom tail` prints only changes with a state."""
        self.db.signals.publish([Change(f"{TOPIC}:{runner}", run_id, state, runner)])

    async def _schedule(self, tasks: asyncio.TaskGroup) -> None:
        fleet = self.fleet
        self._starting = {name: task for name, task in self._starting.items() if not task.done()}
        if fleet.members and not self._has_added_work:
            await add_missing_work(self.db, None, daemon=self._machines.daemon)
            self._has_added_work = True
        await self._inspect_if_due(fleet)
        await self.refresh()
        await self._ensure_supervisors()
        idle = self._find_idle(fleet)
        free = await self.slots.distribute(fleet, starting=len(self._starting))
        if not idle or free <= 0:
            return
        claimed: dict[str, str] = dict(
            await self.db.run("runners.unstarted", agents=list(idle), claim_key=self.claim_key)
        )
        free -= await self._start_claimed(tasks, claimed, idle, free)
        unclaimed = {agent: member for agent, member in idle.items() if agent not in claimed}
        await self._start_waiting(tasks, fleet, unclaimed, free)

    async def _inspect_if_due(self, fleet: Fleet) -> None:
        if fleet.members and time.monotonic() > self._inspect_at:
            self._inspect_at = time.monotonic() + INSPECT_EVERY_S
            await asyncio.to_thread(fleet.inspect, self.data, self.secrets)

    async def _start_claimed(
        self, tasks: asyncio.TaskGroup, claimed: dict[str, str], idle: dict[str, Member], free: float
    ) -> int:
        """Start the todos that were claimed without getting a run, and return how many slots that takes."""
        started = 0
        for agent, todo_id in claimed.items():
            if started < free and idle[agent].settings.name not in self._starting:
                self._begin(tasks, agent, idle[agent], await self.todos.get(Caller(agent, "agent"), todo_id))
                started += 1
        return started

    async def _start_waiting(
        self, tasks: asyncio.TaskGroup, fleet: Fleet, idle: dict[str, Member], free: float
    ) -> None:
        """Claim and start the most urgent todos."""
        for candidate in await self._backlog.list_next(fleet, idle, self.pauses):
            if free <= 0:
                return
            member = idle[candidate.agent]
            if member.settings.name in self._starting:
                free -= 1  # keeps the slot from less urgent work
            elif todo := await self._claim(candidate):
                self._begin(tasks, candidate.agent, member, todo)
                if fleet.limits.at_once:  # the next of its queue may be more urgent than the other candidates
                    return

    def _begin(self, tasks: asyncio.TaskGroup, agent: str, member: Member, todo: Todo) -> None:
        if todo.lease_id:
            start = self._start(Caller(agent, "agent"), member, todo)
            self._starting[member.settings.name] = tasks.create_task(_log_errors(start))

    async def _ensure_supervisors(self) -> None:
        for run in self.running.values():
            if not RunFiles(self.data, run.id).job.exists():
                await self.db.run("runners.forget", id=run.id)
            elif run.id not in self._launching:
                await asyncio.to_thread(self._launcher, self.data, run.id, partial(self._environment_of, run))

    def _find_idle(self, fleet: Fleet) -> dict[str, Member]:
        """Return the agents that can start a run, with their runners."""
        idle: dict[str, Member] = {}
        for member in fleet.members.values():
            if not (member.fault or member.full_pause(self.pauses)):
                idle |= {agent: member for agent in member.agents if agent not in self.running}
        return idle

    async def _claim(self, candidate: Candidate) -> Todo | None:
        agent = Caller(candidate.agent, "agent")
        lease_s = (await self.todos.queues.get(candidate.queue)).lease_s or LEASE_S
        with suppress(Conflict, NotFound):  # somebody was faster, or the queue is at its limit
            todo = await self.todos.claim(agent, candidate.todo_id, lease_s, claim_key=self.claim_key)
            if todo.claim_key == self.claim_key:  # another daemon may have an agent of the same name
                return todo
        return None

    async def _start(self, agent: Caller, member: Member, todo: Todo) -> None:
        program = member.choose(self.pauses) or member.programs[0]  # then the store refuses the start
        runner = program.settings
        decision = await self.ask_hook(runner, todo)
        if decision.veto is None:
            await self._start_within_budget(agent, program, todo, decision)
        elif decision.retry_in_s is None:
            with suppress(Conflict):
                await self.todos.cancel(Caller(agent.name, "admin"), todo.id, decision.veto)
        else:
            await self._release(agent, todo, note=decision.veto, delay_s=decision.retry_in_s)
        self.announce(runner.name)

    async def _start_within_budget(
        self, agent: Caller, program: RunnerProgram, todo: Todo, decision: StartDecision
    ) -> None:
        limits = self.fleet.limits
        admitted = await self._gates.admit(todo, decision, budget_usd=limits.issue_budget_usd)
        if isinstance(admitted, Gate):
            outcome = Outcome(id=todo.id, lease_id=todo.lease_id or "", outcome="asked", note=admitted.question)
            await self.todos.leases.finish(agent, [outcome])
            return
        share_usd = await self.slots.find_share_usd(self.fleet)
        if share_usd is not None:
            admitted = replace(admitted, budget_usd=min(share_usd, admitted.budget_usd or math.inf))
        if refusal := await self.launch(agent, program, todo, admitted):
            await self._release(agent, todo, note=refusal, delay_s=0)

    async def ask_hook(self, runner: Runner, todo: Todo) -> StartDecision:
        """Ask whether and how a todo's run starts. An error or a timeout postpones it."""
        try:
            async with asyncio.timeout(min(HOOK_TIMEOUT_S, (todo.lease_s or LEASE_S) / 2)):
                return await self._decide(runner, todo)
        except Exception:
            logger.exception("the start of %s could not be confirmed", todo.id)
            return StartDecision(veto="its start could not be confirmed; see the daemon's log", retry_in_s=HOOK_RETRY_S)

    async def launch(
        self, agent: Caller, program: RunnerProgram, todo: Todo, decision: StartDecision, take: Take | None = None
    ) -> str | None:
        """Start a run for a claimed todo, or return why that is refused."""
        runner = program.settings
        if runner.pause_on_broken_base and (take or todo.thread in await self.store.exemptions(runner.name)):
            decision = replace(decision, accepts_broken_base=True)
        earlier = await self.store.find("for_subject", subject=todo.thread)
        step = None if decision.is_review else await find_step(self.db, todo)
        handovers = step.lineage.predecessors if step else []
        inherited = await self.store.inherited(todo, str(runner.repository.resolve()), handovers)
        lost_mail = "" if decision.is_review else await self._lost_mail.quote(earlier)
        earlier_results: list[RequirementResult] = []
        if not decision.is_review:
            todo, earlier_results = await settle_requirements(self.todos.store, todo, earlier, decision.checklist)
        job = build_job(
            todo=without_postponements(todo, runner, earlier),
            program=program,
            agent=agent.name,
            data=self.data,
            daemon=self._machines.daemon,
            earlier=earlier,
            start=decision,
            inherited=inherited,
            step=step,
            earlier_results=earlier_results,
            lost_mail=lost_mail,
            private=self.secrets.files,
            take=take,
        )
        self._launching.add(job.id)
        try:
            return await self._launch(runner, job, todo, decision)
        finally:
            self._launching.remove(job.id)

    async def _launch(self, runner: Runner, job: Job, todo: Todo, decision: StartDecision) -> str | None:
        await asyncio.to_thread(job.write)
        await asyncio.to_thread(save_images, decision.images, job.files.images)
        refusal = await self.store.start(
            runner,
            job,
            todo,
            digest=digest_of(job.token),
            daemon=self._machines.daemon,
            machine=self._machines.name,
            budget=self.fleet.budget,
        )
        if refusal:
            job.files.job.unlink()
            return refusal
        member = self.fleet.members.get(runner.name)
        settings = member.settings if member else runner  # `runner` may be the variant for a fallback
        secrets = self.environment(runner.name).secrets  # the settings may have changed meanwhile
        environment = self.secrets.environment(runner.environment)
        environment = replace(
            environment, secrets=environment.secrets | secrets, fetch_variables=decision.fetch_variables
        )
        await asyncio.to_thread(self._launcher, self.data, job.id, lambda: reserve_for_servers(environment, settings))
        await asyncio.to_thread(launch.delete_old_files, self.data)
        return None

    async def _release(self, agent: Caller, todo: Todo, *, note: str, delay_s: float) -> None:
        outcome = Outcome(id=todo.id, lease_id=todo.lease_id or "", outcome="released", note=note, delay_s=delay_s)
        await self.todos.leases.finish(agent, [outcome])


async def _log_errors(work: Awaitable[None]) -> None:
    with logging_errors(logger, "scheduling runs failed; trying again in a second"):
        await work
