"""`postroom runner`: runners and their runs."""

import click

from postroom.cli import output
from postroom.cli.command import Group, Id
from postroom.cli.connect import call
from postroom.cli.output import Column, age, short

RUNNERS = [
    Column("RUNNER", lambda runner: runner["name"]),
    Column("PROGRAM", lambda runner: runner["program"], rank=1),
    Column("QUEUES", lambda runner: ", ".join(runner["queues"]), rank=2),
    Column("STATE", lambda runner: runner["state"], text=True),
]
RUNS = [
    Column("RUN", lambda run: short(run["id"])),
    Column("RUNNER", lambda run: run["agent"], rank=1),
    Column("TODO", lambda run: short(run["todo_id"])),
    Column("STARTED", lambda run: age(run["started_at"]), rank=2),
    Column("STATE", lambda run: run["outcome"] or "running"),
    Column("WHAT IT SAID", lambda run: run["note"].partition("\n")[0] or " ", text=True),
]


@click.group(cls=Group)
def runner() -> None:
    """See the agents that start by themselves when work comes."""


@runner.command("list")
def list_runners() -> None:
    """List the runners, what each one does, or why it waits."""
    output.table(call("GET", "/v1/runners"), RUNNERS, "Add a [[runner]] to postroom.toml, and restart the daemon.")


@runner.command()
@click.argument("todo", type=Id("todo"), required=False)
def runs(todo: str | None) -> None:
    """List the last runs: all, or those for one todo."""
    todo_id = call("GET", f"/v1/todos/{todo}")["id"] if todo else None
    output.table(call("GET", "/v1/runs", todo_id=todo_id), RUNS, "Nothing was started yet.")


@runner.command()
@click.argument("run")
def log(run: str) -> None:
    """Print the end of what the program of a run has written."""
    text = call("GET", f"/v1/runs/{run}/log")
    output.answer(text, "\n".join(map(output.clean, text.splitlines())))
