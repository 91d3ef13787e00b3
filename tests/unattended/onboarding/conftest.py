import os
import tomllib
from functools import partial
from pathlib import Path
from tempfile import mkdtemp

import pytest

from cli.in_process import invoke
from postroom.checking.detect.detection import detect
from postroom.checking.detect.steps import TrialProgress
from postroom.unattended.onboarding import proof


@pytest.fixture
def variables(tmp_path):
    """The environment of a user who has no tokens, and an agent program called `fixer`."""
    (tmp_path / "bin").mkdir()
    gh = "if [ $1 = config ]; then echo bot; else echo $GH_LOGIN; fi"
    programs = {"fixer": "echo fixed > cart", "claude": "true", "gh": gh, "systemctl": "exit 1"}
    for name, script in programs.items():
        (tmp_path / "bin" / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / "bin" / name).chmod(0o755)
    return {"PATH": f"{tmp_path}/bin:{os.environ['PATH']}", "HOME": str(tmp_path), "POSTROOM_DATA": f"{tmp_path}/d"}


@pytest.fixture
def trial_runner(tmp_path):
    """What runs a trial: `detect`, without a process of its own. A test can parametrize this with `run_trial`."""

    def run(request, environment, agent, *, failed, **listeners):
        scratch = Path(mkdtemp(dir=tmp_path))
        return detect(request, environment, agent, scratch=scratch, progress=TrialProgress(**listeners), failed=failed)

    return run


@pytest.fixture
def init(variables, trial_runner, monkeypatch):
    """Run a command as that user, and return its exit code and its output in one line."""
    monkeypatch.setattr(proof, "run_trial", trial_runner)

    def run(folder, *flags, name="init", typed="", **more):
        is_new = name == "init" and "--yes" in flags and not {"--update", "--remove"} & set(flags)
        if is_new and not (typed or {"--sandbox", "--no-sandbox"} & set(flags)):  # most programs here are scripts
            flags += ("--no-sandbox",)
        done = invoke(name, *flags, variables=variables | more, folder=folder, typed=typed)
        return done.returncode, " ".join((done.stdout + done.stderr).split())

    return run


@pytest.fixture
def daemon(serve_in_thread, variables):
    """Return a context in which that user's daemon runs."""
    return partial(serve_in_thread, variables)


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
