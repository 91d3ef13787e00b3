"""Keep the evidence of our open pull requests true: take their screenshots, and check them when a branch moves.

A poll makes the stored evidence due. The daemon that has published it renews it, and `refreshing.py` then shows it.
Evidence stays due until its result is stored, so a crash only repeats the work.
"""

import asyncio
import logging
from dataclasses import asdict, dataclass, replace

from postroom.checking.findings import ABOUT_PLAN, PAGES, REVIEWS, Finding, list_requirements, with_review
from postroom.core.db import Database
from postroom.core.db.tasks import logging_errors
from postroom.core.settings import Runner
from postroom.forges.errors import ForgeError
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.polling.model import Poll
from postroom.sources.registry import Sources
from postroom.unattended.issues.destinations import fetching
from postroom.unattended.issues.effects import refresh_effect
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.origin import Origin, open_forge, parse_origin
from postroom.unattended.issues.publishing.evidence import MERGE_CAVEATS, Block
from postroom.unattended.issues.publishing.evidence_store import EvidenceStore, StoredEvidence
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.reconciling.pacing import Pacing
from postroom.unattended.runners.rechecks.recheck_model import RecheckRequest, RecheckResult
from postroom.unattended.runners.service import Runners

QUIET_S = 90
"""How long the branches must rest before a check, so that a burst of merges gets only one."""
LONGEST_WAIT_S = 600
METERED_GAP_S = 30
"""Spreads the checks of a repository, since each takes about five requests."""
RETRY_S = 900
POLL_S = 1.0
_NOT_FROM_CHECKS = (*PAGES, "page_cut", "preview_refused", *REVIEWS)

logger = logging.getLogger(__name__)


async def watch_bases(db: Database, poll: Poll, pacing: Pacing, *, now: float) -> None:
    """Make a check due for each pull request whose base or head has moved. This takes one request for each base."""
    store = EvidenceStore(db)
    pulls = await store.watched(poll.source.name, poll.repository)
    gap_s = 0
    for base in pacing.due(poll, sorted({pull.base for pull in pulls}), now=now):
        tip = await poll.forge.branch_head(base)
        for pull in pulls:
            if tip and pull.base == base and (pull.old_tip, pull.old_head) != (tip, pull.head):
                await store.note_move(pull, tip, wait_s=QUIET_S + gap_s, longest_s=LONGEST_WAIT_S + gap_s)
                pacing.note_change(base)
                if poll.tracker.is_metered:
                    gap_s += METERED_GAP_S


