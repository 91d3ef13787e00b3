"""Runs, their tokens, pauses and costs in the database."""

from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import replace
from datetime import date, timedelta
from itertools import takewhile
from pathlib import Path

from postroom.checking.recipes.api import Project, Recipe
from postroom.core.check_requests import Handover
from postroom.core.db import Database, Transaction
from postroom.core.machine_limits import limit_unpriced_tokens
from postroom.core.repository import repository_name
from postroom.core.settings import Runner
from postroom.programs import Usage
from postroom.programs.variants import name_of
from postroom.queue.todos.model import Todo
from postroom.queue.todos.proposals import Proposals
from postroom.queue.todos.requests import Outcome
from postroom.unattended.runners.configuration.budget import DailyBudget
from postroom.unattended.runners.job import Inherited, Job
from postroom.unattended.runners.model import DailyCost, Pause, ProgramCost, Run
from postroom.unattended.runners.progress import base_holder_of
from postroom.unattended.runners.requests import PauseRequest, Progress

PAUSE_MS = 900_000
"""The length of a pause without a reset time."""
BASE_PAUSE_MS = 30 * 86_400_000
"""A recheck ends the pause for a broken base, or renews it."""
MAX_FAILURES = 3
"""On how many subjects runs must fail in a row. Failures on fewer say more about those than about the runner."""
RECENT_RUNS = 100
DAY_MS = 86_400_000
UsageHook = Callable[[Transaction, str], Awaitable[None]]


