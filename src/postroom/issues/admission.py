"""Keep an issue from starting while its pull request would only waste a reviewer's time, and name its branch."""

import hashlib
import re
import unicodedata
from dataclasses import dataclass

from postroom.forges.code_host import CodeHost
from postroom.issues import decide
from postroom.issues.ledger.store import Ledger
from postroom.issues.model import Record, Work
from postroom.issues.publishing.origin import Origin
from postroom.issues.publishing.pulls import OwnPulls
from postroom.issues.publishing.replies import Replies
from postroom.queue.todos.model import Todo
from postroom.queue.todos.service import Todos
from postroom.sources.providers.provider import prose
from postroom.sources.settings import Source

MAX_TOPIC = 40
_FILLER = re.compile("an?|the|is|are|was|be|of|to|in|on|for|with|when|its?|and|or|bug|help|please")


@dataclass(frozen=True, kw_only=True)
class Admission:
    """Each test returns what the todo has to wait for, or an empty string."""

    todos: Todos
    replies: Replies

    async def find_crowd(self, source: Source, origin: Origin, todo: Todo) -> str:
        """Needs no request to the forge, since many issues may wait for this."""
        ledger, limit = Ledger(self.todos.db), source.max_open_pull_requests
        pulls = await OwnPulls(self.todos.db).of_subject(origin.subject)
        if not decide.is_crowded(source, pulls, await ledger.count_open(origin) if limit else 0):
            return ""
        reason = f"a review of its other pull requests, of which at most {limit} may be open"
        await ledger.wait(origin.subject, todo.id, reason)
        return reason

    async def find_rival(self, host: CodeHost, record: Record, todo: Todo) -> str:
        ledger = Ledger(self.todos.db)
        entry = await ledger.get(record.origin.subject)
        if not decide.yields(record, record.work_of(todo), yielded_at=entry.yielded_at if entry else None):
            return ""
        if not (rivals := await host.closing_pulls(record.origin.ref)):
            return ""
        reason = f"{rivals[0]}, which would close this issue. To start anyway, remove the label and set it again"
        await ledger.wait(record.origin.subject, todo.id, reason, yields=True)
        return reason

    async def admit(self, host: CodeHost, record: Record, work: Work) -> str:
        """Return the name of the subject's branch, or "" for the runner's own. It never changes."""
        ledger, origin = Ledger(self.todos.db), record.origin
        if (entry := await ledger.get(origin.subject)) and entry.waiting_id:
            await ledger.wait(origin.subject, None)
            await self.todos.transaction(lambda tx: self.replies.refresh(tx, origin))
        if entry and entry.branch is not None:
            return entry.branch
        name = ""
        is_plain = origin.name == origin.thread if origin.item else work.todo.source != origin.source
        if record.source.branch and is_plain and not record.pull:
            number = origin.item or "x" + hashlib.sha256(origin.subject.encode()).hexdigest()[:6]  # no issue's number
            name = name_branch(record.source.branch, number, prose(work.facts, "title") or work.todo.title)
            name = "" if await (host.fork or host).branch_head(name) else name  # it is somebody else's
        return await ledger.name_branch(origin.subject, name)


def name_branch(pattern: str, item: str, title: str) -> str:
    """Return `postroom/7-empty-cart`. A title without Latin letters gives `postroom/7`."""
    letters = unicodedata.normalize("NFKD", title).encode("ascii", "ignore").decode().lower().replace("'", "")
    words = [each for each in re.findall("[a-z0-9]+", letters) if not _FILLER.fullmatch(each)]
    topic = "-".join(words[:5])
    if len(topic) > MAX_TOPIC:
        topic = topic[: MAX_TOPIC + 1].rpartition("-")[0]
    pattern = pattern if topic else re.sub(r"[-_/]\{topic}|\{topic}[-_/]?", "", pattern)
    return pattern.format(number=item.replace("#", "").replace("!", "mr"), topic=topic)
