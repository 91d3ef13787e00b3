"""Push the commits of a done todo, or hold them until a person releases them."""

import asyncio
import hashlib
import shlex
from collections.abc import Callable

from postroom.core.markdown import quoted
from postroom.core.markup import clip, code_span
from postroom.core.text import some_of
from postroom.forges.model import Repository
from postroom.queue.outbox.model import Attempt, PermanentFailure
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.requests import NewTodo
from postroom.sources.connections import Connections
from postroom.unattended.issues import results, state
from postroom.unattended.issues.destinations import routing
from postroom.unattended.issues.effects import DAEMON, Publication
from postroom.unattended.issues.ledger.model import AUTO_MERGE, CONFIDENTIAL, SECRET, kind_of_hold
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.model import CATCH_UP
from postroom.unattended.issues.origin import facts_of
from postroom.unattended.issues.publishing.work import DoneWork, default_title
from postroom.unattended.issues.record import PushMode, Record
from postroom.unattended.issues.store import IssueStore
from postroom.unattended.runners.checkout import Checkout
from postroom.unattended.runners.service import Runners
from postroom.unattended.runners.status.visibility import Visibility
from postroom.unattended.runners.workspaces.push import BranchPusher, Leaked, Pushed, PushRequest, remote_branch

MAX_LEAKS = 5
CONFIRM_TIMEOUT_S = 30
MERGES_UNREAD = "auto-merge is on, and could merge the push before anybody has read it. Turn auto-merge off first"
CATCH_UP_TASK = """\
Your last work is not pushed yet, since somebody has changed or merged the branch meanwhile. Postroom has combined \
{head} and your work in your workspace, and says below if that has left a conflict. Check that they fit together.

Your work is then pushed, even if you change nothing more. Nobody has seen your last result, so call `complete` with \
all of it again: what you did and why, and any `title`, `description` and `commit_message` that you gave. It was:

{result}"""


