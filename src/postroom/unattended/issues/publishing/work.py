"""A done todo, with all that its publication needs."""

from collections.abc import Sequence
from dataclasses import dataclass

from postroom.forges.description import Ending
from postroom.forges.forge import Forge
from postroom.forges.model import Repository
from postroom.queue.outbox.model import Attempt
from postroom.queue.todos.model import Todo
from postroom.unattended.issues import results
from postroom.unattended.issues.effects import PULL_MARKER
from postroom.unattended.issues.model import PART
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.record import Record
from postroom.unattended.runners.model import TAKE, Run


@dataclass(frozen=True, kw_only=True)
class DoneWork:
    """A done todo with its runs, and the repository that it is published to."""

    attempt: Attempt
    origin: Origin
    todo: Todo
    runs: Sequence[Run]
    """The todo's runs, newest first."""
    forge: Forge
    repository: Repository
    all_runs: Sequence[Run]
    """Also the runs of other todos for the same pull request."""
    ending: Ending
    tracked: Origin | None
    """The issue, if it is not on the forge."""
    pages_url: str
    """Where colleagues can see the runs, if anywhere."""

    @property
    def effect_id(self) -> str:
        return self.attempt.effect_id

    @property
    def run(self) -> Run:
        return self.runs[0]

    @property
    def fails_check(self) -> bool:
        """Whether the last commit fails, or has no verdict. Such work is done only if the base does no better."""
        return self.run.fails_check

    @property
    def marker(self) -> str:
        return PULL_MARKER + self.effect_id


def default_title(work: DoneWork, record: Record) -> str:
    """Return the title for work whose agent has given none."""
    issue = record.at_issue.forge.issue
    if work.todo.kind == TAKE and not issue:
        return results.summary_of(work.todo)  # the person's one line
    if issue and work.todo.kind != PART:
        return _approved_title(record) or work.todo.title
    return work.todo.title


def _approved_title(record: Record) -> str:
    """Return the issue's title as a trusted todo has it. An untrusted author may have edited the current one."""
    for work in record.work:
        if work.todo.trusted and work.facts.get("title"):
            return str(work.facts["title"])
    return record.pull.title if record.pull else ""
