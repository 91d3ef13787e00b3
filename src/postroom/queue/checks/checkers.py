"""The daemon's side of checkers: it hands out their requests, applies their verdicts, and notices when they die."""

import asyncio
from collections.abc import Callable
from dataclasses import replace

from postroom.core.auth.model import Caller
from postroom.core.check_requests import CheckProgress, Duties, Start
from postroom.core.db import Change, Row, Transaction
from postroom.core.process import is_alive
from postroom.core.work import Work
from postroom.errors import Conflict, NotFound, Unavailable
from postroom.mail.identity.service import Agents
from postroom.mail.messages.store import MessageStore
from postroom.queue.checks.model import Check, CheckAnswer, Checker, CheckerProblem, NewChecker, TurnFailure
from postroom.queue.checks.service import FIX_AND_REPEAT, CheckedAttempts, ask_person, notice_for
from postroom.queue.checks.store import CheckStore
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.proposals import Proposals
from postroom.queue.todos.requests import Abandoned, Completion, Lease
from postroom.queue.todos.service import Todos
from postroom.queue.todos.store import TodoStore
from postroom.queue.todos.transitions import TodoTransaction

MAX_REFUSALS = 3
"""How often a "done" is sent back before the todo asks the user.

Failed checks, the manual's "tries", and checks without a verdict are counted separately, each up to this limit.
"""
MAX_TURN_MAILS = 3
_REPORT_IS_READY = "Your report is about {revision}. Later changes make it out of date. Go on with your work."
_NO_VERDICT_AT_START = (
    "Tell your user now: the check `{command}` gives no verdict on the files that you have started with: {problem}\n"
    "No todo can be done like this, so Postroom wakes no agent with that check until it works. Your user can repair "
    "what it lacks, or start again with another --check. If your task is to repair the tests, do that todo yourself."
)
_SANDBOX_NOTICE = "Tell your user what the first run of the check has shown, and go on with your work: {}."


