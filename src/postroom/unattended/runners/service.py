"""Runners as the rest of the daemon sees them: their state, runs and costs, and what a person can do with them."""

import asyncio
import os
import re
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from postroom.checking.leaks import Search
from postroom.core.auth.model import Caller
from postroom.core.auth.service import Auth
from postroom.core.db import Transaction
from postroom.core.machine_limits import NO_LIMITS, MachineLimits
from postroom.core.redaction import Redactor
from postroom.core.settings import Runner, Settings
from postroom.core.work import Work
from postroom.errors import Conflict, NotFound
from postroom.git.authorship import Authorship
from postroom.queue.todos.blocking import Blocking
from postroom.queue.todos.model import Todo
from postroom.unattended.runners.active.reports import Reports
from postroom.unattended.runners.active.run_secrets import RunSecrets
from postroom.unattended.runners.active.steering import Steering
from postroom.unattended.runners.active.takes import Takes
from postroom.unattended.runners.fleet import Fleet
from postroom.unattended.runners.gates.model import IssueBudget
from postroom.unattended.runners.gates.service import Gates
from postroom.unattended.runners.handover import add_missing_work, list_earlier_work
from postroom.unattended.runners.launch import Launcher
from postroom.unattended.runners.machines.logs import SharedLogs
from postroom.unattended.runners.machines.service import Machines
from postroom.unattended.runners.model import DailyCost, Run, list_authors
from postroom.unattended.runners.rechecks.base_pauses import BasePauses
from postroom.unattended.runners.rechecks.rechecking import Rechecker
from postroom.unattended.runners.rechecks.reproving import Reprover
from postroom.unattended.runners.run_files import RunFiles
from postroom.unattended.runners.scheduling.lost_mail import LostMail
from postroom.unattended.runners.scheduling.scheduler import Scheduler
from postroom.unattended.runners.start_decision import StartDecision
from postroom.unattended.runners.status.costs import list_costs
from postroom.unattended.runners.status.logs import RunLog, missing_log
from postroom.unattended.runners.status.model import RunnerView, Unroutable
from postroom.unattended.runners.status.obstacles import Obstacles
from postroom.unattended.runners.status.views import for_reader, summary_of, view_of
from postroom.unattended.runners.status.visibility import Visibility
from postroom.unattended.runners.store import RunStore, UsageHook
from postroom.unattended.runners.timeline import TimedStep, read_steps
from postroom.unattended.runners.workspaces import disk
from postroom.unattended.runners.workspaces.push import CommitPolicy

SHOWN_LOG = 64 * 1024
PAGE = 50
ALL = 2**31 - 1
StartHook = Callable[[Runner, Todo], Awaitable[StartDecision]]


