"""A runner's sandbox keeps every setting in the job files of earlier releases."""

import json
import subprocess
from dataclasses import make_dataclass
from pathlib import Path

import pytest

from patience import PATIENCE_S
from postroom.core.settings import Runner
from postroom.sandbox.config import SandboxConfig
from postroom.unattended.runners.configuration.variants import config_of
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.run_files import RunFiles
from releases import released_python

pytestmark = pytest.mark.no_tables
SETTINGS = {
    "name": "anna",
    "repository": "/shop",
    "copy": [".env"],
    "command_limit_s": 7,
    "memory_limit_gb": 1.5,
    "process_limit": 30,
    "allow_hosts": ["pypi.example"],
    "registry_logins": ["npm.example"],
    "install_tools": True,
}
WRITE_JOB = """
import json, pathlib, sys
from postroom.core.settings import Runner
from postroom.runners.configuration.variants import config_of
from postroom.runners.job import Job, Policy, Slot, Start, Task

runner = Runner(queues=["code"], program="true", **json.loads(sys.argv[2]))
config = config_of(runner, pathlib.Path(sys.argv[1]), private=["/token"])
parts = dict(config=config, policy=Policy(), start=Start(), task=Task(), slot=Slot())
job = Job(id="run_1", title="", agent="anna", lease_s=1, workspace="", branch="", **parts)
job.files.write_job(job)
"""


@pytest.mark.parametrize("isolation", [{"sandbox": True, "wrapper": []}, {"sandbox": False, "wrapper": ["jail"]}])
@pytest.mark.matrix
def test_a_job_of_the_real_release_0_8_keeps_its_sandbox(tmp_path, isolation):
    command = [released_python("0.8.0"), "-I", "-c", WRITE_JOB, tmp_path, json.dumps(SETTINGS | isolation)]
    subprocess.run(command, check=True, timeout=PATIENCE_S)
    file = RunFiles(tmp_path, "run_1").job
    expected = SETTINGS | isolation | {"data": str(tmp_path), "private": ["/token"]}

    assert Job.read(file).config.sandbox_config == SandboxConfig(**expected)


def test_a_flat_job_from_release_0_4_keeps_its_sandbox(tmp_path):
    settings = SETTINGS | {"sandbox": True, "data": "/data", "private": ["/token"]}
    flat = dict.fromkeys(("id", "title", "agent", "workspace", "branch", "base"), "x") | {"lease_s": 1} | settings
    flat["runner"] = flat.pop("name")
    (tmp_path / "job").write_text(json.dumps(flat))

    assert Job.read(tmp_path / "job").config.sandbox_config == SandboxConfig(**settings)


def test_a_field_of_the_sandbox_without_a_setting_is_an_error_despite_its_default(monkeypatch):
    extended = make_dataclass("Extended", [("gpu_limit", int, 0)], bases=(SandboxConfig,), frozen=True, kw_only=True)
    monkeypatch.setattr("postroom.sandbox.config.SandboxConfig", extended)

    with pytest.raises(AttributeError, match="gpu_limit"):
        config_of(Runner(queues=["code"], program="true", **SETTINGS), Path("/data"), private=())
