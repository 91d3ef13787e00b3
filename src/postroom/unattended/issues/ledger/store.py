"""Write the ledger, in the transaction of what it records."""

import json
from collections import defaultdict
from collections.abc import Sequence
from pathlib import PurePath

from pydantic_core import to_json

from postroom.checking.findings import Finding
from postroom.core.db import Database, Transaction
from postroom.programs import Usage
from postroom.queue.todos.model import Todo
from postroom.sources.providers.provider import prose
from postroom.unattended.issues.ledger.model import LedgerEntry, WaitCause
from postroom.unattended.issues.model import FOLLOW_UPS, REVIEW
from postroom.unattended.issues.origin import Origin, facts_of
from postroom.unattended.issues.pulls.model import OwnPull, PullState


class Ledger:
    """The statements of `ledger.sql` as methods, inside a transaction or outside."""

    def __init__(self, db: Database | Transaction) -> None:
        self._db = db

    async def get(self, subject: str) -> LedgerEntry | None:
        return next((LedgerEntry(*row) for row in await self._db.run("ledger.get", subject=subject)), None)

    async def touch(self, origin: Origin, todo: Todo) -> None:
        """Put an issue at the top of the list. Only its own request says what it is called."""
        facts = facts_of(todo)
        reviews_our_pull = todo.kind == REVIEW and facts.get("number") != origin.item
        if todo.kind in FOLLOW_UPS or "follow_up_of" in facts or reviews_our_pull:
            facts = {}
        await self._db.run(
            "ledger.touch",
            subject=origin.subject,
            source=origin.source,
            repository=origin.repository,
            name=origin.name,
            title=prose(facts, "title") or todo.title,
            url=prose(facts, "url").partition("#")[0],  # a mention links its comment
        )

    async def describe(self, subject: str, *, title: str, url: str) -> None:
        await self._db.run("ledger.describe", subject=subject, title=title, url=url)

    async def note_todo(self, origin: Origin, todo: Todo) -> None:
        """Copy what should outlive a todo, which the caller's transaction has locked."""
        await self.touch(origin, todo)
        runs = await self._db.run("ledger.runs", todo_id=todo.id)
        path, command, code, evidence = runs[-1] if runs else ("", None, None, "[]")
        await self._db.run(
            "ledger.save_round",
            todo_id=todo.id,
            subject=origin.subject,
            title=todo.title,
            state=todo.shown,
            program=PurePath(path or "").name,
            runs=len(runs),
            check_command=command,
            check_exit_code=code,
            evidence=evidence,
            created_at=todo.created_at,
        )
        if runs:
            await self.note_usage(todo.id)

    async def note_usage(self, todo_id: str) -> None:
        """Copy the usage of a todo's runs to its round, if it has one, and to the totals. Idempotent."""
        rounds = await self._db.run("ledger.lock_round", todo_id=todo_id)
        if not rounds:
            return
        [(repository, counted, counted_unreported)] = rounds
        shares: defaultdict[str, Usage] = defaultdict(Usage)
        for path, input, output, cost_usd, unreported_usd in await self._db.run("ledger.usage", todo_id=todo_id):
            usage = Usage(input_tokens=input, output_tokens=output, cost_usd=cost_usd, unreported_usd=unreported_usd)
            shares[PurePath(path or "").name] += usage
        total = Usage.total(shares.values())
        await self._db.run(
            "ledger.set_usage",
            todo_id=todo_id,
            tokens=total.tokens,
            cost_usd=total.cost_usd,
            unreported_usd=total.unreported_usd,
            counted=json.dumps({name: share.cost_usd or 0 for name, share in shares.items()}),
            counted_unreported=json.dumps({name: share.unreported_usd or 0 for name, share in shares.items()}),
        )
        for name, share in sorted(shares.items()):
            cost_usd = (share.cost_usd or 0) - json.loads(counted).get(name, 0)
            unreported_usd = (share.unreported_usd or 0) - json.loads(counted_unreported).get(name, 0)
            if cost_usd or unreported_usd:
                await self._add_totals(repository, name, cost_usd=cost_usd, unreported_usd=unreported_usd)

    async def set_evidence(self, ids: Sequence[str], findings: Sequence[Finding], exit_code: int | None) -> None:
        """Give the rounds of some todos newer evidence, and the exit code if a check has run."""
        evidence = to_json(findings).decode()
        await self._db.run("ledger.set_evidence", ids=ids, evidence=evidence, check_exit_code=exit_code)

    async def set_tracker(self, subject: str, source: str) -> None:
        await self._db.run("ledger.set_tracker", subject=subject, tracker=source)

    async def routed(self, ids: Sequence[str]) -> dict[str, tuple[str, str]]:
        """Return the code host and the repository of those todos that a runner has started for a pull request."""
        rows = await self._db.run("ledger.routed", ids=ids) if ids else []
        return {id: (source, repository) for id, source, repository in rows}

    async def note_pull(self, pull: OwnPull, state: PullState, *, at: int) -> None:
        """Count the change of a pull request from its stored state to a new one."""
        await self._add_totals(
            pull.repository,
            pull.program,
            merged=int(state == "merged"),
            closed=int(state == "closed") - int(pull.state == "closed"),  # a reopening takes one back
            merge_ms=max(at - pull.created_at, 0) if state == "merged" else 0,
        )

    async def name_branch(self, subject: str, branch: str) -> str:
        """Return the subject's branch, which is this one unless it has had another."""
        [(name,)] = await self._db.run("ledger.name_branch", subject=subject, branch=branch)
        return str(name)

    async def set_branch(self, subject: str, branch: str) -> None:
        await self._db.run("ledger.set_branch", subject=subject, branch=branch)

    async def wait(self, subject: str, todo_id: str | None, cause: WaitCause | None, reason: str) -> None:
        """Store what a todo waits for."""
        yields = cause is WaitCause.COMPETING_PULL_REQUEST
        name = cause.value if cause else None
        await self._db.run("ledger.wait", subject=subject, todo_id=todo_id, cause=name, reason=reason, yields=yields)

    async def waiting(self, repository: str) -> list[str]:
        return sorted(id for (id,) in await self._db.run("ledger.waiting", repository=repository))

    async def count_open(self, origin: Origin) -> int:
        """Count the repository's other subjects whose pull request is open, or about to be."""
        place = {"source": origin.source, "repository": origin.repository, "subject": origin.subject}
        [(count,)] = await self._db.run("ledger.count_open", **place)
        return int(count)

    async def hold(self, subject: str, key: str = "", reason: str = "") -> None:
        """Record why a publication is held or, without a key, that none is."""
        await self._db.run("ledger.hold", subject=subject, hold=key, reason=reason)

    async def _add_totals(
        self,
        repository: str,
        program: str,
        *,
        merged: int = 0,
        closed: int = 0,
        merge_ms: int = 0,
        cost_usd: float = 0.0,
        unreported_usd: float = 0.0,
    ) -> None:
        counts = {"merged": merged, "closed": closed, "merge_ms": merge_ms}
        costs = {"cost_usd": cost_usd, "unreported_usd": unreported_usd}
        await self._db.run("ledger.add_totals", repository=repository, program=program, **counts, **costs)