class Runners:
    """The runners of the settings. Each run is a process that needs the daemon only now and then."""

    def __init__(
        self,
        *,
        auth: Auth,
        blocking: Blocking,
        settings: Settings,
        launcher: Launcher,
        machines: Machines,
        list_reserved: Callable[[], Awaitable[list[str]]],
        before_start: StartHook | None = None,
        on_usage: UsageHook | None = None,
    ) -> None:
        self.db = blocking.db
        self.data = settings.data.resolve()
        self.pages_url = settings.pages_url
        self.before_start = before_start
        """Asked with each claimed todo. If it raises or times out, the todo is released for a minute."""
        self._store = RunStore(self.db, on_usage)
        self._scheduler = Scheduler(
            todos=blocking.todos,
            store=self._store,
            fleet=Fleet(settings.runner, MachineLimits.of(settings)),
            data=self.data,
            decide=self._decide,
            launcher=launcher,
            machines=machines,
            lost_mail=LostMail(db=self.db, auth=auth, daemon=machines.daemon),
            list_reserved=list_reserved,
        )
        self.machines = machines
        overridden = settings.origin.keys() & MachineLimits._fields
        self._overridden_limits = {name: getattr(settings, name) for name in overridden}
        if "at_once" in overridden:
            self._overridden_limits["is_at_once_default"] = False
        self._team_settings = settings.model_dump(include={"pages_url", "lost_after_s"}, exclude_unset=True)
        self.shared_logs = SharedLogs(self.db, data=self.data, daemon=machines.daemon)
        self._scheduler.secrets.learn({"database": settings.database, "token": settings.token_file.read_text()})
        self._scheduler.secrets.files.add(str(settings.config.absolute()))
        self._blocking = blocking
        self._file = settings.config
        self._secrets = RunSecrets(self._scheduler)
        self.gates = Gates(self.db)
        self.steering = Steering(blocking.todos)
        self.takes = Takes(self._scheduler)
        self.rechecker = Rechecker(self._scheduler)
        self.reprover = Reprover(self._scheduler, self.rechecker)
        self.base_pauses = BasePauses(self._scheduler, self.rechecker)
        self.obstacles = Obstacles(self._scheduler, machines)
        self.reports = Reports(self._scheduler, self._secrets, self.takes)
        blocking.todos.transitions.on_linked.append(self._add_missing_work)

    async def run(self) -> None:
        """Start runs until cancelled."""
        await self._scheduler.run()

    async def _add_missing_work(self, tx: Transaction, ids: Sequence[str]) -> None:
        if self._scheduler.fleet.members:
            await add_missing_work(tx, ids, daemon=self.machines.daemon)

    async def list_earlier_work(self, run: Run) -> list[Work]:
        """Return the work of all steps that a run's branch may build on."""
        return await list_earlier_work(self.db, run)

    async def tick(self) -> None:
        """Hold untrusted todos for approval, and send this machine's heartbeat."""
        scheduler = self._scheduler
        members = scheduler.fleet.members.values()
        summaries = [summary_of(member, scheduler.running, scheduler.pauses) for member in members]
        await self.machines.beat(summaries, {"daemon": self._team_settings, "recipes": scheduler.fleet.recipes})
        await self._blocking.require_approval(self._scheduler.fleet.queues)

    def list_runners(self) -> list[RunnerView]:
        """Return each agent of each runner."""
        members = self._scheduler.fleet.members.values()
        running = self._scheduler.running
        pauses = self._scheduler.pauses
        is_full = self._scheduler.slots.is_full
        return [
            view_of(agent, member, running.get(agent), pauses, is_full=is_full)
            for member in members
            for agent in member.agents
        ]

    async def list_visible_runners(self, caller: Caller) -> list[RunnerView]:
        """Return what the caller may see of each agent of each runner."""
        if not caller.is_reader:
            return self.list_runners()
        runs = await Visibility(self.db).filter(caller, list(self._scheduler.running.values()))
        return [for_reader(view, {run.id for run in runs}) for view in self.list_runners()]

    def has_claimed(self, todo: Todo) -> bool:
        """Return whether a claimed todo is held by a runner of this daemon."""
        return todo.claim_key == self._scheduler.claim_key

    def repositories(self) -> set[Path]:
        """Return the folders that this daemon's runners work on."""
        return {member.settings.repository.resolve() for member in self._scheduler.fleet.members.values()}

    async def remove_workspaces(self, branch: str) -> list[str]:
        """Remove a branch's idle workspaces on this machine, and return what was kept of them."""
        return await asyncio.to_thread(disk.remove_idle, self.data, branch)

    async def list_unroutable(self) -> list[Unroutable]:
        """Return the waiting todos that no runner of their queue may take."""
        fleet = self._scheduler.fleet
        unroutable = []
        for queue in sorted(fleet.queues):
            agents = [agent for member in fleet.on(queue) for agent in member.agents]
            for name, count, since in await self.db.run("runners.waiting_repositories", queue=queue, agents=agents):
                if not any(fleet.takes(member, queue=queue, repository=name) for member in fleet.on(queue)):
                    unroutable.append(Unroutable(queue=queue, repository=name, count=count, since=since))
        return unroutable

    async def resume(self, name: str) -> list[RunnerView]:
        """End the pauses of a runner and its programs; raise Conflict if a limit in its settings still holds it."""
        runner = next((view.runner for view in self.list_runners() if view.name == name), None)
        if runner is None:
            raise NotFound(f"there is no runner {name}", hint="postroom runner list")
        await self._store.resume(self._scheduler.fleet.members[runner].holders)
        await self._scheduler.refresh()
        self._scheduler.announce(runner, "resumed")
        if pause := self._scheduler.pauses.get(runner):
            raise Conflict(f"{runner} stays paused: {pause.reason}", hint=f"raise the limit in {self._file}")
        return [view for view in self.list_runners() if view.runner == runner]

    async def find_awaited_approval(self, caller: Caller, todo_id: str) -> str | None:
        """Return what a todo's open question asks to approve, unless that question is an agent's."""
        todo = await self._blocking.todos.get(caller, todo_id)
        gate = await self.gates.find_open(todo) if todo.blocked == "answer" else None
        return gate.topic if gate else None

    async def list_costs(self, days: int = 30) -> list[DailyCost]:
        """Return the totals by runner and UTC day, newest first."""
        return await list_costs(self._store, self._scheduler.fleet, days)

    async def read_issue_budget(self, subject: str) -> IssueBudget | None:
        """Return the state of a subject's budget, if the settings have one."""
        limit_usd = self._scheduler.fleet.limits.issue_budget_usd
        return await self.gates.read_budget(subject, limit_usd) if limit_usd else None

    async def list_runs(
        self,
        todo_id: str | None = None,
        *,
        runner: str | None = None,
        cursor: str | None = None,
        limit: int | None = None,
    ) -> list[Run]:
        """Return runs older than the run `cursor`, newest first: by default all of a todo's, or else 50."""
        if todo_id:
            statement = "page_for_todo"
            limit = limit or ALL
        else:
            statement = "page"
            limit = limit or PAGE
        return await self._store.find(statement, todo_id=todo_id, runner=runner, cursor=cursor, limit=limit)

    async def list_visible_runs(
        self,
        caller: Caller,
        todo_id: str | None = None,
        *,
        runner: str | None = None,
        cursor: str | None = None,
        limit: int | None = None,
    ) -> list[Run]:
        """Like `list_runs`, without the runs that are hidden from the caller."""

        async def read(last: Run | None, size: int) -> list[Run]:
            return await self.list_runs(todo_id, runner=runner, cursor=last.id if last else cursor, limit=size)

        return await Visibility(self.db).fill_page(caller, read, limit or (ALL if todo_id else PAGE))

    async def list_runs_of(self, subject: str) -> list[Run]:
        """Return a subject's runs, oldest first."""
        return await self._store.find("for_subject", subject=subject)

    async def get(self, id: str) -> Run:
        """Return a run. The last six characters of a recent run's id are enough."""
        runs = await self._store.find("get", id=id)
        if len(runs) != 1:
            raise _no_such_run(id)
        return runs[0]

    async def get_visible(self, caller: Caller, id: str) -> Run:
        """Like `get`. A run that is hidden from the caller does not exist."""
        run = await self.get(id)
        if not await Visibility(self.db).filter(caller, [run]):
            raise _no_such_run(id)
        return run

    async def stop(self, caller: Caller, id: str) -> Run:
        """Have the supervisor end the run's processes and save its work. The todo is then cancelled.

        Follow-ups that wait for it are cancelled at once.
        """
        caller.check_admin()
        run = await self.get(id)
        id = run.id
        await self.steering.stop(caller, run)
        run = await self.get(id)
        if not run.stopped_by:
            raise Conflict(f"run {id} has already ended")
        self._scheduler.announce(run.runner, "stopping", id)
        return run

    async def commit_policy_for(self, runs: Sequence[Run], *, message: str, searches: bool) -> CommitPolicy:
        """Return how the present settings want the commits of a todo's runs published. The newest comes first."""
        run = runs[0]
        member = self._scheduler.fleet.members.get(run.runner)
        settings = member.settings.model_dump(include={"author", "sign", "sign_off"}) if member else {}
        scanner = member.settings.secret_scanner if member else ""
        redactor = await self.redactor(run)
        return CommitPolicy(
            message=redactor.text(message),  # it may be an issue's title, which no commit had
            authorship=Authorship(programs=list_authors(runs), **settings),
            search=Search(secrets=redactor.secrets, scanner=scanner) if searches else None,
        )

    def host_of(self, run: Run) -> str:
        """Return the present `publish_to` of a run's runner."""
        member = self._scheduler.fleet.members.get(run.runner)
        return member.settings.publish_to if member else ""

    async def note_push(self, run: Run, commit: str) -> None:
        """Record the published form of a run's commit, which has the same files. Other machines can fetch only that."""
        await self._store.note_push(run, commit)

    async def abandon(self, tx: Transaction, subject: str, *, daemon: str) -> None:
        """Give up the unpushed work that a lost daemon has of a subject."""
        await tx.run("runners.abandon", subject=subject, daemon=daemon)

    def find_runner(self, *, queue: str, repository: str) -> Runner | None:
        """Return a runner of this daemon that would take a queue's todos about a repository."""
        fleet = self._scheduler.fleet
        for member in fleet.on(queue):
            if fleet.takes(member, queue=queue, repository=repository):
                return member.settings
        return None

    async def redactor(self, run: Run) -> Redactor:
        """Return what removes the secrets that a run was given."""
        return await self._secrets.redactor(run)

    def configured_secrets(self) -> set[str]:
        """Return the credentials in the daemon's settings and variables, and in those of its runners."""
        secrets = set(self._scheduler.secrets.environment({}).secrets)
        for runner in self._scheduler.fleet.members:
            secrets.update(self._scheduler.environment(runner).secrets)
        return secrets

    def read_task(self, run: Run) -> str:
        """Return what the agent was told at first, if that is on this machine."""
        with suppress(FileNotFoundError):
            return RunFiles(self.data, run.id).task.read_text()
        return ""

    def read_steps(self, run: Run) -> list[TimedStep]:
        """Return a run's steps with their durations, if they are on this machine."""
        return read_steps(RunFiles(self.data, run.id).timeline)

    def find_screenshot(self, name: str) -> Path | None:
        """Return the file of a picture that a finding names, if that is on this machine."""
        match = re.fullmatch(r"([\w-]+)/(\w+\.png)", name, re.ASCII)
        if not match:
            return None
        file = RunFiles(self.data, match[1]).screenshots / match[2]
        return file if os.path.isfile(file) else None

    def log_file(self, run: Run) -> Path:
        return RunFiles(self.data, run.id).log

    async def open_log(self, run: Run) -> RunLog:
        """Return a run's log. That of another machine can be read once the run has ended."""
        return RunLog(run, await self._find_log(run))

    async def _find_log(self, run: Run) -> Path:
        file = self.log_file(run)
        return file if file.exists() else await self.shared_logs.download(run.id)

    async def read_log(self, id: str) -> str:
        """Return the last 64 KiB of a run's log."""
        run = await self.get(id)
        file = await self._find_log(run)
        if not file.exists():
            raise missing_log(run)
        with file.open("rb") as log:
            log.seek(max(0, file.stat().st_size - SHOWN_LOG))
            return log.read(SHOWN_LOG).decode(errors="replace")

    async def _decide(self, runner: Runner, todo: Todo) -> StartDecision:
        await self.steering.pass_on_unread()
        await self._secrets.note_copies(runner)
        return await self.before_start(runner, todo) if self.before_start else StartDecision()

    def learn_secrets(self, values: Mapping[str, Any]) -> None:
        """Redact the secrets among these unvalidated settings from what runs report."""
        self._scheduler.secrets.learn(values)

    async def configure(self, runners: list[Runner], limits: MachineLimits = NO_LIMITS) -> None:
        """Use these settings for the next runs. A changed runner gets a new chance at once, unless at a limit."""
        scheduler = self._scheduler
        fleet = Fleet(runners, limits._replace(**self._overridden_limits))
        await asyncio.to_thread(fleet.inspect, self.data, scheduler.secrets)
        before = scheduler.fleet.members
        scheduler.fleet = fleet
        for name, member in fleet.members.items():
            if name in before and before[name].settings != member.settings:
                await self._store.resume(member.holders, kept="usage_limit")
            scheduler.announce(name, "configured")


def _no_such_run(id: str) -> NotFound:
    return NotFound(f"there is no run {id}", hint="list them with `postroom runner runs`")
