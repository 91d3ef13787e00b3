"""`postroom take` in the daemon: give a subject's todo to a person, and start a run in which they have the turns."""

import asyncio
import time
from contextlib import suppress

from postroom.core.auth.model import Caller
from postroom.core.db import UniqueViolation
from postroom.errors import Conflict
from postroom.queue.todos.blocking import follow_up_of
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Todo
from postroom.queue.todos.requests import Draft, Outcome
from postroom.queue.todos.transitions import TodoTransaction
from postroom.unattended.runners.fleet import RunnerProgram
from postroom.unattended.runners.job import Take
from postroom.unattended.runners.launch import KEEP_S
from postroom.unattended.runners.model import TAKE, Run
from postroom.unattended.runners.run_files import RunFiles
from postroom.unattended.runners.scheduling.scheduler import LEASE_S, Scheduler

STOP_TIMEOUT_S = 50
"""How long the agent's run may take to end its processes and save."""
OWN_TODO = "Edit by hand\n\nA person has taken this work over, and may have edited the branch."
TAKEN = "a person took it over"
UNFINISHED = "Go on with `postroom take {id}`, or answer to have the agent finish the work."


class Takes:
    """Starts and ends takes: runs in which a person works in the agent's place."""

    def __init__(self, scheduler: Scheduler) -> None:
        self._scheduler = scheduler
        self._store = scheduler.store
        self._todos = scheduler.todos
        self._starting: dict[str, str] = {}
        """By subject, the agent's name of each take that has no run yet."""

    async def start(self, caller: Caller, run: Run, socket: str) -> Run:
        """Take over a run's subject. The claim comes first, so that no agent starts between the two runs."""
        caller.check_admin()
        subject = run.subject or f"todo:{run.todo_id}"
        await self._scheduler.refresh()
        runs = await self._store.find("for_subject", subject=subject)
        last = runs[-1] if runs else run
        if last.is_review and not last.ended_at:
            raise Conflict("a review is running, which has no work to take", hint=f"postroom runner stop {last.id}")
        program = self._find_local_program(last, socket)
        if subject in self._starting or (last.taken_by and not last.ended_at):
            hint = f"leave that terminal, or run: postroom runner stop {last.id}"
            raise Conflict("this work is already taken, in another terminal", hint=hint)
        self._starting[subject] = self._name_agent(last.runner)
        try:
            return await self._start(caller, subject, last, program, str(self._scheduler.data / socket))
        finally:
            del self._starting[subject]

    async def set_aside(self, todo: Todo, *, lease_id: str, reason: str) -> None:
        """End an unfinished take. Its todo waits for a person, unless it was made for a take that changed nothing."""
        if todo.lease_id != lease_id:
            return
        if await self._is_needless(todo):
            with suppress(Conflict):
                await self._todos.cancel(Caller(todo.owner or "", "admin"), todo.id, reason)
        else:
            note = f"{reason}\n\n{UNFINISHED.format(id=todo.id)}"
            outcome = Outcome(id=todo.id, lease_id=lease_id, outcome="asked", note=note)
            await self._todos.leases.finish(Caller(todo.owner or "", "agent"), [outcome])

    async def _is_needless(self, todo: Todo) -> bool:
        """Return whether a todo was made for a take, and has neither a change nor an agent's run."""
        runs = [run for run in await self._store.find("for_subject", subject=todo.thread) if run.todo_id == todo.id]
        return todo.kind == TAKE and all(run.taken_by and not (run.changed or run.other_branches) for run in runs)

    async def _start(self, caller: Caller, subject: str, last: Run, program: RunnerProgram, socket: str) -> Run:
        scheduler = self._scheduler
        agent = Caller(self._starting[subject], "agent")
        todo_id = await self._claim(caller, agent.name, subject, last)
        todo = await self._todos.get(agent, todo_id)
        take = Take(person=caller.name, socket=socket, is_optional=await self._is_needless(todo))
        refusal = await self._await_end(subject)
        if not refusal:
            decision = await scheduler.ask_hook(program.settings, todo)
            refusal = decision.veto or await scheduler.launch(agent, program, todo, decision, take)
        scheduler.announce(last.runner)
        if refusal:
            await self.set_aside(todo, lease_id=todo.lease_id or "", reason=f"It could not be opened: {refusal}.")
            raise Conflict(f"the work cannot be taken: {refusal}")
        runs = await self._store.find("for_subject", subject=subject)
        return next(run for run in runs if run.lease_id == todo.lease_id)

    def _find_local_program(self, run: Run, socket: str) -> RunnerProgram:
        """Return the run's program; raise Conflict unless the run, the daemon and the command share a machine."""
        data = self._scheduler.data
        member = self._scheduler.fleet.members.get(run.runner)
        hint = "log in there, as with `ssh -t`, and run `postroom take` as the daemon's user"
        if not (data / socket).is_socket():
            raise Conflict("the daemon is on another machine, or has another data folder", hint=hint)
        is_recent = (run.ended_at or run.started_at) > 1000 * (time.time() - KEEP_S)
        if is_recent and not RunFiles(data, run.id).log.exists():
            raise Conflict(f"run {run.id} has its workspace and conversation on {run.place}", hint=hint)
        if not (member and member.programs):
            raise Conflict(f"the runner {run.runner} is not in this daemon's settings", hint="postroom runner list")
        for program in member.programs:
            if program.settings.program == run.program:
                return program
        return member.programs[0]

    def _name_agent(self, runner: str) -> str:
        """Return an unused name for a take's agent, so that the runner's own agents go on with other work."""
        used = {*self._scheduler.running, *self._starting.values()}
        stem = f"{runner[:50]}-take"
        name = stem
        number = 1
        while name in used:
            number += 1
            name = f"{stem}-{number}"
        return name

    async def _claim(self, caller: Caller, agent: str, subject: str, last: Run) -> str:
        """Claim the todo that has the subject's turn, or else the last one if it failed, or else a new one."""
        active = await self._todos.db.run("runners.active_todo", subject=subject, todo_id=last.todo_id)
        todo = await self._todos.get(caller, active[0][0] if active else last.todo_id)
        if todo.state == "claimed" and todo.claim_key not in (self._scheduler.claim_key, TAKE):
            raise Conflict(f"{todo.owner} works on todo {todo.id}, and is not a runner of this daemon")

        async def claim(tx: TodoTransaction) -> str:
            id = todo.id
            if todo.state == "done" or (todo.kind == TAKE and todo.reason):
                new = follow_up_of(todo, OWN_TODO, kind=TAKE)
                [created] = await self._todos.create_in(
                    tx, [Draft(todo=new, created_by=caller.name, source=todo.source)]
                )
                id = created.todo.id
            changes = TodoChanges(self._todos, tx)
            if not await changes.take_over(id, owner=agent, claim_key=TAKE, lease_s=LEASE_S, note=TAKEN):
                raise Conflict(
                    f"todo {todo.id} is not approved, or has just ended", hint=f"postroom todo show {todo.id}"
                )
            return id

        try:
            return await self._todos.transaction(claim)
        except UniqueViolation:
            raise Conflict(f"another todo has just taken the place of {todo.id}", hint="try again") from None

    async def _await_end(self, subject: str) -> str | None:
        """Wait for the agent's run to end, or return why it has not. Its next heartbeat finds the claim lost."""
        deadline = time.monotonic() + STOP_TIMEOUT_S
        while any(run.subject == subject for run in await self._store.find("unfinished")):
            if time.monotonic() > deadline:
                return f"the agent's run has not ended after {STOP_TIMEOUT_S} s"
            await asyncio.sleep(0.1)
        return None
