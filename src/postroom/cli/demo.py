"""`postroom demo`: agents finish an issue from GitHub, although one of them and the daemon are killed.

Everything is real: the daemon, the signed webhook, tmux, the commands and the kills. Only the agent is a short script.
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
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import click

from postroom.caller import SESSIONS
from postroom.cli.connect import call
from postroom.cli.output import clean, short
from postroom.errors import NotFound, TooSlow, Unavailable

AGENT = """
import json, readline, subprocess, sys, time

def postroom(*words):
    while True:
        done = subprocess.run([sys.executable, "-m", "postroom", "todo", *words, "--json"], stdout=subprocess.PIPE)
        if done.returncode != 3:  # else the daemon is away
            return json.loads(done.stdout or "null")
        time.sleep(0.2)

readline.parse_and_bind("set enable-bracketed-paste on")  # so that several lines are one input
while True:
    input("\\033[H\\033[J> ")
    print("\\033[H\\033[J  esc to interrupt", flush=True)
    time.sleep(1)
    while todo := postroom("claim-next"):
        time.sleep(4)  # a real agent would read the issue, write a fix and run the tests
        others = "".join(f" {attempt['owner']} had begun." for attempt in todo["attempts"])
        postroom("complete", todo["id"], "--result", f"The cart is fixed.{others}")
"""
"""It waits at a prompt until Postroom types something there, and then works while there are todos.

Its file is called claude and its screen looks alike, so that Postroom treats it as Claude Code.
"""

POSTROOM = [sys.executable, "-m", "postroom"]
STARTED_AS = "python -m postroom" if sys.argv[0].endswith("__main__.py") else sys.argv[0]
NAME = "postroom" if shutil.which("postroom") else STARTED_AS
"""What to type: `make demo` runs it before it is installed."""
COLOURS = {"KILL": "red", "postroom": "cyan", "github": "magenta"}


@click.command()
@click.option("--keep", is_flag=True, help="Let all of it run at the end, to look around, until you press Ctrl-C.")
def demo(keep: bool) -> None:
    """Watch how a todo survives a killed agent."""
    if shutil.which("tmux") is None:
        raise NotFound("the agents of the demo run in tmux, which is not installed", hint="apt-get install tmux")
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
class Stage:
    """A daemon and a tmux server of the demo's own."""

    folder: Path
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

    def start_agent(self, name: str) -> None:
        """Start an agent in a pane of its own, as `postroom run -- claude` does."""
        stay = ["start-server", ";", "set", "-s", "exit-empty", "off", ";"]  # tmux ends with its last pane otherwise
        agent = [*POSTROOM, "run", "--name", name, "--", sys.executable, "claude"]
        self.tmux(*stay, "new-session", "-d", "-s", name, *agent)

    def tmux(self, *words: str) -> str:
        command = ["tmux", "-u", "-f", "/dev/null", "-S", str(self.folder / "tmux"), *words]
        return subprocess.run(command, cwd=self.folder, capture_output=True, text=True, timeout=20).stdout


@contextmanager
def _open_stage() -> Iterator[Stage]:
    """Give the demo a folder for everything. Whatever ends it, no file and no process stays."""
    for name in [name for name in os.environ if name.startswith(("POSTROOM_", "TMUX")) or name in SESSIONS]:
        del os.environ[name]
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(1))
    with tempfile.TemporaryDirectory(prefix="postroom-demo-", ignore_cleanup_errors=True) as folder:
        os.environ |= {"POSTROOM_DATA": folder, "POSTROOM_PORT": "0", "POSTROOM_HOOKS_PORT": "0"}
        stage = Stage(Path(folder))
        (stage.folder / "claude").write_text(AGENT)
        try:
            yield stage
        finally:
            signal.signal(signal.SIGINT, signal.SIG_IGN)
            stage.tmux("kill-server")
            stage.kill_daemon()


def _play(stage: Stage) -> None:
    """Tell the story while it happens."""
    stage.start_daemon()
    stage.say("postroom", "runs, with an empty database")
    stage.run("source", "add", "github")
    stage.start_agent("robin")
    stage.say("robin", "an agent, starts in a tmux pane")
    event = stage.run("source", "test", "github")
    id = event["todos"][0]["id"]
    stage.say("github", f'sends a signed issue: "{event["title"]}"')
    stage.say("postroom", f"makes the todo {short(id)} of it")

    _wait_for(id, owner="robin")
    stage.say("robin", "gets a message in its pane, claims the todo, and works on it")
    time.sleep(1)
    os.killpg(int(stage.tmux("display-message", "-p", "-t", "robin", "#{pane_pid}")), signal.SIGKILL)
    stage.say("KILL", "robin is gone in the middle of its work (kill -9)")
    stage.start_agent("carol")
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
