"""Real runners with a scripted agent program: one run is done, one is running, and one has paused its runner."""

import asyncio
import subprocess
import sys
from contextlib import asynccontextmanager
from pathlib import Path
from typing import NamedTuple

from playwright.async_api import BrowserContext

from patience import PATIENCE_S
from postroom.client import Client
from standins import scripted_claude
from standins.company import open_pages

RUNNER = """
[[runner]]
name = "{name}"
sandbox = false
queues = ["{queue}"]
program = '{folder}/claude'
repository = '{folder}/shop'
environment = {{ RELAY = '{folder}/relay', CLAUDE_CONFIG_DIR = '{folder}/{name}' }}  # a limit pauses one account
copy = [".env"]
check = "sh test.sh"
at_once = 2
daily_budget_usd = 5
"""
CHECK = """\
grep '<' cart.py
grep -q ', 2)' cart.py && printf '\\033[32m12 passed\\033[0m\\n' && exit
printf 'FAILED test_total: expected 23.79, got 24\\n1 failed, 11 passed\\n'
exit 1
"""


class NightShift(NamedTuple):
    context: BrowserContext
    admin: Client
    pages: dict[str, str]
    relay: Path
    """A file: the running agent says each line that is appended to it."""


def configure(folder):
    """Create a repository and the settings of two runners, and return the data folder."""
    shop, data = folder / "shop", folder / "data"
    shop.mkdir()
    data.mkdir()
    (shop / "cart.py").write_text(scripted_claude.CART)
    (shop / "test.sh").write_text(CHECK)
    commit = "git init -q -b main && git add . && git -c user.name=dev -c user.email=dev@shop commit -q -m first"
    subprocess.run(commit, shell=True, cwd=shop, check=True)
    (folder / "relay").touch()
    (folder / "claude").write_text(f"#!/bin/sh\nexec '{sys.executable}' -P '{scripted_claude.__file__}'\n")
    (folder / "claude").chmod(0o755)
    queues = {"fixer": "fixes", "reviewer": "review"}
    runners = [RUNNER.format(name=name, queue=queue, folder=folder) for name, queue in queues.items()]
    (data / "postroom.toml").write_text("".join(runners))
    return data


async def wait_for_run(admin, todo_id, field="ended_at"):
    """Return a todo's newest run as soon as this field is set."""
    async with asyncio.timeout(PATIENCE_S):
        while not ((runs := await admin.request("GET", f"/v1/runs?todo_id={todo_id}")) and runs[0][field]):
            await asyncio.sleep(0.1)
    return runs[0]


async def start_run(admin, title, *, queue="fixes", until="ended_at"):
    return await wait_for_run(admin, (await admin.create(queue, title))["id"], until)


async def stop_runs(admin):
    """End all runs, whose supervisors would outlive the daemon."""
    for run in await admin.request("GET", "/v1/runs"):
        if not run["ended_at"]:
            await admin.request("POST", f"/v1/runs/{run['id']}/stop")
            await wait_for_run(admin, run["todo_id"])


@asynccontextmanager
async def run_night_shift(browser, folder):
    async with open_pages(browser, configure(folder)) as (context, admin):
        try:
            done, _, running = await asyncio.gather(
                start_run(admin, "#514: The cart total has too many decimals"),
                start_run(admin, "Review #425: Add gift cards", queue="review"),
                start_run(admin, "#517: Product search is slow", until="session"),
            )
            pages = {
                "runs": "/runs",
                "run": f"/runs/{done['id']}",
                "run-diff": f"/runs/{done['id']}/diff",
                "run-check": f"/runs/{done['id']}/check",
                "run-time": f"/runs/{done['id']}/time",
                "run-live": f"/runs/{running['id']}",
                "trace-run": f"/todos/{running['todo_id']}",
                "overview-runners": "/",
            }
            yield NightShift(context=context, admin=admin, pages=pages, relay=folder / "relay")
        finally:
            await stop_runs(admin)
