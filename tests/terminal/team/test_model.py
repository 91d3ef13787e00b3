"""Several plans, a moving main and reviews. The oracle is a fresh clone of each pull request.

POSTROOM_TEST_SEEDS=20 tries more histories.
"""

import os
import random
import subprocess
import sys
from dataclasses import dataclass, field

import pytest

from patience import PATIENCE_S
from standins.forges.driver import git
from terminal.checker.conftest import daemon, data, team
from terminal.checker.oracle import find_edits
from terminal.checker.support import COMMIT
from terminal.publishing.test_story import connect, run

__all__ = ["daemon", "data", "team"]

SEEDS = range(int(os.environ.get("POSTROOM_TEST_SEEDS", "1")))
PLANS = 3
NOTES = "notes.txt"
KEEP_BOTH = f"sed -i '/^[<=>]\\{{7\\}}/d' {NOTES}"
SHAPES = [{"task": []}, {"a": [], "b": [], "merge": ["a", "b"]}, {"a": [], "merge": ["a"]}]


@dataclass
class Plan:
    id: str
    edits: set[int] = field(default_factory=set)
    state: str = "running"
    pull: object = field(default=None, repr=False)
    is_reviewed: bool = False


class Day:
    def __init__(self, seed, team, hosted, folder):
        self.random = random.Random(seed)
        self.team = team
        self.hosted = hosted
        self.folder = folder
        hosted.commit("main", {NOTES: "Notes\n"})
        self.person = connect(team, hosted)
        self.members = [team.start_member(name) for name in ("lead", "ann")]
        self.plans = []
        self.on_main = set()
        self.numbers = iter(range(1, 1000))

    def play(self):
        while actions := self.list_actions():
            action, *arguments = self.random.choice(actions)
            print(action.__name__, *arguments)
            action(*arguments)
        assert find_edits(self.read(self.clone())) == self.on_main

    def list_actions(self):
        actions = [(self.begin_plan,)] if len(self.plans) < PLANS else []
        for plan in self.plans:
            if plan.state == "running":
                actions += [(self.do_step, plan)] * 2
            elif plan.state == "done":
                actions += [(self.publish, plan)] * 2
            elif plan.state == "published":
                actions.append((self.merge if plan.is_reviewed else self.review, plan))
        return actions and self.random.choice([actions] * 7 + [[(self.move_main,)]])

    def begin_plan(self):
        self.plans.append(Plan(self.team.plan("--key", str(len(self.plans)), **self.random.choice(SHAPES))[0]))

    def move_main(self):
        number = next(self.numbers)
        path = self.random.choice([NOTES, f"edit_{number}.txt"])
        before = self.hosted.read("main", NOTES) if path == NOTES else ""
        self.hosted.commit("main", {path: f"{before.rstrip()}\n# edit {number}\n"})
        self.on_main.add(number)

    def do_step(self, plan):
        steps = self.team.ask("plan", "show", plan.id)["steps"]
        step = self.random.choice([step for step in steps if step["status"] == "waiting"])
        agent = self.random.choice([each for each in self.members if step["assignee"] in (None, each.name)])
        agent.attempt(agent.claim(step["id"])["merge_command"] or ":")
        number = next(self.numbers)
        path = self.random.choice([NOTES, f"edit_{number}.txt"])
        agent.do(f"{KEEP_BOTH}; echo '# edit {number}' >> {path}; {self.random.choice([COMMIT, ':'])}")
        while (answer := agent.attempt(f"postroom todo complete {step['id']}")).code:
            assert "A merge has left conflicts" in answer.text
            agent.do(KEEP_BOTH)
        plan.edits.add(number)
        plan.state = self.team.ask("plan", "show", plan.id)["state"]

    def publish(self, plan):
        answer = run(self.team, self.person, "publish", plan.id)
        if answer.returncode:
            assert "conflicts with main" in answer.stderr
            self.revise(plan)
            return
        [plan.pull] = [pull for pull in self.hosted.pulls() if pull.head.endswith(plan.id[-6:])]
        plan.state = "published"
        fresh = self.clone()
        head = f"origin/{plan.pull.head}"
        base = git(fresh, "merge-base", "main", head).strip()
        before, after = (find_edits(git(fresh, "grep", "-h", "", commit, "--", "*.txt")) for commit in (base, head))
        assert after - before == plan.edits
        assert self.can_merge(fresh, plan)
        assert find_edits(self.read(fresh)) == self.on_main | plan.edits
        tests = [sys.executable, "-m", "unittest"]
        assert subprocess.run(tests, cwd=fresh, env={"PYTHONPATH": "src"}, timeout=PATIENCE_S).returncode == 0

    def review(self, plan):
        plan.is_reviewed = True
        self.hosted.comment(plan.pull.ref, "One more, please")
        self.revise(plan)

    def revise(self, plan):
        answer = run(self.team, self.person, "revise", plan.id)
        assert answer.returncode == 0, answer.stderr
        plan.state = "running"

    def merge(self, plan):
        if not self.can_merge(self.clone(), plan):
            self.revise(plan)
            return
        self.hosted.merge(plan.pull.ref)
        self.on_main |= plan.edits
        plan.state = "merged"

    def clone(self):
        return self.hosted.clone(self.folder / f"fresh-{next(self.numbers)}")

    def can_merge(self, fresh, plan):
        merge = ["git", "-c", "user.name=x", "-c", "user.email=x@example.com", "merge", f"origin/{plan.pull.head}"]
        return subprocess.run(merge, cwd=fresh, capture_output=True, timeout=PATIENCE_S).returncode == 0

    def read(self, fresh):
        return "".join(file.read_text() for file in fresh.glob("*.txt"))


@pytest.mark.matrix
@pytest.mark.parametrize("seed", SEEDS)
def test_each_pull_request_has_its_own_work_and_can_be_merged(seed, team, gitea, tmp_path):
    Day(seed, team, gitea, tmp_path).play()
    assert [pull.state for pull in gitea.pulls()] == ["merged"] * PLANS
