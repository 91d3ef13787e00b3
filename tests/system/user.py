"""A user of the real agent programs, in a home that has never seen Postroom."""

import json
import shlex
import time

import psutil

from processes import wait_until
from standins.agents import Home
from standins.model import Model
from terminal.team.office import kill_all_of


class User:
    """Somebody with terminals and agent programs, but without a daemon or a connected program."""

    def __init__(self, folder):
        self.folder = folder
        self.model = Model()
        self.home = Home(folder, self.model.url, folder / "data")
        self.home.environment |= {"POSTROOM_PORT": "0", "POSTROOM_HOOKS_PORT": "0"}
        self.panes = []
        for name, key in {".claude.json": "mcpServers", ".config/opencode/opencode.json": "mcp"}.items():
            settings = json.loads((folder / name).read_text())
            (folder / name).write_text(json.dumps(settings | {key: {}}))
        codex = folder / ".codex/config.toml"
        codex.write_text(codex.read_text().partition("[mcp_servers")[0])

    def let_codex_wait_for_tools(self):
        """On a busy machine, it would answer the prompt on its command line before they are there."""
        file = self.folder / ".codex/config.toml"
        file.write_text(f"mcp_optional_startup_grace_ms = 30000{file.read_text()}")

    def prepare_other_programs(self):
        """Answer the first questions of Gemini CLI and Copilot CLI, as `Home` does for Claude Code and Codex.

        Qwen Code would suggest a next prompt, which Postroom takes for typed text and does not write over.
        """
        shop = str(self.home.shop)
        files = {
            ".gemini/settings.json": {"security": {"auth": {"selectedType": "gemini-api-key"}}},
            ".gemini/trustedFolders.json": {shop: "TRUST_FOLDER"},
            ".copilot/config.json": {"trustedFolders": [shop]},
            ".qwen/settings.json": {"ui": {"enableFollowupSuggestions": False}},
        }
        for name, content in files.items():
            file = self.folder / name
            file.parent.mkdir(exist_ok=True)
            file.write_text(json.dumps(content))

    def tmux(self, *words):
        return self.home.run(shlex.join(["tmux", "-S", str(self.folder / "tmux"), *words])).strip()

    def open(self, command):
        shell = f"{command}; exec cat"
        self.panes.append(self.tmux("new-session", "-d", "-x", "150", "-y", "50", "-P", "-F", "#{pane_id}", shell))
        return self.panes[-1]

    def read(self, pane):
        return self.tmux("capture-pane", "-p", "-t", pane)

    def see(self, pane, text):
        wait_until(lambda: text in self.read(pane))

    def say(self, pane, text):
        self.tmux("send-keys", "-t", pane, "-l", text)
        self.see(pane, text)
        time.sleep(0.5)  # to an agent program, an Enter right after the text is part of a paste
        self.tmux("send-keys", "-t", pane, "Enter")

    def trust_hooks(self, pane):
        self.see(pane, "Trust all")
        while "Trust all" in self.read(pane):
            self.tmux("send-keys", "-t", pane, "2", "Enter")
            time.sleep(2)  # Codex takes no keys while it starts

    def find_program(self, pane):
        return psutil.Process(int(self.tmux("display-message", "-p", "-t", pane, "#{pane_pid}"))).children()[0]

    def ask(self, command):
        return json.loads(self.home.run(f"postroom {command} --json"))

    def wait_for_todo(self, state):
        wait_until(lambda: self.ask("todo show @last")["state"] == state)
        return self.ask("todo show @last")

    def wake(self, name, text):
        self.ask(f"send {name} '{text}'")
        sent_at = time.monotonic()
        wait_until(lambda: text in str(self.model.asked))
        print(f"{name} was woken in {time.monotonic() - sent_at:.1f} s")

    def close(self):
        for pane in self.panes:
            print(self.read(pane))
        kill_all_of(self.folder)  # tmux, the daemon and Codex's server have all detached
