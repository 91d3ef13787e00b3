"""Take over what only a lost machine could do: its publications, and the rechecks of its pull requests."""

from collections.abc import Collection
from dataclasses import dataclass
from functools import partial

from postroom.queue.outbox.model import Stranded
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.registry import Sources
from postroom.unattended.issues.effects import PUBLISH, REFRESH, Submission
from postroom.unattended.issues.origin import Origin
from postroom.unattended.runners.service import Runners


async def list_reserved(outbox: Outbox) -> list[str]:
    """Return the subjects whose finished work is not pushed yet, and is not on this machine."""
    return [subject for (subject,) in await outbox.db.run("takeover.reserved", daemon=outbox.daemon)]


@dataclass(frozen=True, kw_only=True)
class Takeover:
    """Every step is safe to run on several daemons at once."""

    outbox: Outbox
    runners: Runners
    sources: Sources

    async def tick(self) -> None:
        sources = [name for name, source in self.sources.all.items() if source.publish]
        if not sources:
            return
        machines = self.runners.machines
        living = [machine.daemon for machine in await machines.list_all() if machine.state != "lost"]
        for effect in await self.outbox.find_stranded(living, after_ms=machines.lost_after_ms):
            await self.outbox.todos.transaction(partial(self._unpin, effect=effect))
        await self._adopt_evidence(living, sources)

    async def _unpin(self, tx: TodoTransaction, effect: Stranded) -> None:
        """Let any daemon perform an effect. The publisher then finds its run abandoned, and has it done again."""
        if effect.kind == PUBLISH:
            origin = Submission.model_validate(effect.payload).origin
            if await self.outbox.unpin(tx, effect, source=origin.source):
                await self.runners.abandon(tx, origin.subject, daemon=effect.daemon)
        elif effect.kind == REFRESH:
            await self.outbox.unpin(tx, effect, source=Origin.model_validate(effect.payload).source)

    async def _adopt_evidence(self, living: Collection[str], sources: Collection[str]) -> None:
        db = self.outbox.db
        rows = await db.run("takeover.stranded_evidence", living=living, sources=sources)
        for subject, lost_daemon, queue, repository in rows:
            runner = self.runners.find_runner(queue=queue, repository=repository)
            if runner:
                await db.run(
                    "takeover.adopt_evidence",
                    subject=subject,
                    lost_daemon=lost_daemon,
                    daemon=self.outbox.daemon,
                    runner=runner.name,
                )
