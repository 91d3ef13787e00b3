"""`postroom runner`, against real runners with a scripted agent program."""

import json
import os
import subprocess
import sys

import pytest

from cli.in_process import invoke
from patience import PATIENCE_S
from processes import client, serve, until
from standins.night_shift import configure, start_run, stop_runs
from standins.scripted_claude import MARKUP

COMMAND = [sys.executable, "-m", "postroom", "runner"]


@pytest.fixture
def data(tmp_path):
    return configure(tmp_path)


@pytest.fixture
async def admin(data, serve_in_thread):
    with serve_in_thread(options(data)["env"]):
        async with client(data, "") as admin:
            yield admin
            await stop_runs(admin)


def options(data):
    return {"env": {**os.environ, "POSTROOM_DATA": str(data), "COLUMNS": "200"}, "stderr": subprocess.STDOUT}


def runner(data, *words, succeeds=True):
    done = invoke("runner", *words, variables=options(data)["env"])
    assert (done.returncode == 0) == succeeds, done.stderr
    return done.stdout + done.stderr


async def test_a_finished_run_is_shown_with_its_log_and_cost(data, admin):
    run = await start_run(admin, "Round the total")
    id = run["id"]
    assert json.loads(runner(data, "show", run["todo_id"], "--json"))["id"] == id
    shown = runner(data, "show", id[-6:])
    for text in ("passed: sh test.sh", "$0.84", "rounded to cents", ".env does not exist"):
        assert text in shown
    log = runner(data, "log", "@last")
    for text in ("> Read cart.py\n", "2 more lines", "error: File does not exist.", "== round 2", "\n12 passed\n"):
        assert text in log
    assert "return not items" in runner(data, "log", id, "--full")
    stored = (data / "runs" / f"{id}.log").read_text()
    assert runner(data, "log", id, "--raw") == stored.replace("\x1b", "\ufffd")
    assert json.loads(runner(data, "log", id, "--json")) == stored
    assert json.loads(runner(data, "log", id, "--json", "--raw"))["text"] == stored
    assert "fixer 1 130,400 122,000 3,700 $0.84 $5.00, $50.00 shared $4.16" in " ".join(runner(data, "cost").split())
    assert "has already ended" in runner(data, "stop", id, succeeds=False)


async def test_escape_sequences_never_reach_the_terminal(data, admin):
    id = (await start_run(admin, "Print markup"))["id"]
    for words in (["show", id], ["log", id], ["log", id, "--raw"], ["log", id, "--json", "--full"], ["runs"]):
        printed = runner(data, *words)
        assert MARKUP in printed
        assert not set("\x1b\x07\u202e") & set(printed)


async def test_a_resumed_runner_runs_again_and_runs_are_paged(data, admin):
    first = await start_run(admin, "Review it", queue="review")
    await until(lambda: "login missing" in runner(data, "list"))
    assert "there is no runner nobody" in runner(data, "resume", "nobody", succeeds=False)
    runner(data, "resume", "reviewer")
    await until(lambda: runner(data, "runs").count("released") == 2)
    cursor = runner(data, "runs", "-n", "1").partition("--cursor ")[2].strip()
    older = runner(data, "runs", "-n", "1", "--cursor", cursor)
    assert first["id"][-6:] in older
    assert "--cursor" not in older
    assert json.loads(runner(data, "runs", "--runner", "fixer", "--json")) == []


@pytest.mark.journey
async def test_follow_survives_a_restart_and_ends_with_the_run(data, tmp_path, request):
    printed, relay = tmp_path / "printed", tmp_path / "relay"
    request.addfinalizer(relay.unlink)
    with serve(data), printed.open("w") as stdout:
        async with client(data, "") as admin:
            id = (await start_run(admin, "Speed up search", until="id"))["id"]
        follower = subprocess.Popen([*COMMAND, "log", id, "--follow"], stdout=stdout, **options(data))
        request.addfinalizer(follower.kill)
        await until(lambda: "add an index" in printed.read_text())
        assert "add an index" in runner(data, "log", id)
    await until(lambda: "retrying" in printed.read_text())
    relay.write_text("Still here\n")
    with serve(data):
        await until(lambda: "Still here" in printed.read_text())
        runner(data, "stop", id)
        assert follower.wait(PATIENCE_S) == 0
        assert json.loads(runner(data, "show", id, "--json"))["outcome"] == "stopped"
    assert printed.read_text().count("add an index") == 1
