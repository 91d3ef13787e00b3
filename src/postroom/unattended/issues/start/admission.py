"""Keep an issue from starting while it is blocked or would only waste a reviewer's time, and name its branch."""

import hashlib
import re
import unicodedata
from dataclasses import dataclass

from postroom.forges.code_host import CodeHost
from postroom.forges.errors import RateLimited, Temporary
from postroom.forges.forge import Forge
from postroom.forges.model import Action, Repository
from postroom.forges.tracker import Tracker
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Todo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.polling.model import Poll
from postroom.sources.polling.store import wake_poller
from postroom.sources.providers.provider import prose
from postroom.sources.settings import Source
from postroom.unattended.issues import decide
from postroom.unattended.issues.ledger.model import WaitCause
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.model import Work
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.origin import Origin, parse_origin
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.reconciling.pacing import Pacing
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.start import blockers
from postroom.unattended.issues.start.blockers import Blockers
from postroom.unattended.issues.store import IssueStore

MAX_TOPIC = 40
_FILLER = re.compile("an?|the|is|are|was|be|of|to|in|on|for|with|when|its?|and|or|bug|help|please")


@dataclass(frozen=True, kw_only=True)
class Admission:
    """Decides whether a todo may start now. Each `check_` method returns what it waits for, or an empty string."""

    todos: Todos
    replies: Replies

    async def check_open_pull_request_limit(self, source: Source, origin: Origin, todo: Todo) -> str:
        """Check `max_open_pull_requests`, without a request to the forge, since many issues may wait for this."""
        ledger = Ledger(self.todos.db)
        limit = source.max_open_pull_requests
        if decide.is_exempt_from_limit(source, origin, todo):
            return ""
        pulls = await OwnPulls(self.todos.db).of_subject(origin.subject)
        others = await ledger.count_open(origin) if limit else 0
        if not decide.exceeds_open_pull_request_limit(source, pulls, others):
            return ""
        reason = f"a review of Postroom's other pull requests, since at most {limit} may be open at once"
        await self._wait(origin, todo.id, WaitCause.OPEN_PULL_REQUESTS, reason)
        return reason

    async def check_blockers(self, tracker: Tracker, record: Record, todo: Todo) -> str:
        """Check whether the tracker marks the issue as blocked by others."""
        source = record.source
        origin = record.origin
        if not decide.waits_for_blockers(record, record.work_of(todo)):
            return ""
        reason = await self._note_blockers(Blockers(tracker), origin, todo.id)
        if reason and source.is_followed and not source.polls(origin.repository):  # nothing else may have it polled
            await self.todos.transaction(lambda tx: wake_poller(tx, source.name, origin.repository))
        return reason

    async def check_competing_pull_requests(self, host: CodeHost, record: Record, todo: Todo) -> str:
        """Check whether somebody else's pull request would close the issue."""
        entry = await Ledger(self.todos.db).get(record.origin.subject)
        yielded_at = entry.yielded_at if entry else None
        if not decide.yields_to_pull_requests(record, record.work_of(todo), yielded_at=yielded_at):
            return ""
        competing = await host.closing_pulls(record.origin.ref)
        if not competing:
            return ""
        reason = (
            f"the pull request {competing[0]}, which would close this issue. "
            "To start anyway, remove the label and set it again"
        )
        await self._wait(record.origin, todo.id, WaitCause.COMPETING_PULL_REQUEST, reason)
        return reason

    async def check_pull_request_policy(self, forge: Forge, repository: Repository, origin: Origin, todo: Todo) -> str:
        """Check whether the repository would take a pull request from our fork."""
        if not forge.is_barred_from_pulls(repository):
            return ""
        reason = f"write access to {repository.name}, where only collaborators may open pull requests"
        await self._wait(origin, todo.id, WaitCause.WRITE_ACCESS, reason)
        return reason

    async def admit(self, origin: Origin) -> None:
        """End a subject's wait, if it had to."""
        entry = await Ledger(self.todos.db).get(origin.subject)
        if entry and entry.waiting_id:
            await self._wait(origin, None)
            await self.todos.transaction(lambda tx: self.replies.refresh(tx, origin))

    async def choose_branch(self, host: CodeHost, record: Record, work: Work) -> str:
        """Return the name of the subject's branch, or "" for the runner's own. It never changes."""
        ledger = Ledger(self.todos.db)
        origin = record.origin
        entry = await ledger.get(origin.subject)
        if entry and entry.branch is not None:
            return entry.branch
        name = ""
        uses_pattern = origin.name == origin.thread if origin.item else work.todo.source != origin.source
        if record.source.branch and uses_pattern and not record.pull:
            substitute = "x" + hashlib.sha256(origin.subject.encode()).hexdigest()[:6]  # no issue's number
            number = record.at_issue.origin.key or substitute
            name = name_branch(record.source.branch, number, prose(work.facts, "title") or work.todo.title)
            if await (host.fork or host).branch_head(name):  # it is somebody else's
                name = ""
        return await ledger.name_branch(origin.subject, name)

    async def review_blocked(self, poll: Poll, pacing: Pacing, *, now: float) -> None:
        """Bring up to date what a repository's blocked issues wait for, and let those start that are free."""
        links = Blockers(poll.tracker)
        rows = await IssueStore(self.todos.db, poll.source.name).blocked(poll.repository)
        blocked = {subject: (todo_id, reason) for subject, todo_id, reason in rows}
        if any(activity.action == Action.CLOSED for activity in poll.activities):
            for subject in blocked:
                pacing.note_change(subject)
        for subject in pacing.due(poll, list(blocked), now=now):
            try:
                if origin := parse_origin(poll.source, subject):
                    await self._refresh_blockers(links, origin, *blocked[subject])
            except RateLimited:
                raise
            except Temporary:  # one issue holds up no other, and its next attempt to start reports the error
                continue

    async def _refresh_blockers(self, links: Blockers, origin: Origin, todo_id: str, stored: str) -> None:
        """Read one issue's blockers again.

        While its own blockers stay the same, only an attempt to start searches for a cycle.
        """
        reason = blockers.describe(await links.of(origin.ref), origin)
        if reason != stored:
            current = await self._note_blockers(links, origin, todo_id, stored=stored)
            if current != stored:
                await self.todos.transaction(lambda tx: self.replies.refresh(tx, origin))
        if not reason:  # at each poll until the start, since an attempt to start may have been under way
            await self.todos.transaction(lambda tx: TodoChanges(self.todos, tx).run_now(todo_id))

    async def _note_blockers(self, links: Blockers, origin: Origin, todo_id: str, *, stored: str | None = None) -> str:
        """Return what a todo waits for, and store any change. `stored` is the last reason, or None at a start."""
        cycle = await links.find_cycle(origin.ref)
        if cycle:
            reason = blockers.describe_cycle(cycle, origin)
        else:
            reason = blockers.describe(await links.of(origin.ref), origin)

        async def note(tx: TodoTransaction) -> None:
            entry = await Ledger(tx).get(origin.subject)
            if stored is not None and not (entry and entry.waiting_id == todo_id):
                return  # it has started meanwhile
            await IssueStore(tx, origin.source).set_blockers(origin.subject, "cycle" if cycle else "open")
            await Ledger(tx).wait(origin.subject, todo_id, WaitCause.BLOCKERS, reason)

        if reason != (stored or ""):
            await self.todos.transaction(note)
        return reason

    async def _wait(
        self, origin: Origin, todo_id: str | None, cause: WaitCause | None = None, reason: str = ""
    ) -> None:
        """Store a wait that is not for blockers or, without a todo, the end of any."""
        await IssueStore(self.todos.db, origin.source).set_blockers(origin.subject, "")
        await Ledger(self.todos.db).wait(origin.subject, todo_id, cause, reason)


def name_branch(pattern: str, item: str, title: str) -> str:
    """Return `postroom/7-empty-cart`. A title without Latin letters gives `postroom/7`."""
    letters = unicodedata.normalize("NFKD", title).encode("ascii", "ignore").decode().lower().replace("'", "")
    words = [word for word in re.findall("[a-z0-9]+", letters) if not _FILLER.fullmatch(word)]
    topic = "-".join(words[:5])
    if len(topic) > MAX_TOPIC:
        topic = topic[: MAX_TOPIC + 1].rpartition("-")[0]
    if not topic:
        pattern = re.sub(r"[-_/]\{topic}|\{topic}[-_/]?", "", pattern)
    return pattern.format(number=item.replace("#", "").replace("!", "mr"), topic=topic)
