"""Schedules in a daemon, and in two."""

import asyncio
from itertools import islice

import psycopg
import pytest

from cli.in_process import postroom
from core.http.support import mcp_over_http
from engines import on_postgresql, on_sqlite
from postroom import Client, Conflict, Forbidden, Invalid, NotFound
from postroom.queue.schedules import firing
from postroom.queue.schedules.timing import read_timing
from processes import client, serve, until
from server.pages.support import OWN, press, read


async def advance(post, agent, hours):
    """Move the clock, and return the schedule once the test's tick or the daemon's own has handled it."""
    before = await agent.get_schedule("s")
    await post.let_pass(3600 * hours)
    while (schedule := await agent.get_schedule("s")) == before and not before.paused:
        await post.let_pass(0)
    return schedule


async def test_runs_do_not_overlap_even_when_they_are_caught_up(post, anna):
    await anna.set_schedule("s", "q", "t", every_s=3600, missed="all")
    await advance(post, anna, 3)
    assert (await advance(post, anna, 1)).skip_reason == "overlap"
    with pytest.raises(Conflict, match="may not overlap"):
        await anna.run_schedule("s")
    for _ in range(3):
        [todo] = await anna.claim_next(limit=9, wait_s=30)
        await anna.complete(todo)
        await post.let_pass(0)
    assert len((await anna.list_todos()).todos) == 3


async def test_only_a_new_timing_or_a_resume_moves_the_next_run(post, anna):
    first = await anna.set_schedule("s", "q", "old", every_s=3600)
    await post.let_pass(600)
    assert (await anna.set_schedule("s", "q", "new", every_s=3600)).next_runs == first.next_runs
    await anna.pause_schedule("s")
    assert (await anna.set_schedule("s", "q", "new", every_s=7200, missed="all", overlap=True)).paused
    await advance(post, anna, 10)
    await anna.resume_schedule("s")
    await advance(post, anna, 4)
    assert [todo.title for todo in await anna.claim_next(limit=9)] == ["new", "new"]


async def test_a_token_changes_only_its_own_schedules_which_stop_with_it(post, anna):
    for queue in ("q", "secret"):
        await anna.set_schedule(queue, queue, "t", every_s=86_400)
    token = await anna.request("POST", "/v1/tokens", {"name": "guest", "queues": ["q"]})
    async with Client(anna.daemon._replace(token=token["token"], agent=None)) as guest:
        assert [each.name for each in (await guest.list_schedules()).schedules] == ["q"]
        for error, call in [
            (NotFound, guest.run_schedule("secret")),
            (NotFound, guest.set_schedule("s", "secret", "t", every_s=1)),
            (Conflict, guest.set_schedule("secret", "q", "t", every_s=1)),
            (Forbidden, guest.remove_schedule("q")),
        ]:
            with pytest.raises(error):
                await call
        await guest.set_schedule("s", "q", "t", every_s=3600)
    await anna.request("DELETE", "/v1/tokens/guest")
    stopped = await advance(post, anna, 1)
    assert (stopped.paused, stopped.skip_reason, await anna.claim_next()) == (True, "revoked", [])


async def test_a_token_that_is_issued_again_keeps_only_the_schedules_of_its_new_queues(post, anna):
    token = await anna.request("POST", "/v1/tokens", {"name": "guest"})
    async with Client(anna.daemon._replace(token=token["token"], agent=None)) as guest:
        for name, queue in (("kept", "team/a"), ("s", "secret")):
            await guest.set_schedule(name, queue, name, every_s=3600)
    await anna.request("DELETE", "/v1/tokens/guest")
    await anna.request("POST", "/v1/tokens", {"name": "guest", "queues": ["team/*"]})
    assert (await advance(post, anna, 1)).skip_reason == "revoked"
    assert [todo.title for todo in await anna.claim_next(limit=9)] == ["kept"]


