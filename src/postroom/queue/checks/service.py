"""What agents and people do with checks: propose a completion, ask for a report, wait for either, or overrule."""

from collections.abc import Sequence
from dataclasses import asdict, replace

from pydantic_core import from_json, to_json

from postroom.core.auth.model import Caller
from postroom.core.check_requests import KnownCheck
from postroom.core.db import Change, Database, Transaction
from postroom.core.work import Checkout, Work
from postroom.errors import CheckFailed, Conflict, Forbidden, PostroomError
from postroom.mail.identity.store import AgentStore
from postroom.mail.messages.model import NewMessage
from postroom.mail.messages.store import MessageStore
from postroom.queue.checks.model import Check, CheckAnswer, Checker, StoredReport
from postroom.queue.checks.store import GRACE_S, CheckStore
from postroom.queue.todos.access import describe_state
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Todo
from postroom.queue.todos.proposals import Proposals
from postroom.queue.todos.requests import Completion, Lease, Outcome
from postroom.queue.todos.service import Todos
from postroom.queue.todos.store import TodoStore
from postroom.queue.todos.transitions import TodoTransaction

WAIT_S = 50.0
"""Several agent programs give up on a tool after a minute."""
START_WAIT_S = 15.0
"""How long a claim waits until its checker has recorded the files."""
STEP_WAIT_S = 45.0
"""The same for a step, for which the checker may have to move the worktree and to renew its database."""
_NOT_READY = (
    "Postroom may still be preparing your folder for this step. Read `git status` and `git log` before you edit"
)
FIX_AND_REPEAT = "the todo is still yours: when this is resolved, complete it again"
_CHOICE = "Answer to give the todo back to an agent, or complete it by hand: postroom todo accept {id}"
_UNAPPROVED = "its author is not trusted, and nobody has approved it"
_ONLY_COMMITS = "This work was not checked, so only its committed files are handed over"
_PROPOSED = (
    "{work.agent} has called complete before, on {work.revision} in {work.directory}, with the result {result}. "
    "That has not finished the todo, so call complete again when the work is ready"
)
_STILL_RUNNING = "The check is still running. End your turn, and do not ask again: its report comes as a message."


class CheckedAttempts:
    """Has an agent's checker record the files at each claim, and adds its warnings to the claimed todo."""

    def __init__(self, db: Database) -> None:
        self._db = db
        self._store = CheckStore(db)
        self._agents: set[str | None] = set()
        """Those with a checker. It only spares other agents' claims a query."""

    async def refresh(self) -> list[Checker]:
        """Read which agents have a checker, and return all checkers."""
        checkers = await self._store.checkers()
        self._agents = {checker.agent for checker in checkers}
        return checkers

    async def after_claim(self, caller: Caller, claimed: Sequence[Todo], is_repeated: bool) -> None:
        """Add what was proposed for the todos before, and what the caller's checker knows."""
        checker = await self._store.checker_of(caller.name) if caller.name in self._agents else None
        if checker and not (checker.is_dead or is_repeated):
            is_ready = await self._record_starts(caller, checker, claimed)
            for todo in claimed:
                if todo.linked and not is_ready:
                    todo.warnings += (_NOT_READY,)
        for todo in claimed:
            if caller.checkout and (todo.note is not None or todo.work):
                _, proposal = await Proposals(self._db).latest(todo.id)
                if isinstance(proposal, Completion):
                    todo.warnings += (_PROPOSED.format(work=proposal.work, result=to_json(proposal.result).decode()),)
            if checker:
                check = KnownCheck(command=checker.command)
                for start in await self._store.starts(todo.id, todo.lease_id):
                    if start.refusal:
                        raise Conflict(start.refusal, hint="complete or release that todo first")
                    todo.warnings += tuple(start.warnings)
                    check = start.check or check
                todo.check = check if todo.trusted else None

    async def _record_starts(self, caller: Caller, checker: Checker, claimed: Sequence[Todo]) -> bool:
        """Hold a claim until the checker has seen the files from which the work begins. Return whether it has."""
        wait_s = STEP_WAIT_S if any(todo.linked for todo in claimed) else START_WAIT_S

        async def request(tx: Transaction) -> list[str]:
            ids = []
            for todo in claimed:
                id = await CheckStore(tx).add(
                    checker,
                    "start",
                    todo_id=todo.id,
                    lease_id=todo.lease_id,
                    directory=caller.checkout.directory if caller.checkout else None,
                    wait_s=wait_s,
                )
                ids.append(id)
            return ids

        ids = await self._db.transaction(request)
        self._db.signals.publish([Change(f"checker:{checker.id}")])
        return bool(await _wait_for(self._db, ids[-1], wait_s))  # they are answered in order


