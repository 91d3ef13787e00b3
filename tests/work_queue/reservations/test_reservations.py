"""Reserving, renewing and ending, over each interface."""

import asyncio
import subprocess
from datetime import timedelta

import httpx2
import pytest
from mcp import Client as McpClient

from core.http.support import bridge
from engines import on_sqlite
from patience import PATIENCE_S
from postroom import Client, Conflict, Forbidden, Invalid, SyncClient, TooLarge, connect
from postroom.core.auth.model import Caller
from postroom.core.process import read_process
from postroom.mail.identity import service as agents
from postroom.queue.reservations import service
from postroom.queue.reservations.model import ReservationFilter
from server.pages.support import ORIGIN, press, read
from work_queue.reservations.checkouts import NAME

pytestmark = pytest.mark.usefixtures("shop")


async def held(client):
    return {each.path: each.agent for each in await client.list_reservations()}


@on_sqlite
async def test_a_typed_repository_is_the_checkouts_or_is_refused(anna, bob, shop):
    await anna.reserve_files("src", reason="New login")
    for spelling in ("Forge.invalid/Acme/Shop", f"{NAME}.git", f" {NAME}/"):
        with pytest.raises(Conflict):
            await bob.reserve_files("src/a.py", reason="Form", repository=spelling)
    for folder in (str(shop), ".", "../shop", "~/shop"):
        with pytest.raises(Invalid, match="is a folder"):
            await bob.reserve_files("src/a.py", reason="Form", repository=folder)


async def test_reserve_renew_expire_and_release(post, anna, bob):
    [first] = await anna.reserve_files("src", reason="New login", ttl_s=600)
    with pytest.raises(
        Conflict, match=r'src/a.py overlaps src/\*\*.* anna for another 10 min \("New login"\)'
    ) as error:
        await bob.reserve_files(["README.md", "src/a.py"], reason="Typos")
    assert error.value.hint.startswith("postroom send anna")
    assert await held(bob) == {"src/**": "anna"}
    await post.let_pass(500)
    [renewed] = await anna.reserve_files("src/", reason="Its tests", ttl_s=timedelta(minutes=10))
    assert (renewed.id, renewed.reason, renewed.expires_in_s) == (first.id, "Its tests", 600)
    await post.let_pass(500)
    await bob.reserve_files("src/b.py", reason="Typos", repository="another")
    assert await bob.release_files("src") == []
    assert [each.id for each in await bob.list_reservations("src/b.py")] == [first.id]
    await post.let_pass(101)
    await bob.reserve_files(["README.md", "src/a.py"], reason="Typos")
    assert [each.path for each in await bob.release_files("src")] == ["src/a.py"]
    assert [each.path for each in await anna.release_files(holder="bob")] == ["README.md"]
    assert await held(bob) == {"src/b.py": "bob"}


async def test_exactly_one_wins_through_separate_services(database_url):
    wanted = {"anna": ["a", "src/*.py"], "bob": ["b", "src/login.*"]}
    async with connect(database_url, name="anna") as anna, connect(database_url, name="bob") as bob:
        for repository in map(str, range(20)):
            results = await asyncio.gather(
                anna.reserve_files(wanted["anna"], reason="Race", repository=repository),
                bob.reserve_files(wanted["bob"], reason="Race", repository=repository),
                return_exceptions=True,
            )
            assert {type(result) for result in results} == {list, Conflict}
            stored = await anna.list_reservations(repository=repository)
            assert [each.path for each in stored] == wanted[stored[0].agent]


async def test_a_reservation_ends_with_the_attempt(post, anna, bob):
    id = (await anna.create("builds", "Login")).id
    for end in (anna.release, lambda _: post.let_pass(7200), anna.complete):
        todo = await anna.claim(id)
        assert await held(bob) == {}, "a new attempt revived it"
        with pytest.raises(Conflict, match="not claimed by bob"):
            await bob.reserve_files("b", reason="Login", todo_id=id)
        await anna.reserve_files("a", reason="Login", ttl_s=86_400)
        assert [each.todo_id for each in await bob.list_reservations()] == [id]
        await post.let_pass(0)
        await end(todo)
        assert await held(bob) == {}


async def test_a_reservation_ends_when_the_agent_exits(post, anna, monkeypatch):
    monkeypatch.setattr(agents, "LOOK_EVERY_S", 0)
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as program:
        new = {"repository": NAME, "paths": ["a"], "reason": "Login"}
        await anna.http.post("/v1/reservations", json=new, headers={"postroom-ids": read_process(program.pid).id})
        await post.let_pass(0)
        assert await held(anna) == {"a": "anna"}
    await post.let_pass(0)
    assert await held(anna) == {}


