"""Give a run's todo its requirements: its own, those of its subject's earlier work, or its issue's checklist."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from postroom.checking.findings import list_requirements
from postroom.core.checklist import Checklist
from postroom.core.requirement_results import RequirementResult
from postroom.core.requirements import Requirement, RequirementList
from postroom.queue.todos.model import Todo
from postroom.queue.todos.store import TodoStore
from postroom.unattended.runners.model import Run

ISSUE = "the issue"
"""The author of a checklist's items. Not every tracker says who has edited an issue."""


class Settled(NamedTuple):
    todo: Todo
    earlier_results: list[RequirementResult]
    """What the subject's earlier work has named for these requirements."""


async def settle_requirements(
    store: TodoStore, todo: Todo, earlier: Sequence[Run], checklist: Checklist | None
) -> Settled:
    """A follow-up replaces its pull request's evidence, so it keeps the requirements. `earlier` is oldest first."""
    last = next((run for run in reversed(earlier) if run.outcome == "done" and list_requirements(run.evidence)), None)
    before: tuple[Requirement, ...] = ()
    for other in await store.load([last.todo_id]) if last else ():
        before = other.requirements
    requirements = RequirementList(todo.requirements or (() if todo.linked else before), author=ISSUE)
    if checklist:
        of_others = [requirement.text for requirement in requirements.requirements if requirement.author != ISSUE]
        requirements.follow(checklist.unticked, kept=[*checklist.ticked, *of_others])
    new = tuple(requirements.requirements)
    if new != todo.requirements:
        await store.set_requirements(todo.id, old=todo.requirements, new=new)
    same = {old.number for old in before for now in new if (old.number, old.text) == (now.number, now.text)}
    results = [result for result in list_requirements(last.evidence) if result.number in same] if last else []
    return Settled(replace(todo, requirements=new), results)
