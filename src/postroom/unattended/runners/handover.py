"""Read what comes before a run in its plan, and give `work` to a todo that became a step after its run."""

from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from postroom.checking.findings import lacks_verdict
from postroom.checking.reporting.api import list_lines
from postroom.checking.steps.lost_tests import list_reasons
from postroom.core.check_requests import Lineage
from postroom.core.db import Database, Transaction
from postroom.core.repository import repository_name
from postroom.core.work import Verdict, Work
from postroom.queue.todos.lineage import read_lineage
from postroom.queue.todos.model import Todo
from postroom.unattended.runners.model import Run


class PlanStep(NamedTuple):
    """The todo whose work a run makes: its own, or the one that it follows up."""

    id: str
    lineage: Lineage


async def find_step(db: Database, todo: Todo) -> PlanStep | None:
    if todo.linked:
        return PlanStep(todo.id, await read_lineage(db, todo.id, accepts_forks=True))
    for id, is_done, is_merged in (await db.run("runners.steps_of_subject", subject=todo.thread))[:1]:
        if is_done and not is_merged:
            return PlanStep(id, await read_lineage(db, id, accepts_forks=True))
    return None


async def list_earlier_work(db: Database, run: Run) -> list[Work]:
    """Return the work of all steps that a run's branch may build on."""
    works = []
    for id, *_ in await db.run("runners.steps_of_subject", subject=run.subject):
        works += [handover.work for handover in (await read_lineage(db, id)).predecessors if handover.work.commit]
    return works


async def add_missing_work(db: Database | Transaction, ids: Sequence[str] | None, *, daemon: str) -> None:
    """Describe these todos and their predecessors, or all, if their runs have not reported on them as steps.

    Those were finished before anything depended on them, or by release 0.8.
    """
    statement = "runners.all_without_work" if ids is None else "runners.without_work"
    for todo_id, *row in await db.run(statement, ids=ids, daemon=daemon):
        await db.run("runners.add_work", id=todo_id, work=_read_stored_work(Run(*row), todo_id).dump())


def _read_stored_work(run: Run, todo_id: str) -> Work:
    """Return what a run has handed over, from the outcome in its evidence."""
    verdict, summary = _read_verdict(run)
    return Work(
        agent=run.agent,
        run_id=run.id,
        verdict=verdict,
        summary=summary,
        warnings=list_lines(run.evidence, "warning"),
        check=run.check_command,
        directory=run.repository,
        clone=run.repository,
        repository=repository_name(Path(run.repository or "")),
        branch=run.branch,
        commit=None if verdict == "unchanged" else run.commit,
        is_tested=verdict == "passed" and not any(finding.kind == "ignored_files" for finding in run.evidence),
        test_reasons=list_reasons(run.evidence),
        has_foreign_code=run.has_foreign_code,
        unapproved=[todo_id] if run.has_foreign_code and verdict != "unchanged" else [],
    )


def _read_verdict(run: Run) -> tuple[Verdict, str]:
    if not run.branch:
        return "unchanged", ""
    if run.check_exit_code is None or run.fails_check:
        has_failed = run.fails_check and not lacks_verdict(run.evidence)
        return "failed" if has_failed else "unchecked", "; ".join(list_lines(run.evidence, "failure"))
    if any(finding.kind == "check_excused" for finding in run.evidence):
        return "old_failures", ""
    return "passed", "; ".join(list_lines(run.evidence, "good"))
