"""The life of a todo, seen over HTTP."""

import asyncio
from typing import Any

import pytest

from conftest import Post
from postroom.client import Client
from postroom.core.auth.model import Caller
from postroom.core.db import connect
from postroom.core.version import VERSION, VERSION_HEADER
from postroom.errors import Conflict, Forbidden, Invalid, NotFound
from postroom.mail.identity.model import Address, Attachment
from postroom.mail.identity.service import Agents
from postroom.queue.todos import service
from postroom.queue.todos.requests import Claim, NewTodo, TodoFilter
from processes import until
from work_queue.todos.support import act, claim

ADMIN = Caller("admin", "admin", None, "admin")


async def test_a_todo_is_claimed_and_finished(anna: Client) -> None:
    new = await anna.create("builds", "Build the release", payload={"tag": "v2"})
    assert (new["state"], new["attempt"], new["max_attempts"]) == ("pending", 0, 5)
    todo = await claim(anna, "builds")
    assert (todo["id"], todo["owner"], todo["payload"]) == (new["id"], "anna", {"tag": "v2"})
    done = await act(anna, todo, "complete", result=["ok"])
    assert (done["state"], done["result"]) == ("done", ["ok"])
    again = await act(anna, todo, "complete", result=["ok"])
    assert again == done | {"updated_at": again["updated_at"]}


async def test_the_highest_priority_comes_first_then_the_oldest(anna: Client) -> None:
    for queue, title, priority in [("a", "3", 0), ("b", "1", 5), ("a", "2", 5), ("c", "no", 9), ("b", "4", 0)]:
        await anna.create(queue, title, priority=priority)
    assert [(await claim(anna, "a", "b"))["title"] for _ in range(4)] == ["1", "2", "3", "4"]
    assert await anna.claim_next(["a", "b"]) == []


async def test_a_failed_todo_is_tried_again_and_knows_why(post: Post, anna: Client, bob: Client) -> None:
    await anna.create("builds", "x", max_attempts=2)
    failed = await act(anna, await claim(anna), "fail", note="no disk")
    assert (failed["state"], failed["note"]) == ("failed", "no disk")
    assert await anna.claim_next() == []
    await post.let_pass(35)
    todo = await claim(bob)
    assert [(old["owner"], old["outcome"], old["note"]) for old in todo["attempts"]] == [("anna", "failed", "no disk")]
    dead = await act(bob, todo, "fail", note="still no disk")
    assert (dead["state"], dead["reason"], dead["available_at"]) == ("failed", "exhausted", None)
    await post.let_pass(3600)
    assert await anna.claim_next() == []
    assert (await anna.request("GET", "/v1/todos?state=dead"))["todos"][0]["id"] == todo["id"]
    assert (await anna.request("POST", f"/v1/todos/{todo['id']}/retry"))["attempt"] == 0
    assert len((await claim(bob))["attempts"]) == 2


async def test_a_released_todo_gets_its_attempt_back(anna: Client, bob: Client) -> None:
    await anna.create("builds", "x")
    todo = await claim(anna)
    released = await act(anna, todo, "release", note="half done")
    assert (released["state"], released["attempt"]) == ("pending", 0)
    assert await act(anna, todo, "release") == released
    again = await claim(bob)
    assert (again["attempt"], again["attempts"][0]["note"]) == (1, "half done")


async def test_an_expired_lease_finishes_unless_somebody_else_has_claimed(
    post: Post, anna: Client, bob: Client
) -> None:
    for _ in range(2):
        await anna.create("builds", "x")
    [late, too_late] = await anna.claim_next(limit=2, lease_s=60)
    await post.let_pass(61)
    assert (await act(anna, late, "complete"))["state"] == "done"
    taken = await claim(bob)
    assert (taken["id"], taken["attempt"], taken["attempts"][0]["outcome"]) == (too_late["id"], 2, "expired")
    for verb in ("complete", "fail", "release", "heartbeat"):
        with pytest.raises(Conflict, match="bob works on it"):
            await act(anna, too_late, verb)


