"""A runner with a real agent program and a scripted model."""

import asyncio
import json
import tomllib
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
import tomlkit

from agent_programs import CACHE
from postroom.programs import program_for
from processes import client, serve
from requirements import require
from standins.agents import Home
from standins.model import Model

COMMIT = "git -c user.name=ann -c user.email=ann@shop commit -q --allow-empty -m Start"
PROJECT = '[project]\nname = "shop"\nversion = "1"\nrequires-python = ">=3.11"\n'
LEASE = {"id": "$td", "lease_id": "$ls"}
COMPLETE = ("complete", {**LEASE, "result": "built"})
SHELL_TOOLS = {"claude": ("Bash", "command"), "codex": ("exec_command", "cmd"), "opencode": ("bash", "command")}
ACP_SHELL_TOOLS = {
    "gemini": ("run_shell_command", "command"),
    "copilot": ("bash", "command"),
    "qwen": ("run_shell_command", "command"),
}
ALLOW_SHELL = {"claude": ["--allowedTools", "Bash"], "codex": ["--sandbox", "danger-full-access"], "opencode": []}


class Site:
    """A user's home with a repository, a stand-in model, and a daemon with one runner."""

    def __init__(self, folder, program):
        self.program, self.data, self.model = program, folder / "data", Model()
        self.home = Home(folder / "home", self.model.url, self.data)
        self.home.run(f"git init -q; {COMMIT}")
        self.data.mkdir()
        self.daemon_variables = {}

    @asynccontextmanager
    async def serving(self, environment=None, names=("fixer",), **settings):
        runner = {
            "queues": ["inbox"],
            "sandbox": False,
            "program": self.program,
            "arguments": ALLOW_SHELL.get(self.program, []),
            "allow_tools": ["edit", "execute"],
            "repository": str(self.home.shop),
            "environment": self.home.environment | (environment or {}),
        }
        (self.data / "postroom.toml").write_text(
            tomlkit.dumps({"runner": [{"name": name} | runner | settings for name in names]})
        )
        with serve(self.data, **self.daemon_variables):
            async with client(self.data, "boss") as self.boss:
                yield

    def bubblewrap(self):
        """Return the guide's wrapper, with the programs and their settings."""
        require("bwrap")
        guide = (Path(__file__).parents[4] / "docs/checking/sandbox.md").read_text()
        section = guide.partition("## Your own wrapper")[2]
        recipe = tomllib.loads(section.partition("```toml")[2].partition("```")[0])["wrapper"]
        home = str(self.home.shop.parent)
        return [*recipe, "--ro-bind", str(CACHE), str(CACHE), "--bind", home, home]

    def shell(self, command):
        """Return the step in which the model runs a command."""
        tool, argument = (SHELL_TOOLS | ACP_SHELL_TOOLS)[self.program]
        return tool, {argument: command, "description": "Fix it"}

    async def work(self):
        """Create a todo, and return it with its first run when that has ended."""
        await self.boss.create("inbox", "Fill the cart")
        return await self.ended(1)

    async def ended(self, number):
        """Wait for the end of the daemon's nth run, and return its todo and the run."""
        runs = []
        while len(runs) < number or not runs[-number]["ended_at"]:
            await asyncio.sleep(0.3)
            runs = await self.boss.request("GET", "/v1/runs")
        run = runs[-number]
        print(run, *self.transcript(run), sep="\n")
        if self.program != "claude":  # only Claude Code reports a cost for the stand-in model
            run["warnings"] = [warning for warning in run["warnings"] if "has reported no cost" not in warning]
        return await self.boss.get(run["todo_id"]), run

    def transcript(self, run):
        lines = (self.data / "runs" / f"{run['id']}.log").read_text().splitlines()
        return [
            entry for line in lines for entry in program_for(run["program"], protocol=run["protocol"]).transcript(line)
        ]

    def errors(self, run):
        return [entry.text for entry in self.transcript(run) if entry.kind == "error"]

    def write(self, name, content):
        """Write text or JSON to a file in the home."""
        (file := self.home.shop.parent / name).parent.mkdir(parents=True, exist_ok=True)
        file.write_text(content if isinstance(content, str) else json.dumps(content))

    def heard(self, *roles):
        """Return the text of these roles in the last request to the model."""
        return "\n".join(turn.text for turn in self.model.asked[-1] if turn.role in roles)

    def cart(self, run):
        return self.home.run(f"git show {run['branch']}:cart").strip()


def send(site, body):
    (site.home.shop / "body").write_text(body)
    site.home.run("postroom send fixer - < body")


def play(site, steps, mail):
    """Let the model answer its requests in this order, whoever asks. While it thinks about one, `mail` may come."""
    choose = site.model.next_step

    def next_step(turns, tools):
        number = len(site.model.asked)
        if tools and number in mail:
            send(site, mail[number])
        site.model.script = steps[number : number + 1] * (len(turns) + 1)
        return choose(turns, tools)

    site.model.next_step = next_step


def shown(site, request):
    return "\n".join(turn.text for turn in site.model.asked[request])


def only(*programs):
    return pytest.mark.parametrize("site", programs, indirect=True)
