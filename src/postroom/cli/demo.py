"""`postroom demo`: agents finish an issue from GitHub, although one of them and the daemon are killed.

Everything is real: the daemon, the signed webhook, the commands and the kills. Only the agent is a short script.
The agents run in tmux panes where tmux is installed, and as background processes elsewhere.
"""

import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import click

from postroom.caller import SESSIONS
from postroom.cli.connect import call
from postroom.cli.output import clean, short
from postroom.errors import TooSlow, Unavailable

AGENT = """
import json, subprocess, sys, time

def postroom(*words):
    while True:
        done = subprocess.run([sys.executable, "-m", "postroom", "todo", *words, "--json"], stdout=subprocess.PIPE)
        if done.returncode != 3:  # else the daemon is away
            return json.loads(done.stdout or "null")
        time.sleep(0.2)

def work(*flags):
    while todo := postroom("claim-next", "inbox", *flags):
        time.sleep(int(sys.argv[1]))  # a real agent would read the issue, write a fix and run the tests
        others = "".join(f" {attempt['owner']} had begun." for attempt in todo["attempts"])
        postroom("complete", todo["id"], "--result", f"The cart is fixed.{others}")

if not sys.stdin.isatty():
    sys.exit(work("--wait", "50s"))

import readline
readline.parse_and_bind("set enable-bracketed-paste on")  # so that several lines are one input
while True:
    input("\\033[H\\033[J> ")
    print("\\033[H\\033[J  esc to interrupt", flush=True)
    time.sleep(1)
    work()
"""
"""The scripted agent. In a pane it waits at a prompt until Postroom types a notice; otherwise it long-polls.

Its file is called claude and its screen looks alike, so that Postroom treats it as Claude Code.
"""

POSTROOM = [sys.executable, "-m", "postroom"]
STARTED_AS = "python -m postroom" if sys.argv[0].endswith("__main__.py") else sys.argv[0]
NAME = "postroom" if shutil.which("postroom") else STARTED_AS
"""What to type: `make demo` runs it before it is installed."""
COLOURS = {"KILL": "red", "postroom": "cyan", "github": "magenta"}


@click.command()
@click.option("--keep", is_flag=True, help="Keep the demo running until Ctrl-C, to explore the web pages.")
def demo(keep: bool) -> None:
    """Watch a todo survive an agent crash and a daemon crash."""
    click.echo("An issue comes in from GitHub, and agents finish it, whatever we kill.\n")
    with _open_stage() as stage:
        _play(stage)
        if keep:
            click.echo("\nLook around on the web pages. This link signs in your browser:")
            subprocess.run([*POSTROOM, "open"], check=True)
            click.echo(f"For another link:  POSTROOM_DATA={stage.folder} {NAME} open")
            click.echo("Ctrl-C ends the demo and removes all of it.")
            signal.pause()
    click.echo(f"\nSee it on web pages:       {NAME} demo --keep\nBegin with your own work:  {NAME} serve")


@dataclass
class PaneAgents:
    """Agents in panes of a private tmux server, which Postroom notifies of work."""

    folder: Path
    place = "in a tmux pane"
    wakeup = "gets a message in its pane"

    def start(self, name: str, command: list[str]) -> None:
        stay = ["start-server", ";", "set", "-s", "exit-empty", "off", ";"]  # tmux ends with its last pane otherwise
        self._tmux(*stay, "new-session", "-d", "-s", name, *POSTROOM, "run", "--name", name, "--", *command)

    def kill(self, name: str) -> None:
        os.killpg(int(self._tmux("display-message", "-p", "-t", name, "#{pane_pid}")), signal.SIGKILL)

    def close(self) -> None:
        self._tmux("kill-server")

    def _tmux(self, *words: str) -> str:
        command = ["tmux", "-u", "-f", "/dev/null", "-S", str(self.folder / "tmux"), *words]
        return subprocess.run(command, cwd=self.folder, capture_output=True, text=True, timeout=20).stdout


@dataclass
class BackgroundAgents:
    """Agents without a terminal, which long-poll for work."""

    folder: Path
    processes: dict[str, subprocess.Popen[bytes]] = field(default_factory=dict)
    place = "in the background (no tmux here)"
    wakeup = "long-polls the queue"

    def start(self, name: str, command: list[str]) -> None:
        self.processes[name] = subprocess.Popen(
            command,
            cwd=self.folder,
            env=os.environ | {"POSTROOM_AGENT": name},
            stdin=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,  # the commands complain while the daemon is down
            start_new_session=True,
        )

    def kill(self, name: str) -> None:
        process = self.processes.pop(name)
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
        process.wait(20)

    def close(self) -> None:
        for name in list(self.processes):
            self.kill(name)


