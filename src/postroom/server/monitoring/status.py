"""The current state of queues and mail, and the problems that need a person."""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path

from postroom.core.auth import model
from postroom.core.auth.service import ADMIN
from postroom.core.db import Database
from postroom.core.problem import Mention, Problem
from postroom.core.text import some_of
from postroom.core.version import VERSION
from postroom.mail.delivery.tmux import find_commands
from postroom.mail.messages.service import Messages
from postroom.queue.outbox.model import Stuck
from postroom.queue.outbox.service import Outbox
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.access import may_see
from postroom.queue.todos.service import Todos
from postroom.server.monitoring.background import Background
from postroom.server.monitoring.excerpts import excerpt_error, excerpt_markdown
from postroom.server.monitoring.health import Ticker
from postroom.server.monitoring.model import MailStatus, QueueStatus, Status
from postroom.server.monitoring.stalls import explain_wait, find_stalled_agents
from postroom.server.monitoring.waits import MOST_NAMED, PersonWaits, count_of, name_first
from postroom.sources.polling.model import PollState
from postroom.sources.polling.service import Polling
from postroom.sources.registry import Sources
from postroom.unattended.issues.service import Issues
from postroom.unattended.runners.machines.model import Machine
from postroom.unattended.runners.service import Runners
from postroom.unattended.runners.status.model import ProgramView

STUCK_AFTER_MS = 300_000
"""How long a todo or message may wait before it counts as a problem."""
AGENTS = "postroom agents"
_TO_TRUST = "  # approve it, or list its author in the source's trusted_authors"
_GATES = {"plan": "a plan to approve: ", "budget": "more spending to approve: "}


