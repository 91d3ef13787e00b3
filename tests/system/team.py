"""Real agent programs in the terminals of a new home folder, each with a model of its own."""

import asyncio
import json
import os
import re
import signal
import subprocess

import psutil

from patience import PATIENCE_S
from processes import until
from standins.agents import Home
from standins.model import Model

SHELLS = {"claude": ("Bash", "command"), "codex": ("exec_command", "cmd"), "opencode": ("bash", "command")}
NOTICE = re.compile(r"(msg_\S+): \S+ from Postroom \S+\s+The todo (td_\S+) in the queue \S+ is (?:for you|waiting)")
"""The ids of the message and the todo. Claude Code shows its model twice what a hook brings at a turn's end."""


class Member(Model):
    """A model that does nothing unless it is told to. `work` returns its steps for a todo that it has claimed."""

    def __init__(self, program, work):
        super().__init__()
        self.program = program
        self.work = work
        self.steps = []
        self.last_call = None
        self.todo = None
        self.heard = []

    def next_step(self, turns, tools):
        if tools:
            spoken = [place for place, turn in enumerate(turns) if turn.role == "assistant"]
            news = "\n".join(turn.text for turn in turns[max(spoken, default=-1) + 1 :])
            self.heard.append(news)
            self.script = [self.react(news)] * (len(spoken) + 1)
        return super().next_step(turns, tools)

    def react(self, news):
        if "you still hold the todo" in news:
            return self.last_call
        if self.last_call and self.last_call[0] == "claim":
            self.todo, _ = json.JSONDecoder().raw_decode(news[news.index("{") :])
            self.steps = self.work(self.todo)
        self.steps += [("claim", {"id": id}) for id in dict(NOTICE.findall(news)).values()]
        if not self.steps:
            return "I will wait."
        tool, arguments = self.steps.pop(0)
        if tool == "shell":
            tool, name = SHELLS[self.program]
            arguments = {name: arguments, "description": "Work"}
        elif tool in ("complete", "ask", "fail"):
            arguments = {"id": self.todo["id"], "lease_id": self.todo["lease_id"], **arguments}
        self.last_call = tool, arguments
        return self.last_call


class Desk:
    """A person's terminals. The programs know their models, and nothing of Postroom."""

    def __init__(self, folder, *, claude, codex, opencode):
        self.data = folder / "data"
        self.home = Home(folder / "home", claude, self.data)
        self.shop = self.home.shop
        self.home.environment |= {"POSTROOM_PORT": "0", "POSTROOM_HOOKS_PORT": "0"}
        settings = self.shop.with_name(".codex") / "config.toml"
        own = settings.read_text().partition("[mcp_servers")[0].replace(claude, codex)
        settings.write_text(f"mcp_optional_startup_grace_ms = 30000{own}")
        for name, key in {".claude.json": "mcpServers", ".config/opencode/opencode.json": "mcp"}.items():
            file = self.shop.parent / name
            content = json.loads(file.read_text().replace(claude, opencode))
            del content[key]
            file.write_text(json.dumps(content))

    def tmux(self, *words):
        command = ["tmux", "-S", str(self.shop.with_name("tmux")), *words]
        return subprocess.check_output(command, cwd=self.shop, env=self.home.environment, text=True, timeout=PATIENCE_S)

    def screen(self, name):
        return self.tmux("capture-pane", "-p", "-t", f"{name}:")

    def open(self, name):
        self.tmux("new-session", "-d", "-s", name, "-x", "150", "-y", "50", "bash --norc")

    async def enter(self, name, line):
        self.tmux("send-keys", "-t", f"{name}:", "-l", line)
        await self.sees(name, line[:40])
        await asyncio.sleep(0.5)  # to an agent program, an Enter right after the text is part of a paste
        self.tmux("send-keys", "-t", f"{name}:", "Enter")

    async def sees(self, name, text):
        await until(lambda: text in self.screen(name))

    async def trust_hooks(self, name):
        await self.sees(name, "Trust all")
        while "Trust all" in self.screen(name):
            self.tmux("send-keys", "-t", f"{name}:", "2", "Enter")
            await asyncio.sleep(2)  # Codex takes no keys while it starts

    def kill_agent(self, name):
        shell = psutil.Process(int(self.tmux("display-message", "-p", "-t", f"{name}:", "#{pane_pid}")))
        [program] = shell.children()
        program.kill()

    def kill_daemon(self):
        [lock] = self.data.glob("*.db.lock")
        os.kill(int(lock.read_text()), signal.SIGKILL)

    def close(self):
        for name in self.tmux("list-sessions", "-F", "#S").split():
            print(f"--- {name}\n{self.screen(name)}")
        self.tmux("kill-server")
        self.home.run("postroom serve --stop")
