"""Observers of transitions, and todos created in another part's transaction."""

from typing import get_args

import pytest

from postroom.core.auth.model import Caller
from postroom.queue.todos.requests import Claim, Draft, NewTodo, Outcome
from postroom.queue.todos.transitions import Kind, Observer
from work_queue.todos.support import act, claim, post_to

ANNA = Caller("anna", "admin")


def observe(post, queues=None):
    seen = []

    async def handle(tx, transitions):
        seen.extend(each.kind for each in transitions)

    post.app.state.services.todos.observe(Observer(handle=handle, kinds=get_args(Kind), queues=queues))
    return seen


async def test_each_transition_is_seen_once(post, anna):
    seen = observe(post)
    for _ in range(2):
        todo = await anna.create("q", "work", id="td_once", trusted=False, max_attempts=2)
    await post.app.state.services.blocking.require_approval({"q"})
    await post_to(anna, todo, "approve")
    assert seen == ["created", "blocked", "requeued"]
    asked = Outcome(id=todo["id"], lease_id=(await claim(anna))["lease_id"], outcome="asked", note="Why?")
    await post.app.state.services.todos.leases.finish(ANNA, [asked])
    await post.app.state.services.blocking.answer(ANNA, todo["id"], "Because.")
    await act(anna, await post_to(anna, todo, "claim"), "fail")
    assert seen[3:] == ["claimed", "asked", "requeued", "claimed", "failed"]
    await post.let_pass(60)
    await claim(anna, lease_s=30)
    await post.let_pass(60)
    for verb in ("retry", "cancel", "cancel", "retry"):
        await post_to(anna, todo, verb)
    held = await claim(anna)
    for _ in range(2):
        await act(anna, held, "complete")
    assert seen[8:] == ["claimed", "dead", "requeued", "cancelled", "requeued", "claimed", "done"]


async def test_only_observed_queues_pay_for_a_transaction(post, monkeypatch):
    todos, seen, opened = post.app.state.services.todos, observe(post, {"observed"}), []
    transaction = todos.transitions.transaction
    monkeypatch.setattr(todos.transitions, "transaction", lambda work, *_: opened.append(work) or transaction(work))
    for queue, expected in (("plain", []), ("observed", ["created", "claimed", "done"])):
        await todos.create(ANNA, [NewTodo(queue=queue, title="work")])
        [todo] = await todos.claim_next(ANNA, Claim(queues=(queue,)))
        assert await todos.leases.finish(ANNA, [Outcome(id=todo.id, lease_id=todo.lease_id)]) == [None]
        assert seen == expected
        assert sum(not work.__qualname__.startswith("Upkeep") for work in opened) == len(expected)


async def test_a_failing_observer_undoes_the_transition(post, anna):
    async def handle(tx, transitions):
        raise RuntimeError("broken")

    todos = post.app.state.services.todos
    todos.observe(Observer(handle=handle, kinds={"done"}))
    await anna.create("q", "work")
    todo = await claim(anna)
    with pytest.raises(RuntimeError):
        await todos.leases.finish(ANNA, [Outcome(id=todo["id"], lease_id=todo["lease_id"])])
    assert (await todos.get(ANNA, todo["id"])).state == "claimed"


async def test_a_todo_from_another_transaction_is_active_after_the_commit(post, anna):
    todos = post.app.state.services.todos
    await todos.add_queues(["q"])
    new = [NewTodo(queue="q", title=title, subject="shop#7", idempotency_key="k") for title in ("old", "new")]
    drafts = [Draft(todo=todo, created_by="source:shop") for todo in new]
    made = await todos.transaction(lambda tx: todos.create_in(tx, drafts, replace=True))
    assert [(each.created, each.todo.blocked) for each in made] == [(True, None), (False, None)]
    assert (await claim(anna))["title"] == "new"
