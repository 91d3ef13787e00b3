"""Checks that wait for each other, or are replaced. The shop's test goes on only when this test lets it."""

import json
import re
import shlex
from contextlib import ExitStack

import psutil
import pytest

from postroom.checking.local_copy.folder import lock_local_folder, take_turn_to_test
from postroom.core.check_requests import CheckProgress
from processes import wait_until
from terminal.checker.support import BREAK, COMMIT, feature, is_running
from unattended.runners.repositories import sh

pytestmark = pytest.mark.matrix

GATE = """import os, pathlib, time
gate = pathlib.Path({folder!r})
with open(gate / "runs", "a") as runs: print(os.getpid(), file=runs)
while (gate / "closed").exists(): time.sleep(0.02)
"""


class Gate:
    def __init__(self, folder):
        self.closed = folder / "closed"
        self._runs = folder / "runs"

    def close_behind(self, team, agent):
        """Let only the run on the starting commit pass."""
        team.await_start(agent)
        self.closed.touch()
        self._runs.write_text("")
        return agent

    def await_runs(self, count):
        """Return the process ids of the runs so far."""
        wait_until(lambda: len(self._runs.read_text().split()) >= count)
        return list(map(int, self._runs.read_text().split()))


@pytest.fixture
def gate(shop, team, tmp_path):
    team.leave_sandbox()
    (shop / "test_gate.py").write_text(GATE.format(folder=str(tmp_path)))
    sh(shop, COMMIT)
    return Gate(tmp_path)


def start_verify(agent):
    """Call the tool, and leave without its answer."""
    request = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "verify"}})
    script = f'{{ echo {shlex.quote(request)}; until test -e "$HOME/leave"; do sleep 0.05; done; }} | postroom mcp'
    agent.do('rm -f "$HOME/leave"')
    print(f"{script} > /dev/null &", file=agent.process.stdin, flush=True)


def leave_verify(agent):
    print('touch "$HOME/leave"; wait', file=agent.process.stdin)
    agent.do(":")


def await_progress(team, text):
    wait_until(lambda: text in team.run("agents"))


def test_people_and_agents_see_who_waits_for_whom(gate, team):
    ann = gate.close_behind(team, team.start("ann", "--worktree"))
    bob = team.start("bob", "--worktree")
    first, second = team.create("Tax"), team.create("Gift")
    for agent, id in [(ann, first), (bob, second)]:
        agent.claim(id)
        agent.do(feature(agent.name))
    ann.begin(f"postroom todo complete {first} --json")
    await_progress(team, "ann's check runs (")
    bob.begin(f"postroom todo complete {second}")
    behind_ann = "bob's check waits for ann's check ("
    await_progress(team, behind_ann)
    assert behind_ann in team.run("todo", "show", second)
    assert behind_ann in bob.process.stdout.readline()

    gate.closed.unlink()
    assert json.loads(ann.finish().text)["state"] == "done"
    assert bob.finish().code == 0
    assert "'s check" not in team.run("agents")
    log = (team.data / "checkers/bob.log").read_text()
    assert re.match(r"\d{4}-.* The check of \w{7} waits for ann's check", log)
    assert re.search(r"runs \((about \d+ s left|taking longer than expected)\)", log)
    assert re.search(r"Ran the change, to get the verdict, .*: passed, in \d+ s\n", log)
    assert "Ran the code without the fix" in log


def test_a_completion_keeps_the_run_of_a_verify_only_if_the_files_are_the_same(gate, team):
    ann = gate.close_behind(team, team.start("ann"))
    id = team.create("Tax")
    ann.claim(id)
    ann.do(BREAK)
    start_verify(ann)
    outdated = psutil.Process(gate.await_runs(1)[0])
    leave_verify(ann)

    ann.do(f"git checkout -q .; {feature('tax', commits=False)}")
    start_verify(ann)
    current = psutil.Process(gate.await_runs(2)[1])
    assert not is_running(outdated)
    leave_verify(ann)

    ann.do(COMMIT)
    ann.begin(f"postroom todo complete {id}")
    await_progress(team, "ann's check runs")
    assert is_running(current)
    gate.closed.unlink()
    assert ann.finish().code == 0
    log = (team.data / "checkers/ann.log").read_text()
    assert log.count("was withdrawn") == 1
    assert log.count("Ran the change, to get the verdict") == 2  # the first was the starting commit


def test_a_mailed_report_says_first_that_it_is_out_of_date(gate, team):
    ann = gate.close_behind(team, team.start("ann"))
    ann.claim(team.create("Tax"))
    commit = ann.do(f"{BREAK}; {COMMIT}; git rev-parse HEAD")
    start_verify(ann)
    gate.await_runs(1)
    leave_verify(ann)
    ann.do("git revert --no-edit HEAD")
    gate.closed.unlink()
    [message] = json.loads(ann.do("postroom inbox --wait 30s --json"))
    assert message["body"].startswith(f"This report is out of date: it is about main at {commit[:12]}, and your files")


class Waits(Exception):
    pass


def find_wait(data, clone):
    def give_up(progress):
        raise Waits(progress)

    with (
        pytest.raises(Waits) as waits,
        lock_local_folder(data, clone, while_waiting=give_up) as folder,
        take_turn_to_test(folder, clone, while_waiting=give_up, at_once=1),
    ):
        pass
    return waits.value.args[0]


def test_a_wait_names_only_who_holds_the_lock_now(shop, data, tmp_path):
    other = tmp_path / "other"
    other.mkdir()
    sh(other, "git init -q")
    with ExitStack() as stack:
        folder = stack.enter_context(lock_local_folder(data, shop, while_waiting=print))
        with take_turn_to_test(folder, shop, while_waiting=print, at_once=1, agent="ann") as say:
            say(60)
            assert find_wait(data, shop) == CheckProgress(state="behind_agent", holder="ann", ends_at=60)
            assert find_wait(data, other) == CheckProgress(state="behind_limit", ends_at=60)
        assert find_wait(data, shop) == CheckProgress(state="behind_other")
        with take_turn_to_test(folder, shop, while_waiting=print):
            assert find_wait(data, shop) == CheckProgress(state="behind_local")
        with take_turn_to_test(folder, shop, while_waiting=print, agent="ann", is_apart=True):
            assert find_wait(data, shop) == CheckProgress(state="behind_agent", holder="ann")