@dataclass
class Monitor:
    """Computes the status. A caller sees only what its token allows."""

    db: Database
    data: Path
    ticker: Ticker
    background: Background
    todos: Todos
    messages: Messages
    sources: Sources
    issues: Issues
    runners: Runners
    outbox: Outbox
    polling: Polling
    waits: PersonWaits
    checks: list[Callable[[], list[Problem]]]
    """Further sources of problems for admins."""

    @property
    def fault(self) -> str | None:
        """Why the daemon is not ready."""
        return self.background.fault or self.ticker.fault

    async def status(self, caller: model.Caller) -> Status:
        """Return the state of everything, and what does not go on by itself."""
        [(now,)] = await self.db.run("trace.now")
        queues = {queue.name: QueueStatus(queue.name, queue.paused) for queue in self.todos.queues.list_queues(caller)}
        for name, state, count, oldest_at in await self.db.run("status.queues"):
            if name in queues:
                setattr(queues[name], state, count)
                queues[name].oldest_at = oldest_at or queues[name].oldest_at
        mail = [MailStatus(*row) for row in await self.db.run("status.mail")]
        mail = [each for each in mail if caller.role == "admin" or each.agent == caller.name]
        problems = [
            *await self._blocked(caller, queues),
            *await self._held(caller),
            *await self._stuck_queues(queues, now),
            *_stuck_mail(mail, now),
        ]
        if may_see(caller, OUTBOX):
            held = await self.issues.held()
            for stuck in await self.outbox.find_stuck(STUCK_AFTER_MS, known=held):
                problems.append(_stuck_effects(stuck, await self.runners.machines.list_all()))
            problems += held.values()
        polls = await self.polling.states(caller) if caller.role == "admin" else []
        problems += _failing_polls(polls)
        if caller.role == "admin":
            for kind, name, what, why, since, fix in await self.db.run("status.stuck"):
                agents = [await self.messages.agents.get(name)] if kind == "agent" else []
                problems.append(Problem(kind, name, what, why, since, (await find_commands(agents)).get(name) or fix))
            problems += await find_stalled_agents(self.db, self.data)
            problems += await self._runner_problems()
            problems += await self.issues.problems()
            problems += [problem for check in self.checks for problem in check()]
            if wrong := self.sources.problem:
                what = "the newest settings are not used"
                problems.append(Problem("settings", "", what, wrong, None, "correct postroom.toml"))
        waits = []
        if caller.role == "admin":
            overdue, unread = await self.waits.find_unread(overdue_before=now - STUCK_AFTER_MS)
            problems += overdue
            waits = unread + await self.waits.find(caller, list(queues.values()), problems, now)
        machines = [] if caller.role == "agent" else await self.runners.machines.list_all()
        return Status(VERSION, now, self.fault, list(queues.values()), mail, problems, waits, polls, machines)

    async def find_dead(self, queue: str) -> list[str]:
        """Return the ids of the dead letters that `status` names as a queue's problem."""
        if queue == OUTBOX:
            return await self.outbox.find_dead()
        return [id for (id,) in await self.db.run("status.dead_in", queue=queue)]

    async def _runner_problems(self) -> list[Problem]:
        problems = []
        for name, runner in {each.runner: each for each in self.runners.list_runners()}.items():
            if runner.fault:
                what, why, since, fix = f"{name} cannot start", runner.fault, None, "postroom config"
            elif pause := runner.pause:
                what, why, since = f"{name} is paused", f"{pause.reason} (until {pause.until})", pause.started_at
                fix = "postroom config" if pause.cause in ("budget", "rate_limit") else f"postroom runner resume {name}"
                if pause.cause == "broken_base":
                    why += ". To start a todo anyway: postroom runner start TODO"
                    fix = f"postroom runner try {name}  # shows what to repair; then: postroom runner resume {name}"
            elif stuck := next(filter(_needs_a_person, runner.programs), None):
                what, since = f"{name} cannot use {stuck.label}", stuck.pause.started_at if stuck.pause else None
                why = stuck.fault or (stuck.pause.reason if stuck.pause else "")
                fix = "postroom config" if stuck.fault else f"postroom runner resume {name}"
            elif runner.failed_trial:
                what, why, since, fix = (
                    f"{name} failed its trial",
                    runner.failed_trial,
                    None,
                    f"postroom runner try {name}",
                )
            else:
                continue
            problems.append(Problem(kind="runner", name=name, what=what, why=why, since=since, fix=fix))
        return problems + [
            Problem(
                kind="work",
                name=each.queue,
                what=f"{count_of(each.count, 'todo')} about {each.repository[:200]} waiting in {each.queue}",
                why="no runner of the queue has this repository as a remote or in `serves`",
                since=each.since,
                fix="postroom config",
                count=each.count,
            )
            for each in await self.runners.list_unroutable()
        ]

    async def _blocked(self, caller: model.Caller, queues: dict[str, QueueStatus]) -> list[Problem]:
        """One problem for each queue with todos that wait for approval, and one for those with questions."""
        problems = []
        for kind, queue, count in await self.db.run("status.blocked"):
            rows = await self.db.run("status.blocked_in", blocked=kind, queue=queue, limit=MOST_NAMED)
            if queue not in queues or not rows:
                continue
            mentions = []
            for id, title, note, gate, _ in rows:
                if caller.trusted_only:
                    mentions.append(Mention("(withheld from runs)", id))
                elif kind == "answer":
                    mentions.append(Mention(_GATES.get(gate, "") + excerpt_markdown(note), id))
                else:
                    mentions.append(Mention(title, id))
            first, *others = name_first(mentions, count)
            awaited = "an answer" if kind == "answer" else kind
            problems.append(
                Problem(
                    kind=kind,
                    name=queue,
                    what=f"{count_of(count, 'todo')} waiting for {awaited} in {queue}",
                    why=first.text,
                    since=rows[0][-1],
                    fix=f"postroom todo show {first.id}" + (_TO_TRUST if kind == "approval" else ""),
                    count=count,
                    todo_id=first.id,
                    others=others,
                )
            )
        return problems

    async def _held(self, caller: model.Caller) -> list[Problem]:
        """One problem for each queue with todos that hold up dependents. It is about the oldest."""
        groups = defaultdict(list)
        for id, queue, title, *row in await self.db.run("status.holding"):
            if caller.may_use(queue):
                groups[queue].append((id, id if caller.trusted_only else title, *row))
        problems = []
        for queue, rows in groups.items():
            id, title, reason, since, count, dependent = rows[0]
            cause = {None: "a closed pull request", "cancelled": "a cancelled one"}.get(reason, "a dead one")
            mentions = [Mention(f"{other_title} blocks others too", other) for other, other_title, *_ in rows]
            problems.append(
                Problem(
                    kind="dependency",
                    name=queue,
                    what=f"{count_of(count, 'todo')} waiting for {cause}",
                    why=title,
                    since=since,
                    fix=f"postroom todo retry {id}" if reason else f"postroom todo unblock {dependent}",
                    count=count,
                    todo_id=id if reason else dependent,
                    others=name_first(mentions, len(rows))[1:],
                )
            )
        return problems

    async def _stuck_queues(self, queues: dict[str, QueueStatus], now: int) -> list[Problem]:
        unheard: dict[str, str | None] = dict(await self.db.run("status.unheard"))
        problems = []
        for name, queue in queues.items():
            if queue.oldest_at and queue.oldest_at < now - STUCK_AFTER_MS and not queue.running and not queue.paused:
                problems += await self._stuck_queue(queue, unheard.get(name))
        for name, count, since, note in await self.db.run("status.dead"):
            if name in queues:
                what, why = f"{count_of(count, 'todo')} dead in {name}", excerpt_error(note)
                fix = f"postroom todo list --queue {name} --state dead"
                problems.append(Problem("dead", name, what, why, since, fix, count=count))
        return problems

    async def _stuck_queue(self, queue: QueueStatus, idle_agent: str | None) -> list[Problem]:
        """Name what the first todo that has waited for long waits for. Its time before it was claimable is left out."""
        name = queue.queue
        rows = await self.db.run("status.first_stuck", queue=name, stuck_ms=STUCK_AFTER_MS)
        if not rows:
            return []
        what = f"{count_of(queue.waiting, 'todo')} waiting in {name}"
        fix = f"postroom run --queue {name} -- claude"
        problem = Problem("work", name, what, "no agent listens to it", queue.oldest_at, fix, idle_agent)
        if reasons := await explain_wait(self.db, rows[0][0], name):
            problem = replace(problem, why="; ".join(reasons), fix=AGENTS, agent=None)
        for runner in self.runners.list_runners():
            if name in runner.queues:
                problem = replace(problem, why=f"{runner.name} {runner.state}", fix="postroom runner list")
        return [problem]


