"""Nobody waits for ever for the lock on a file."""

import itertools
import os
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import click
import pytest

from postroom.core import console, file_locks
from postroom.core.file_locks import LockBusy, acquire_lock, exclusively, locked, take_turn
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


@pytest.fixture
def hourly_polls(monkeypatch):
    """An hour passes between two attempts."""
    clock = SimpleNamespace(now=0, monotonic=lambda: clock.now)
    clock.sleep = lambda _: setattr(clock, "now", clock.now + 3600)
    monkeypatch.setattr(file_locks, "time", clock)


def test_the_deadline_is_for_each_holder_of_a_lock(tmp_path, hourly_polls):
    hours = itertools.count(1)

    def change_holder_for_a_day():
        hour = next(hours)
        if hour <= 24:
            os.utime(tmp_path, (hour, hour))

    turn = take_turn([tmp_path], while_waiting=change_holder_for_a_day)
    with locked(tmp_path), pytest.raises(LockBusy), turn:
        pass
    assert next(hours) == 30


def test_a_new_holder_shows_in_the_time_of_the_lock(tmp_path):
    os.utime(tmp_path, (1, 1))
    with take_turn([tmp_path], while_waiting=pytest.fail):
        assert tmp_path.stat().st_mtime > 1
