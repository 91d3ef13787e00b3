"""Schedules in a daemon, and in two."""

import asyncio

import psycopg
import pytest

from commands import postroom
from core.http.test_edges import mcp_over_http
from postroom import Client, Conflict, Forbidden, NotFound
from processes import client, serve, until
from server.pages.test_pages import OWN, browser, press, read, stranger  # noqa: F401 (fixtures)

sqlite = pytest.mark.parametrize("database_url", ["sqlite"], indirect=True)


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


@sqlite
async def test_over_mcp(anna):
    async with mcp_over_http(anna) as agent:
        new = {"action": "set", "name": "s", "queue": "q", "title": "t", "timezone": "europe/berlin"}
        assert "day-of-month" in (await agent.call_tool("schedule", new | {"cron": "0 0 30 2 *"})).content[0].text
        await agent.call_tool("schedule", new | {"cron": "0 9 * * mon"})
        todo = (await agent.call_tool("schedule", {"action": "run_now", "name": "s"})).structured_content
        [listed] = (await agent.call_tool("schedule", {"action": "list"})).structured_content["schedules"]
    assert (listed["when"], listed["last_todo_id"]) == ("At 09:00 on Monday (Europe/Berlin)", todo["id"])


@sqlite
async def test_in_the_pages(anna, browser):  # noqa: F811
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
    create function gate() returns trigger language plpgsql as
    'begin perform pg_advisory_xact_lock_shared(least(count(last_at), 1)) from schedules; return null; end';
    create trigger gate after insert on todos execute function gate();
    select pg_advisory_lock(0), pg_advisory_lock(1)
"""


@pytest.mark.parametrize("database_url", ["postgresql"], indirect=True)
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
        await until(lambda: waiting_at(0) == 2, 60)
        database.execute("select pg_advisory_unlock(0)")  # both commit a batch, which must not be the same one
        await until(lambda: waiting_at(1) == 2, 60)
        victim.kill()
        victim.wait()
        database.execute("select pg_advisory_unlock(1)")
        await until(lambda: not count("schedules where last_at is null"), 60)
        assert database.execute("select count(*), count(distinct title) from todos").fetchone() == (1000, 1000)


@sqlite
async def test_only_cron_needs_the_time_zone_of_the_machine(post, anna):
    for zone, timing, stored in (("CET-1CEST", "--every=1h", "UTC"), ("Asia/Tokyo", "--cron=@daily", "Asia/Tokyo")):
        await asyncio.to_thread(postroom, post.settings.data, "schedule", "create", "s", "q", "Title", timing, TZ=zone)
        assert (await anna.get_schedule("s")).timezone == stored
