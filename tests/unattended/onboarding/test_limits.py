"""The limits that follow the size of the machine, and that `doctor` proves."""

import pytest

from postroom.cli import doctor
from postroom.core.machine_limits import Capacity
from postroom.core.settings import Runner
from postroom.unattended.onboarding import limits
from requirements import require


@pytest.mark.parametrize(
    ("capacity", "at_once", "memory_gb", "processes"),
    [
        (Capacity(16, 4), 1, 8, 512),
        (Capacity(128, 32), 4, 16, 2048),
        (Capacity(8, 4), 4, 2, 512),
        (Capacity(2, 32, tasks=2048), 1, 1.5, 1024),
    ],
)
def test_the_limits_follow_the_size_of_the_machine(capacity, at_once, memory_gb, processes):
    assert capacity.share_memory_gb(at_once) == memory_gb
    assert capacity.process_limit == processes


def test_a_container_has_its_own_size(tmp_path):
    machine = Capacity.read(tmp_path)
    (tmp_path / "memory.max").write_text("500000000\n")
    (tmp_path / "pids.max").write_text("max\n")
    assert Capacity.read(tmp_path) == machine._replace(memory_gb=0.5)


@pytest.fixture
def examine(tmp_path, monkeypatch):
    def run(**settings):
        runner = Runner(name="fixer", queues=["fixes"], program="sh", repository=tmp_path / "shop", **settings)
        monkeypatch.setenv("POSTROOM_DATA", str(tmp_path))
        monkeypatch.setattr(doctor, "_configured_runners", lambda: [runner])
        [finding] = doctor.limits()
        return finding

    return run


@pytest.mark.parametrize("sandbox", [False, True])
def test_doctor_proves_both_limits(examine, sandbox):
    if sandbox:
        require("bwrap")
    finding = examine(sandbox=sandbox, memory_limit_gb=0.5, process_limit=512)
    assert finding.ok, finding.what
    assert "memory_limit_gb = 0.5 and process_limit = 512" in finding.what
    assert not finding.warns


def test_doctor_notices_a_wrapper_whose_commands_run_elsewhere(examine, monkeypatch):
    monkeypatch.setattr(limits, "PROOF_TIMEOUT_S", 1)
    finding = examine(wrapper=["sh", "-c", "sleep 600"], process_limit=512)
    assert not finding.ok
    assert finding.what == "fixer: process_limit did not stop a command that exceeded it"


def test_doctor_warns_of_a_limit_above_the_memory_of_the_machine(examine):
    assert examine(memory_limit_gb=100_000).warns
