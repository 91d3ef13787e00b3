"""The outbox effect that removes a merged pull request's branch. No unmerged commit is lost."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from postroom.forges.errors import Denied, Missing, Rejected
from postroom.forges.forge import Forge
from postroom.git.repository import FETCH_TIMEOUT_S
from postroom.queue.outbox.model import Attempt, RetryAfter
from postroom.queue.outbox.service import Outbox
from postroom.sources.connections import Connections
from postroom.unattended.issues import decide, state
from postroom.unattended.issues.continuation import merges
from postroom.unattended.issues.forge_view import View
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.model import CATCH_UP
from postroom.unattended.issues.origin import Origin, open_forge, parse_origin
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.store import IssueStore
from postroom.unattended.runners.checkout import Checkout
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.service import Runners

TIMEOUT_S = 4 * FETCH_TIMEOUT_S
RUN_WAIT_S = 5


@dataclass(frozen=True, kw_only=True)
class Cleanup:
    """Deletes a merged branch from the clones and the forge.

    Any daemon with the source can do it. A branch on another machine is dealt with by the subject's next run.
    """

    outbox: Outbox
    runners: Runners
    connections: Connections

    async def perform(self, attempt: Attempt) -> dict[str, list[str]]:
        """Return the branches that were kept."""
        origin = Origin.model_validate(attempt.payload)
        pull = (await OwnPulls(self.outbox.db).of_subject(origin.subject))[-1]
        if pull.number != origin.ref.number or not self.connections.source(origin.source).publish:
            return {"kept": [pull.branch]}
        runs = await self.runners.list_runs_of(pull.subject)
        entry = await Ledger(self.outbox.db).get(pull.subject)
        has_next_branch = entry and entry.branch and entry.branch != pull.branch
        on_branch = [run for run in runs if not has_next_branch or run.started_at < (pull.closed_at or 0)]
        if any(not run.ended_at for run in on_branch):  # a cancelled run still saves its work to the branch
            raise RetryAfter("a run on the branch has not ended", seconds=RUN_WAIT_S)
        is_needed = await self._is_needed(pull, runs)
        kept = [] if has_next_branch or is_needed else await self.runners.remove_workspaces(pull.branch)
        forge, repository = await open_forge(self.connections, origin)
        if not is_needed:
            for folder in self._clones(pull, runs):
                checkout = Checkout(folder, forge.git_environment())
                kept += await asyncio.to_thread(
                    checkout.remove_merged, pull.branch, pull.head, url=repository.clone_url
                )
        kept += await _delete_on_forge(forge, pull)
        return {"kept": kept}

    def _clones(self, pull: OwnPull, runs: Sequence[Run]) -> list[Path]:
        """Return the clones on this machine that may have the branch."""
        folders = self.runners.repositories() & {Path(run.repository) for run in runs if run.repository}
        if pull.daemon == self.outbox.daemon:
            folders.add(Path(pull.folder))
        return sorted(folders)

    async def _is_needed(self, pull: OwnPull, runs: Sequence[Run]) -> bool:
        """Return whether the local branch has work that outlives the merge, as a schedule's or a new request's does."""
        db = self.outbox.db
        source = self.connections.source(pull.source)
        origin = parse_origin(source, pull.subject, pull.repository)
        if not origin:
            return False
        await IssueStore(db, source.name).track(origin)
        ids = await merges.find_unpublished(db, pull.subject)
        record = await state.load(db, source, origin, View(stored_pull=pull))
        begun = {run.todo_id for run in runs if run.changed and run.branch == pull.branch}
        waiting = []
        for work in record.work:
            builds_on_branch = work.todo.kind == CATCH_UP or work.todo.id in begun
            if work.todo.id in ids or (work.is_live and builds_on_branch):
                waiting.append(work)
        return not all(decide.pull_withdrawal(record, work) for work in waiting)


async def _delete_on_forge(forge: Forge, pull: OwnPull) -> list[str]:
    """Delete the branch unless it has newer commits or is still a base. Return it if it is kept."""
    holder = forge.fork or forge
    tip = await holder.branch_head(pull.branch)
    if tip == pull.head and await _retarget_stacked(forge, pull):
        await holder.delete_branch(pull.branch)
        return []
    return [f"{pull.branch} on the forge"] if tip else []


async def _retarget_stacked(forge: Forge, pull: OwnPull) -> bool:
    """Retarget the pull requests into a merged branch, which its deletion would close. Return whether all are.

    Those inside a fork stay, since the fork's branches lack the merge.
    """
    if forge.fork:
        try:
            return not await forge.fork.pulls_based_on(pull.branch)
        except (Missing, Denied):  # the fork has pull requests turned off
            return True
    for stacked in await forge.pulls_based_on(pull.branch):
        base = (await forge.pull_request(pull.number)).base
        try:
            await forge.retarget(stacked.number, base)
        except Rejected:  # GitHub retargets the members of its own stacks itself, and lets nobody else
            return False
    return True
