"""`postroom worker`."""

import asyncio
import json
import subprocess
import sys

import pytest
from click.testing import CliRunner

from patience import PATIENCE_S
from postroom import connect
from postroom.cli.command import WrongUsage
from postroom.cli.main import postroom
from postroom.errors import PostroomError

TASKS = """
import asyncio, sys, time

async def leave():
    sys.exit(3)

async def leave_in_a_subtask():
    await asyncio.create_task(leave())

def handle(todo):
    if todo.title == "stuck":
        time.sleep(600)
    if todo.title == "stuck in an executor":
        return asyncio.to_thread(time.sleep, 600)
    return leave_in_a_subtask() if todo.title == "exit" else todo.title
"""


async def test_the_command_drains_a_database_and_exits_despite_stuck_threads(database_url, tmp_path):
    (tmp_path / "tasks.py").write_text(TASKS)
    async with connect(database_url) as client:
        for title in ("stuck", "stuck in an executor", "exit", "good"):
            await client.create("q", title)
    command = [sys.executable, "-P", "-m", "postroom", "worker", "tasks:handle", "-q", "q", "--database", database_url]
    command += ["--until-empty", "--time-limit", "1s", "--concurrency", "2", "--json"]
    printed = await asyncio.to_thread(subprocess.check_output, command, cwd=tmp_path, timeout=PATIENCE_S)
    assert json.loads(printed) == {"claimed": 4, "completed": 1, "failed": 3, "released": 0, "lost": 0}


@pytest.mark.parametrize(
    ("handler", "problem"),
    [
        ("tasks", "name the handler as MODULE:FUNCTION"),
        ("absent:f", "absent cannot be imported: ModuleNotFoundError: No module named 'absent'"),
        ("./broken.py:f", "broken.py, line 2)"),
        ("json:absent", "has no function absent"),
        ("math:pi", "not a function"),
        ("json:dumps", "the daemon does not answer"),
    ],
)
def test_a_mistake_is_one_line(handler, problem, tmp_path, monkeypatch):
    (tmp_path / "broken.py").write_text("\nraise ValueError('one\\ntwo')")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", sys.path.copy())
    environment = {"POSTROOM_DATA": str(tmp_path), "POSTROOM_URL": None}
    error = CliRunner(env=environment).invoke(postroom, ["worker", handler, "--queue", "q"]).exception
    assert isinstance(error, PostroomError)
    [line] = str(error).splitlines()
    assert problem in line


@pytest.mark.parametrize(
    ("words", "problem"),
    [
        (["--queue", "A B"], "--queue: 'A B' does not match"),
        (["--lease", "0"], "--lease: must be between"),
        (["--time-limit", "0"], "--time-limit: must be more than 0"),
        (["--database", "jobs.db"], "--database: must start with sqlite:///"),
    ],
)
def test_a_wrong_value_is_named_by_its_option(words, problem, tmp_path, monkeypatch):
    error = refusal(tmp_path, monkeypatch, *words)
    assert isinstance(error, WrongUsage)
    assert f"{error.field}: {error}".startswith(problem)


def test_an_unreadable_file_does_not_suggest_overwriting_the_daemons_database(tmp_path, monkeypatch):
    (tmp_path / "jobs.db").write_text("not a database")
    assert "--database" in refusal(tmp_path, monkeypatch).hint


def refusal(folder, monkeypatch, *words):
    monkeypatch.setattr(sys, "path", sys.path.copy())
    line = ["worker", "json:dumps", "-q", "q", "--until-empty", "--database", f"sqlite:///{folder}/jobs.db", *words]
    return CliRunner().invoke(postroom, line).exception
