"""A home with a tmux server of its own, in which Claude Code is a stand-in that keeps conversations."""

import json
import os
import shlex
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import psutil

from patience import PATIENCE_S
from processes import wait_until
from terminal.checker.support import CHECK, ask

STANDINS = Path(__file__).parents[2] / "standins"
CLAUDE = r"""#!/bin/sh
case "$1" in --version | --help) exit ;; esac
case "$2" in
  marketplace) mkdir -p ~/.claude; exit ;;
  install) echo '{"enabledPlugins": {"postroom@postroom": true}}' > ~/.claude/settings.json; exit ;;
esac
case "$*" in *--resume*) test -e ~/refuses-resume && { echo "No conversation found"; exit 1; } ;; esac
echo "$*" >> ~/$POSTROOM_AGENT.launches
env > ~/$POSTROOM_AGENT.variables
conversations=~/.claude/projects/$(printf %s "$PWD" | tr -c A-Za-z0-9 -)
mkdir -p "$conversations"
echo "{\"type\": \"user\", \"entrypoint\": \"cli\", \"cwd\": \"$PWD\"}" > "$conversations/of-$POSTROOM_AGENT.jsonl"
rm -f $POSTROOM_DATA/loading-tools/*  # as when its MCP server is ready
mkfifo ~/fifo-$$
exec PYTHON -S ~/agent/claude ~/$POSTROOM_AGENT.log ~/fifo-$$ "$(cat ~/attributes)"
"""


class Office:
    def __init__(self, home, shop):
        self.home = home
        self.shop = shop
        self.data = home / "data"
        for folder in ("bin", "agent"):
            (home / folder).mkdir()
        (home / "agent/claude").symlink_to(STANDINS / "agent_tui.py")
        (home / "bin/claude").write_text(CLAUDE.replace("PYTHON", shlex.quote(sys.executable)))
        (home / "bin/claude").chmod(0o755)
        self.behave()
        self.variables = {
            "HOME": str(home),
            "PATH": f"{home / 'bin'}:{Path(sys.executable).parent}:{os.environ['PATH']}",
            "LC_ALL": "C.UTF-8",
            "TMUX_TMPDIR": str(home),
            "POSTROOM_DATA": str(self.data),
            "POSTROOM_PORT": "0",
            "POSTROOM_HOOKS_PORT": "0",
        }

    def behave(self, **attributes):
        """Set the attributes of the stand-ins that start from now on."""
        (self.home / "attributes").write_text(json.dumps(attributes))

    def use_model(self, script):
        """Let the stand-ins call a script with each prompt. It may name the folder `STANDINS`."""
        model = self.home / "model"
        model.write_text(script.replace("STANDINS", str(STANDINS)))
        model.chmod(0o755)
        self.behave(model=str(model))

    def begin(self, *words, folder=None, **variables):
        return subprocess.Popen(
            [sys.executable, "-m", "postroom", *words],
            cwd=folder or self.shop,
            env=self.variables | variables,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def run(self, *words, code=0, **options):
        process = self.begin(*words, **options)
        output, _ = process.communicate(timeout=PATIENCE_S)
        assert process.returncode == code, output
        return output

    def ask(self, *words):
        return ask(words, folder=self.shop, variables=self.variables)

    def start(self, *words, **options):
        """Start a team for the first time."""
        return self.run("team", "start", "--yes", "--check", CHECK, "--lead", "claude", *words, **options)

    def tmux(self, *words):
        return subprocess.check_output(["tmux", *words], env=self.variables, text=True, timeout=PATIENCE_S)

    def panes(self):
        """Return the pid of each pane by its agent."""
        lines = self.tmux("list-panes", "-a", "-F", "#{@postroom_agent}:#{pane_pid}").split()
        return {name: int(pid) for name, _, pid in (line.partition(":") for line in lines) if name}

    def launches(self, name):
        return (self.home / f"{name}.launches").read_text().splitlines()

    def prompts(self, name):
        log = self.home / f"{name}.log"
        entries = [json.loads(line) for line in log.read_text().splitlines()] if log.exists() else []
        return [entry["sent"] for entry in entries if "sent" in entry]

    def hears(self, name, text):
        """Return the first prompt with this text, once its delivery is stored."""
        wait_until(lambda: any(text in prompt for prompt in self.prompts(name)))
        prompt = next(prompt for prompt in self.prompts(name) if text in prompt)
        id = prompt.split()[2].rstrip(":")
        wait_until(lambda: self.ask("message", "show", id)["deliveries"][0]["delivered_at"])
        return prompt

    def hears_task(self, title="Add gift cards"):
        """Return the lead's step, once the lead was told of it."""
        [todo] = [todo for todo in self.ask("todo", "list") if title in todo["title"]]
        self.hears("lead", todo["id"])
        return self.ask("todo", "show", todo["id"])

    def crash(self):
        kill_all_of(self.home)

    close = crash


def kill_all_of(home):
    """Kill the tmux, the daemon, the agents and the checkers of a test's home, as a power cut would."""
    processes = {}
    while _suspend_more(home, processes):  # one of them may have started another during the search
        pass
    for process in processes.values():
        with suppress(psutil.Error):
            process.kill()
    wait_until(lambda: all(map(_has_ended, processes.values())))


def _suspend_more(home, suspended):
    """Add to `suspended`, by pid, and return whether it has grown. A check in the sandbox has another home."""
    count = len(suspended)
    for process in psutil.process_iter():
        if process.pid in suspended:
            continue
        with suppress(psutil.Error):
            if process.ppid() in suspended or process.environ().get("HOME") == str(home):
                process.suspend()
                suspended[process.pid] = process
    return len(suspended) > count


def _has_ended(process):
    with suppress(psutil.NoSuchProcess):
        return process.status() == psutil.STATUS_ZOMBIE
    return True