class RunStore:
    """Reads and writes runs. Each method is one statement or one transaction."""

    def __init__(self, db: Database, on_usage: UsageHook | None = None) -> None:
        self.db = db
        self.on_usage = on_usage
        """Gets the id of a todo whose usage has changed, in the same transaction."""

    async def start(
        self,
        runner: Runner,
        job: Job,
        todo: Todo,
        *,
        digest: str,
        daemon: str,
        machine: str,
        budget: DailyBudget | None = None,
    ) -> str | None:
        """Record a run, or return why it cannot start. Another run may have paused the runner since the claim.

        The run lacks the subject's unpushed work on other machines, so that must never be published now.
        """

        async def start(tx: Transaction) -> str | None:
            pauses = await tx.run("runners.pauses", rows=[_list_limits(runner, budget)])
            holders = [] if job.take else [runner.name, job.slot.account_holder, job.slot.own_holder]
            if job.needs_working_base:
                holders.append(base_holder_of(runner.name))
            if any(holder in holders for holder, *_ in pauses):
                return "its runner is paused"
            budget_usd = job.start.budget_usd
            if budget and budget_usd is not None and not (await budget.lock(tx)).covers(budget_usd):
                return "another run has just reserved its share of the daily budget"
            started = await tx.run(
                "runners.start",
                id=job.id,
                runner=job.config.runner,
                agent=job.agent,
                todo_id=todo.id,
                lease_id=todo.lease_id,
                subject=todo.thread,
                program=job.config.program,
                repository=job.config.repository,
                workspace=job.workspace,
                base=job.config.base,
                check_command=Recipe.of(Project.of_runner(job.config.commands)).summary or None,
                protocol=job.config.protocol,
                taken_by=job.take.person if job.take else None,
                has_foreign_code=job.start.has_foreign_code,
                is_review=job.start.is_review,
                daemon=daemon,
                machine=machine,
            )
            if not started:
                return "another run has not ended yet"
            if budget_usd:
                await tx.run("runners.reserve", id=job.id, budget_usd=budget_usd)
            if job.start.publishes:
                await tx.run("runners.abandon_elsewhere", subject=todo.thread, daemon=daemon)
                await tx.run("steering.reopen", subject=todo.thread)
            await tx.run("runners.add_token", id=job.id, digest=digest)
            if not job.take:
                await _add_to_totals(tx, job.config.runner, job.config.program, runs=1)
            return None

        return await self.db.transaction(start)

    async def observe(self, id: str, progress: Progress, pause: PauseRequest | None = None) -> None:
        """Store what a supervisor saw, and add the increase in usage to today's totals. Idempotent."""

        async def observe(tx: Transaction) -> None:
            for row in await tx.run("runners.lock", id=id):
                run = Run(*row)
                has_spent = await _store_progress(tx, run, progress)
                if has_spent and self.on_usage:
                    await self.on_usage(tx, run.todo_id)
                if pause:
                    await _pause(tx, run.runner, pause)

        await self.db.transaction(observe)

    async def finish(self, run: Run, *, outcome: str, note: str, keeps_proposal: bool = False) -> None:
        """End a run and its token. Repeated failures pause the runner."""

        async def finish(tx: Transaction) -> None:
            ended = await tx.run("runners.finish", id=run.id, outcome=outcome, note=note)
            await tx.run("runners.remove_token", id=run.id)
            if ended and not keeps_proposal:
                await Proposals(tx).discard(run.todo_id, run.lease_id)
            if run.taken_by:
                return
            stored_outcome = ended[0][0] if ended else None
            if stored_outcome in ("done", "failed"):
                await _add_to_totals(tx, run.runner, run.program, **{stored_outcome: 1})
            latest = await tx.run("runners.last_outcomes", runner=run.runner, limit=RECENT_RUNS)
            failed = {subject for _, subject in takewhile(lambda row: row[0] == "failed", latest)}
            if ended and len(failed) >= MAX_FAILURES:
                reason = "its last runs failed, on three different tasks"
                await _pause(tx, run.runner, PauseRequest(cause="failures", reason=reason))

        await self.db.transaction(finish)

    async def note_push(self, run: Run, commit: str) -> None:
        async def note(tx: Transaction) -> None:
            await tx.run("runners.replace_commit", id=run.id, commit=commit)
            await tx.run("runners.replace_handed_over", subject=run.subject, old=run.commit, commit=commit)
            await tx.run(
                "runners.mark_pushed", id=run.id, subject=run.subject, daemon=run.daemon, started_at=run.started_at
            )

        await self.db.transaction(note)

    async def find(self, statement: str, **values: object) -> list[Run]:
        return [Run(*row) for row in await self.db.run(f"runners.{statement}", **values)]

    async def propose(self, run: Run, outcome: Outcome) -> bool:
        """Store an outcome if it names the run's lease, and that is still the todo's."""

        async def propose(tx: Transaction) -> bool:
            return bool(await tx.run("runners.is_under_way", id=run.id)) and await Proposals(tx).add(outcome)

        return outcome.lease_id == run.lease_id and await self.db.transaction(propose)

    async def proposal(self, run: Run) -> tuple[int, Outcome | None]:
        """Return the number of a run's proposals, and the last one."""
        return await Proposals(self.db).latest(run.todo_id, run.lease_id)

    async def inherited(self, todo: Todo, repository: str, handovers: Sequence[Handover]) -> list[Inherited]:
        """Return the work of a todo's ancestors. A checked step in the same repository has that of its own already."""
        from_terminals = _select_from_terminals(handovers, repository)
        work: list[Inherited] = []
        seen: set[str] = set()
        ids = [todo.id] if todo.after else []
        while ids:
            rows = await self.db.run("runners.inherited", ids=ids)
            rows = [row for row in rows if row[0] not in seen]
            ids = []
            for id, is_merged, folder, branch, commit, base_commit, has_foreign_code, has_own_run in rows:
                seen.add(id)
                terminal, has_ancestors = from_terminals.get(id, (None, folder == repository and has_own_run))
                if not has_ancestors:
                    ids.append(id)
                if terminal:
                    work.append(terminal)
                if branch:
                    work.append(
                        Inherited(
                            branch=branch,
                            commit=commit,
                            base_commit=base_commit,
                            repository=folder,
                            is_merged=bool(is_merged),
                            has_foreign_code=bool(has_foreign_code),
                        )
                    )
        return work

    async def pauses(self, runners: Collection[Runner], budget: DailyBudget | None = None) -> dict[str, Pause]:
        """Return the pauses by their holders."""
        limits = [_list_limits(runner, budget) for runner in runners]
        pauses = {
            runner: Pause(cause=cause, reason=reason, started_at=started_at, ends_at=ends_at)
            for runner, cause, reason, started_at, ends_at in await self.db.run("runners.pauses", rows=limits)
        }
        if budget and (balance := await budget.read(self.db)).is_used_up:
            reason = "the daily budget of all runners is used up (the top-level daily_budget_usd)"
            pause = Pause(cause="budget", reason=reason, started_at=None, ends_at=balance.ends_at)
            pauses |= dict.fromkeys(budget.runners, pause)
        return pauses

    async def today(self) -> date:
        """Return the UTC day by the database's clock."""
        [(day,)] = await self.db.run("runners.today")
        return _date_of(day)

    async def costs(self, days: int) -> list[DailyCost]:
        """Return the totals of the last days by runner, each with its programs' shares."""
        shares: dict[tuple[str, int], list[ProgramCost]] = defaultdict(list)
        for runner, day, *values in await self.db.run("runners.costs", days=days):
            columns = dict(zip(ProgramCost.__annotations__, values, strict=True))
            shares[runner, day].append(ProgramCost(**columns))
        return [
            DailyCost(
                runner=runner,
                day=_date_of(day),
                runs=sum(program.runs for program in programs),
                programs=programs,
                **vars(Usage.total(programs)),
            )
            for (runner, day), programs in shares.items()
        ]

    async def renew_base_pause(self, runner: str, reason: str) -> None:
        """Store why a base is still broken, unless its pause has ended meanwhile."""
        await self.db.run("runners.renew_pause", holder=base_holder_of(runner), reason=reason, length_ms=BASE_PAUSE_MS)

    async def exempt(self, runners: Collection[str], subject: str) -> bool:
        """Let a subject pass the pauses for these runners' bases. Return False if there is none."""
        holders = [base_holder_of(runner) for runner in runners]
        return bool(await self.db.run("runners.exempt", holders=holders, subject=subject))

    async def exemptions(self, runner: str) -> list[str]:
        """Return the subjects that a runner works on in spite of its broken base."""
        return [subject for (subject,) in await self.db.run("runners.exemptions", holder=base_holder_of(runner))]

    async def resume(self, holders: Collection[str], *, kept: str = "") -> None:
        """End pauses, except for those with the cause `kept`."""
        await self.db.run("runners.resume", holders=holders, kept=kept)


