"""The second story: an issue becomes a checked pull request, although the daemon is killed."""

import json
import re
import sys
import textwrap
from typing import Any

import click
import tomlkit

from postroom.cli.demo import narration, shop
from postroom.cli.demo.narration import say
from postroom.cli.demo.stage import POSTROOM, Stage, expect, wait_for
from postroom.core.conversion.settings import FORMAT

QUEUE = "issues"


def configure_runner(stage: Stage) -> None:
    """Write the daemon's settings."""
    runner = {
        "name": "fixer",
        "queues": [QUEUE],
        "repository": str(stage.shop),
        "sandbox": False,  # the script is the demo's own, and has to run on any machine
        "program": sys.executable,
        "arguments": ["-m", "postroom.cli.demo.fixer", str(stage.folder / "working")],
        "checks": [{"name": "tests", "command": shop.CHECK}],
        "environment": {name: stage.variables[name] for name in ("PATH", "PYTHONUSERBASE")},
    }
    stage.data.mkdir(0o700)
    (stage.data / "postroom.toml").write_text(tomlkit.dumps({"format": FORMAT, "runner": [runner]}))


def play(stage: Stage) -> None:
    """Tell the story while it happens."""
    narration.heading("An issue, unattended.", "The fixer is a script, and the issue a sample.")
    stage.run(*POSTROOM, "source", "add", "github", "--queue", QUEUE)
    event = json.loads(stage.run(*POSTROOM, "source", "test", "github", "--json"))
    say("github", f'sends a signed webhook for the issue "{event["title"]}"')
    todo_id = event["todos"][0]["id"]
    todo_path = f"/v1/todos/{todo_id}"

    working = stage.folder / "working"
    wait_for("the fixer to start", working.exists)
    say(stage.get(todo_path)["owner"], "claims it, fixes cart.py, and adds a test")
    stage.kill_daemon()
    say("postroom", "crashes while the fixer works (kill -9)", colour="red")
    stage.start_daemon()
    working.unlink()

    wait_for("the run to end", lambda: stage.get("/v1/runs", todo_id=todo_id)[0]["outcome"])
    runs = stage.get("/v1/runs", todo_id=todo_id)
    run = runs[0]
    expect(len(runs) == 1 and run["outcome"] == "done" and run["check_exit_code"] == 0, "one run that passes", runs)
    say("postroom", "restarts, and the same run goes on")
    say("postroom", "checks the fix. With a forge, this would be the pull request:", colour="green")
    click.echo(f"\n{_describe_pull_request(stage.get(todo_path)['result'], run)}")


def _describe_pull_request(result: Any, run: Any) -> str:
    """Return the title, the description and the evidence, without the details that a forge folds away."""
    from pydantic import TypeAdapter

    from postroom.unattended.issues.publishing import evidence
    from postroom.unattended.runners.model import Run

    unused = {"lease_id": "", "started_at": 0, "ended_at": 0}
    block = evidence.block([TypeAdapter(Run).validate_python(run | unused)], commit=run["commit"][:7], base="main")
    block = re.sub(r"<!--.*-->\n*", "", block).partition("<details>")[0].strip()
    text = "\n\n".join([result["title"], result["summary"], block])
    lines = [textwrap.fill(line, 80, initial_indent="    ", subsequent_indent="    ") for line in text.splitlines()]
    return "\n".join(lines)
