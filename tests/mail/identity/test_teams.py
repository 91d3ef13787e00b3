"""Whom a name means when two teams have a lead and an ann. Their records are real, and no agent program runs."""

import pytest

from calls import record_calls
from postroom.core.auth.model import Caller
from postroom.terminal.team import record
from postroom.terminal.team.record import Member, Team, TeamOptions

SHOP, BLOG = "a" * 16, "b" * 16
TEAMS = {SHOP: ("team-shop", ["lead", "ann", "bob"]), BLOG: ("team-blog", ["lead-2", "ann-2", "cy-2", "di-2"])}
OPTIONS = TeamOptions(commands=[], check="true", env=[], prepare=None, directory="/")


@pytest.fixture
async def call(post, monkeypatch):
    """Give a function that calls the daemon as a member, or as the user in the clone of a team."""
    monkeypatch.setenv("POSTROOM_DATA", str(post.settings.data))
    callers = {
        "user": {},
        "user in shop": {"postroom-team": SHOP, "postroom-repository": "shop"},
        "user in blog": {"postroom-team": BLOG, "postroom-repository": "blog"},
    }
    async with post.agent("") as admin:

        async def call(who, method, path, body=None, **query):
            return (await admin.http.request(method, path, json=body, params=query, headers=callers[who])).json()

        for id, (queue, names) in TEAMS.items():
            Team(id=id, clone="/", options=OPTIONS, queue=queue, members=[Member(name=name) for name in names]).save()
            token = (await call("user", "POST", "/v1/tokens", {"name": queue, "queues": [queue]}))["token"]
            callers |= {name: {"authorization": f"Bearer {token}", "postroom-agent": name} for name in names}
        callers["cy"] = {"postroom-agent": "cy", "postroom-repository": "blog"}
        callers["di"] = {"postroom-agent": "di", "postroom-repository": "wiki"}
        for name in list(callers)[3:]:
            await call(name, "POST", "/v1/agents", {"place": "inbox"})
        yield call


async def send(call, who, recipient, **more):
    return await call(who, "POST", "/v1/messages", {"recipient": recipient, "body": "Hello", **more})


async def test_a_message_goes_to_the_member_of_the_senders_team(call):
    for who, name, meant in [
        ("ann-2", "lead", "lead-2"),
        ("ann", "lead", "lead"),
        ("user in blog", "ann", "ann-2"),
        ("user in blog", "ann-2", "ann-2"),
        ("user in shop", "ann", "ann"),
        ("user in shop", "ann-2", "ann-2"),
        ("user", "ann", "ann"),
        ("user in blog", "cy", "cy"),  # the user's own agent in this project
        ("user in blog", "di", "di-2"),  # not that in another one
        ("user in blog", "sam", "sam"),
        ("ann-2", "admin", "admin"),
    ]:
        [delivery] = (await send(call, who, name))["deliveries"]
        assert delivery["agent"] == meant, (who, name)


async def test_a_name_of_another_team_is_refused_except_for_an_answer(call):
    assert "team-blog has no bob" in (await send(call, "ann-2", "bob"))["error"]["message"]
    question = await send(call, "lead", "ann-2")
    answer = await send(call, "ann-2", "lead", reply_to=question["message"]["id"])
    assert answer["deliveries"][0]["agent"] == "lead"


async def test_the_user_reads_the_mail_of_the_own_team(call):
    await send(call, "user", "ann")
    assert (await call("user in blog", "GET", "/v1/messages", agent="ann"))["messages"] == []
    assert (await call("user in blog", "GET", "/v1/inbox", agent="ann"))["agent"] == "ann-2"


async def test_an_assignee_is_a_member_of_the_queues_team(call):
    new = {"title": "Write", "assignee": "ann"}
    for queue, meant in {"team-shop": "ann", "inbox": "ann", "team-blog": "ann-2"}.items():
        todo = (await call("user in shop", "POST", "/v1/todos", new | {"queue": queue}))["todo"]
        assert todo["assignee"] == meant
    assert (await call("user", "PATCH", f"/v1/todos/{todo['id']}", {"assignee": "lead"}))["assignee"] == "lead-2"
    assert len((await call("user in blog", "GET", "/v1/todos", assignee="lead"))["todos"]) == 1

    new_plan = {"title": "Posts", "queue": "team-blog", "steps": [new], "reuse": True}
    plan = await call("lead-2", "POST", "/v1/plans", new_plan)
    assert plan["steps"][0]["assignee"] == "ann-2"
    repeated = await call("lead-2", "POST", "/v1/plans", new_plan)
    assert repeated["id"] == plan["id"]
    assert repeated["added"] == 0


async def test_a_move_replaces_only_the_whole_paths_of_plans(call, post):
    ids = {}
    for directory in ("/cöde/shop", "/cöde/shop-2"):
        start = {"directory": directory, "repository": "shop", "commit": "a" * 40, "target": "main"}
        new = {"title": directory, "queue": "team-shop", "steps": [{"title": "Write"}], "start": start}
        ids[directory] = (await call("user", "POST", "/v1/plans", new))["id"]

    await post.app.state.services.plans.move_folders(Caller("admin", "admin"), {"/cöde/shop": '/w "ö"/shop'})

    plans = [await call("user", "GET", f"/v1/plans/{id}") for id in ids.values()]
    assert [plan["directory"] for plan in plans] == ['/w "ö"/shop', "/cöde/shop-2"]


async def test_the_records_of_the_teams_are_not_read_for_each_step(call, monkeypatch):
    reads = record_calls(monkeypatch, record, "_read_all")
    steps = [{"title": f"Step {number}", "assignee": name} for number, name in enumerate(["ann", "cy"] * 20)]
    plan = await call("lead-2", "POST", "/v1/plans", {"title": "Posts", "queue": "team-blog", "steps": steps})
    assert [step["assignee"] for step in plan["steps"]] == ["ann-2", "cy-2"] * 20
    assert len(reads) < 10
