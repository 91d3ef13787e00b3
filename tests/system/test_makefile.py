"""The targets that CI does not run can still start."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from patience import PATIENCE_S

ROOT = Path(__file__).parents[2]
RECIPE = r"(?:PYTHONPATH=(\S+) )?\$\(BIN\)/python (?:-W ignore )?(\S+\.py)"
SCRIPTS = {script: path for path, script in re.findall(RECIPE, (ROOT / "Makefile").read_text())}


@pytest.mark.matrix
@pytest.mark.parametrize("script", SCRIPTS)
def test_a_script_finds_its_imports_on_the_path_of_its_target(script):
    path = os.pathsep.join([str(Path(script).parent), *filter(None, SCRIPTS[script].split(":"))])
    command, variables = [sys.executable, "-c", f"import {Path(script).stem}"], os.environ | {"PYTHONPATH": path}
    ran = subprocess.run(command, cwd=ROOT, env=variables, capture_output=True, text=True, timeout=PATIENCE_S)
    assert ran.returncode == 0, ran.stderr
