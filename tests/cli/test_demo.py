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


@pytest.fixture
def path(tmp_path):
    """A PATH with nothing but git and the shell's tools."""
    require("ps")
    for program in ("git", "sh", "dirname", "cat", "rm"):
        (tmp_path / program).symlink_to(shutil.which(program))
    return str(tmp_path)


def start(folder: Path, path: str) -> subprocess.Popen[str]:
    command = [sys.executable, "-m", "postroom", "demo"]
    environment = os.environ | {"TMPDIR": str(folder), "PATH": path, "COLUMNS": "80", "HOME": str(folder / "home")}
    return subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True)


def processes(folder: Path) -> list[str]:
    """Return the processes that use this folder."""
    lines = subprocess.check_output(["ps", "-axeww", "-o", "pid=,args="], text=True).splitlines()
    return [line for line in lines if str(folder) in line]


@pytest.fixture
def short_path(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("d")


@pytest.mark.journey
def test_a_todo_survives_two_kills(short_path: Path, path: str) -> None:
    demo = start(short_path, path)
    said, _ = demo.communicate(timeout=PATIENCE_S)
    assert demo.returncode == 0
    trace = re.findall(r"^[\d:]{8}  (\w+) +(\S+)", said.partition("$ postroom trace")[2], re.MULTILINE)
    assert [what for what, _ in trace] == ["received", "created", "claimed", "ran", "failed", "claimed", "ran", "done"]
    assert re.search(r"are scripts.*KILL.*fails: AssertionError.*KILL.*passes.*\+    return round\(sum\(", said, re.S)
    assert "with and without the fix" not in " ".join(said.split())
    assert "- ✅ `tests`: 3 tests pass\n- ✅ `Cart::test_empty_cart` fails without" in said
    assert "✅ Fixed after a review, and `test_cents.py` now passes" in said
    assert re.search(r"in a clean checkout\n\n- ⚠️ Tests cover 1 of 2 changed lines. Not run: `cart.py:", said)
    assert max(map(len, said.splitlines())) <= 80
    assert said.endswith(" postroom init\n")
    assert processes(short_path) == []
    assert list(short_path.iterdir()) == []


@pytest.mark.journey
@pytest.mark.matrix
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGHUP])
def test_nothing_stays_of_a_demo_that_is_interrupted(short_path: Path, path: str, number: int) -> None:
    demo = start(short_path, path)
    assert demo.stdout
    while "claims" not in demo.stdout.readline():
        assert demo.poll() is None
    demo.send_signal(number)
    assert demo.wait(PATIENCE_S) in (1, 130)
    assert processes(short_path) == []
    assert list(short_path.iterdir()) == []
