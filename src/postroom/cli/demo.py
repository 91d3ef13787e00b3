"""`postroom demo`: an issue becomes a checked branch, although the agent and the daemon are killed.

The daemon, the signed webhook, the git repository, the check and the kills are real. The agents are scripts.
"""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import textwrap
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TypeVar

import click
import tomlkit

from postroom.cli.output import clean, short
from postroom.core.address import short_temporary_root
from postroom.core.caller import SESSIONS
from postroom.core.request import call
from postroom.errors import TooSlow, Unavailable
from postroom.git.repository import Git
from postroom.sandbox.cleanup import Marker, end_processes

CART = "def total(prices):\n    return round(prices[0] + sum(prices[1:]), 2)\n"
TESTS = """\
import unittest
from cart import total


class Cart(unittest.TestCase):
    def test_two_items(self):
        assert total([2, 3]) == 5
"""
CHECK = {"name": "tests", "command": "python3 -B -m unittest"}
REVIEWER = """
import json, pathlib

header = pathlib.Path("test_cart.py").read_text().partition("    def")[0]
test = "    def test_cents(self):\\n        self.assertEqual(total([0.1, 0.2]), 0.3)\\n"
pathlib.Path("test_cents.py").write_text(header + test)
remark = {"path": "cart.py", "line": 2, "text": "Totals are no longer rounded.", "test": "test_cents.py"}
print(json.dumps({"remarks": [remark]}))
"""
AGENT = """
import os, pathlib, re, sys, time
from postroom.core.request import call

task, stage = sys.stdin.read(), pathlib.Path(__file__).parent
if "test_cents.py" in task:
    cart = pathlib.Path("cart.py")
    cart.write_text(cart.read_text().replace("sum(prices)", "round(sum(prices), 2)"))
    sys.exit()
has_feedback = "AssertionError: an empty cart costs 0" in task
fix = "sum(prices)" if has_feedback else "sum(prices) or None"
untested = "\\n\\ndef average(prices):\\n    return total(prices) / len(prices)\\n"
pathlib.Path("cart.py").write_text(f"def total(prices):\\n    return {fix}\\n{untested}")
tests = pathlib.Path("test_cart.py")
new = '\\n    def test_empty_cart(self):\\n        assert total([]) == 0, "an empty cart costs 0"\\n'
tests.write_text(tests.read_text().removesuffix(new) + new)
id, lease_id = re.search(r"id (\\S+) and lease_id ([^,]+)", task).groups()
summary = "`total` read the first price, which an empty cart lacks. It now adds up all prices."
result = {"title": "Return 0 for an empty cart", "summary": summary}
if has_feedback:
    call("POST", f"/v1/todos/{id}/complete", {"lease_id": lease_id, "result": result})
(stage / "working").write_text(str(os.getpid()))
while (stage / "working").exists():
    time.sleep(0.1)
"""
"""The scripted agent. Its fix is wrong until it has had the check's output, and the reviewer's test."""

T = TypeVar("T")
TIMEOUT_S = 60
MARK = "DEMO_OF_POSTROOM"
"""The variable that marks the daemon and all that it starts. Runs inherit no name that begins with POSTROOM_."""
POSTROOM = [sys.executable, "-m", "postroom"]
STARTED_AS = "python -m postroom" if sys.argv[0].endswith("__main__.py") else sys.argv[0]
NAME = "postroom" if shutil.which("postroom") else STARTED_AS
"""What to type: `make demo` runs it before it is installed."""
COLOURS = {"KILL": "red", "postroom": "cyan", "github": "magenta", "check": "yellow"}


@click.command()
@click.option("--keep", is_flag=True, help="Keep the demo running until Ctrl-C, to explore the web pages.")
def demo(keep: bool) -> None:
    """Watch an issue become a checked branch, despite two crashes."""
    click.echo("An issue becomes a checked branch, despite two crashes.")
    click.echo("Agent and reviewer are scripts, and the issue a sample. All else is real.\n")
    with _open_stage() as stage:
        _play(stage)
        if keep:
            click.echo("\nLook around on the web pages. This link signs in your browser:")
            subprocess.run([*POSTROOM, "open"], check=True, timeout=TIMEOUT_S)
            click.echo(f"For another link:  POSTROOM_DATA={stage.folder} {NAME} open")
            click.echo("Ctrl-C ends the demo and removes all of it.")
            signal.pause()
    click.echo(f"\nSee it on web pages:       {NAME} demo --keep")
    click.echo(f"Check a branch of yours:   {NAME} verify")
    click.echo(f"In your own repository:    {NAME} init")


@dataclass
class Stage:
    """The demo's own daemon and repository."""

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
        self.daemon = subprocess.Popen(
            [*POSTROOM, "serve"], env=os.environ | {MARK: str(self.folder)}, stdout=subprocess.PIPE, text=True
        )
        if not (self.daemon.stdout and self.daemon.stdout.readline()):
            raise Unavailable("the daemon of the demo has ended")

    def kill_daemon(self) -> None:
        if self.daemon:
            self.daemon.kill()
            self.daemon.wait()

    @property
    def git(self) -> Git:
        return Git(self.folder / "shop").by("demo")

    def create_project(self) -> None:
        """Write a repository with a bug, and the settings of its runner."""
        self.git.folder.mkdir()
        files = {"shop/cart.py": CART, "shop/test_cart.py": TESTS, "reviewer.py": REVIEWER, "agent.py": AGENT}
        for name, text in files.items():
            (self.folder / name).write_text(text)
        self.git("init", "--initial-branch=main")
        self.git("add", ".")
        self.git("commit", "--message=Add the cart")
        runner = {
            "name": "fixer",
            "queues": ["inbox"],
            "repository": str(self.git.folder),
            "program": sys.executable,
            "arguments": [str(self.folder / "agent.py")],
            "reviewer": sys.executable,
            "reviewer_arguments": [str(self.folder / "reviewer.py")],
            "checks": [CHECK],
            "clean_check": True,
            "environment": {"PATH": f"{Path(sys.executable).parent}:{os.environ.get('PATH', '')}"},
            "evidence": True,
        }
        (self.folder / "postroom.toml").write_text(tomlkit.dumps({"runner": [runner]}))

    def wait_for_agent(self) -> int:
        """Return the agent's pid once it has edited the cart."""
        file = self.folder / "working"
        pid = int(_wait_for(lambda: file.read_text() if file.exists() else None))
        time.sleep(1)  # so that a person can follow
        return pid

    def end_turn(self) -> None:
        (self.folder / "working").unlink()

    def close(self) -> None:
        """Kill the daemon and the runs, which would outlive it. Each has the demo's folder in its environment."""
        self.kill_daemon()
        end_processes(Marker(MARK, str(self.folder)), grace_s=0)


