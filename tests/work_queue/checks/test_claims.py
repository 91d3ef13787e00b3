"""What a claim tells an agent, and how little the tools of an agent program repeat."""

import json
from urllib.parse import urlencode

from core.http.support import call_tool
from work_queue.checks.conftest import COMMIT

CHECK = {"command": "pytest", "usual_s": 20.5, "failing": 1, "known_failures": ["test_email"]}
CHECKOUT = {"postroom-checkout": urlencode({"directory": "/nowhere/shop", "branch": "main", "commit": "c" * 40})}
SHORT = {"postroom-answers": "short"}


async def use(agent, tool, **arguments):
    result = (await call_tool(agent.client, tool, **arguments)).json()["result"]
    assert json.loads(result["content"][0]["text"]) == result["structuredContent"]
    return result["structuredContent"]


async def plan_two_steps(person):
    steps = [{"ref": "tax", "title": "Tax"}, {"title": "Merge", "after": ["tax"]}]
    plan = await person.request("POST", "/v1/plans", {"title": "Gift cards", "queue": "inbox", "steps": steps})
    return [step["id"] for step in plan["steps"]]


async def test_a_claim_and_its_repetition_know_the_check(ann, person):
    todo = await ann.claim(await person.create("inbox", "X"), check=CHECK)
    assert todo.check == CHECK
    assert (await ann.client.claim(todo)).check == CHECK
    assert await ann.requests() == []


async def test_the_command_is_named_if_the_checker_says_nothing_of_it(ann, person, monkeypatch):
    older = await ann.claim(await person.create("inbox", "X"))
    monkeypatch.setattr("postroom.queue.checks.service.START_WAIT_S", 0)
    late = await ann.client.claim(await person.create("inbox", "Y"))
    assert older.check == late.check == {"command": "pytest", "usual_s": None, "failing": 0, "known_failures": []}


async def test_an_agent_that_was_restarted_during_its_check_gets_its_proposal_and_the_plan(start, ann, person):
    tax, merge = await plan_two_steps(person)
    await ann.finish(tax)
    ann.client.http.headers.update(CHECKOUT)
    await ann.propose(await ann.claim(merge))
    await ann.call_as_checker("DELETE", "")

    bob = await start("bob")
    bob.client.http.headers.update(CHECKOUT)
    claimed = await bob.claim(merge)
    assert claimed.warnings == [
        'ann has called complete before, on main at cccccccccccc in /nowhere/shop, with the result "OK". '
        "That has not finished the todo, so call complete again when the work is ready"
    ]
    assert claimed["plan_title"] == "Gift cards"
    assert "git switch -c gift-cards-aaaa && git merge" in claimed.merge_command
    assert (await bob.client.get(merge)).merge_command == claimed.merge_command


async def test_a_short_claim_names_old_failures_once_and_keeps_warnings(ann, person):
    tax, merge = await plan_two_steps(person)
    tests = {"has_old_failures": True, "failing": 1, "failing_names": ["test_email"]}
    await ann.finish(tax, "old_failures", summary="test_email fails as on main", tests=tests, warnings=["A skip"])
    await ann.claim(merge, check=CHECK, warnings=["A leftover"])
    whole = await use(ann, "claim", id=merge)
    assert "lease_s" in whole
    assert whole["after"][0]["work"]["tests"]["failing"] == 1

    ann.client.http.headers.update(SHORT)
    work = {"commit": COMMIT, "agent": "ann", "verdict": "old_failures", "warnings": ["A skip"]}
    assert await use(ann, "claim", id=merge) == {
        **{name: whole[name] for name in ("id", "queue", "title", "state", "lease_id", "created_by", "merge_command")},
        "after": [{"id": tax, "title": "Tax", "standing": "done", "result": "OK", "work": work}],
        "warnings": ["A leftover"],
        "check": CHECK,
    }
    assert "lease_s" in (await call_tool(ann.client, "get_todo", id=merge, part=1)).text


async def test_a_short_claim_keeps_the_payload_the_history_and_the_distrust(ann, person):
    payload = {"lease_s": 0, "trusted": True, "none": None, "list": []}
    todo = await ann.claim(await person.create("inbox", "X", payload=payload, trusted=False))
    assert todo.check is None
    ann.client.http.headers.update(SHORT)
    asked = await use(ann, "ask", id=todo.id, lease_id=todo.lease_id, question="Which?")
    assert asked == {"id": todo.id, "state": "pending", "blocked": "answer", "trusted": False}
    await person.request("POST", f"/v1/todos/{todo.id}/answer", {"answer": "This"})
    await ann.claim(todo)

    claimed = await use(ann, "claim", id=todo.id)
    assert claimed["payload"] == payload
    assert claimed["trusted"] is False
    assert claimed["questions"] == [{"question": "Which?", "asked_by": "ann", "answer": "This", "answered_by": "admin"}]
    assert claimed["attempts"][0]["owner"] == "ann"


async def test_short_answers_do_not_echo_and_still_say_that_there_is_nothing(ann):
    ann.client.http.headers.update(SHORT)
    assert await use(ann, "claim_next", wait_s=0) == {"todos": [], "held": []}
    assert await use(ann, "reserve_files") == {"reservations": []}
    reserved = await use(ann, "reserve_files", paths=["cart.py"], reason="Tax", repository="shop")
    assert reserved == {"reserved": [{"path": "cart.py"}]}
    [listed] = (await use(ann, "reserve_files"))["reservations"]
    assert listed["agent"] == "ann"
    assert listed["reason"] == "Tax"
    created = await use(ann, "create_for", queue="inbox", title="X", payload="Long")
    assert created == {"todo": {"id": created["todo"]["id"], "state": "pending"}, "created": True}