def _date_of(day: int) -> date:
    return date(1970, 1, 1) + timedelta(days=day)


def _list_limits(runner: Runner, budget: DailyBudget | None) -> dict[str, object]:
    return {
        "name": runner.name,
        "runs_an_hour": runner.runs_an_hour,
        "daily_budget_usd": runner.daily_budget_usd,
        "daily_budget_tokens": runner.daily_budget_tokens,
        "unpriced_tokens": limit_unpriced_tokens(runner, has_shared_budget=budget is not None),
    }


async def _store_progress(tx: Transaction, run: Run, progress: Progress) -> bool:
    """Update a locked run and the daily totals, and return whether its usage has changed."""
    stored = Usage.total([run])
    usage = _merge_usage(stored, Usage.total([progress]))
    values = progress.model_dump(include=set(Progress.model_fields) - {"rejections"}) | vars(usage)
    values["rounds"] = max(progress.rounds, run.rounds)
    await tx.run("runners.observe", id=run.id, **values)
    added = dict(vars(usage - stored))
    if not any(added.values()):
        return False
    await tx.run("gates.note_spending", id=run.id)
    estimate_usd = added.pop("unreported_usd")
    await _add_to_totals(tx, run.runner, run.program, **added)
    if estimate_usd:
        day = run.started_at // DAY_MS
        program = name_of(run.program)
        await tx.run("runners.add_estimate", runner=run.runner, day=day, program=program, unreported_usd=estimate_usd)
    return True


def _merge_usage(stored: Usage, sent: Usage) -> Usage:
    """Only an estimate can fall, and not through a supervisor that knows less than a killed one has sent."""
    usage = stored.at_least(sent)
    is_behind = sent.tokens < stored.tokens and (sent.cost_usd or 0) <= (stored.cost_usd or 0)
    if is_behind or sent.unreported_usd is None:
        return usage
    return replace(usage, unreported_usd=sent.unreported_usd)


async def _add_to_totals(tx: Transaction, runner: str, program: str | None, **added: float | None) -> None:
    zero = dict.fromkeys(["runs", "done", "failed", "input_tokens", "cached_tokens", "output_tokens"], 0)
    counts = {**zero, "cost_usd": None, **added}
    await tx.run("runners.add_cost", runner=runner, program=name_of(program), **counts)


async def _pause(tx: Transaction, runner: str, pause: PauseRequest) -> None:
    await tx.run(
        "runners.pause",
        holder=pause.holder or runner,
        cause=pause.cause,
        reason=" ".join(pause.reason.split()),
        ends_at=int(1000 * min(max(pause.resets_at or 0, 0), 1e12)),
        default_ms=BASE_PAUSE_MS if pause.cause == "broken_base" else PAUSE_MS,
    )


def _select_from_terminals(handovers: Sequence[Handover], repository: str) -> dict[str, tuple[Inherited, bool]]:
    """Return by todo what agents in terminals have committed, and whether it has the work before it."""
    name = repository_name(Path(repository))
    has_foreign_code = any(handover.work.has_foreign_code and not handover.is_merged for handover in handovers)
    selected = {}
    for handover in handovers:
        work = handover.work
        is_wanted = handover.is_trusted and not handover.is_merged and work.verdict != "unchanged"
        if is_wanted and work.commit and not work.run_id and work.repository == name:
            inherited = Inherited(
                branch="" if work.is_uncommitted else work.branch or "",
                commit=work.commit,
                base_commit="",
                repository=work.clone or work.directory or "",
                is_merged=False,
                has_foreign_code=has_foreign_code,
            )
            selected[handover.todo_id] = (inherited, work.has_seen_predecessors)
    return selected
