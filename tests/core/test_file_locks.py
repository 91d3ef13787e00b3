"""Nobody waits for ever for the lock on a file."""

import os
from concurrent.futures import ThreadPoolExecutor

import click
import pytest

from postroom.core import console
from postroom.core.file_locks import acquire_lock, exclusively
from processes import wait_until


def test_readers_share_a_lock_and_a_writer_gives_up(tmp_path):
    path = tmp_path / "lock"
    with path.open("a") as first, path.open("a") as second, path.open("a") as writer:
        acquire_lock(first.fileno(), timeout_s=0, shared=True)
        acquire_lock(second.fileno(), timeout_s=0, shared=True)
        with pytest.raises(TimeoutError):
            acquire_lock(writer.fileno(), timeout_s=0.05)


def test_a_command_that_waits_for_a_lock_names_its_holder(tmp_path, monkeypatch):
    monkeypatch.setenv("POSTROOM_DATA", str(tmp_path))
    monkeypatch.setattr(console, "SILENCE_S", 0)
    lines = []
    monkeypatch.setattr(console, "say", lines.append)

    def stop():
        with exclusively("team"):
            lines.append("stopped")

    start = click.Context(click.Command("start"), info_name="postroom team start")
    with ThreadPoolExecutor() as threads, start, exclusively("team"):
        threads.submit(stop)
        wait_until(lambda: lines)
    assert lines == [f"Waiting for `postroom team start` (process {os.getpid()}) to finish…", "stopped"]
