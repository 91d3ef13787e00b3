"""What a launch can tell of a check without running it."""

import json

import pytest

from postroom.git.repository import Repository
from postroom.terminal.checker.launch.preflight import find_problem

SCRIPTS = {"test": "npm run unit", "unit": "mocha --watch", "once": "mocha", "jest": "jest --watchAll"}
WATCHES = "with --watch, the tests run in watch mode and never end"
PROBLEMS = {
    "pytset -q": "there is no program pytset",
    "DEBUG=1 pytset|tail": "there is no program pytset",
    "./scripts/ci.sh": "there is no program ./scripts/ci.sh",
    "only-in-venv": "",
    "cd web && pytset": "",
    "PATH=bin pytset": "",
    "$RUNNER -q": "",
    "if true; then true; fi": "",
    "npm test": WATCHES,
    "npm run once -- --watch": WATCHES,
    "npm run once": "",
    "npm run once -- --watch=false": "",
    "npm run jest": "",
}


@pytest.fixture
def git(tmp_path):
    """A folder with an environment that is not activated."""
    (tmp_path / "package.json").write_text(json.dumps({"scripts": SCRIPTS}))
    (tmp_path / ".venv/bin").mkdir(parents=True)
    for file in ("pyvenv.cfg", "bin/only-in-venv", "bin/npm"):
        (tmp_path / ".venv" / file).touch()
    git = Repository(tmp_path)
    git("init", "--quiet")
    return git


@pytest.mark.parametrize(("command", "problem"), PROBLEMS.items())
def test_a_missing_program_and_watch_mode_are_named(git, command, problem):
    assert find_problem(command, git, git.folder, {"PATH": "/usr/bin:/bin"}) == problem