class Checkers:
    """Every step is safe to run on several daemons at once."""

    def __init__(
        self, todos: Todos, agents: Agents, attempts: CheckedAttempts, end_processes: Callable[[str], None]
    ) -> None:
        """`end_processes` gets the id of a dead checker, and ends the processes of its checks."""
        self._todos = todos
        self._agents = agents
        self._attempts = attempts
        self._end_processes = end_processes
        self._db = todos.db
        self._store = CheckStore(todos.db)
        self._follows_turns = False

    async def register(self, caller: Caller, new: NewChecker) -> None:
        """From now on, hold back the completions of the agent whose process is `new.program`."""
        caller.check_not_run()
        names = await self._agents.names_of([new.program])
        if not names:
            raise NotFound(f"no agent has the process {new.program}", field="program")
        await self._agents.resolve(caller, names.pop())
        if not await self._store.add_checker(caller.token, new):
            raise Conflict("this agent has a checker already", field="program")
        self._follows_turns |= new.checks_turns
        await self._attempts.refresh()

    async def unregister(self, caller: Caller, id: str) -> None:
        await self._remove(await self._get(caller, id))

    async def record_problem(self, caller: Caller, id: str, problem: CheckerProblem) -> None:
        """Let `status` report a problem, and todos wait, until the command gives a verdict."""
        checker = await self._get(caller, id)

        async def record(tx: Transaction) -> list[Change]:
            store = CheckStore(tx)
            if problem.text is None:
                await store.clear_problems(id)
                if not (problem.notice and checker.agent):
                    return []
                return await MessageStore(tx).send(notice_for(checker.agent, _SANDBOX_NOTICE.format(problem.notice)))
            is_known = await store.is_problem_known(id)
            await store.set_problem(id, problem.text)
            if is_known or not checker.agent:
                return []
            text = _NO_VERDICT_AT_START.format(command=checker.command, problem=problem.text)
            return await MessageStore(tx).send(notice_for(checker.agent, text))

        self._db.signals.publish(await self._db.transaction(record))

    async def note_refusal(self, caller: Caller, id: str, reason: str) -> None:
        """Keep the reason for which a checker is about to end."""
        await self._get(caller, id)
        await self._store.set_problem(id, reason)

    async def await_duties(self, caller: Caller, id: str, known_version: str, wait_s: float) -> Duties:
        """Return a checker's duties as soon as they differ from those that it knows."""
        checker = await self._get(caller, id)
        await self._store.saw_checker(id)
        if checker.agent:
            self._agents.saw(checker.agent, working=False)

        async def look() -> list[str]:
            version, _, _ = await self._read_state(id)
            return [] if version == known_version else [version]

        await self._db.signals.wait(look, [f"checker:{id}"], wait_s)
        version, checks, (turn, is_in_turn, holds_todo, has_problem) = await self._read_state(id)
        return Duties(
            version=version,
            requests=[await self._store.describe(check) for check in checks],
            turn=turn,
            is_in_turn=bool(is_in_turn),
            holds_todo=bool(holds_todo),
            has_problem=bool(has_problem),
        )

    async def record_start(self, caller: Caller, id: str, check_id: str, start: Start) -> None:
        await self._get(caller, id)
        await self._store.answer_start(check_id, id, start)
        self._db.signals.publish([Change(f"check:{check_id}")])

    async def record_answer(self, caller: Caller, id: str, check_id: str, answer: CheckAnswer) -> None:
        """Store an answer, and end the attempt if that is what it means. A late or repeated one changes nothing."""
        checker = await self._get(caller, id)
        if answer.work.verdict == "checking":
            await self._db.transaction(lambda tx: _show_submitted(tx, checker, check_id, answer.work))
            await self._store.set_progress(check_id, id, answer.progress)
            self._db.signals.publish([Change(f"check:{check_id}")])
        elif answer.question:
            await self._ask_once(checker, check_id, answer)
        elif _is_checkers_failure(answer):
            await self._apply(checker, check_id, _ask_about_failure(answer))
        else:
            await self._apply(checker, check_id, answer)

    async def mail_turn_failure(self, caller: Caller, id: str, failure: TurnFailure) -> None:
        """Tell the agent, unless it has begun another turn or has been told too often."""
        agent = (await self._get(caller, id)).agent

        async def mail(tx: Transaction) -> list[Change]:
            if not (agent and await CheckStore(tx).count_turn_mail(id, failure.turn, MAX_TURN_MAILS)):
                return []
            message = notice_for(agent, f"Your last turn has broken the check.\n{failure.text}")
            message.idempotency_key = f"{id}:{failure.turn}"
            return await MessageStore(tx).send(message)

        self._db.signals.publish(await self._db.transaction(mail))

    async def follow_turns(self) -> None:
        """Let checkers know of the turns that have begun or ended."""
        if self._follows_turns:
            self._db.signals.publish(Change(f"checker:{id}") for id in await self._store.follow_turns())

    async def restart_turn(self, agent: str) -> None:
        """A person has spoken. No hook ends a turn that they have interrupted, and they may have edited files since."""
        if self._follows_turns:
            self._db.signals.publish(Change(f"checker:{id}") for id in await self._store.restart_turn(agent))

    async def tick(self) -> None:
        """Deal with dead checkers, withdraw the requests of lost leases, and mail what no call has collected."""
        checkers = await self._attempts.refresh()
        for checker in checkers:
            if checker.is_silent or is_alive(checker.process) is False:
                await self._bury(checker)
        self._follows_turns = any(checker.checks_turns for checker in checkers)
        if self._follows_turns:
            await self._store.watch_panes()
            await self.follow_turns()
        if checkers:
            self._todos.transitions.publish(await self._db.transaction(lambda tx: CheckStore(tx).withdraw()))
            self._db.signals.publish(await self._db.transaction(_mail_answers))

    async def _get(self, caller: Caller, id: str) -> Checker:
        for checker in await self._store.checkers(id=id):
            if checker.token == caller.token:
                return checker
        raise NotFound(f"there is no checker {id}")

    async def _read_state(self, id: str) -> tuple[str, list[Check], Row]:
        state = await self._store.state(id)
        if state is None:
            raise NotFound(f"there is no checker {id}")
        checks = await self._store.unanswered(id)
        newest = checks[-1].id if checks else ""
        return ":".join(map(str, [*state, len(checks), newest])), checks, state

    async def _ask_once(self, checker: Checker, check_id: str, answer: CheckAnswer) -> None:
        """If another todo asks about the same command, this one stays claimed, and is checked again afterwards."""
        is_completion = await self._store.note_shared_cause(check_id, checker.id)
        asking = await self._store.find_shared_question(checker.id) if is_completion else None
        if not asking:
            await self._apply(checker, check_id, answer)
            return
        await self._store.set_progress(check_id, checker.id, CheckProgress(state="behind_question", cause=asking))
        self._db.signals.publish([Change(f"checker:{checker.id}")])
        raise Unavailable(f"the todo {asking} asks about this already")  # so the checker keeps the request open

    async def _apply(self, checker: Checker, check_id: str, answer: CheckAnswer) -> None:
        async def apply(tx: TodoTransaction) -> None:
            for check in await CheckStore(tx).get(check_id):  # a proposal locks in this order too
                await CheckStore(tx).lock_lease(check.todo_id, check.lease_id)
            for check in await CheckStore(tx).answer(check_id, checker.id, answer):
                if answer.work.verdict in ("passed", "old_failures", "failed") and answer.has_findings:
                    await CheckStore(tx).clear_problems(checker.id)
                if check.kind == "completion":
                    await self._judge(tx, check, answer)
            tx.changes.append(Change(f"check:{check_id}"))

        await self._todos.transaction(apply)

    async def _judge(self, tx: TodoTransaction, check: Check, answer: CheckAnswer) -> None:
        """Complete the todo, send it back, or ask the person."""
        _, proposal = await Proposals(tx).latest(str(check.todo_id), check.lease_id)
        assert proposal
        completion = Completion.of(proposal, answer.work)
        if not (answer.is_refused or answer.question):
            await TodoChanges(self._todos, tx).complete(completion)
            await Proposals(tx).discard(proposal.id)
            return
        reason = answer.work.summary
        await TodoStore(tx).add_rejection(proposal.id, proposal.lease_id, agent=check.agent, reason=reason)
        question = answer.question
        if not (question or answer.topics):  # what is sent back only once asks the agent to complete again
            question = await _ask_about_refusals(tx, check, answer.work)
        if question:
            await ask_person(self._todos, tx, completion, question)
        else:
            [(_, queue, *_)] = await CheckStore(tx).set_work(proposal.id, proposal.lease_id, answer.work)
            await TodoStore(tx).heartbeat([Lease(id=proposal.id, lease_id=proposal.lease_id)])
            tx.changes.append(Change(f"todos:{queue}", proposal.id, "claimed", check.agent))

    async def _bury(self, checker: Checker) -> None:
        """End what a dead checker has left running, and answer its requests in its place."""
        if not checker.is_dead:
            await self._store.mark_dead(checker.id)
            await asyncio.to_thread(self._end_processes, checker.id)
        if checker.agent is None:
            await self._remove(checker)
            return
        reason = f"the checker of {checker.agent} has died"
        for check in await self._store.unanswered(checker.id):
            work = Work(agent=check.agent, verdict="unchecked", summary=reason)
            for todo in await self._todos.store.get_all([check.todo_id] if check.todo_id else []):
                work = replace(todo.work or work, verdict="unchecked", summary=reason)
            text = f"Nothing was checked, since {reason}. Ask your user to start you again."
            question = f"The work was not checked, since {reason}. Start that agent again with `postroom run --check`."
            if checker.problem:
                question += f"\nThe checker's last problem: {checker.problem}"
            await self._apply(checker, check.id, CheckAnswer(work=work, text=text, is_refused=True, question=question))

    async def _remove(self, checker: Checker) -> None:
        """Forget the checker of a program that has ended, and give back the todos that were kept for a verdict."""
        stopped = await self._todos.agents.teams.list_stopped()

        async def remove(tx: TodoTransaction) -> list[Row]:
            for todo_id, lease_id, agent in await CheckStore(tx).remove_checker(checker.id):
                note = f"{agent} was stopped" if agent in stopped else f"{agent} has gone"
                outcome = Abandoned(id=todo_id, lease_id=lease_id, outcome="released", note=note)
                await TodoChanges(self._todos, tx).end_attempt(outcome)
            await CheckStore(tx).void_leases(checker.id)
            return await CheckStore(tx).withdraw()

        self._todos.transitions.publish(await self._todos.transaction(remove))


