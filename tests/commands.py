"""Run `postroom` commands as subprocesses."""

import os
import subprocess
import sys
from pathlib import Path

from patience import PATIENCE_S


def postroom(data: Path, *words: object, **environment: str) -> str:
    """Run a command for this data folder, and return what it prints."""
    ran = run(data, *words, **environment)
    assert ran.returncode == 0, ran.stderr
    return ran.stdout


def refuse(data: Path, *words: object, **environment: str) -> str:
    """Run a command that must fail, and return the error."""
    ran = run(data, *words, **environment)
    assert ran.returncode, ran.stdout
    return ran.stderr


def run(data: Path, *words: object, **environment: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "postroom", *map(str, words)]
    variables = {**os.environ, "POSTROOM_DATA": str(data), **environment}
    return subprocess.run(command, env=variables, capture_output=True, text=True, timeout=PATIENCE_S)
