"""A runner with a scripted agent, on a daemon in the test's process."""

import asyncio
import json
import sys

import psutil
import tomlkit

from patience import PATIENCE_S
from postroom.client import Client
from postroom.core.address import Daemon
from postroom.unattended.runners.scheduling.scheduler import TOPIC
from processes import until
from unattended.runners.support import git

PRELUDE = r"""#!/bin/sh
task=$(cat)
printf '%s\n%s\0' "$*" "$task" >> "$RIG/prompts"
propose() {
  echo "$task" | sed -n 's/.*with id \([^ ]*\) and lease_id \([^,]*\),.*/\1 \2/p' | "$PYTHON" -c '
import sys
from postroom.core.request import call
id, lease_id = input().split()
call("POST", f"/v1/todos/{id}/{sys.argv[1]}", {"lease_id": lease_id, sys.argv[2]: sys.argv[3]})' "$@"
}
hold() {
  echo "$POSTROOM_TOKEN" > "$RIG/token.new"; mv "$RIG/token.new" "$RIG/token"
  while test -e "$RIG/token"; do sleep 0.05; done
}
"""


def emit(**event):
    return f"\necho '{json.dumps(event)}'\n"


def say(text):
    """Return the shell code that ends a turn as Claude Code does."""
    usage = {"input_tokens": 100, "output_tokens": 10}
    return emit(type="result", result=text, is_error=False, session_id="s1", usage=usage, total_cost_usd=0.25)


def processes_of(run):
    found = psutil.process_iter(["environ"])
    return [each for each in found if (each.info["environ"] or {}).get("POSTROOM_RUN") == run]


def make_repository(folder):
    git(folder.parent, "init", "--quiet", "--initial-branch=main", str(folder))
    git(folder, "commit", "--quiet", "--allow-empty", "--message=first")
    return folder


class Rig:
    def __init__(self, post, boss):
        self.post, self.boss = post, boss
        self.folder = post.settings.data
        self.runners = post.app.state.services.runners
        self.shop = make_repository(self.folder / "shop")
        self.tables = {}
        self.top_level = {}
        (self.folder / "runs.sock").hardlink_to(post.settings.socket)  # the in-process daemon has one listener

    async def configure(self, script="", *, name="fixer", acts_as="agent", more="", environment=(), **settings):
        """Add or replace a runner while the daemon runs."""
        program = self.folder / name / acts_as
        program.parent.mkdir(exist_ok=True)
        program.write_text(PRELUDE + script)
        program.chmod(0o700)
        self.tables[name] = {
            "name": name,
            "queues": ["fixes"],
            "program": str(program),
            "repository": str(self.shop),
            "fetch": False,
            "sandbox": False,
            "environment": {"RIG": str(self.folder), "PYTHON": sys.executable, **dict(environment)},
            **settings,
        }
        self.post.settings.config.write_text(
            tomlkit.dumps(self.top_level | {"runner": list(self.tables.values())}) + more
        )
        await self.post.let_pass(0)

    async def create(self, title="Fix it", **more):
        return (await self.boss.request("POST", "/v1/todos", {"queue": "fixes", "title": title, **more}))["todo"]["id"]

    async def finish(self, id=None, number=1):
        """Return a todo, by default a new one, and its run of this number when that has ended."""
        id = id or await self.create()
        async with asyncio.timeout(PATIENCE_S):
            while True:
                with self.runners.db.signals.listen([TOPIC]) as changed:
                    runs = [run for run in await self.runners.list_runs(id) if run.ended_at]
                    if len(runs) >= number:
                        break
                    await changed.wait()
        await until(lambda: not (self.folder / "runs" / f"{runs[-number].id}.json").exists())
        return await self.boss.get(id), runs[-number]

    async def held(self):
        """Wait until the script calls `hold`, and return a client with the run's token."""
        await until((self.folder / "token").exists)
        return Client(Daemon(f"unix:{self.post.settings.socket}", (self.folder / "token").read_text().strip(), "anna"))

    def let_go(self):
        (self.folder / "token").unlink(missing_ok=True)

    async def problems(self):
        return (await self.boss.request("GET", "/v1/status"))["problems"]

    @property
    def prompts(self):
        """The arguments and stdin of each start of the script."""
        file = self.folder / "prompts"
        return file.read_text().split("\0")[:-1] if file.exists() else []
