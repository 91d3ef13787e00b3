"""Give one pull request to an issue that Linear syncs with GitHub, although both copies get the label.

Only Linear's copy knows of the other. So it gives way to any work there, and otherwise leaves its todo's id with
GitHub's copy, which then gives way in turn.
"""

from collections.abc import Sequence

from postroom.core.db import Database
from postroom.forges.accounts import has_name
from postroom.queue.todos.model import Todo
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.store import IssueStore, PullKey


async def claim(db: Database, record: Record, todo: Todo) -> str:
    """Reserve an issue's copies for a todo, or return why another one has the work. `record` is the code host's."""
    issue = record.at_issue.forge.issue
    if not issue or issue.ref.pull or record.forge.pull_state == "open" or record.is_publishing:
        return ""
    store = IssueStore(db, record.source.name)
    repository = record.origin.repository
    if not record.tracked:
        if await _is_under_way(db, store, await store.synced_todos(PullKey(repository, issue.ref.number))):
            return "it is already working on this issue's copy in Linear"
        return ""
    for name, number in issue.synced_with:
        copy = PullKey(repository, number)
        if not has_name([repository], name) or todo.id in await store.handled(copy):
            continue
        for item, subject, _ in await store.subjects_of(repository, [f"#{number}"]):
            if await _is_under_way(db, store, [work.todo for work in await store.work(subject)]):
                return f"it is already working on this issue's copy {repository}{item}"
        await store.mark_handled(copy, [todo.id])
    return ""


async def _is_under_way(db: Database, store: IssueStore, todos: Sequence[Todo]) -> bool:
    """Return whether some todos will bring a pull request, or have an open one. Unapproved work holds up nothing."""
    if any(todo.trusted and not todo.is_finished for todo in todos):
        return True
    for subject in {todo.thread for todo in todos}:
        if await store.is_publishing(subject):
            return True
        if any(pull.state == "open" for pull in await OwnPulls(db).of_subject(subject)):
            return True
    return False
