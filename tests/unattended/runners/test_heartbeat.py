"""A supervisor's lease while the daemon answers, refuses or is away."""

from io import BytesIO
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from postroom.core.redaction import Redactor
from postroom.errors import NotFound, Unavailable
from postroom.unattended.runners.run_files import RunFiles
from postroom.unattended.runners.supervision.heartbeat import Heartbeat
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.timeline import Timeline


class Clock:
    now = 0

    def monotonic(self):
        return self.now

    def sleep(self, seconds):
        self.now += seconds


@pytest.fixture(autouse=True)
def clock(monkeypatch):
    clock = Clock()
    monkeypatch.setattr("postroom.unattended.runners.supervision.heartbeat.time", clock)
    return clock


@pytest.fixture
def job(tmp_path):
    files = RunFiles(tmp_path, "run_1")
    files.job.parent.mkdir()
    files.job.touch()
    return SimpleNamespace(id="run_1", lease_s=100, files=files)


def answered_with(job, *answers):
    journal = Journal("fixer", Redactor([]), BytesIO(), Timeline(job.files.timeline, Redactor([])))
    return Heartbeat(job, journal, Mock(side_effect=answers))


def test_a_run_is_interrupted_shortly_before_its_last_renewal_expires(job, clock):
    heartbeat = answered_with(job, {"claim": "claimed"})
    clock.sleep(50)
    heartbeat.synchronize()
    clock.sleep(89)
    assert heartbeat.interruption is None
    clock.sleep(2)
    assert heartbeat.interruption == "the daemon did not answer in time to renew the todo's lease"


def test_a_daemon_that_is_away_is_awaited(job):
    heartbeat = answered_with(job, Unavailable("away"), {"claim": "claimed", "proposals": 1})
    assert heartbeat.synchronize().proposals == 1


def test_the_wait_ends_when_the_job_is_deleted(job):
    job.files.job.unlink()
    assert answered_with(job, Unavailable("away")).synchronize().claim == "lost"


def test_a_refusal_ends_the_claim(job):
    heartbeat = answered_with(job, NotFound("no such run"))
    heartbeat.synchronize()
    assert heartbeat.interruption == "its todo was taken back"
