"""Outgoing requests: errors hide credentials, and receivers can slow down or stop their webhooks."""

import asyncio
import time
from email.utils import formatdate

import pytest

from engines import on_sqlite
from mail.delivery.support import SECRETS, Receiver, agents, delivery, fails, send
from patience import PATIENCE_S
from postroom.core.settings import OpencodeServer, WebhookReceiver
from standins.server import Cut


@pytest.fixture
async def receiver():
    async with Receiver() as server:
        yield server


@pytest.fixture
def settings(settings, receiver):
    url = receiver.url.replace("//", "//user:hunter2@") + "/hunter2"
    settings.opencode = [OpencodeServer(url=url)]
    settings.webhook = [
        WebhookReceiver(name=name, url=f"{url}?token=hunter2", secrets=SECRETS) for name in ("ops", "other")
    ]
    return settings


async def wait_for_dispatcher(post, anna):
    """Return when the dispatcher has done everything that is due for ops."""
    await delivery(anna, await send(anna, "other"), "delivered")
    async with asyncio.timeout(PATIENCE_S):
        while (await post.app.state.services.agents.get("ops")).held_by:
            await asyncio.sleep(0.02)


@on_sqlite
@pytest.mark.parametrize("status", [500, 410, None])
async def test_errors_name_the_receiver_and_not_its_url(anna, receiver, caplog, status):
    async def answer(request):
        if status is None:
            raise Cut
        return status, f"Cannot serve {request.path}"

    receiver.answer = answer
    for recipient, name in [("ops", "ops "), ("ses_a", "opencode at 127.0.0.1:")]:
        await fails(anna, id := await send(anna, recipient), " ")
        for path in ("messages", "agents", "status", f"trace/{id}"):
            assert "hunter2" not in str(await anna.request("GET", f"/v1/{path}")) + caplog.text
        assert (await delivery(anna, id))["last_error"].startswith(name)


async def check_pause(post, anna, receiver, *, status, header, pause_s):
    receiver.statuses, receiver.extra_headers = [status], f"Retry-After: {header}\r\n"
    await fails(anna, first := await send(anna, "ops"), f"answered {status}")
    second = await send(anna, "ops")
    await post.let_pass(max(pause_s - 60, 0))
    await wait_for_dispatcher(post, anna)
    assert [(await delivery(anna, id))["attempts"] for id in (first, second)] == [1, 0]
    await post.let_pass(61)
    for id in (first, second):
        assert (await delivery(anna, id, "delivered"))["state"] == "delivered"


async def test_retry_after_pauses_the_whole_receiver(post, anna, receiver):
    await check_pause(post, anna, receiver, status=503, header="600", pause_s=600)


@on_sqlite
async def test_retry_after_may_be_a_date(post, anna, receiver):
    await check_pause(post, anna, receiver, status=429, header=formatdate(time.time() + 900, usegmt=True), pause_s=900)


@on_sqlite
@pytest.mark.parametrize(("header", "pause_s"), [("9" * 30, 86_400), ("soon", 30)])
async def test_an_unusable_retry_after_gives_a_bounded_pause(post, anna, receiver, header, pause_s):
    await check_pause(post, anna, receiver, status=429, header=header, pause_s=pause_s)


async def test_410_disables_the_receiver(post, anna, receiver):
    receiver.statuses = [410]
    assert (await delivery(anna, await send(anna, "ops"), "delivered"))["reason"] == "rejected"
    later = await send(anna, "ops")
    await wait_for_dispatcher(post, anna)
    waiting = await delivery(anna, later)
    assert (waiting["state"], waiting["attempts"]) == ("pending", 0)
    [ops] = [agent for agent in await agents(anna) if agent["name"] == "ops"]
    assert "410" in ops["waiting_for"]
