"""Changes to existing todos inside another part's transaction."""

from collections.abc import Collection

from postroom.core.db import Row
from postroom.core.ids import new_id
from postroom.queue.todos import metrics
from postroom.queue.todos.model import MergeState, Todo
from postroom.queue.todos.requests import Completion, Outcome, Postponed
from postroom.queue.todos.service import Todos
from postroom.queue.todos.store import TodoStore
from postroom.queue.todos.transitions import TodoTransaction


class TodoChanges:
    """Each method returns whether the todo's state allowed the change. Authorization is up to the caller."""

    def __init__(self, todos: Todos, tx: TodoTransaction) -> None:
        self.transitions = todos.transitions
        self.tx = tx

    async def cancel(self, id: str, *, note: str) -> bool:
        """Cancel an unfinished todo."""
        return await self._report(await self.tx.run("todos.cancel", ids=[id], note=note, created_by=None))

    async def cancel_all(self, ids: Collection[str], *, note: str, created_by: str | None) -> None:
        """Cancel the unfinished ones among these todos; with `created_by`, only that agent's."""
        changed = await self.tx.run("todos.cancel", ids=ids, note=note, created_by=created_by)
        self.tx.settled += changed
        await self.transitions.report_rows(self.tx, changed)

    async def complete(self, completion: Completion) -> bool:
        """Complete a todo with its verdict."""
        changed = await TodoStore(self.tx).complete([completion], has_verdict=True)
        metrics.completed((queue, took_ms) for _, queue, _, _, took_ms, _ in changed)
        return await self._report_ending(changed, completion)

    async def end_attempt(self, outcome: Outcome) -> bool:
        """Release a todo, with or without a question."""
        store = TodoStore(self.tx)
        changed = await (store.ask([outcome]) if outcome.outcome == "asked" else store.release([outcome]))
        return await self._report_ending(changed, outcome)

    async def wait_for_more(self, id: str, after: Collection[str], *, by: str) -> None:
        """Give an unfinished todo further predecessors. If it is claimed, it is released, and loses no attempt."""
        store = TodoStore(self.tx)
        [todo] = await store.load([id])
        if todo.state == "claimed" and todo.lease_id:
            outcome = Postponed(
                id=id,
                lease_id=todo.lease_id,
                outcome="released",
                note=f"{by} added steps, and it comes back when they are done",
                cause="own_steps" if todo.owner == by else "others_steps",
            )
            await store.release([outcome])
        rows = [{"todo_id": id, "after_id": other, "on_failure": "hold", "wait_for": "merge"} for other in after]
        await self.tx.run("dependencies.add", rows=rows)
        await self._report(await self.tx.run("dependencies.block", id=id))

    async def dismiss_before(self, id: str, *, subject: str, note: str) -> bool:
        """Take a subject's dead letters that are older than a todo off the list of problems."""
        changed = await self.tx.run("todos.dismiss_before", id=id, subject=subject, note=note)
        return await self._report(changed, is_transition=False)

    async def run_now(self, id: str) -> bool:
        """Skip the rest of a todo's delay."""
        return await self._report(await self.tx.run("todos.run_now", id=id), is_transition=False)

    async def replace_priority(self, ids: Collection[str], *, old: int, new: int) -> None:
        """Change the priority of those todos, in any state, that have the old one or 0."""
        await self.tx.run("todos.replace_priority", ids=ids, old=old, new=new)

    async def rewrite(self, todo: Todo, payload: str) -> bool:
        """Replace the payload of a todo that the caller has claimed, and not yet given to anybody."""
        changed = await self.tx.run("todos.rewrite", id=todo.id, lease_id=todo.lease_id, payload=payload)
        return await self._report(changed, is_transition=False)

    async def answer(self, id: str, answer: str, *, by: str, question: int | None = None) -> bool:
        """Answer the question that blocks a todo; with `question`, only if it has that number."""
        if changed := await self.tx.run("blocking.resume", id=id, question=question):
            await self.tx.run("blocking.answer", id=id, name=by, answer=answer)
        return await self._report(changed)

    async def approve(self, id: str, *, event_id: str | None, by: str) -> bool:
        """Trust a todo, if its text is still from this event."""
        was_blocked = await self.tx.run("blocking.awaits_approval", id=id)
        changed = await self.tx.run("blocking.approve", id=id, name=by, event_id=event_id, updated_at=None)
        return await self._report(changed, is_transition=bool(was_blocked))

    async def take_over(self, id: str, *, owner: str, claim_key: str, lease_s: int, note: str) -> bool:
        """Claim a trusted todo that is not done. The note releases its present owner, and answers an open question."""
        store = TodoStore(self.tx)
        held = [todo.lease_id for todo in await store.load([id]) if todo.state == "claimed" and todo.lease_id]
        await self._report(
            await store.release([Outcome(id=id, lease_id=each, outcome="released", note=note) for each in held])
        )
        await self.tx.run("blocking.answer", id=id, name=owner, answer=note)
        await self.tx.run("blocking.join_follow_ups", ids=[id])
        lease = {"owner": owner, "claim_key": claim_key, "lease_s": lease_s, "lease_id": new_id("ls")}
        records = await store.prepare_retries([id], by=owner)
        changed = await self.tx.run("todos.take_over", id=id, **lease)
        if changed:
            await store.add_retries([record for record in records if record.reason])
        return await self._report(changed)

    async def hand_over(self, todo: Todo, *, successor_id: str) -> bool:
        """Give a new todo the questions of a done one, and take the subject's turn from a later todo that waits."""
        await self.tx.run("blocking.copy_questions", id=todo.id, successor_id=successor_id)
        await self.tx.run("blocking.copy_asking_attempts", id=todo.id, successor_id=successor_id)
        changed = await self.tx.run("blocking.yield_turn", subject=todo.thread, successor_id=successor_id)
        return await self._report(changed, is_transition=False)

    async def set_merge_state(self, ids: Collection[str], state: MergeState | None) -> None:
        """Record what became of these todos' pull request. Set `open` no later than in the completing transaction."""
        changed = await self.tx.run("dependencies.set_merge_state", ids=ids, merge_state=state)
        await self.transitions.settle(self.tx, [id for (id,) in changed])

    async def _report_ending(self, changed: list[Row], outcome: Outcome) -> bool:
        metrics.ended((queue, outcome.outcome) for _, queue, *_ in changed)
        return await self._report(changed)

    async def _report(self, changed: list[Row], *, is_transition: bool = True) -> bool:
        if is_transition:
            await self.transitions.report_rows(self.tx, changed)
        self.tx.replaced += await TodoStore(self.tx).load([id for id, *_ in changed])
        return bool(changed)
