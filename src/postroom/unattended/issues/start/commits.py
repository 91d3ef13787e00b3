"""The commits that a run needs at its start: what it merges, and what it compares its work with."""

import asyncio
from dataclasses import replace

from postroom.core.db import Database
from postroom.core.settings import Runner
from postroom.forges.model import PullRequest
from postroom.queue.todos.model import Todo
from postroom.sources.service import proves_own_code
from postroom.sources.settings import Source
from postroom.unattended.issues.destinations import fetching
from postroom.unattended.issues.external_pulls import starting as external_pulls
from postroom.unattended.issues.model import FEEDBACK, PART, REPAIR, Work
from postroom.unattended.issues.origin import Origin, facts_of
from postroom.unattended.issues.record import Record
from postroom.unattended.runners.checkout import Checkout
from postroom.unattended.runners.start_decision import StartDecision


async def with_requested_commit(
    db: Database, decision: StartDecision, runner: Runner, source: Source, origin: Origin, todo: Todo
) -> StartDecision:
    """Have the run merge the commit that its todo is about, if the clone can get it."""
    commit = str(facts_of(todo).get("ref"))
    if not await obtain(commit, decision, runner, source, origin):
        return decision
    if not source.token and not await proves_own_code(db, source, todo.event_id):
        decision = replace(decision, has_foreign_code=True)
    must_pass = not (source.publish and todo.kind in external_pulls.ASKED_IN_WORDS)
    return replace(decision, merge=[commit], their_commit=commit, must_pass=must_pass)


async def obtain(commit: str, decision: StartDecision, runner: Runner, source: Source, origin: Origin) -> bool:
    checkout = Checkout(runner.repository, decision.fetch_variables)
    remote = await asyncio.to_thread(fetching.remote_of, runner, source, origin)
    return await asyncio.to_thread(checkout.obtain, commit, online=runner.fetch, remote=remote)


async def with_target(decision: StartDecision, runner: Runner, record: Record, base: str) -> StartDecision:
    """Have the run compare its work with a branch of the forge.

    Compared with a pull request's failing head, a check that still fails would count as failing on the base too.
    """
    if not base:
        return decision
    remote = await asyncio.to_thread(fetching.remote_of, runner, record.source, record.origin)
    target = f"{remote}/{base}" if remote else base
    return replace(decision, target=target, target_name=base, has_foreign_code=record.destination.has_foreign_code)


def base_to_merge(runner: Runner, record: Record, work: Work) -> list[str]:
    """Return the base branch, if it has to be merged before the agent starts, which may not fetch it."""
    pull = record.forge.pull
    if not (pull and (record.has_failing_merge or _needs_base(pull, work.todo))):
        return []
    remote = fetching.remote_of(runner, record.source, record.origin)
    return [f"{remote}/{pull.base}"] if remote else []


def _needs_base(pull: PullRequest, todo: Todo) -> bool:
    if not pull.open:
        return todo.kind == PART  # the next part builds on the merge of the last
    if pull.conflict is None:  # the forge does not know yet
        return todo.kind == REPAIR
    return pull.conflict and todo.kind in (REPAIR, FEEDBACK)