@contextmanager
def _open_stage() -> Iterator[Stage]:
    """Give the demo a folder for everything. Whatever ends it, no file and no process stays."""
    for name in [
        name
        for name in os.environ
        if name.startswith(("POSTROOM_", "TMUX", "PYTHONOPTIMIZE", "PYTHONSAFEPATH")) or name in SESSIONS
    ]:
        del os.environ[name]
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(1))
    with tempfile.TemporaryDirectory(
        prefix="postroom-demo-", dir=short_temporary_root(), ignore_cleanup_errors=True
    ) as folder:
        os.environ |= {"POSTROOM_DATA": folder, "POSTROOM_PORT": "0", "POSTROOM_HOOKS_PORT": "0"}
        os.environ |= {"GIT_CONFIG_GLOBAL": os.devnull}
        stage = Stage(folder=Path(folder))
        try:
            yield stage
        finally:
            signal.signal(signal.SIGINT, signal.SIG_IGN)
            stage.close()


def _play(stage: Stage) -> None:
    """Tell the story while it happens."""
    stage.create_project()
    stage.start_daemon()
    stage.say("postroom", "runs, with the runner fixer on a new git repository")
    stage.run("source", "add", "github")
    event = stage.run("source", "test", "github")
    id = event["todos"][0]["id"]
    stage.say("github", f'sends a signed issue: "{event["title"]}"')

    def newest_run(**wanted: object) -> Any:
        run = call("GET", "/v1/runs", todo_id=id)[0]
        return run if wanted.items() <= run.items() else None

    pid = stage.wait_for_agent()
    stage.say("fixer", f"claims the todo {short(id)}, and edits cart.py")
    os.kill(pid, signal.SIGKILL)
    stage.end_turn()
    stage.say("KILL", "the agent, in the middle of its work (kill -9)")
    run = _wait_for(lambda: newest_run(outcome="failed"))
    stage.say("postroom", f"saves the edit as {run['commit'][:7]}; we skip the retry backoff")
    stage.run("todo", "run-now", short(id))

    stage.wait_for_agent()
    stage.end_turn()
    stage.say("fixer", "starts again, and says that it has finished")
    stage.wait_for_agent()
    output = _wait_for(lambda: newest_run()["check_output"])
    stage.say("check", f"fails: {re.findall('AssertionError.*', output)[0]}")
    stage.say("fixer", "gets that output, and corrects its fix")
    stage.kill_daemon()
    stage.say("KILL", "Postroom itself, while the agent works on (kill -9)")
    stage.end_turn()
    stage.start_daemon()
    stage.say("postroom", "runs again")
    run = _wait_for(lambda: newest_run(outcome="done", check_exit_code=0))
    [finding] = [finding for finding in run["evidence"] if finding["kind"] == "review_fixed"]
    stage.say("reviewer", f'says "{finding["remark"]}", and writes a test')
    stage.say("postroom", f"sees {finding['test_file']} pass on main, and fail on the fix")
    stage.say("fixer", "gets that test, and rounds again")
    stage.say("check", f"passes on {run['commit'][:7]}, so the todo is done")

    click.echo(click.style(f"\n$ git diff main {run['branch']}", dim=True))
    click.echo(stage.git("diff", "main", run["branch"]))
    click.echo(click.style(f"\n$ postroom trace {short(id)}", dim=True))
    subprocess.run([*POSTROOM, "trace", id], check=True, timeout=TIMEOUT_S)
    click.echo(click.style("\nWith a forge, this would be the pull request:\n", dim=True))
    click.echo(_describe_pull_request(id))


def _describe_pull_request(todo_id: str) -> str:
    from pydantic import TypeAdapter

    from postroom.issues.publishing import evidence
    from postroom.runners.model import Run

    result = call("GET", f"/v1/todos/{todo_id}")["result"]
    unused = {"lease_id": "", "started_at": 0, "ended_at": 0}
    runs = [TypeAdapter(Run).validate_python(each | unused) for each in call("GET", "/v1/runs", todo_id=todo_id)]
    block = evidence.block(runs, commit=f"{runs[0].commit:.7}", base="main")
    block = re.sub(r"<!--.*-->\n*|</?details>|</?summary>", "", block).strip()
    lines = "\n\n".join([result["title"], result["summary"], "Closes #7", block]).split("\n")
    return "\n".join(textwrap.fill(line, 79, break_on_hyphens=False) for line in lines)


def _wait_for(look: Callable[[], T | None]) -> T:
    """Return the first result that is not empty."""
    deadline = time.monotonic() + TIMEOUT_S
    while time.monotonic() < deadline:
        if found := look():
            return found
        time.sleep(0.1)
    raise TooSlow(f"the demo has stopped: nothing happened for {TIMEOUT_S} s")
