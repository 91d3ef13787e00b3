"""Whoever waits is told when waiting is useless, and is left alone until then."""

from postroom.core.auth.model import Caller
from postroom.queue.todos.news import News


async def test_a_creator_hears_once_that_its_worker_is_held_up_or_has_died(team):
    lead = await team.start("lead", queues=[])
    ann = await team.start("ann")
    await ann.claim(await lead.create("inbox", "X"))
    await team.show("ann", "asks: May I?")
    assert await team.mail(lead, after_s=60) == []
    [notice] = await team.mail(lead, after_s=121)
    assert "ann has been waiting for minutes at a prompt" in notice
    await team.kill(ann, "ann")
    [notice] = await team.mail(lead)
    assert "has lost its worker ann" in notice
    assert "you need do nothing" in notice
    assert await team.mail(lead, after_s=61) == []


async def test_a_creator_does_not_hear_of_a_death_once_its_worker_is_back(team, post):
    lead = await team.start("lead", queues=[])
    ann = await team.start("ann")
    await ann.claim(await lead.create("inbox", "Run the tests", assignee="ann"))
    await team.kill(ann, "ann")
    await post.let_pass(2)
    await team.start("ann")
    assert await team.mail(lead) == []


async def test_a_creator_hears_that_only_the_dead_worker_may_take_its_todo(team, person):
    lead = await team.start("lead", queues=[])
    ann = await team.start("ann")
    todo = await ann.claim(await lead.create("inbox", "Run the tests", assignee="ann"))
    await team.kill(ann, "ann")
    [notice] = await team.mail(lead)
    assert notice.endswith("Tell your user that it waits until ann works again.\nIts title: Run the tests")
    await person.update(todo, assignee="")
    assert await team.mail(lead, after_s=61) == []


async def test_a_lead_hears_of_a_dead_step_but_not_of_a_result_that_it_will_get_anyway(team, bob):
    lead = await team.start("lead", queues=[])
    good = await lead.create("inbox", "Good", assignee="bob")
    bad = await lead.create("inbox", "Bad")
    await lead.create("inbox", "Merge", assignee="lead", after=[good, bad])
    await bob.complete(await bob.claim(good))
    await bob.fail(await bob.claim(bad), note="No disk", retry=False)
    assert await team.mail(lead) == [f"The todo {bad.id} in the queue inbox has failed for good: No disk\nBad"]


async def test_news_that_the_person_has_not_read_is_no_problem(team, person):
    ann = await team.start("ann")
    await ann.complete(await ann.claim(await person.create("inbox", "X", assignee="ann")))
    for _ in range(2):
        await team.post.let_pass(400)
    assert (await person.request("GET", "/v1/status"))["problems"] == []
    assert "is done by ann" in (await team.mail(person))[0]


async def test_a_worker_hears_only_of_the_todos_that_it_loses(team, person):
    ann = await team.start("ann", queues=[])
    released, cancelled, taken = [await ann.claim(await person.create("inbox", title)) for title in "abc"]
    await ann.release(released)
    await person.cancel(released)
    await person.cancel(cancelled, reason="not needed")
    assert await team.mail(ann) == [f"Stop working on the todo {cancelled.id}: cancelled by admin: not needed"]
    await team.post.app.state.services.todos.take_back(Caller("admin", "admin"), taken.id)
    assert await team.mail(ann) == [f"Stop working on the todo {taken.id}: admin took it back"]


async def test_a_sender_hears_that_its_message_has_failed_and_that_causes_no_further_notice(team, person):
    ann = await team.start("ann", ack_within_s=5, max_attempts=1)
    id = "m" * 128
    await ann.request("POST", "/v1/messages", {"id": id, "recipient": "n" * 128, "body": "Hello", "ttl_s": 30})
    [notice] = await team.mail(ann, after_s=31)
    assert notice.startswith(f"Your message {id}")
    assert notice.endswith("has failed for good: expired")
    for _ in range(2):
        await team.post.let_pass(6)
    history = (await person.request("GET", "/v1/messages"))["messages"]
    assert [sent["deliveries"][0]["state"] for sent in history] == ["failed", "failed"]


async def test_news_outlasts_a_day_without_a_daemon(team, monkeypatch):
    async def send_nothing():
        pass

    state = team.post.app.state.services
    lead = await team.start("lead")
    ann = await team.start("ann")
    monkeypatch.setattr(state.notices.news, "send", send_nothing)
    await ann.complete(await ann.claim(await lead.create("inbox", "X", assignee="ann")))
    state.database.clock_offset_ms += 86_400_000
    await News(state.database).send()
    [notice] = await team.mail(lead)
    assert "is done by ann" in notice


async def test_a_holder_whose_turn_ended_without_a_daemon_is_asked_to_go_on(team, person):
    ann = await team.start("ann")
    todo = await ann.claim(await person.create("inbox", "X"))
    await team.show("ann", "is working")
    team.post.app.state.services.notices.news = News(team.post.app.state.services.database)
    assert await team.mail(ann, after_s=1) == []
    await team.show("ann", "is idle")
    [notice] = await team.mail(ann)
    assert f"you still hold the todo {todo.id}" in notice


async def idle_holder(team, person):
    await person.update_queue("inbox", lease_s=300)
    lead = await team.start("lead")
    task = await lead.claim(await person.create("inbox", "The whole task"))
    await team.post.let_pass(1)
    await team.show("lead", "is idle")
    return lead, task


async def awaits(person):
    return next(agent["awaits"] for agent in await person.request("GET", "/v1/agents") if agent["name"] == "lead")


async def test_a_holder_waits_for_its_steps_in_peace_and_hears_of_their_end(team, person):
    lead, task = await idle_holder(team, person)
    step = await person.claim(await lead.create("steps", "X"), lease_s=86_400)
    assert await awaits(person) == "its steps"
    for _ in range(3):
        await team.post.let_pass(400)
    assert (await person.request("GET", "/v1/status"))["problems"] == []
    assert (await person.get(task)).state == "claimed"
    await person.complete(step)
    [notice] = await team.mail(lead, after_s=3)
    assert f"You still hold the todo {task.id}" in notice


async def test_a_holder_waits_for_a_reply_and_is_a_problem_once_it_waits_for_nothing(team, person):
    lead, task = await idle_holder(team, person)
    await lead.create("steps", "This one waits for the holder", after=[task])
    await lead.send("Which port?", recipient="admin")
    assert await awaits(person) == "a reply from admin"
    await person.send("5432", recipient="lead")
    assert await awaits(person) is None
    await team.post.let_pass(61)
    [problem] = (await person.request("GET", "/v1/status"))["problems"]
    assert problem["what"] == "lead is idle, and has not finished its todo"
    assert "lead is idle" in str(await person.request("GET", f"/v1/trace/{task.id}"))