@dataclass(frozen=True, kw_only=True)
class Rechecks:
    """Renews the evidence that is due, for one pull request at a time."""

    outbox: Outbox
    runners: Runners
    sources: Sources

    async def run(self) -> None:
        """Work until cancelled."""
        while True:
            await asyncio.sleep(POLL_S)
            with logging_errors(logger, "cannot renew the evidence of a pull request"):
                await self._renew_next()

    async def _renew_next(self) -> None:
        store = EvidenceStore(self.outbox.db)
        runners = self.runners.rechecker.available()
        sources = [name for name, source in self.sources.all.items() if source.publish]
        if not (runners and sources):
            return
        stored = await store.next_due(self.outbox.daemon, runners=list(runners), sources=sources)
        if not stored:
            return
        try:
            await self._renew(stored, runners[stored.runner])
        except ForgeError:  # the polls report it
            await store.schedule(stored.subject, QUIET_S)
        except Exception:
            await store.schedule(stored.subject, RETRY_S)
            raise

    async def _renew(self, stored: StoredEvidence, runner: Runner) -> None:
        pulls = await OwnPulls(self.outbox.db).of_subject(stored.subject)
        pull = [pull for pull in pulls if pull.number == stored.number][-1]
        origin = parse_origin(self.sources.get(pull.source), pull.subject, pull.repository)
        assert origin
        if not stored.block.pending_pages and (stored.is_checked or not runner.check_merge):
            await self.outbox.todos.transaction(lambda tx: _reschedule(tx, stored, None))
        elif result := await self._ask_runner(stored, runner, origin, base=pull.base):
            await self.outbox.todos.transaction(lambda tx: self._store(tx, stored, result, origin=origin, pull=pull))

    async def _ask_runner(
        self, stored: StoredEvidence, runner: Runner, origin: Origin, *, base: str
    ) -> RecheckResult | None:
        forge, _ = await open_forge(self.sources.forges, origin)
        pending = stored.block.pending_pages
        commit = stored.block.commit if pending else stored.head
        tip = pending.commit if pending else stored.tip
        request = RecheckRequest(
            run_id=stored.block.run_id,
            commit=commit,
            tip=tip,
            base_name=base,
            pages=pending.paths if pending else [],
            urls={tip: forge.git_url, commit: (forge.fork or forge).git_url},
            has_foreign_code=stored.has_foreign_code,
            requirements=[asdict(result) for result in list_requirements(stored.block.findings)],
        )
        credentials = await fetching.variables(self.sources, runner, origin) or forge.git_environment()
        return await self.runners.rechecker.perform(runner, request, credentials)

    async def _store(
        self, tx: TodoTransaction, stored: StoredEvidence, result: RecheckResult, *, origin: Origin, pull: OwnPull
    ) -> None:
        """Store a result with the effect that shows it, unless a publication or the merge has come between."""
        block = stored.block
        pending = block.pending_pages
        wait_s: int | None = 0  # a check may be due too
        if pending:
            pages = result.findings or [Finding.about("preview_failed", pending.paths, reason=result.problem)]
            others = [finding for finding in block.findings if finding != pending]
            block = block.model_copy(update={"findings": [*others, *pages]})
        else:
            block = _after_check(stored, result, base=pull.base)
            if not block.pending_pages:
                wait_s = RETRY_S if result.problem else None
        if not await _reschedule(tx, stored, wait_s) or block == stored.block:
            return
        if pending:
            await self.runners.rechecker.add_screenshots(tx, block.run_id, pages)
        await EvidenceStore(tx).set_block(stored.subject, block)
        await Ledger(tx).set_evidence([block.todo_id, pull.todo_id], block.findings, result.exit_code)
        await self.outbox.add(tx, refresh_effect(origin, daemon=self.outbox.daemon))


async def _reschedule(tx: TodoTransaction, stored: StoredEvidence, wait_s: int | None) -> bool:
    """Lock the evidence, and set when it is due next. Return False if it has been replaced."""
    store = EvidenceStore(tx)
    present = await store.lock(stored.subject)
    if not present or present.block != stored.block:
        return False
    has_moved = (present.head, present.tip) != (stored.head, stored.tip)
    await store.schedule(stored.subject, QUIET_S if has_moved else wait_s)
    return True


def _after_check(stored: StoredEvidence, result: RecheckResult, *, base: str) -> Block:
    """Return the new evidence. If no check has run, that is the old one with a warning."""
    block = stored.block
    if result.exit_code is None:
        caveats = result.findings or [Finding("merge_unobserved", base=base, commit=stored.tip, reason=result.problem)]
        kept = [finding for finding in block.findings if finding.kind not in MERGE_CAVEATS]
        return block.model_copy(update={"findings": [*kept, *caveats]})
    kept = [finding for finding in block.findings if finding.kind in _NOT_FROM_CHECKS]
    if stored.head != block.commit:  # a person has pushed, so the review and the pictures are out of date
        paths = [path for finding in kept if finding.kind in PAGES for path in finding.paths]
        kept = _outdate([finding for finding in kept if finding.kind in REVIEWS])
        if paths:
            kept.append(Finding("pages_pending", paths, len(paths), base=base, commit=stored.tip))
    kept += [finding for finding in block.findings if finding.kind in ABOUT_PLAN]
    return block.model_copy(update={"commit": stored.head, "findings": with_review(result.findings, kept)})


def _outdate(review: list[Finding]) -> list[Finding]:
    """Return what remains of a review after a person's push. Its tests run again only in the next run."""
    remaining = []
    for finding in review:
        if finding.kind in ("review_reproduced", "review_untested"):
            remaining.append(replace(finding, kind="review_untested", line=0))
        elif finding.kind == "review_example":
            remaining.append(replace(finding, kind="review_lapsed", reason="it has not run after a person's push"))
        elif finding.kind in ("review_opinion", "review_remarks", "review_lapsed", "review_unobserved"):
            remaining.append(replace(finding, is_earlier=True, line=0))
        elif finding.kind == "review_skipped":
            remaining.append(finding)
    if review:
        remaining.append(Finding("review_outdated", reason="a person has pushed them"))
    return remaining
