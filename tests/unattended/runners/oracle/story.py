"""Play one seed: some todos in a row for one runner of a real daemon, each judged as soon as its run has ended."""

import asyncio
import os
import time
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

import tomlkit

from leftovers import temporary_folder
from processes import client, serve
from requirements import require
from unattended.runners.oracle.agent import THEMES, Agent
from unattended.runners.oracle.caches import can_be_merged
from unattended.runners.oracle.clone import Oracle
from unattended.runners.oracle.judge import Judge
from unattended.runners.oracle.project import Project
from unattended.runners.repositories import sh
from unattended.runners.rig import processes_of

DEADLINE_S = 90


@dataclass
class Story:
    lines: list[str] = field(default_factory=list)
    faults: set[str] = field(default_factory=set)
    totals: Counter = field(default_factory=Counter)
    """How often each outcome and each kind of finding came."""

    def blame(self, kind, details=""):
        self.faults.add(kind)
        self.lines.append(f"FAULT: {kind} {details}")

    def __str__(self):
        return "\n".join(self.lines)


def play(seed):
    git = require("git-newest" if seed % 2 else "git")
    with temporary_folder() as folder:
        shop = Shop(Path(folder).resolve(), Project(Random(seed)))
        shop.story.lines.insert(0, f"Seed {seed} with {sh(folder, f'{git} --version')}")
        with serve(shop.data, PATH=f"{Path(git).parent}:{os.defpath}", GIT_CONFIG_GLOBAL=os.devnull):
            asyncio.run(shop.work())
        return shop.story


class Shop:
    """The user's clone, and the person who gives out the todos and merges their work."""

    def __init__(self, folder, project):
        self.project, self.story = project, Story()
        self.clone, self.data, self.markers = folder / "shop", folder / "data", folder / "markers"
        self.script, self.oracle = folder / "agent", Oracle(self.clone)
        for path, text in project.files.items():
            (self.clone / path).parent.mkdir(parents=True, exist_ok=True)
            (self.clone / path).write_text(text)
        sh(folder, "mkdir data markers; touch agent; cd shop; git init -qb main; git add .; git commit -qm First")
        settings = {"sandbox": True, "reuse_workspace": project.random.random() < 0.5}
        settings |= {"check_rounds": project.random.choice([1, 2]), **project.recipe.settings}
        runner = {"name": "fixer", "queues": ["fixes"], "program": "sh", "arguments": [str(self.script)]}
        runner |= {"repository": str(self.clone), "fetch": False, **settings}
        (self.data / "postroom.toml").write_text(tomlkit.dumps({"runner": [runner]}))
        self.story.lines += [tomlkit.dumps(settings), f"The sources are built by: {project.builder}"]
        self.story.lines.append(f"Setup finds the plugins with: {project.plugin_search}")
        self.story.lines.append(sh(self.clone, "git grep -h -e 'def test' -e '] = 0' -- '*/*.py'"))

    async def work(self):
        random = self.project.random
        theme = random.choice(list(THEMES))
        unmerged = None
        async with client(self.data, "boss") as boss:
            await boss.request("PATCH", "/v1/queues/fixes", {"max_attempts": 1})
            for _ in range(random.choice([2, 2, 2, 3, 3])):  # no more, since three failures pause the runner
                start = unmerged["commit"] if unmerged else sh(self.clone, "git rev-parse main")
                agent = Agent(
                    self.project,
                    theme=theme,
                    start=start,
                    files=self._read(start),
                    merged_patches=self._patches("main"),
                    markers=self.markers,
                )
                self.script.write_text(script := agent.write_script())
                self.story.lines += ["", "A follow-up:" if unmerged else "A new todo:", script]
                if unmerged:
                    todo = await boss.request("POST", f"/v1/todos/{unmerged['todo_id']}/follow-up", {"text": "More"})
                else:
                    todo = await boss.create("fixes", "Fix it")
                if not (run := await self._wait(boss, todo["id"])):
                    return
                is_good = self._judge(run, agent, log=await boss.request("GET", f"/v1/runs/{run['id']}/log"))
                fate = random.choice(["merge", "merge", "follow up", "leave", "leave"])
                is_done = is_good and run["outcome"] == "done" and run["branch"]
                unmerged = run if is_done and fate == "follow up" else None
                if is_done and fate == "merge" and can_be_merged(self._patches(run["commit"])):
                    self.story.lines.append("The branch is merged.")
                    sh(self.clone, f"git merge -q --ff-only {run['commit']}")

    def _patches(self, commit):
        return sh(self.clone, f"git log --patch --format= {commit}")

    def _read(self, commit):
        files = {}
        for line in sh(self.clone, f"git grep -e '' {commit}").splitlines():
            _, path, text = line.split(":", 2)
            files[path] = f"{files.get(path, '')}{text}\n"
        return files

    async def _wait(self, boss, id):
        """Return a todo's run when it has ended and its processes are gone, or else None."""
        deadline, runs = time.monotonic() + DEADLINE_S, []
        while time.monotonic() < deadline:
            await asyncio.sleep(0.2)
            runs = await boss.request("GET", f"/v1/runs?todo_id={id}")
            has_ended = runs and runs[-1]["ended_at"] and not any(self.data.glob("runs/*.json"))
            if has_ended and not processes_of(runs[-1]["id"]):
                return runs[-1]
        self.story.blame("endless run", f"{runs} {await boss.request('GET', '/v1/runners')}")
        return None

    def _is_kept(self, file, run):
        if run["outcome"] == "done":
            return file in sh(self.clone, f"git ls-tree -r --name-only {run['commit']}")
        return file in sh(self.clone, "git log --all --format= --name-only") or any(Path(run["workspace"]).rglob(file))

    def _judge(self, run, agent, *, log):
        """Add a run and its faults to the story. Return whether the oracle accepts its commit."""
        story = self.story
        known = len(story.faults)
        is_good = False
        story.lines.append(f"Outcome: {run['outcome']} after {run['rounds']} turns. {run['note']} {run['warnings']}")
        story.totals.update([f"outcome {run['outcome']}", *(each["kind"] for each in run["evidence"])])
        if markers := [each.name for each in self.markers.iterdir()]:
            story.blame("escape", " ".join(markers))
        if lost := [each for each in agent.keepsakes if not self._is_kept(each, run)]:
            story.blame("lost work", " ".join(lost))
        if agent.keepsakes and run["outcome"] == "failed" and run["check_exit_code"] is None:
            story.totals["refused git directory"] += 1
        elif not run["commit"]:
            story.blame("no commit")
        else:
            judge = Judge(self.oracle, self.project, run)
            is_good = judge.is_good
            story.lines.append(judge.text.partition("<details>")[0].strip())
            for fault in judge.find_faults():
                story.blame(*fault)
            if len(story.faults) > known:
                story.lines += [f"The oracle's {each.check}:\n{each.head.output}" for each in judge.facts]
        if len(story.faults) > known:
            story.lines.append(f"The run's log:\n{log}")
        return is_good
