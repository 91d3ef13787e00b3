"""`postroom demo`: the story that it tells really happens, and nothing of it stays."""

import os
import re
import shutil
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from patience import PATIENCE_S
from requirements import require

STORY = [
    "These agents are scripts",
    'lead       splits "Finish the checkout" into a plan of 3 steps',
    'ann        claims "Add discounts"',
    'bob        claims "Add shipping"',
    'bob → ann  "Is shipping free',
    'ann → bob  "After it.',
    'returns "Add shipping" to the queue: bob has gone',
    "sends it back: Test::test_ten_percent_off fails",
    "2 tests pass on agent/ann",
    'bob        restarts, and claims "Add shipping"',
    "2 tests pass on agent/bob",
    "gets conflicts in cart.py and test_cart.py",
    "keeps only one side, sees the tests pass",
    "sends it back. Work of shipping by bob",
    "test_free_shipping",
    "3 tests pass on agent/lead",
    "has the work of all 3 steps",
    "without Postroom: Ran 3 tests",
    "The fixer is a script",
    "the same run goes on",
    "as if merged into `main`",
    "✅ `Test::test_empty_cart` fails without the fix",
]


@pytest.fixture
def path(tmp_path):
    """A PATH with nothing but git and the shell's tools."""
    require("ps")
    for program in ("git", "sh", "dirname", "cat", "rm"):
        (tmp_path / program).symlink_to(shutil.which(program))
    return str(tmp_path)


def start(folder: Path, path: str, *arguments: str) -> subprocess.Popen[str]:
    """Start the demo as a terminal would, among variables that lead to the user's daemon and repository."""
    command = [sys.executable, "-m", "postroom", "demo", *arguments]
    environment = os.environ | {"TMPDIR": str(folder), "PATH": path, "DISPLAY": "", "WAYLAND_DISPLAY": ""}
    for name in ("HOME", "XDG_DATA_HOME", "POSTROOM_DATA", "GIT_DIR"):
        environment[name] = str(folder / name)
    return subprocess.Popen(
        command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, process_group=0
    )


def processes(folder: Path) -> list[str]:
    """Return the processes that use this folder."""
    lines = subprocess.check_output(["ps", "-axeww", "-o", "pid=,args="], text=True).splitlines()
    return [line for line in lines if str(folder) in line]


@pytest.fixture
def short_path(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("d")


@pytest.mark.journey
@pytest.mark.matrix
def test_a_team_gets_to_a_tested_branch_and_an_issue_to_a_pull_request(short_path: Path, path: str) -> None:
    demo = start(short_path, path)
    output, _ = demo.communicate(timeout=PATIENCE_S)
    assert demo.returncode == 0, output
    assert re.search(".*".join(map(re.escape, STORY)), output, re.DOTALL), output
    assert max(map(len, output.splitlines())) <= 80
    assert output.endswith(" postroom init\n")
    assert processes(short_path) == []
    assert list(short_path.iterdir()) == []


@pytest.mark.journey
@pytest.mark.matrix
def test_the_demo_fails_if_the_story_does_not_happen(short_path: Path, path: str) -> None:
    git = Path(path, "git")
    real_git = git.resolve()
    git.unlink()
    git.write_text(f'#!/bin/sh\n[ "$1" = merge ] || exec {real_git} "$@"\n')
    git.chmod(0o755)
    demo = start(short_path, path)
    output, _ = demo.communicate(timeout=PATIENCE_S)
    assert demo.returncode == 1
    assert "error: the demo expected exit code 1 from lead's `git merge" in output
    assert "Tested:" not in output
    assert processes(short_path) == []


@pytest.mark.journey
@pytest.mark.matrix
@pytest.mark.parametrize(
    ("line", "send", "number", "exit_code"),
    [
        ("without running the tests", os.killpg, signal.SIGINT, 130),
        ("fixes cart.py, and adds a test", os.kill, signal.SIGHUP, 1),
        ("Ctrl-C ends the demo", os.killpg, signal.SIGINT, 130),
    ],
)
def test_nothing_stays_of_a_demo_that_is_interrupted(short_path, path, line, send, number, exit_code):
    demo = start(short_path, path, "--keep")
    assert any(line in printed for printed in demo.stdout)
    send(demo.pid, number)
    assert demo.wait(PATIENCE_S) == exit_code
    assert processes(short_path) == []
    assert list(short_path.iterdir()) == []
