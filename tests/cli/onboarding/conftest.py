import os
import subprocess
import sys
import tomllib

import pytest

from patience import PATIENCE_S


@pytest.fixture
def init(tmp_path):
    """Run the command in an environment that has only the given tokens, and a script called `fixer`."""
    (tmp_path / "bin").mkdir()
    gh = "if [ $1 = config ]; then echo bot; else echo $GH_LOGIN; fi"
    programs = {"fixer": "echo fixed > cart", "claude": "true", "gh": gh, "systemctl": "exit 1"}
    for name, script in programs.items():
        (tmp_path / "bin" / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / "bin" / name).chmod(0o755)
    base = {"PATH": f"{tmp_path}/bin:{os.environ['PATH']}", "HOME": str(tmp_path), "POSTROOM_DATA": f"{tmp_path}/d"}

    def run(folder, *flags, name="init", typed="", **variables):
        command = [sys.executable, "-m", "postroom", name, *flags]
        done = subprocess.run(
            command, cwd=folder, env=base | variables, input=typed, capture_output=True, text=True, timeout=PATIENCE_S
        )
        return done.returncode, " ".join((done.stdout + done.stderr).split())

    return run


@pytest.fixture
def begin(github, init, tmp_path):
    """Run `init` in a repository with these files, and return its output and the runner that it has written."""

    def run(files, *flags, folder=".", **variables):
        if files:
            github.commit("main", files)
            github.clone(tmp_path / "shop")
        variables["GH_ENTERPRISE_TOKEN"] = github.tokens["bot"]
        code, said = init(tmp_path / "shop" / folder, "--yes", "--no-service", *flags, **variables)
        assert code == 0, said
        [runner] = tomllib.loads((tmp_path / "d/postroom.toml").read_text())["runner"]
        return said, runner

    return run
