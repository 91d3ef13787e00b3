"""The targets that CI does not run can still start."""

import os
import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

import pytest

from patience import PATIENCE_S

ROOT = Path(__file__).parents[2]
RECIPE = r"(?:PYTHONPATH=(\S+) )?\$\(BIN\)/python (?:-W ignore )?(\S+\.py)"


def group_scripts():
    """Return the Makefile's scripts by their import path. Those with the same path can share an interpreter."""
    groups = defaultdict(list)
    for path, script in re.findall(RECIPE, (ROOT / "Makefile").read_text()):
        folders = dict.fromkeys([str(Path(script).parent), *filter(None, path.split(":"))])
        groups[os.pathsep.join(folders)].append(Path(script).stem)
    return groups


@pytest.mark.matrix
@pytest.mark.parametrize(("path", "scripts"), group_scripts().items())
def test_a_script_finds_its_imports_on_the_path_of_its_target(path, scripts):
    command = [sys.executable, "-c", f"import {', '.join(scripts)}"]
    variables = os.environ | {"PYTHONPATH": path}
    ran = subprocess.run(command, cwd=ROOT, env=variables, capture_output=True, text=True, timeout=PATIENCE_S)
    assert ran.returncode == 0, ran.stderr


def make(*arguments):
    variables = {"PATH": os.environ["PATH"]}
    command = ["make", *arguments]
    return subprocess.run(command, cwd=ROOT, env=variables, capture_output=True, text=True, timeout=PATIENCE_S)


@pytest.mark.parametrize(
    ("name", "target", "script"),
    [
        ("queue", "bench", "speed"),
        ("verify", "bench-verify", "verify_speed"),
        ("starts", "publishing-latency", "starts"),
        ("starts", "bench-publishing", "starts"),
        ("scaling", "scaling", "scaling"),
    ],
)
def test_a_benchmark_runs_by_its_name_and_by_its_target(name, target, script):
    assert f"  {name} " in make("bench", "NAME=list").stdout
    assert f"bench/{script}.py --write" in make("--dry-run", "bench", f"NAME={name}", "ARGS=--write").stdout
    assert f"bench/{script}.py --write" in make("--dry-run", target, "ARGS=--write").stdout


def test_an_unknown_benchmark_is_refused():
    result = make("bench", "NAME=verfy")
    assert result.returncode == 2
    assert "There is no benchmark named 'verfy'" in result.stderr