@dataclass
class Stage:
    """The demo's own daemon and agents."""

    folder: Path
    agents: PaneAgents | BackgroundAgents
    daemon: subprocess.Popen[str] | None = None

    def say(self, who: str, what: str) -> None:
        """Print what has just happened."""
        name = click.style(f"{who:8}", fg=COLOURS.get(who, "green"), bold=True)
        click.echo(f"{time.strftime('%H:%M:%S')}  {name}  {clean(what)}")

    def run(self, *words: str) -> Any:
        """Show a command, run it, and return its answer."""
        click.echo(click.style(f"                    $ postroom {' '.join(words)}", dim=True))
        return json.loads(subprocess.check_output([*POSTROOM, *words, "--json"], timeout=20))

    def start_daemon(self) -> None:
        """Run `postroom serve` on free ports, and return when it listens."""
        self.daemon = subprocess.Popen([*POSTROOM, "serve"], stdout=subprocess.PIPE, text=True)
        if not (self.daemon.stdout and self.daemon.stdout.readline()):
            raise Unavailable("the daemon of the demo has ended")

    def kill_daemon(self) -> None:
        if self.daemon:
            self.daemon.kill()
            self.daemon.wait()

    def start_agent(self, name: str, *, work_s: int) -> None:
        """Start the scripted agent, which takes `work_s` seconds for a todo."""
        self.agents.start(name, [sys.executable, "claude", str(work_s)])


@contextmanager
def _open_stage() -> Iterator[Stage]:
    """Give the demo a folder for everything. Whatever ends it, no file and no process stays."""
    for name in [name for name in os.environ if name.startswith(("POSTROOM_", "TMUX")) or name in SESSIONS]:
        del os.environ[name]
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(1))
    with tempfile.TemporaryDirectory(prefix="postroom-demo-", ignore_cleanup_errors=True) as folder:
        os.environ |= {"POSTROOM_DATA": folder, "POSTROOM_PORT": "0", "POSTROOM_HOOKS_PORT": "0"}
        agents = PaneAgents(Path(folder)) if shutil.which("tmux") else BackgroundAgents(Path(folder))
        stage = Stage(folder=Path(folder), agents=agents)
        (stage.folder / "claude").write_text(AGENT)
        try:
            yield stage
        finally:
            signal.signal(signal.SIGINT, signal.SIG_IGN)
            stage.agents.close()
            stage.kill_daemon()


def _play(stage: Stage) -> None:
    """Tell the story while it happens."""
    stage.start_daemon()
    stage.say("postroom", "runs, with an empty database")
    stage.run("source", "add", "github")
    stage.start_agent("robin", work_s=60)
    stage.say("robin", f"an agent, starts {stage.agents.place}")
    event = stage.run("source", "test", "github")
    id = event["todos"][0]["id"]
    stage.say("github", f'sends a signed issue: "{event["title"]}"')
    stage.say("postroom", f"makes the todo {short(id)} of it")

    _wait_for(id, owner="robin")
    stage.say("robin", f"{stage.agents.wakeup}, claims the todo, and works on it")
    time.sleep(1)
    stage.agents.kill("robin")
    stage.say("KILL", "robin is gone in the middle of its work (kill -9)")
    stage.start_agent("carol", work_s=4)
    attempt = _wait_for(id, owner="carol")["attempts"][0]
    stage.say("carol", f'another agent, claims it and reads: "{attempt["note"]}"')
    stage.kill_daemon()
    stage.say("KILL", "Postroom itself is gone, while carol works on (kill -9)")
    stage.start_daemon()
    stage.say("postroom", "runs again, and has lost nothing")
    stage.say("carol", f'has finished: "{_wait_for(id, state="done")["result"]}"')

    click.echo(click.style(f"\n$ postroom trace {short(id)}", dim=True))
    subprocess.run([*POSTROOM, "trace", id], check=True)


def _wait_for(id: str, **wanted: str) -> dict[str, Any]:
    """Return a todo when it has these values."""
    end = time.monotonic() + 30
    while time.monotonic() < end:
        todo: dict[str, Any] = call("GET", f"/v1/todos/{id}")
        if wanted.items() <= todo.items():
            return todo
        time.sleep(0.1)
    raise TooSlow("the demo has stopped: nothing happened for 30s")
