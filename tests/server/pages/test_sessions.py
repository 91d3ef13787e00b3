"""A browser session stands for the token that opened it."""

import asyncio
import hmac
import time
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock

import httpx2
import pytest

from conftest import Post
from engines import on_sqlite
from patience import PATIENCE_S
from postroom.client import Client
from postroom.core.auth.model import Caller
from postroom.core.auth.service import SESSION_S, Auth, digest_of
from postroom.server.pages import view
from postroom.unattended.runners.status.logs import CHUNK_BYTES, LogChunk, RunLog
from standins.runs import make_run

ORIGIN = "http://postroom.localhost:7373"
COOKIE = "postroom-7373"


def new_browser(post: Post) -> httpx2.AsyncClient:
    transport = httpx2.AsyncHTTPTransport(uds=str(post.settings.socket))
    return httpx2.AsyncClient(transport=transport, base_url=ORIGIN, headers={"origin": ORIGIN}, timeout=PATIENCE_S)


async def create_link(admin: Client, name: str, **options: Any) -> str:
    """Create a token with the admin role, and return a sign-in link that was requested with it."""
    token = await admin.request("POST", "/v1/tokens", {"name": name, "role": "admin", **options})
    response = await admin.http.post("/v1/links", headers={"authorization": f"Bearer {token['token']}"})
    return str(response.json()["url"])


async def revoke(post: Post, name: str) -> None:
    """Revoke a token as another daemon would, which shares only the database."""
    auth = Auth(post.app.state.services.database, post.settings.data / "other-token")
    await auth.remove(Caller("admin", "admin"), name)


@pytest.fixture
async def browser(post: Post) -> AsyncIterator[httpx2.AsyncClient]:
    """A browser that is not signed in."""
    async with new_browser(post) as client:
        yield client


@pytest.fixture
async def carl(post: Post, anna: Client) -> AsyncIterator[httpx2.AsyncClient]:
    """A browser that is signed in with the token `carl`."""
    async with new_browser(post) as client:
        response = await client.get(await create_link(anna, "carl"), follow_redirects=True)
        assert response.status_code == 200
        yield client


async def test_revoking_a_token_signs_out_its_browser_and_no_other(
    post: Post, anna: Client, carl: httpx2.AsyncClient, browser: httpx2.AsyncClient
) -> None:
    todo = await anna.create("builds", "x")
    await browser.get(await create_link(anna, "dora"))

    await revoke(post, "carl")

    assert (await carl.get("/")).status_code == 401
    assert (await carl.post(f"/todos/{todo.id}", data={"cancel": ""})).status_code == 401
    assert (await anna.get(todo.id)).state == "pending"
    assert (await browser.get("/")).status_code == 200


async def test_a_browser_acts_under_the_name_of_its_token(anna: Client, carl: httpx2.AsyncClient) -> None:
    todo = await anna.create("builds", "x")

    await carl.post(f"/todos/{todo.id}", data={"cancel": ""})
    await carl.post("/messages", data={"to": "recipient:anna", "text": "Hello"})

    assert (await anna.get(todo.id)).note == "cancelled by carl"
    inbox = await anna.request("GET", "/v1/inbox")
    assert [message["sender"] for message in inbox["messages"]] == ["carl"]


async def test_a_browser_has_the_queues_of_its_token(
    anna: Client, carl: httpx2.AsyncClient, browser: httpx2.AsyncClient
) -> None:
    allowed = await anna.create("builds", "x")
    hidden = await anna.create("payroll", "x")
    await browser.get(await create_link(anna, "dora", queues=["builds"]))

    for path in ("/", "/todos"):  # alternating, because the pages cache the state of the queues
        assert "payroll" in (await carl.get(path)).text
        assert "payroll" not in (await browser.get(path)).text
    assert (await browser.get(f"/todos/{hidden.id}")).status_code == 404
    for path in ("/", "/todos", f"/todos/{allowed.id}", "/issues", "/plans", "/runs", "/messages", "/agents"):
        assert (await browser.get(path)).status_code == 200, path


async def test_a_new_token_with_the_same_name_revives_no_session(
    post: Post, anna: Client, carl: httpx2.AsyncClient
) -> None:
    await revoke(post, "carl")
    link = await create_link(anna, "carl")

    assert (await carl.get("/")).status_code == 401
    assert (await carl.get(link, follow_redirects=True)).status_code == 200