@on_sqlite
async def test_over_mcp(anna):
    async with mcp_over_http(anna) as agent:
        new = {"action": "set", "name": "s", "queue": "q", "title": "t", "timezone": "europe/berlin"}
        assert "day-of-month" in (await agent.call_tool("schedule", new | {"cron": "0 0 30 2 *"})).content[0].text
        await agent.call_tool("schedule", new | {"cron": "0 9 * * mon"})
        todo = (await agent.call_tool("schedule", {"action": "run_now", "name": "s"})).structured_content
        [listed] = (await agent.call_tool("schedule", {"action": "list"})).structured_content["schedules"]
    assert (listed["when"], listed["last_todo_id"]) == ("At 09:00 on Monday (Europe/Berlin)", todo["id"])


@on_sqlite
async def test_in_the_pages(anna, browser):
    form = {"name": "s", "queue": "q", "title": "<i>", "cron": "@yearly", "every_s": "", "overlap": "false"}
    assert "no time zone" in (await browser.post("/schedules/new", data=form | {"timezone": "Mars"}, headers=OWN)).text
    assert (await browser.post("/schedules/new", data=form, headers=OWN)).status_code == 303
    for verb in ("pause", "run_now"):
        await press(browser, "/schedules", **{verb: "s"})
    page, [todo] = await read(browser, "/schedules"), await anna.claim_next()
    assert ("Paused" in page, todo.id in page, "<i>" in page) == (True, True, False)
    await press(browser, "/schedules", remove="s")
    assert "There is none yet" in await read(browser, "/schedules")


GATE = """
    create function gate() returns trigger language plpgsql set lock_timeout = 0 as
    'begin perform pg_advisory_xact_lock_shared(least(count(last_at), 1)) from schedules; return null; end';
    create trigger gate after insert on todos execute function gate();
    select pg_advisory_lock(0), pg_advisory_lock(1)
"""


@pytest.mark.matrix
@on_postgresql
async def test_each_of_1000_schedules_fires_once_although_a_daemon_is_killed_while_firing(database_url, tmp_path):
    def count(rows):
        return database.execute(f"select count(*) from {rows}").fetchone()[0]

    def waiting_at(gate):
        locks = "pg_locks join pg_database on pg_database.oid = database where datname = current_database()"
        return count(f"{locks} and locktype = 'advisory' and objid = {gate} and not granted")

    with (
        serve(tmp_path / "a", POSTROOM_DATABASE=database_url) as victim,
        serve(tmp_path / "b", POSTROOM_DATABASE=database_url),
        psycopg.connect(database_url, autocommit=True) as database,
    ):
        async with client(tmp_path / "b", "anna") as anna:
            for first in range(0, 1000, 20):
                names = map(str, range(first, first + 20))
                await asyncio.gather(
                    *(anna.set_schedule(name, "q", name, every_s=86_400, overlap=True) for name in names)
                )
        database.execute("drop index idx_todos_dedupe")  # or the key would hide a second firing
        database.execute(GATE)  # holds each daemon between creating its todos and its commit
        database.execute("update schedules set next_at = next_at - 86400000")
        await until(lambda: waiting_at(0) == 2)
        database.execute("select pg_advisory_unlock(0)")  # both commit a batch, which must not be the same one
        await until(lambda: waiting_at(1) == 2)
        victim.kill()
        victim.wait()
        database.execute("select pg_advisory_unlock(1)")
        await until(lambda: not count("schedules where last_at is null"))
        assert database.execute("select count(*), count(distinct title) from todos").fetchone() == (1000, 1000)


@on_sqlite
async def test_only_cron_needs_the_time_zone_of_the_machine(post, anna):
    for zone, timing, stored in (("CET-1CEST", "--every=1h", "UTC"), ("Asia/Tokyo", "--cron=@daily", "Asia/Tokyo")):
        await asyncio.to_thread(postroom, post.settings.data, "schedule", "create", "s", "q", "Title", timing, TZ=zone)
        assert (await anna.get_schedule("s")).timezone == stored


