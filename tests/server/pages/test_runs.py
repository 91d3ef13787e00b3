"""The pages of runs, for real runs of a scripted agent program."""

import asyncio

import pytest

from engines import on_sqlite
from patience import PATIENCE_S
from postroom.server.collaborators import Collaborators
from server.pages.support import OWN, press, read, read_text
from standins.night_shift import configure, start_run, wait_for_run
from standins.scripted_claude import MARKUP

pytestmark = on_sqlite


@pytest.fixture
def settings(settings, tmp_path):
    settings.config = configure(tmp_path) / "postroom.toml"
    return settings


@pytest.fixture
def collaborators(thread_launcher):
    return Collaborators(launcher=thread_launcher)


async def until_shown(browser, path, text, times=1):
    async with asyncio.timeout(PATIENCE_S):
        while (await read_text(browser, path)).count(text) < times:
            await asyncio.sleep(0.05)


async def test_a_finished_run_shows_its_transcript_diff_check_and_cost(anna, browser):
    run = await start_run(anna, "#514: The cart total has too many decimals")
    expected = {
        "": ["Read cart.py", "Error File does not exist.", "FAILED test_total", "$0.84", ".env does not exist"],
        "/diff": ["2 files changed", "cart.py +1 −1", "+- Cart totals are rounded to cents."],
        "/check": ["sh test.sh passed. 12 passed"],
        "/time": ["Preparing the workspace", "exit code 1", "The agent's turn 2", "Between the steps"],
    }
    for tab, texts in expected.items():
        page = await read_text(browser, f"/runs/{run['id']}{tab}")
        for text in texts:
            assert text in page
    assert "$0.84 of $5.00" in await read_text(browser, "/runs")


async def test_a_run_is_followed_and_stopped(anna, browser):
    run = await start_run(anna, "#517: Product search is slow", until="session")
    path = f"/runs/{run['id']}"
    await until_shown(browser, path, "Write search.sql")
    assert "the agent is working" in await read_text(browser, path)
    assert "create index" in await read_text(browser, f"{path}/diff")
    assert "Watch the run" in await read_text(browser, f"/todos/{run['todo_id']}")
    assert path in await read(browser, "/")

    assert (await browser.post(path, headers=OWN)).status_code == 303
    await wait_for_run(anna, run["todo_id"])
    assert "Stopped by" in await read_text(browser, path)
    assert "create index" in await read_text(browser, f"{path}/diff")
    assert "Cancelled" in await read_text(browser, f"/todos/{run['todo_id']}")


async def test_a_paused_runner_is_resumed_from_either_page(anna, browser):
    await start_run(anna, "Review #425: Add gift cards", queue="review")
    await until_shown(browser, "/", "reviewer is paused")
    page = await read_text(browser, "/runs")
    assert "Paused until" in page
    assert "Login missing or expired" in page
    for runs, path in enumerate(("/", "/runs"), start=2):
        await until_shown(browser, path, "Resume")
        assert 'name="resume_runner" value="reviewer"' in await read(browser, path)
        await press(browser, path, resume_runner="reviewer")
        await until_shown(browser, "/runs?runner=reviewer", "Released", times=runs)


async def test_what_a_run_prints_and_writes_stays_text(anna, browser):
    run = await start_run(anna, "Print markup")
    for tab in ("", "/diff", "/check"):
        path = f"/runs/{run['id']}{tab}"
        assert MARKUP in await read_text(browser, path)
        source = await read(browser, path)
        assert "<img src=x" not in source
        assert not set("\x1b\x07\u202e") & set(source)
    log = await browser.get(f"/runs/{run['id']}.log")
    assert log.headers["content-type"].startswith("text/plain")
    assert not set("\x1b\x07\u202e") & set(log.text)


async def test_a_plan_is_not_called_a_question(rig, browser):
    await rig.configure("echo Use cents.")
    todo, run = await rig.finish(await rig.create(kind="plan-first"))
    assert "Approve plan 1?" in await read_text(browser, f"/todos/{todo.id}")
    assert "<h2>Plan</h2>" in (await browser.get(f"/runs/{run.id}")).text
