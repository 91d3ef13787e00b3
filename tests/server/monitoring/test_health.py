"""`/ready` follows the last tick."""

import asyncio

import pytest

from engines import on_sqlite
from patience import PATIENCE_S
from postroom.errors import Unavailable
from postroom.server.monitoring import health

pytestmark = on_sqlite


async def until_ready_is(client, status):
    async with asyncio.timeout(PATIENCE_S):
        while (answer := await client.http.get("/ready")).status_code != status:
            await asyncio.sleep(0.05)
    return answer.text


@pytest.mark.parametrize(
    ("error", "reason"),
    [(Unavailable("no route"), "no route"), (KeyError(), "traceback"), (None, "maintenance has not finished")],
)
@pytest.mark.usefixtures("quick_polls")
async def test_readiness_follows_a_tick_that_fails_or_hangs(post, anna, monkeypatch, error, reason):
    monkeypatch.setattr(health, "STALE_AFTER_S", 60 if error else 0.3)
    repaired = asyncio.Event()

    async def part():
        if error and not repaired.is_set():
            raise error
        await repaired.wait()

    post.app.state.services.ticks.append(part)
    assert reason in await until_ready_is(anna, 503)
    repaired.set()
    assert "ready" in await until_ready_is(anna, 200)


async def test_a_tick_does_not_wait_forever_for_one_that_hangs(post, monkeypatch):
    services = post.app.state.services
    async with services.ticker.exclusive():
        monkeypatch.setattr(health, "STALE_AFTER_S", 0.01)
        with pytest.raises(Unavailable, match="maintenance has not finished"):
            await services.tick()


@pytest.mark.parametrize("error", [ZeroDivisionError, asyncio.CancelledError])
async def test_a_background_task_that_dies_is_reported(post, anna, caplog, error):
    async def work():
        raise error

    post.app.state.services.background.start({"sweeping": work})
    assert "background work has stopped (sweeping)" in await until_ready_is(anna, 503)
    assert "sweeping" in (await anna.request("GET", "/v1/status"))["fault"]
    assert error.__name__ in caplog.text


async def test_no_part_of_the_tick_runs_beside_itself(post):
    events = []

    async def part():
        events.append("start")
        await asyncio.sleep(0)
        events.append("end")

    post.app.state.services.ticks.insert(0, part)
    await asyncio.gather(post.app.state.services.tick(), post.app.state.services.tick())
    assert events[:4] == ["start", "end", "start", "end"]
