"""Waiting for a lock that others hold."""

import itertools
import os
from types import SimpleNamespace

import pytest

from postroom.git import files


@pytest.fixture
def hourly_polls(monkeypatch):
    """An hour passes between two attempts."""
    clock = SimpleNamespace(now=0, monotonic=lambda: clock.now)
    clock.sleep = lambda _: setattr(clock, "now", clock.now + 3600)
    monkeypatch.setattr(files, "time", clock)


def test_the_deadline_is_for_each_holder_of_a_lock(tmp_path, hourly_polls):
    hours = itertools.count(1)

    def change_holder_for_a_day():
        hour = next(hours)
        if hour <= 24:
            os.utime(tmp_path, (hour, hour))

    turn = files.take_turn([tmp_path], while_waiting=change_holder_for_a_day)
    with files.locked(tmp_path), pytest.raises(files.Busy), turn:
        pass
    assert next(hours) == 30


def test_a_new_holder_shows_in_the_time_of_the_lock(tmp_path):
    os.utime(tmp_path, (1, 1))
    with files.take_turn([tmp_path], while_waiting=pytest.fail):
        assert tmp_path.stat().st_mtime > 1