@pytest.mark.parametrize("is_recreated", [False, True])
async def test_an_unused_link_ends_with_its_token(
    post: Post, anna: Client, browser: httpx2.AsyncClient, is_recreated: bool
) -> None:
    link = await create_link(anna, "carl")
    await revoke(post, "carl")
    if is_recreated:
        await create_link(anna, "carl")

    assert (await browser.get(link)).status_code == 401
    assert not browser.cookies


@pytest.mark.parametrize("work_arrives", [False, True])
@pytest.mark.usefixtures("quick_polls")
@on_sqlite
async def test_live_updates_end_with_the_token(
    post: Post, anna: Client, carl: httpx2.AsyncClient, work_arrives: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(view, "REFRESH_S", 3600)
    async with carl.stream("GET", "/changes") as response:
        lines = response.aiter_lines()
        assert await anext(lines) == 'data: "changed"'

        await revoke(post, "carl")
        if work_arrives:
            await anna.create("builds", "x")

        async with asyncio.timeout(PATIENCE_S):
            async for line in lines:
                assert not line.startswith("data:")


@on_sqlite
async def test_the_download_of_a_log_ends_with_the_token(
    post: Post, carl: httpx2.AsyncClient, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    log_file = tmp_path / "run_1.log"
    log_file.write_text("x\n" * CHUNK_BYTES + "the end\n")
    runners = post.app.state.services.runners
    monkeypatch.setattr(runners, "get", AsyncMock(return_value=make_run()))
    monkeypatch.setattr(runners, "log_file", lambda run: log_file)
    assert (await carl.get("/runs/run_1.log")).text.endswith("the end\n")
    read = RunLog.read

    async def revoke_at_the_first_chunk(log: RunLog, offset: int, *, raw: bool) -> LogChunk:
        if offset == 0:
            await revoke(post, "carl")
        return await read(log, offset, raw=raw)

    monkeypatch.setattr(RunLog, "read", revoke_at_the_first_chunk)

    response = await carl.get("/runs/run_1.log")
    assert response.text.splitlines()[-1] == "[The log is incomplete: this browser is not signed in]"


@on_sqlite
async def test_a_form_that_is_still_arriving_ends_with_the_token(
    post: Post, anna: Client, carl: httpx2.AsyncClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    todo = await anna.create("builds", "x")
    read_form = view.read_form

    async def revoke_while_reading(request: Any) -> dict[str, str]:
        await revoke(post, "carl")
        return await read_form(request)

    monkeypatch.setattr(view, "read_form", revoke_while_reading)

    assert (await carl.post(f"/todos/{todo.id}", data={"cancel": ""})).status_code == 401
    assert (await anna.get(todo.id)).state == "pending"


async def test_a_session_survives_a_restart_unless_the_admin_token_is_replaced(
    post: Post, anna: Client, carl: httpx2.AsyncClient, browser: httpx2.AsyncClient, tmp_path: Path
) -> None:
    link = await anna.request("POST", "/v1/links")
    await browser.get(link["url"])
    services = post.app.state.services

    services.auth = Auth(services.database, post.settings.token_file)
    assert (await browser.get("/")).status_code == 200
    assert (await carl.get("/")).status_code == 200

    services.auth = Auth(services.database, tmp_path / "new-token")
    assert (await browser.get("/")).status_code == 401
    assert (await carl.get("/")).status_code == 401


async def test_a_session_of_release_0_5_must_sign_in_again(post: Post, browser: httpx2.AsyncClient) -> None:
    """Its cookie does not name its token, which may have been revoked."""
    key = digest_of(post.settings.token_file.read_text())
    end = int(time.time()) + SESSION_S
    signature = hmac.digest(key.encode(), f"session until {end}".encode(), "sha256").hex()

    for session in (f"{end}.{signature}", f"{end}.admin.{signature}"):
        response = await browser.get("/", headers={"cookie": f"{COOKIE}={session}"})
        assert response.status_code == 401
        assert "postroom open" in response.text


async def test_a_session_cannot_be_moved_to_another_token(
    carl: httpx2.AsyncClient, browser: httpx2.AsyncClient
) -> None:
    end, _, signature = carl.cookies[COOKIE].split(".")

    response = await browser.get("/", headers={"cookie": f"{COOKIE}={end}.admin.{signature}"})

    assert response.status_code == 401
