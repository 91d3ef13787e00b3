"""Follow our pull requests in repositories that only send webhooks.

A webhook only triggers an inspection: payloads lack line comments and logs. Inspections also repeat at the source's
poll interval, because webhooks get lost and none reports a conflict.
"""

import asyncio
import logging
import math
import re
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from postroom.core.problem import Problem
from postroom.errors import Unavailable
from postroom.forges.errors import ForgeError, Missing, Temporary
from postroom.forges.model import Action
from postroom.issues.feedback.inspection import REMARKS
from postroom.issues.feedback.store import FeedbackStore, find_number
from postroom.issues.publishing.effects import describe
from postroom.issues.publishing.model import OwnPull
from postroom.issues.publishing.origin import Origin, open_forge
from postroom.issues.publishing.pulls import OwnPulls
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.issues import is_own
from postroom.sources.model import Facts
from postroom.sources.polling.events import read_events
from postroom.sources.polling.model import Poll, Watched
from postroom.sources.service import Webhooks
from postroom.sources.settings import Source

TICK_S = 1.0
"""Joins a burst of webhooks into one inspection."""

logger = logging.getLogger(__name__)


@dataclass(kw_only=True)
class _Schedule:
    """One source's inspections, by the monotonic clock."""

    swept_at: float = field(default_factory=time.monotonic)
    paused_until: float = -math.inf
    woken: set[tuple[str, int]] = field(default_factory=set)
    """The repositories and numbers of pull requests that webhooks have named."""
    error: str = ""


class Unpolled:
    def __init__(self, webhooks: Webhooks, follow: Callable[[Poll, Sequence[OwnPull]], Awaitable[Watched]]) -> None:
        self._webhooks, self._follow = webhooks, follow
        self._pulls = OwnPulls(webhooks.db)
        self._schedules: defaultdict[str, _Schedule] = defaultdict(_Schedule)

    async def take_webhook(self, source: Source, facts: Facts) -> bool:
        """Schedule an inspection if a webhook is about our pull request. Return whether it skips the rules."""
        pull = await self._find_pull(source, facts) if source.publish else None
        if not pull or pull.state == "merged":  # after a fast-forward, its head's checks are the base branch's
            return False
        if not source.polls(pull.repository):
            self._schedules[source.name].woken.add((pull.repository, pull.number))
        return facts.provenance.is_check or facts.issue.did(*REMARKS, Action.COMMENT_EDITED)

    async def run(self) -> None:
        """Inspect what is due, until cancelled."""
        while True:
            await asyncio.sleep(TICK_S)
            for source in [each for each in self._webhooks.sources.values() if each.publish]:
                schedule, now = self._schedules[source.name], time.monotonic()
                try:
                    if now >= schedule.paused_until:
                        await self.inspect(source, sweep=now >= schedule.swept_at + source.poll_interval_s)
                except Unavailable:
                    pass  # the tick reports it
                except Exception:
                    logger.exception("cannot follow the pull requests of %s", source.name)

    async def inspect(self, source: Source, *, sweep: bool) -> None:
        """Inspect the pull requests that webhooks have named, and in a sweep all open ones."""
        schedule, error = self._schedules[source.name], ""
        if sweep:
            schedule.swept_at = time.monotonic()
            pulls = await self._pulls.list_open(source.name)
            schedule.woken |= {(pull.repository, pull.number) for pull in pulls if not source.polls(pull.repository)}
        for repository, number in sorted(schedule.woken):
            schedule.woken.discard((repository, number))
            try:
                await self._inspect_one(source, repository, number)
            except ForgeError as failure:
                error = describe(failure)
                if isinstance(failure, Temporary):
                    schedule.woken.add((repository, number))
                    schedule.paused_until = time.monotonic() + (failure.retry_after_s or source.poll_interval_s)
                    break
        if sweep or error:
            schedule.error = error

    def problems(self) -> list[Problem]:
        return [
            Problem(
                kind="source",
                name=name,
                what=f"{name} cannot follow its pull requests",
                why=error,
                since=None,
                fix="postroom doctor",
            )
            for name, source in self._webhooks.sources.items()
            if source.publish and (error := self._schedules[name].error)
        ]

    async def _inspect_one(self, source: Source, repository: str, number: int) -> None:
        pull = await self._pulls.by_number(source.name, repository, number)
        assert pull
        origin = Origin(source=source.name, subject=pull.subject, repository=repository, item=f"!{number}")
        forge, _ = await open_forge(self._webhooks.forges, origin)
        seen, remarks = await FeedbackStore(self._webhooks.db, pull).seen(), []
        with suppress(Missing):
            remarks = [each for each in await forge.activities(origin.ref) if each.action in REMARKS]
        new = [each for each in remarks if each.id not in seen and not is_own(each.action, each.text)]
        poll = Poll(source=source, repository=repository, forge=forge, activities=new)
        watched = await self._follow(poll, [pull])
        arrivals = await read_events(poll, handled=watched.handled)

        async def commit(tx: TodoTransaction) -> None:
            assert watched.store
            stored = await self._webhooks.record_in(tx, arrivals)
            await watched.store(tx, {each.id: id for each, (id, _) in zip(new, stored, strict=True)})

        await self._webhooks.todos.transaction(commit)

    async def _find_pull(self, source: Source, facts: Facts) -> OwnPull | None:
        name, repository = source.name, facts.repository
        number: int | None = None
        if re.fullmatch(r"!\d{1,15}" if source.provider == "gitlab" else r"#\d{1,15}", facts.number):
            number = int(facts.number[1:])
        elif facts.provenance.is_check and facts.provenance.code != "fork":
            if pull := await self._pulls.by_head(name, repository, branch=facts.branch, commit=facts.ref):
                return pull
            number = await find_number(self._webhooks.db, source=name, repository=repository, commit=facts.ref)
        return await self._pulls.by_number(name, repository, number) if number else None