async def test_no_lease_ends_while_the_computer_sleeps(
    post: Post, anna: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(service, "LONGEST_GAP_MS", 15_000)
    await anna.create("builds", "x")
    todo = await claim(anna, lease_s=60)
    await post.let_pass(3600)
    assert (await anna.get(todo["id"]))["state"] == "claimed"
    for _ in range(7):
        await post.let_pass(10)
    assert (await anna.get(todo["id"]))["state"] == "pending"


async def test_a_clock_that_is_set_back_delays_nothing(
    post: Post, anna: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(service, "LONGEST_GAP_MS", 15_000)
    for title in "abc":
        await anna.create("builds", title)
    await post.let_pass(86_400)
    await act(anna, await claim(anna), "release", delay_s=30)
    await act(anna, await claim(anna), "fail")
    await claim(anna, lease_s=30)
    await post.let_pass(-86_400)
    assert await anna.claim_next() == []
    for _ in range(4):
        await post.let_pass(10)
    assert len(await anna.claim_next(limit=5)) == 3


@pytest.mark.parametrize(("before", "after"), [(86_400, 0), (-86_400, 0), (-86_400, 3600)])
async def test_who_claims_while_the_clock_is_set_has_the_usual_time(
    post: Post, anna: Client, monkeypatch: pytest.MonkeyPatch, before: int, after: int
) -> None:
    monkeypatch.setattr(service, "LONGEST_GAP_MS", 15_000)
    todo = await anna.create("builds", "x")
    post.app.state.services.database.clock_offset_ms += 1000 * before
    await claim(anna, lease_s=30)
    post.app.state.services.database.clock_offset_ms += 1000 * after
    states = []
    for _ in range(5):
        await post.let_pass(10)
        states.append((await anna.get(todo["id"]))["state"])
    assert (states[1], states[4]) == ("claimed", "pending")


async def test_no_lease_ends_if_the_clock_is_set_in_the_middle_of_a_tick(post: Post, anna: Client) -> None:
    await anna.create("builds", "x")
    await claim(anna, lease_s=30)
    post.app.state.services.database.clock_offset_ms += 3_600_000
    assert await post.app.state.services.database.run("todos.expire", embedded=False) == []


async def test_a_clock_that_is_set_ends_no_run_and_lifts_no_limit(
    post: Post, anna: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(service, "LONGEST_GAP_MS", 15_000)
    await anna.request("PATCH", "/v1/queues/builds", {"max_running": 1})
    for title in "ab":
        await anna.create("builds", title)
    todo, database = await claim(anna, lease_s=30), post.app.state.services.database
    unset = dict.fromkeys(
        ("subject", "program", "protocol", "repository", "workspace", "base", "check_command", "taken_by")
    )
    await database.run(
        "runners.start",
        daemon=None,
        machine=None,
        is_review=False,
        id="r",
        runner="r",
        agent="anna",
        todo_id=todo["id"],
        lease_id=todo["lease_id"],
        has_foreign_code=False,
        **unset,
    )
    database.clock_offset_ms += 3_600_000
    await database.run("runners.forget", id="r")  # as a daemon on another machine tries each second
    [run] = await post.app.state.services.runners.list_runs()
    assert (run.ended_at, await anna.claim_next()) == (None, [])
    await act(anna, todo, "complete")
    await database.run("runners.forget", id="r")
    anna.http.headers[VERSION_HEADER] = VERSION
    await anna.request("POST", "/v1/runs/r", {"outcome": "done", "branch": "fix"})
    [run] = await post.app.state.services.runners.list_runs()
    assert (run.outcome, run.branch) == ("done", "fix")


async def test_no_lease_ends_while_no_daemon_runs(database_url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(service, "LONGEST_GAP_MS", 15_000)
    anna = Caller("anna", "agent")
    for seconds, state in [(0, "claimed"), (3600, "claimed"), (3610, "pending")]:
        database = await connect(database_url)
        database.clock_offset_ms = 1000 * seconds
        todos = service.Todos(database, Agents(database))
        await todos.tick()
        if not seconds:
            await todos.create(anna, [NewTodo(queue="builds", title="x")])
            await todos.claim_next(anna, Claim(lease_s=5))
        assert [todo.state for todo in (await todos.find(anna, TodoFilter())).todos] == [state]
        await database.close()


async def test_heartbeats_keep_a_todo_and_take_it_back(post: Post, anna: Client, bob: Client) -> None:
    await anna.create("builds", "x")
    todo = await claim(anna, lease_s=60)
    await act(anna, todo, "heartbeat", lease_s=100)
    await post.let_pass(90)
    assert await bob.claim_next() == []
    await post.let_pass(90)
    assert (await act(anna, todo, "heartbeat"))["state"] == "claimed"
    assert await bob.claim_next() == []
    await act(anna, todo, "heartbeat", lease_s=1)
    await post.let_pass(2)
    assert (await claim(bob))["id"] == todo["id"]


async def attach(post: Post, name: str) -> None:
    """Let the daemon see whether this agent works."""
    await post.app.state.services.agents.attach(ADMIN, Address("tmux", {"pane": name}), Attachment(name=name))


async def test_a_lease_lives_as_long_as_its_owner_works(post: Post, anna: Client, bob: Client) -> None:
    await attach(post, "anna")
    todos = [await anna.create("builds", str(number)) for number in range(4)]
    seen, named = await claim(anna), await claim(anna, lease_s=400)
    unseen = await claim(bob)
    await anna.request("PATCH", "/v1/queues/builds", {"lease_s": 100})
    assert [todo["lease_s"] for todo in (seen, named, unseen, await claim(bob))] == [300, 400, 3600, 100]
    for _ in range(5):
        post.app.state.services.agents.saw("anna")
        await post.let_pass(200)
    assert [(await bob.get(todo["id"]))["state"] for todo in todos] == ["claimed", "pending", "claimed", "pending"]


async def test_an_idle_agent_is_reminded_once_and_then_loses_its_todo(post: Post, anna: Client, bob: Client) -> None:
    await attach(post, "anna")
    await anna.create("builds", "x")
    todo = await claim(anna)
    await post.let_pass(0)
    states = []
    for seconds in (200, 200, 500, 200):
        await post.let_pass(seconds)
        states.append((await bob.get(todo["id"]))["renewed_by"])
    assert states == ["work", "reminder", "reminder", "reminder"]
    again = await claim(bob)
    assert again["attempts"][0]["note"] == "anna did nothing more"
    messages = (await bob.request("GET", "/v1/messages"))["messages"]
    assert [(each["message"]["recipient"], todo["id"] in each["message"]["body"]) for each in messages] == [
        ("anna", True)
    ]


@pytest.mark.parametrize("end", ["detach", "revoke"])
async def test_who_was_seen_to_go_loses_its_todos_at_once(post: Post, anna: Client, end: str) -> None:
    token = await anna.request("POST", "/v1/tokens", {"name": "carl"})
    await anna.create("builds", "x")
    async with post.agent("carl") as carl:
        carl.http.headers["authorization"] = f"Bearer {token['token']}"
        todo = await claim(carl, lease_s=3600)
        if end == "detach":
            await attach(post, "carl")
            await carl.request("DELETE", "/v1/agents/carl")
        else:
            await anna.request("DELETE", f"/v1/tokens/{token['name']}")
    await post.let_pass(1)
    again = await claim(anna)
    assert (again["id"], again["attempt"], again["attempts"][0]["note"]) == (todo["id"], 1, "carl has gone")


async def test_a_todo_that_always_loses_its_worker_becomes_a_dead_letter(post: Post, anna: Client) -> None:
    await anna.create("builds", "x", max_attempts=2)
    for _ in range(2):
        await claim(anna, lease_s=1)
        await post.let_pass(2)
    [todo] = (await anna.request("GET", "/v1/todos"))["todos"]
    assert (todo["state"], todo["reason"], todo["note"]) == ("failed", "exhausted", "the lease ran out")


async def test_a_key_stands_for_one_live_todo(post: Post, anna: Client) -> None:
    create = {"queue": "builds", "title": "x", "idempotency_key": "a"}
    answers = await asyncio.gather(*[anna.request("POST", "/v1/todos", create) for _ in range(20)])
    assert sum(answer["created"] for answer in answers) == 1
    assert len({answer["todo"]["id"] for answer in answers}) == 1
    first = await claim(anna)
    await act(anna, first, "fail", note="later")
    assert (await anna.create("builds", "x", idempotency_key="a"))["id"] == first["id"]
    await post.let_pass(60)
    await act(anna, await claim(anna), "fail", retry=False)
    second = await anna.create("builds", "x", idempotency_key="a")
    assert second["id"] != first["id"]
    with pytest.raises(Conflict, match=second["id"]):
        await anna.request("POST", f"/v1/todos/{first['id']}/retry")


async def test_a_client_may_choose_the_id_and_repeat_itself(anna: Client) -> None:
    new = {"id": "td_release-2", "queue": "builds", "title": "x", "payload": {"tag": "v2"}}
    answers = await asyncio.gather(*[anna.request("POST", "/v1/todos", new) for _ in range(5)])
    assert answers == [answers[0]] * 5
    assert answers[0]["created"]
    await claim(anna)
    assert (await anna.request("POST", "/v1/todos", new))["todo"]["state"] == "claimed"
    other: dict[str, Any] = {"queue": "builds", "title": "y"}
    with pytest.raises(Conflict, match="another todo td_release-2"):
        await anna.request("POST", "/v1/todos", new | other)
    with pytest.raises(Conflict, match="another todo td_release-2"):
        await anna.request("POST", "/v1/todos/batch", {"todos": [other, new | other]})
    assert len((await anna.request("GET", "/v1/todos"))["todos"]) == 1


async def test_a_part_of_an_id_is_enough(anna: Client, bob: Client) -> None:
    for id in ("td_1-abcdef", "td_2-abcdef", "td_abcdef"):
        await anna.create("builds", id, id=id)
    for short, title in [("1-abcdef", "td_1-abcdef"), ("td_2-abc", "td_2-abcdef"), ("td_abcdef", "td_abcdef")]:
        assert (await anna.get(short))["title"] == title
    with pytest.raises(Conflict, match="td_1-abcdef or td_2-abcdef"):
        await anna.get("-abcdef")
    for unknown in ("bcdef", "td_xyz", "%00", "%F0%9F%98%80"):
        with pytest.raises((NotFound, Invalid)):
            await anna.get(unknown)
    mine = await claim(anna)
    await claim(bob)
    assert (await act(anna, mine | {"id": "-abcdef"}, "complete"))["id"] == mine["id"]


async def test_a_batch_is_created_whole_and_in_order(anna: Client) -> None:
    todos = [
        {"queue": "b", "title": title, "idempotency_key": key} for title, key in [("1", "x"), ("2", "y"), ("3", "x")]
    ]
    answer: Any = await anna.request("POST", "/v1/todos/batch", {"todos": todos})
    assert [(each["todo"]["title"], each["created"]) for each in answer] == [("1", True), ("2", True), ("1", False)]
    with pytest.raises(Invalid) as refused:
        await anna.request("POST", "/v1/todos/batch", {"todos": [{"queue": "b", "title": "4"}, {"queue": "b"}]})
    assert refused.value.field == "todos.1.title"
    assert len((await anna.request("GET", "/v1/todos"))["todos"]) == 2


async def test_one_refused_outcome_stops_no_other(anna: Client) -> None:
    for _ in range(3):
        await anna.create("builds", "x")
    [a, b, c] = await anna.claim_next(limit=3)
    leases = [{"id": todo["id"], "lease_id": todo["lease_id"]} for todo in (a, b)]
    outcomes = [leases[0], leases[1] | {"outcome": "failed"}, {"id": c["id"], "lease_id": "stolen"}]
    assert [result and result["code"] for result in await anna.finish(outcomes)] == [None, None, "conflict"]
    assert [result and result["code"] for result in await anna.finish(outcomes)] == [None, None, "conflict"]


async def test_a_delayed_todo_waits(post: Post, anna: Client) -> None:
    await anna.create("builds", "x", delay_s=3600)
    await anna.create("builds", "y", available_at="2040-01-01T00:00:00+02:00")
    assert await anna.claim_next() == []
    await post.let_pass(3601)
    assert (await claim(anna))["title"] == "x"
    assert await anna.claim_next() == []


@pytest.mark.parametrize("end", ["complete", "fail", "cancel", "expire"])
async def test_a_todo_waits_until_the_one_that_it_follows_has_ended(post: Post, anna: Client, end: str) -> None:
    first = await anna.create("builds", "1", max_attempts=2)
    second = await anna.create("builds", "2", follows=first["id"])
    todo = await claim(anna)
    await act(anna, todo, "fail", note="it will be tried again")
    assert await anna.claim_next() == []
    await post.let_pass(60)
    todo = await claim(anna, lease_s=60)
    assert (todo["id"], await anna.claim_next()) == (first["id"], [])
    if end == "expire":
        await post.let_pass(61)
    elif end == "cancel":
        await anna.request("POST", f"/v1/todos/{todo['id']}/cancel", {})
    else:
        await act(anna, todo, end)
    await post.let_pass(1)
    assert (await claim(anna))["id"] == second["id"]
    assert (await anna.create("builds", "3", follows=first["id"]))["available_at"] is None


async def test_no_todo_waits_for_one_that_ends_at_the_same_moment(post: Post, anna: Client) -> None:
    for _ in range(30):
        todo = await anna.create("builds", "1")
        await claim(anna)
        todo = await anna.get(todo["id"])
        await asyncio.gather(act(anna, todo, "complete"), anna.create("builds", "2", follows=todo["id"]))
        await post.let_pass(1)
        await act(anna, await claim(anna), "complete")


async def test_an_assigned_todo_is_for_its_assignee(anna: Client, bob: Client) -> None:
    todo = await anna.create("builds", "x", assignee="bob")
    assert await anna.claim_next() == []
    with pytest.raises(Conflict, match="it is for bob"):
        await anna.request("POST", f"/v1/todos/{todo['id']}/claim", {})
    assert (await claim(bob))["id"] == todo["id"]


async def test_a_paused_queue_gives_out_nothing(anna: Client) -> None:
    todo = await anna.create("builds", "x")
    await anna.request("PATCH", "/v1/queues/builds", {"paused": True})
    assert await anna.claim_next() == []
    with pytest.raises(Conflict, match="its queue gives out no work now"):
        await anna.request("POST", f"/v1/todos/{todo['id']}/claim", {})
    waiting = asyncio.create_task(anna.claim_next(wait_s=20))
    await asyncio.sleep(0.1)
    await anna.request("PATCH", "/v1/queues/builds", {"paused": False})
    assert len(await asyncio.wait_for(waiting, 5)) == 1


async def test_a_limit_is_never_passed(anna: Client, bob: Client) -> None:
    await anna.request("PATCH", "/v1/queues/builds", {"max_running": 3})
    for _ in range(10):
        await anna.create("builds", "x")
    claims = await asyncio.gather(*[agent.claim_next(limit=5) for agent in (anna, bob) for _ in range(10)])
    held = [todo for todos in claims for todo in todos]
    assert len(held) == 3
    await act(anna, held[0], "complete")
    assert len(await anna.claim_next(limit=5)) == 1


@pytest.mark.usefixtures("only_signals")
async def test_a_waiting_claim_gets_work_at_once(anna: Client, bob: Client) -> None:
    for queues in (["builds"], []):
        waiting = asyncio.create_task(anna.claim_next(queues, wait_s=20))
        await asyncio.sleep(0.2)
        todo = await bob.create("builds" if queues else "new", "x")
        assert (await asyncio.wait_for(waiting, 20))[0]["id"] == todo["id"]


@pytest.mark.usefixtures("quick_polls")
async def test_a_fault_in_one_part_stops_no_other(post: Post, anna: Client) -> None:
    post.app.state.services.ticks.insert(0, lambda: 1 / 0)
    await anna.create("builds", "x", delay_s=0.2)
    assert await anna.claim_next(wait_s=10)


async def test_who_leaves_while_waiting_claims_nothing(post: Post, anna: Client, bob: Client) -> None:
    waiting = asyncio.create_task(anna.claim_next(["builds"], wait_s=20))
    await until(lambda: post.awaits("queue:builds"))
    waiting.cancel()
    await until(lambda: not post.awaits("queue:builds") and not post.app.state.services.database.signals.undoing)
    await bob.create("builds", "x")
    assert (await claim(bob))["attempt"] == 1


async def test_a_claim_that_is_cancelled_at_any_moment_is_given_back(post: Post, anna: Client) -> None:
    await anna.request("POST", "/v1/todos/batch", {"todos": [{"queue": "builds", "title": "x"}] * 40})
    claims = [
        asyncio.create_task(post.app.state.services.todos.claim_next(Caller("carl", "agent"), Claim()))
        for _ in range(40)
    ]
    for claiming in claims:
        await asyncio.sleep(0.0005)
        claiming.cancel()
    kept = [claimed for claimed in await asyncio.gather(*claims, return_exceptions=True) if isinstance(claimed, list)]
    await until(lambda: not post.app.state.services.database.signals.undoing)
    left = await anna.claim_next(limit=100)
    assert len(kept) + len(left) == 40
    assert {todo["attempt"] for todo in left} <= {1}


async def test_a_claim_that_was_repeated_is_not_given_back(
    post: Post, anna: Client, bob: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    await bob.create("builds", "x")
    todos, claimed, repeated = post.app.state.services.todos, asyncio.Event(), asyncio.Event()
    take = todos.store.claim_together

    async def take_slowly(*arguments: Any) -> Any:
        taken = await take(*arguments)
        claimed.set()
        await repeated.wait()
        return taken

    monkeypatch.setattr(todos.store, "claim_together", take_slowly)
    first = asyncio.create_task(anna.request("POST", "/v1/todos/claim", {"claim_key": "1", "wait_s": 20}))
    await claimed.wait()
    first.cancel()
    await until(lambda: todos.db.signals.undoing)
    [todo] = (await anna.request("POST", "/v1/todos/claim", {"claim_key": "1"}))["todos"]
    repeated.set()
    await until(lambda: not todos.db.signals.undoing)
    assert await bob.claim_next() == []
    assert (await act(anna, todo, "complete"))["state"] == "done"


async def test_the_same_claim_key_gets_the_same_todo(anna: Client, bob: Client) -> None:
    for _ in range(3):
        await anna.create("builds", "x")
    claims = [{"claim_key": "1"}, {"claim_key": "1"}, {"claim_key": "2"}]
    answers = [await anna.request("POST", "/v1/todos/claim", wanted) for wanted in claims]
    ids = [answer["todos"][0]["id"] for answer in answers]
    assert ids[0] == ids[1] != ids[2]
    assert (await bob.request("POST", "/v1/todos/claim", claims[0]))["todos"][0]["id"] not in ids


async def test_who_claims_learns_what_it_still_holds(anna: Client, bob: Client) -> None:
    for title in "abc":
        await anna.create("builds", title)
    first, _ = await claim(anna), await claim(bob)
    answer = await anna.request("POST", "/v1/todos/claim", {})
    assert [todo["title"] for todo in answer["todos"]] == ["c"]
    assert [(todo["title"], todo["lease_id"]) for todo in answer["held"]] == [("a", first["lease_id"])]


async def test_what_is_repeated_changes_nothing(anna: Client) -> None:
    todo = await anna.create("builds", "x")
    path = f"/v1/todos/{todo['id']}"
    for verb in ("claim", "cancel", "retry"):
        answers = [await anna.request("POST", f"{path}/{verb}") for _ in range(2)]
        assert answers[0] == answers[1]


async def test_a_cancelled_todo_is_lost_to_its_holder(anna: Client, bob: Client) -> None:
    await anna.create("builds", "x")
    todo = await claim(bob)
    await anna.request("POST", f"/v1/todos/{todo['id']}/cancel", {"reason": "no longer needed"})
    with pytest.raises(Conflict, match="cancelled by anna: no longer needed"):
        await act(bob, todo, "heartbeat")


async def test_a_pending_todo_can_be_updated(anna: Client) -> None:
    todo = await anna.create("builds", "x", assignee="bob", payload=1)
    updated = await anna.request("PATCH", f"/v1/todos/{todo['id']}", {"title": "y", "assignee": ""})
    assert (updated["title"], updated["assignee"], updated["payload"]) == ("y", None, 1)
    await claim(anna)
    for changes, refusal in [({"title": "z"}, Conflict), ({"assignee": "no name"}, Invalid)]:
        with pytest.raises(refusal):
            await anna.request("PATCH", f"/v1/todos/{todo['id']}", changes)


async def test_lists_are_paged_newest_first(anna: Client) -> None:
    for number in range(5):
        await anna.create("builds", str(number))
    first = await anna.request("GET", "/v1/todos?queue=builds&limit=3")
    rest = await anna.request("GET", f"/v1/todos?queue=builds&limit=3&cursor={first['next_cursor']}")
    assert [todo["title"] for todo in first["todos"] + rest["todos"]] == ["4", "3", "2", "1", "0"]
    assert rest["next_cursor"] is None


async def test_old_todos_are_deleted(post: Post, anna: Client) -> None:
    for _ in range(3):
        await anna.create("builds", "x")
    await act(anna, await claim(anna), "complete")
    await act(anna, await claim(anna), "fail", retry=False)
    left = []
    for days in (13, 2, 80):
        await post.let_pass(days * 86_400)
        left.append(len((await anna.request("GET", "/v1/todos"))["todos"]))
    assert left == [3, 2, 1]


async def test_a_token_sees_its_queues_alone(post: Post, anna: Client) -> None:
    todo = await anna.create("secret", "x")
    token = (await anna.request("POST", "/v1/tokens", {"name": "carl", "queues": ["open"]}))["token"]
    async with post.agent("carl") as carl:
        carl.http.headers["authorization"] = f"Bearer {token}"
        own = await carl.create("open", "y")
        assert own["created_by"] == "carl"
        assert [found["id"] for found in (await carl.request("GET", "/v1/todos"))["todos"]] == [own["id"]]
        assert [found["id"] for found in await carl.claim_next(limit=5)] == [own["id"]]
        for refused in (carl.create("secret", "x"), carl.claim_next(["secret"]), carl.get(todo["id"])):
            with pytest.raises(NotFound):
                await refused
        other = await anna.create("open", "z")
        for method, path in [("PATCH", "queues/open"), ("POST", f"todos/{other['id']}/cancel")]:
            with pytest.raises(Forbidden):
                await carl.request(method, f"/v1/{path}", {})


@pytest.mark.parametrize(
    ("body", "field"),
    [
        ({"title": "x"}, "queue"),
        ({"queue": "Q!", "title": "x"}, "queue"),
        ({"queue": "q", "title": ""}, "title"),
        ({"queue": "q", "title": "x", "colour": "red"}, "colour"),
        ({"queue": "q", "title": "x", "priority": 101}, "priority"),
        ({"queue": "q", "title": "x", "payload": ["\x00"]}, "payload"),
        ({"queue": "q", "title": "x", "payload": "x" * 2**20}, "payload"),
        ({"queue": "q", "title": "x", "max_attempts": 2**64}, "max_attempts"),
        ({"queue": "q", "title": "x", "id": "td_\x00"}, "id"),
        ({"queue": "q", "title": "x", "idempotency_key": "\ud800"}, "idempotency_key"),
        ({"queue": "q", "title": "x", "available_at": "2026-12-17T12:00:00"}, "available_at"),
    ],
)
async def test_wrong_input_is_refused_by_name(anna: Client, body: dict[str, Any], field: str) -> None:
    with pytest.raises(Invalid) as refused:
        await anna.request("POST", "/v1/todos", body)
    assert refused.value.field == field


async def test_json_that_no_database_can_hold_is_refused(anna: Client) -> None:
    many = ", ".join(f'"{number}": 1' for number in range(200_000))
    for value in ("1e999", "NaN", "[" * 65 + "]" * 65, '{"a": 1, "a": 2}', f'{{{many}, "199999": 2}}'):
        body = f'{{"queue": "q", "title": "x", "payload": {value}}}'
        assert (await anna.http.post("/v1/todos", content=body)).status_code == 400
    big = await anna.create("q", "x", payload=[2**70, 0.1])
    assert (await claim(anna))["payload"] == big["payload"] == [2**70, 0.1]


async def test_an_outcome_is_never_refused_for_its_text(anna: Client) -> None:
    await anna.create("builds", "x")
    done = await act(anna, await claim(anna), "complete", result={"log": "a\x00b", "big": "x"})
    assert done["result"] == {"log": "a\ufffdb", "big": "x"}


async def test_the_first_result_stays(anna):
    await anna.create("q", "t")
    todo = await claim(anna, "q")
    lease = {"id": todo["id"], "lease_id": todo["lease_id"]}
    await anna.finish([lease | {"result": "first"}, lease | {"result": "second"}])
    done = await anna.get(todo["id"])
    assert done["result"] == "first"
    assert await act(anna, todo, "complete", result="third") == done


async def test_a_repeated_claim_has_the_same_lease_end(anna):
    await anna.create("q", "t")
    first, second = [await anna.request("POST", "/v1/todos/claim", {"claim_key": "k"}) for _ in range(2)]
    assert first["todos"] == second["todos"]


@pytest.mark.parametrize("order", [1, -1])
async def test_an_old_lease_and_the_current_one_in_one_batch_are_judged_apart(post, anna, order):
    await anna.create("q", "t")
    old = await claim(anna, lease_s=10)
    await post.let_pass(11)
    new = await claim(anna)
    outcomes = [{"id": todo["id"], "lease_id": todo["lease_id"], "result": todo["attempt"]} for todo in (old, new)]
    for refusals in (await anna.heartbeat([old, new][::order]), await anna.finish(outcomes[::order])):
        assert [refusal and refusal["code"] for refusal in refusals[::order]] == ["conflict", None]
    assert (await anna.get(new["id"]))["result"] == 2
