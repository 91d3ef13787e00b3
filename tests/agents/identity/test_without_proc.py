"""The code paths for systems without /proc, such as macOS."""

import os
import subprocess

import pytest

from postroom.agents.delivery import session
from postroom.core import process
from processes import until


@pytest.fixture
def shell(monkeypatch, tmp_path):
    """Give a running shell, and hide /proc from Postroom."""
    for module in (process, session):
        monkeypatch.setattr(module, "PROC", tmp_path / "missing")
    with subprocess.Popen(["bash"], cwd=tmp_path, env={"CODEX_HOME": "home"}, stdin=subprocess.PIPE) as shell:
        yield shell


async def test_a_process_is_found_until_it_exits(shell, tmp_path):
    found = process.read_process(shell.pid)
    assert (found.parent, found.words, process.is_alive(found.id)) == (os.getpid(), ["bash"], True)
    assert process.read_directory(shell.pid) == str(tmp_path)
    shell.stdin.close()
    await until(lambda: process.is_alive(found.id) is False)


async def test_codex_is_woken_with_its_own_executable_and_environment(shell, tmp_path, monkeypatch):
    """The shell stands in for Codex, so `codex queue` runs the script `queue`."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "queue").write_text('echo "$CODEX_HOME" "$@" > queued')
    await session._write(f"{process.read_process(shell.pid).id} codex:t1", "Hello")
    assert (tmp_path / "queued").read_text() == "home --thread t1 --message Hello\n"