@on_sqlite
async def test_a_reason_is_only_as_visible_as_its_todo(post, anna):
    await anna.claim((await anna.create("private", "Exploit", trusted=False)).id)
    await anna.reserve_files("a", reason="Exploit")
    token = await anna.request("POST", "/v1/tokens", {"name": "guest", "queues": ["public"]})
    async with Client(socket=post.settings.socket, token=token["token"]) as guest:
        assert [(each.reason, each.todo_id) for each in await guest.list_reservations()] == [(None, None)]
        with pytest.raises(Conflict, match=r"by anna for another 60 min$"):
            await guest.reserve_files("a", reason="Mine")
        with pytest.raises(Forbidden):
            await guest.release_files(holder="anna")
    [seen] = await post.app.state.services.reservations.find(
        Caller("fixer", "agent", trusted_only=True), ReservationFilter()
    )
    assert seen.reason is None


def test_limits(tmp_path, monkeypatch):
    monkeypatch.setattr(service, "MAX_PER_REPOSITORY", 2)
    with SyncClient(connect(f"sqlite:///{tmp_path}/test.db")) as client:
        for _ in range(2):
            client.reserve_files(["a", "b"], reason="Renewing needs no room")
        with pytest.raises(TooLarge, match="at most 2 reservations"):
            client.reserve_files("c", reason="More")
        for wrong in ({"paths": []}, {"paths": "a\nb"}, {"paths": "a" * 600}, {"reason": ""}, {"ttl_s": 86_401}):
            with pytest.raises(Invalid, match=next(iter(wrong))):
                client.reserve_files(**{"paths": "a", "reason": "Login", **wrong})
        monkeypatch.setattr(service, "MAX_COMPARISON_S", -1)
        with pytest.raises(TooLarge, match="takes too long"):
            client.list_reservations("*")


@on_sqlite
async def test_the_mcp_tool_finds_the_repository(post, bob, shop):
    await bob.reserve_files("b", reason="Typos")
    async with McpClient(bridge(post.settings.data)) as agent:

        async def call(**arguments):
            return (await agent.call_tool("reserve_files", arguments)).structured_content

        for paths in (["src"], '["src"]', f"{shop}/src"):
            await call(paths=paths, reason="Login")
            assert await held(bob) == {"src/**": "anna", "b": "bob"}
            assert [each["path"] for each in (await call(release=True))["released"]] == ["src/**"]
        assert [each["agent"] for each in (await call())["reservations"]] == ["bob"]
        assert "reserved by bob" in (await call(paths=["b"], reason="Login"))["error"]["message"]
        assert (await call(paths=["a"]))["error"]["field"] == "reason"
        assert (await call(paths=["a", "../b"], reason="Login"))["error"]["field"] == "paths"


@on_sqlite
async def test_the_page_releases_what_was_reserved_together(post, anna):
    ids = " ".join(each.id for each in await anna.reserve_files(["<i>", "src"], reason="<u>Login"))
    await anna.reserve_files("src/a.py", reason="Other")
    transport = httpx2.AsyncHTTPTransport(uds=str(post.settings.socket))
    async with httpx2.AsyncClient(transport=transport, base_url=ORIGIN, timeout=PATIENCE_S) as browser:
        await browser.get((await anna.request("POST", "/v1/links"))["url"])
        page = await read(browser, "/agents")
        assert all(text in page for text in ("&lt;i&gt;", "&lt;u&gt;Login", f'name="release" value="{ids}"'))
        await press(browser, "/agents", release=ids)
    assert await held(anna) == {"src/a.py": "anna"}


async def test_each_usual_spelling_protects_the_file(anna, bob):
    await anna.reserve_files("src/auth/form.py", reason="Form", repository="github.com/acme/shop")
    spellings = [
        (each, "github.com/acme/shop") for each in (r"src\auth\form.py", "src/auth/form.py:10-20", "@src/auth")
    ]
    spellings += [("src/", each) for each in ("Acme/Shop", "https://www.github.com/acme/shop")]
    for path, repository in spellings:
        with pytest.raises(Conflict):
            await bob.reserve_files(path, reason="Form", repository=repository)
    with pytest.raises(Invalid, match="several paths"):
        await bob.reserve_files("src/auth/form.py,README.md", reason="Form", repository="github.com/acme/shop")
    await bob.reserve_files(["src/auth/form.py"], reason="Another shop", repository="github.com/other/shop")