class Checks:
    """Holds back a completion, and lets its agent wait or a person overrule. `checkers.py` applies the verdict."""

    def __init__(self, todos: Todos) -> None:
        self._todos = todos
        self._db = todos.db
        self._store = CheckStore(todos.db)

    async def propose(self, caller: Caller, outcome: Outcome) -> PostroomError | None:
        """Store a completion as a proposal, and ask the agent's checker to judge it. Return why not."""

        async def propose(tx: TodoTransaction) -> bool:
            lease = await CheckStore(tx).lock_lease(outcome.id, outcome.lease_id)
            if lease is None:
                return False
            owner, is_trusted = lease
            checker = await CheckStore(tx).checker_of(owner)
            if checker is None:  # its program has ended since the first try
                return False
            checkout = caller.checkout or Checkout()
            work = Work(**asdict(checkout), agent=owner, verdict="checking", check=checker.command)
            if not is_trusted:
                work = replace(work, verdict="unchecked", summary=_UNAPPROVED)
                question = f"The work of {owner} was not checked, since {_UNAPPROVED}."
                question += f" To have it checked, first run: postroom todo approve {outcome.id}"
                await ask_person(self._todos, tx, Completion.of(outcome, work), question)
                return False
            await TodoStore(tx).heartbeat([Lease(id=outcome.id, lease_id=outcome.lease_id)])
            await Proposals(tx).add(Completion.of(outcome, work))
            await CheckStore(tx).add(
                checker, "completion", todo_id=outcome.id, lease_id=outcome.lease_id, directory=checkout.directory
            )
            [(_, queue, *_)] = await CheckStore(tx).set_work(outcome.id, outcome.lease_id, work)
            tx.changes += [Change(f"checker:{checker.id}"), Change(f"todos:{queue}", outcome.id, "claimed", owner)]
            return True

        return None if await self._todos.transaction(propose) else Conflict(f"todo {outcome.id} is not being checked")

    async def checks_any(self, processes: Sequence[str], *, agent: str) -> bool:
        """Return whether the agent has a checker, or the program among these processes does."""
        checkers = await self._store.checkers()
        return any(checker.agent == agent or checker.program in processes for checker in checkers)

    async def await_verdict(self, caller: Caller, id: str, wait_s: float = WAIT_S) -> Todo:
        """Return a todo that is done, or still being checked after the wait. Raise CheckFailed if it was sent back."""
        todo = await self._todos.get(caller, id)
        answer = None
        for check in await self._store.last_completion(todo.id):
            if check.agent == caller.name:
                answer = await self._collect(check.id, wait_s)
        todo = await self._todos.get(caller, todo.id)
        if todo.work and todo.is_checking:
            progress = await AgentStore(self._db).describe_checks(caller, todo.owner, todo.id)
            return replace(todo, work=replace(todo.work, summary=" ".join(progress)))
        if todo.state == "done":
            return todo
        if answer and todo.state == "claimed":
            raise CheckFailed(answer.text, hint=FIX_AND_REPEAT)
        if answer and todo.blocked == "answer":
            raise CheckFailed(answer.text, hint="the todo now waits for a person: stop working on it")
        raise Conflict(f"todo {todo.id} is not done: {describe_state(todo)}", hint="stop working on it")

    async def verify(self, caller: Caller) -> str:
        """Return the report on the caller's present files, or say that it will be mailed."""
        checker = await self._store.checker_of(caller.name)
        if checker is None:
            raise Forbidden("you were not started with --check", hint="in a shell, run `postroom verify --local`")
        todo_id, lease_id, is_trusted = await self._store.last_claim(caller.name) or (None, None, True)
        if not is_trusted:
            return f"The todo {todo_id} is not checked, since {_UNAPPROVED}."
        request = {"todo_id": todo_id, "lease_id": lease_id, "directory": (caller.checkout or Checkout()).directory}
        id = await self._db.transaction(lambda tx: CheckStore(tx).add(checker, "verify", **request))
        self._db.signals.publish([Change(f"checker:{checker.id}")])
        answer = await self._collect(id, WAIT_S)
        if answer:
            return answer.text
        if not await self._store.get(id):
            return "The check was withdrawn."
        return " ".join([_STILL_RUNNING, *await AgentStore(self._db).describe_checks(caller, caller.name)])

    async def accept(self, caller: Caller, id: str, *, commit: str | None = None) -> Todo:
        """Complete a todo with its agent's last proposal, whatever the check says; with `commit`, only with that."""
        caller.check_admin()
        if not caller.is_person:
            raise Forbidden("only a person may overrule a check", hint="fix the failure, or call ask")
        todo = await self._todos.get(caller, id)
        old = todo.work
        if old is None and todo.is_finished:
            raise Conflict(f"todo {todo.id} cannot be accepted: {describe_state(todo)}")
        if old is None:
            raise Conflict(f"no agent has proposed to complete todo {todo.id}", hint=f"postroom todo claim {todo.id}")
        if commit is not None and commit != (old.commit or ""):
            raise Conflict(f"todo {todo.id} was not completed, since {old.agent} has proposed other work meanwhile")
        objection = old.summary or "Its check had not finished"
        if old.verdict in ("checking", "unchecked") and old.clone is None:  # no checker has read the folder
            objection = _ONLY_COMMITS
            old = replace(old, lasting_warnings=[objection])
        warnings = [objection, *old.warnings]
        work = replace(old, verdict="by_hand", summary=f"{caller.name} accepted it", warnings=warnings)

        async def accept(tx: TodoTransaction) -> bool:
            _, proposal = await Proposals(tx).latest(todo.id)
            result = None if proposal is None or proposal.result is None else to_json(proposal.result).decode()
            changed = await CheckStore(tx).accept(todo.id, result, work, by=caller.name)
            if not changed:
                return False
            await Proposals(tx).discard(todo.id)
            await self._todos.transitions.report_rows(tx, changed)
            if todo.state == "claimed" and not todo.is_checking:
                text = f"Stop working on the todo {todo.id}: {caller.name} has completed it by hand."
                tx.changes += await MessageStore(tx).send(notice_for(old.agent, text, todo.id))
            return True

        is_changed = await self._todos.transaction(accept)
        return await self._todos.after_change(
            caller, todo.id, is_changed, "be accepted", lambda todo: todo.state == "done"
        )

    async def get_report(self, caller: Caller, id: str) -> StoredReport:
        stored = await self.read_report(await self._todos.get(caller, id))
        report = from_json(stored) if stored else {}
        return StoredReport(report.get("findings", []), report.get("base"), report.get("catalog"))

    async def read_report(self, todo: Todo) -> str | None:
        """Return the JSON of the report that belongs to a todo's verdict."""
        return await self._store.last_report(todo.id) if todo.work and todo.work.check else None

    async def _collect(self, id: str, wait_s: float) -> CheckAnswer | None:
        """Wait for an answer. If the caller gets none, or leaves, the answer is mailed instead."""
        await self._store.delay_mail(id, wait_s + GRACE_S)
        try:
            check = await _wait_for(self._db, id, wait_s)
        except BaseException:
            self._db.signals.undo_later(self._store.delay_mail(id, 0))
            raise
        answer = check.read_answer() if check else None
        if answer:
            await self._db.transaction(lambda tx: CheckStore(tx).mark_told(id))
        return answer


async def ask_person(todos: Todos, tx: TodoTransaction, proposal: Completion, question: str) -> bool:
    """End an attempt with a question. The proposal and its work stay, so that the person can accept them."""
    if not await CheckStore(tx).set_work(proposal.id, proposal.lease_id, proposal.work):
        return False
    await Proposals(tx).add(proposal)
    note = f"{question}\n{_CHOICE.format(id=proposal.id)}"
    outcome = Outcome(id=proposal.id, lease_id=proposal.lease_id, outcome="asked", note=note)
    return await TodoChanges(todos, tx).end_attempt(outcome)


async def _wait_for(db: Database, id: str, wait_s: float) -> Check | None:
    """Return a request as soon as it is answered. Return None if it is withdrawn, or the time is over."""

    async def look() -> list[Check | None]:
        checks = await CheckStore(db).get(id)
        return [check for check in checks if check.answer] if checks else [None]

    ended = await db.signals.wait(look, [f"check:{id}"], wait_s)
    return ended[0] if ended else None


def notice_for(agent: str, text: str, todo_id: str | None = None) -> NewMessage:
    return NewMessage(recipient=agent, kind="status.update", body=text, correlation_id=todo_id, client_id="checks")