def _is_checkers_failure(answer: CheckAnswer) -> bool:
    """Return whether there is no verdict, and no run whose report the agent could act on."""
    lacks_verdict = answer.work.verdict == "unchecked" and bool(answer.work.check)
    return lacks_verdict and not (answer.is_refused and answer.has_findings)


def _ask_about_failure(answer: CheckAnswer) -> CheckAnswer:
    work = answer.work
    question = (
        f"The work of {work.agent} was not checked, since Postroom has failed: {work.summary}\n"
        f"Repair that. If Postroom was removed or updated meanwhile, quit {work.agent} and start it again."
    )
    text = f"Nothing was checked, since Postroom has failed: {work.summary}"
    return answer.model_copy(update={"is_refused": True, "question": question, "text": text})


async def _ask_about_refusals(tx: Transaction, check: Check, work: Work) -> str:
    """Return a question if this refusal is one too many. Those without a verdict are no tries of the agent."""
    tries, unchecked = await CheckStore(tx).count_refusals(check)
    if tries >= MAX_REFUSALS:
        return f"The work of {check.agent} was sent back {tries} times: {work.summary}"
    if unchecked >= MAX_REFUSALS:
        return f"The work of {check.agent} still cannot be checked: {work.summary}\nRepair that first."
    return ""


async def _show_submitted(tx: Transaction, checker: Checker, check_id: str, work: Work) -> None:
    """Replace the agent's HEAD with the commit that is being checked, which has the uncommitted files too."""
    for check in await CheckStore(tx).unanswered(checker.id):
        if check.id == check_id and check.kind == "completion":
            await CheckStore(tx).set_work(check.todo_id, check.lease_id, work)


async def _mail_answers(tx: Transaction) -> list[Change]:
    """An agent whose todo is done, or waits for a person, has nothing to do. Mail would only cost it a turn."""
    changes = []
    for check, has_lease in await CheckStore(tx).untold():
        answer = check.read_answer()
        if not (await CheckStore(tx).mark_told(check.id) and answer and has_lease):
            continue
        if check.kind == "completion":
            text = f"Your work on {check.todo_id} was sent back; {FIX_AND_REPEAT}.\n{answer.text}"
        elif answer.is_outdated or answer.work.verdict == "unchecked":
            text = f"{answer.text}\nGo on with your work."
        else:  # the message may wait for the end of a turn in which the agent edits more
            text = f"{_REPORT_IS_READY.format(revision=answer.work.revision)}\n{answer.text}"
        changes += await MessageStore(tx).send(notice_for(check.agent, text, check.todo_id))
    return changes