class Pusher:
    """Pushes a done todo's commits to their destination."""

    def __init__(
        self, *, outbox: Outbox, runners: Runners, connections: Connections, push_branch: BranchPusher
    ) -> None:
        self._push_branch = push_branch
        self._todos = outbox.todos
        self._runners = runners
        self._connections = connections

    async def push(self, work: DoneWork, record: Record) -> Pushed:
        """Push the work. Raise PermanentFailure if it is held."""
        destination = record.destination
        pull = destination.pull_to_update
        checkout = Checkout(work.run.repository or "")
        origin = work.origin
        target = await work.forge.push_target(work.repository)
        if pull and pull.head_repository != target.id:
            raise PermanentFailure(
                f"the branch of {pull.url} is not in {target.name}. Set `fork` as it was before, and retry."
            )
        bases = [destination.base] if destination.base else []
        if not pull:
            bases += await asyncio.to_thread(checkout.bases, work.run, work.repository.default_branch)
        entry = await Ledger(self._todos.db).get(origin.subject)
        released = entry.released.split() if entry else []
        if CONFIDENTIAL not in released:
            await self._hold_if_private(work, record, target)
        message = _commit_message(work, record)
        merged_at = 0
        if record.pull and record.forge.pull_state == "merged":
            merged_at = record.pull.closed_at or record.now
        secret_hold = SECRET + work.todo.id
        auto_merge_hold = AUTO_MERGE + work.todo.id
        request = PushRequest(
            run=work.run,
            forge=work.forge,
            url=target.clone_url,
            base_url=work.repository.clone_url,
            bases=bases,
            issue="" if work.ending.remaining else origin.item,
            is_update=bool(pull),
            published=await state.published_commits(self._todos.db, origin.source, origin.subject),
            commit_policy=await self._runners.commit_policy_for(
                work.runs, message=message, searches=secret_hold not in released
            ),
            earlier_work=await self._runners.list_earlier_work(work.run),
            counterpart=destination.branch,
            is_merged=work.run.started_at <= merged_at,
            may_send=not pull or auto_merge_hold in released or not await work.forge.merges_by_itself(pull.number),
            confirm=_confirm_from_thread(work.attempt),
            has_lease=work.attempt.has_lease,
        )
        try:
            pushed = await asyncio.to_thread(self._push_branch, request)
        except Leaked as leak:
            raise await self._hold(work, secret_hold, _describe_leak(leak)) from None
        await work.attempt.confirm()
        if pushed.state == "withheld":
            raise await self._hold(work, auto_merge_hold, MERGES_UNREAD)
        return pushed

    async def note(self, work: DoneWork, pushed: Pushed) -> None:
        """Store which commit the push has made of the run's provisional ones."""
        await IssueStore(self._todos.db, work.origin.source).add_push(work.origin.subject, pushed.commit)
        await self._runners.note_push(work.run, pushed.commit)
        # A secret that was removed before the push is still in the earlier runs, so its restriction stays.
        await Visibility(self._todos.db).lift(work.origin.subject, [CONFIDENTIAL, kind_of_hold(AUTO_MERGE)])

    async def _hold_if_private(self, work: DoneWork, record: Record, target: Repository) -> None:
        """Hold work whose push would disclose a request that is not public."""
        issue = record.at_issue.forge.issue
        if issue and issue.confidential and record.destination.mode is PushMode.OPEN:
            noun = "merge" if record.source.provider == "gitlab" else "pull"
            raise await self._hold(work, CONFIDENTIAL, f"the issue is confidential, and a {noun} request is not")
        if work.todo.source != work.origin.source or not work.origin.item:
            lineage = await routing.read_lineage(self._todos.db, work.todo)
            if reason := await routing.find_disclosure(self._connections, lineage, work.origin, target):
                raise await self._hold(work, CONFIDENTIAL, reason)

    async def _hold(self, work: DoneWork, key: str, reason: str) -> PermanentFailure:
        """Store a hold, and return the error that ends this attempt."""
        await Visibility(self._todos.db).restrict(work.origin.subject, kind_of_hold(key))
        await Ledger(self._todos.db).hold(work.origin.subject, key, reason)
        command = shlex.join(["postroom", "issues", "release", work.origin.name])
        return PermanentFailure(f"it is held, since {reason}. To publish it as it is: {command}")

    async def catch_up(self, work: DoneWork, pushed: Pushed, record: Record) -> Publication:
        """Have a later run take in and check the branch. Only once for a head: the runner may be unable to fetch."""
        todo = work.todo
        destination = record.destination
        branch = destination.branch or remote_branch(work.run)
        for other in record.work:  # one run does it for all the results that have waited together
            if not other.todo.reason and record.work_of(todo) in record.overtaken_by(other.todo):
                return Publication(outcome="diverged", reason=f"{other.todo.id} merges the new commits of {branch}")
        if todo.kind == CATCH_UP and facts_of(todo).get("ref", pushed.head) == pushed.head:
            raise PermanentFailure(
                f"{branch} has commits on the forge that the run lacks. Check that `git fetch` works in "
                f'{work.run.repository}, then run: postroom todo follow-up {todo.id} "Merge the new commits"'
            )
        text = CATCH_UP_TASK.format(head=pushed.head, result=quoted(clip(results.summary_of(todo))))
        about = {"ref": pushed.head}
        if destination.mode is PushMode.UPDATE:
            about["branch"] = branch
        new = NewTodo(
            id=f"{work.effect_id}-{hashlib.sha256(work.effect_id.encode()).hexdigest()[:6]}",  # short ids show its end
            queue=todo.queue,
            kind=CATCH_UP,
            title="Check the commits pushed during the last run",
            payload={"repository": work.origin.repository, "text": text, "follow_up_of": todo.id, **about},
            priority=todo.priority,
            assignee=todo.assignee,
            subject=work.origin.subject,
        )
        await self._todos.create(DAEMON, [new], source=todo.source)
        return Publication(outcome="diverged", reason=f"{new.id} merges the new commits of {branch}")


def _confirm_from_thread(attempt: Attempt) -> Callable[[], None]:
    """Return `attempt.confirm` for the thread of a push, which goes on even if the attempt is cancelled."""
    loop = asyncio.get_running_loop()

    def confirm() -> None:
        confirmation = asyncio.wait_for(attempt.confirm(), CONFIRM_TIMEOUT_S)
        asyncio.run_coroutine_threadsafe(confirmation, loop).result(CONFIRM_TIMEOUT_S)

    return confirm


def _commit_message(work: DoneWork, record: Record) -> str:
    if message := results.text_field(work.todo, "commit_message"):
        return message
    title = results.text_field(work.todo, "title")
    if not title and record.destination.mode is PushMode.OPEN:
        title = default_title(work, record)
    return " ".join(title.split())


def _describe_leak(leak: Leaked) -> str:
    listed = some_of([code_span(secret.replace("`", "")) for secret in leak.found], limit=MAX_LEAKS)
    return f"the search for secrets found {listed}"
