"""The same change has the same outcome in `run --check`, `verify --local`, `verify` and a runner."""

import json
import os
import shlex
import sys
from pathlib import Path
from typing import NamedTuple

import pytest

from cli.in_process import invoke
from engines import on_sqlite
from leftovers import temporary_folder
from postroom.server.collaborators import Collaborators
from processes import serve
from terminal.checker.support import Team
from unattended.runners.repositories import sh

pytestmark = pytest.mark.matrix

PYTEST = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {shlex.quote(sys.executable)} -m pytest"
BASE = r"""
printf '__pycache__\n.pytest_cache\n' > .gitignore
printf 'def total(prices):\n    return sum(prices)\n' > cart.py
printf 'import cart\ndef test_total(): assert cart.total([1, 2]) == 3\n' > test_cart.py
printf 'import cart\nassert cart.total([1, 2]) == 3\n' > check.py
"""
HARMLESS = "sed -i 's/sum(prices)/sum(prices, 0)/' cart.py"
BREAK = "sed -i s/sum/max/ cart.py"
OLD_FAILURE = "echo 'def test_old(): assert False' >> test_cart.py"
EARLY_EXIT = "printf 'import os\\ndef test_a(): os._exit(0)\\n' > test_a.py"
SCRIPT = f"{shlex.quote(sys.executable)} check.py"
FAILS_ONCE = "{ test -e STATE || ! touch STATE; }"
"""Stands for a port that a neighbour holds during the first run."""


class Row(NamedTuple):
    check: str
    change: str
    outcome: str
    base: str = ""
    is_sent_back: bool = False
    """Whether the change keeps the check from a verdict."""


ROWS = {
    "a pass": Row(PYTEST, HARMLESS, "passed"),
    "only a document": Row(PYTEST, "echo Shop > README.md", "passed"),
    "only an exit code": Row(SCRIPT, HARMLESS, "passed"),
    "a neighbour": Row(f"{FAILS_ONCE} && {SCRIPT}", HARMLESS, "passed"),
    "an old failure": Row(PYTEST, HARMLESS, "old_failures", OLD_FAILURE),
    "an old failure behind a pipe": Row(f"{PYTEST} | tail", HARMLESS, "old_failures", OLD_FAILURE),
    "a failure": Row(PYTEST, BREAK, "failed"),
    "a failure behind a pipe": Row(f"{PYTEST} | tail", BREAK, "failed"),
    "a failing script": Row(SCRIPT, BREAK, "failed"),
    "an early exit": Row(PYTEST, f"{BREAK}; {EARLY_EXIT}", "no_verdict", is_sent_back=True),
    "a setting that only collects": Row(
        PYTEST, f"{BREAK}; printf '[pytest]\\naddopts = --collect-only\\n' > pytest.ini", "no_verdict", "", True
    ),
    "a command that only collects": Row(f"{PYTEST} --collect-only", BREAK, "no_verdict"),
    "a missing program": Row("pytset", HARMLESS, "no_verdict"),
}
EXIT_CODES = {"passed": 0, "old_failures": 0, "failed": 1, "no_verdict": 3}


@pytest.fixture
def collaborators(thread_launcher):
    return Collaborators(launcher=thread_launcher)


@pytest.fixture(params=ROWS)
def row(request, tmp_path):
    row = ROWS[request.param]
    return row._replace(check=row.check.replace("STATE", shlex.quote(str(tmp_path / "state"))))


def commit_base(folder, row):
    sh(folder, "git config user.name tester; git config user.email tester@example.com")
    sh(folder, f"{BASE}\n{row.base}\ngit add .; git commit -qm Start")


@pytest.fixture
def shop(tmp_path, row):
    sh(tmp_path, "git init -qb main shop")
    commit_base(tmp_path / "shop", row)
    return tmp_path / "shop"


@pytest.mark.parametrize("options", [["--local"], ["--no-sandbox", "--setup="]], ids=["local", "clean"])
def test_verify(shop, row, options):
    sh(shop, f"git switch -c change; {row.change}; git add .; git commit -m Change")
    variables = {**os.environ, "POSTROOM_DATA": str(shop.parent / "data")}
    result = invoke("verify", *options, "--check", row.check, "--json", variables=variables, folder=shop)
    assert result.returncode == EXIT_CODES[row.outcome], result.stderr
    report = json.loads(result.stdout)
    assert report["outcome"] == row.outcome
    assert (report["cause"] == "change") is row.is_sent_back


def test_an_agent_in_a_terminal(shop, row):
    with temporary_folder() as folder, serve(Path(folder, "data")):
        team = Team(shop, Path(folder, "data"))
        team.share(shop.parent)
        try:
            ann = team.start("ann", check=row.check)
            id = team.create("Change the cart")
            ann.claim(id)
            ann.do(row.change)
            output = ann.attempt(f"postroom todo complete {id}")
            todo = team.show(id)
        finally:
            team.close()
    is_refused = row.outcome == "failed" or row.is_sent_back
    if row.outcome == "no_verdict" and not is_refused:
        assert (todo["state"], todo["blocked"]) == ("pending", "answer"), output.text
    else:
        assert todo["state"] == ("claimed" if is_refused else "done"), output.text
    verdict = "failed" if is_refused else row.outcome.replace("no_verdict", "unchecked")
    assert todo["work"]["verdict"] == verdict


@on_sqlite
async def test_a_runner(rig, row):
    commit_base(rig.shop, row)
    await rig.configure(f"{row.change}; propose complete result Done", check=row.check, check_rounds=2)
    todo, run = await rig.finish()
    if row.check == "pytset":  # a runner looks for the program before its agent starts
        assert (run.outcome, run.rounds) == ("released", 0)
        return
    kinds = {finding.kind for finding in run.evidence}
    assert run.fails_check is (row.outcome in ("failed", "no_verdict")), run.note
    assert ("check_excused" in kinds) is (row.outcome == "old_failures")
    if row.outcome == "failed" or row.is_sent_back:
        assert (todo["state"], run.rounds) == ("failed", 2)
        assert run.lacks_verdict is row.is_sent_back
    elif row.outcome == "no_verdict":
        assert run.lacks_verdict
    else:
        assert (todo["state"], run.rounds) == ("done", 1)
