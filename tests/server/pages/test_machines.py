"""Other machines on the Runs page."""

import json

import pytest

from server.pages.support import OWN, read_text

pytestmark = pytest.mark.parametrize("database_url", ["postgresql"], indirect=True)


@pytest.fixture(autouse=True)
async def mini(post):
    runners = json.dumps([{"name": "mini-fixer", "queues": ["shop"], "status": "running"}])
    await post.app.state.services.database.run(
        "machines.beat", daemon="daemon:1", name="mini", version="0.6.0", runners=runners, settings="{}"
    )


async def test_a_runner_has_a_status_only_while_its_machine_is_online(post, browser):
    assert "Online mini-fixer running" in await read_text(browser, "/runs")
    await post.let_pass(61)
    page = await read_text(browser, "/runs")
    assert "Away" in page
    assert "mini-fixer running" not in page


async def test_a_daemon_without_runners_starts_a_task_on_another_machine(browser, anna):
    assert "New task for mini-fixer" in await read_text(browser, "/runs")
    await browser.post("/tasks", data={"runner": "mini-fixer", "text": "Paint the cart"}, headers=OWN)
    [todo] = await anna.claim_next(["shop"])
    assert todo.title == "Paint the cart"