def _stuck_effects(stuck: Stuck, machines: list[Machine]) -> Problem:
    reason = (stuck.note or f"waits for {stuck.daemon or 'a daemon'}").partition("\n")[0]
    for machine in machines:
        if machine.daemon == stuck.daemon and machine.state != "online" and not stuck.is_dead:
            reason = f"waits for the machine {machine.name}, which is {machine.state}"
    return Problem(
        kind="dead" if stuck.is_dead else "work",
        name=OUTBOX,
        what=f"{count_of(stuck.count, 'item')} {'failed' if stuck.is_dead else 'overdue'} in the outbox",
        why=f"{stuck.title}: {reason}",
        since=stuck.since,
        fix=f"postroom {'todo retry' if stuck.is_dead else 'trace'} {stuck.id}",
        count=stuck.count,
        todo_id=stuck.id,
    )


def _failing_polls(polls: list[PollState]) -> list[Problem]:
    """Return one problem for each source and fix, so that an expired token is not listed for every repository."""
    groups: dict[tuple[str, str | None], list[PollState]] = {}
    for each in polls:
        if each.error:
            groups.setdefault((each.source, each.fix), []).append(each)
    problems = []
    for (source, fix), (first, *others) in groups.items():
        names = some_of([first.repository], total=1 + len(others))
        problems.append(
            Problem(
                kind="source",
                name=source,
                what=f"{source} cannot poll {names}"
                if first.failures
                else f"{source} has outdated settings for {names}",
                why=f"{first.error}. {fix or 'Polling is retried automatically.'}",
                since=first.polled_at,
                fix=f"postroom source poll {source}",
            )
        )
    return problems


def _stuck_mail(mail: list[MailStatus], now: int) -> list[Problem]:
    problems = []
    for each in mail:
        is_late = each.oldest_at < now - STUCK_AFTER_MS and each.agent != ADMIN  # `find_unread` says more about those
        if each.state == "failed" or is_late:
            way = "not delivered to" if each.state == "failed" else "waiting for"
            what = f"{count_of(each.count, 'message')} {way} {each.agent}"
            why = each.reason or "it has not read its inbox"
            problems.append(Problem("mail", each.agent, what, why, each.oldest_at, AGENTS))
    return problems


def _needs_a_person(program: ProgramView) -> bool:
    """A limit or an outage ends by itself, and another program works meanwhile."""
    return bool(program.fault or (program.pause and program.pause.cause in ("login", "configuration")))