async def claimable(post, agent):
    for _ in range(2):
        await post.let_pass(0)
    return await agent.claim_next(limit=9)


async def test_cancelled_runs_let_no_other_start_beside_the_one_at_work(post, anna):
    await anna.set_schedule("s", "q", "t", every_s=3600, missed="all")
    await advance(post, anna, 5)
    [first] = await anna.claim_next(lease_s=86_400)
    last, fourth, third, second, _ = (await anna.list_todos()).todos
    for each in (second, fourth, last):
        await anna.cancel(each)
    assert ((await advance(post, anna, 1)).skip_reason, await claimable(post, anna)) == ("overlap", [])
    await anna.complete(first)
    assert [each.id for each in await claimable(post, anna)] == [third.id]


async def test_a_retried_run_waits_for_the_next_one(post, anna):
    await anna.set_schedule("s", "q", "t", every_s=3600)
    await advance(post, anna, 1)
    dead = await anna.fail((await anna.claim_next())[0], retry=False)
    await advance(post, anna, 1)
    await anna.retry(dead)
    [later] = await claimable(post, anna)
    await anna.complete(later)
    assert [each.id for each in await claimable(post, anna)] == [dead.id] != [later.id]


async def test_a_large_backlog_is_fired_in_parts_and_starves_no_other_schedule(post, anna, monkeypatch):
    monkeypatch.setattr(firing, "BATCH_BYTES", 25_000)
    monkeypatch.setattr(firing, "TICK_BUDGET_S", 0)
    sizes, create = [], firing.create_todos

    async def measured(todos, tx, runs):
        sizes.append((tx, sum(each.size for each, _ in runs)))
        await create(todos, tx, runs)

    monkeypatch.setattr(firing, "create_todos", measured)
    await anna.set_schedule("large", "large", "t", every_s=3600, missed="all", payload="x" * 10_000)
    await anna.set_schedule("tiny", "tiny", "t", every_s=3600)
    await post.let_pass(3600 * 30)
    while len((await anna.list_todos()).todos) < 31:
        await post.let_pass(0)
    assert [each.queue for each in (await anna.list_todos()).todos].index("tiny") > 25
    assert max(sum(size for other, size in sizes if other is tx) for tx, _ in sizes) < 40_000
    assert len(await anna.claim_next("large", limit=9)) == 1


@pytest.mark.parametrize(
    ("cron", "same"),
    [
        *(("0 9 * * SAT-SUN", "0 9 * * 6,0"), ("0 9 * * fri-mon", "0 9 * * 5,6,0,1"), ("0 9 * * MON-SUN", "0 9 * * *")),
        *(("0 9 ? * Monday", "0 9 * * 1"), ("0 9 1 March ?", "0 9 1 3 *")),
    ],
)
def test_other_spellings_of_cron(cron, same):
    one, other = (read_timing(cron=each, timezone="UTC", every_s=None).after(0) for each in (cron, same))
    assert list(islice(one, 20)) == list(islice(other, 20))


@on_sqlite
async def test_an_interval_in_the_guise_of_cron_is_refused(anna):
    for cron, advice in (("*/90 * * * *", "90m"), ("0 */36 * * *", "36h"), ("@every 5m", "5m")):
        with pytest.raises(Invalid, match=f"--every {advice}"):
            await anna.set_schedule("s", "q", "t", cron=cron)


async def test_a_schedule_is_replaced_only_in_its_queue_and_the_caller_is_told(anna):
    assert not (await anna.set_schedule("updates", "shop", "Update", every_s=60, payload={"a": 1})).replaced
    with pytest.raises(Conflict, match="of the queue shop"):
        await anna.set_schedule("updates", "blog", "Update", every_s=60)
    assert (await anna.get_schedule("updates")).payload == {"a": 1}
    assert (await anna.set_schedule("updates", "shop", "Update", every_s=90)).replaced
