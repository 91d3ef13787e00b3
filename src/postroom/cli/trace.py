"""`postroom trace`: the history of a todo, message or event."""

import re
from contextlib import suppress
from datetime import datetime
from typing import Any
from urllib.parse import quote

import click

from postroom.cli import output
from postroom.cli.command import Command, Id, remember
from postroom.cli.output import Column, short
from postroom.core.request import call
from postroom.errors import Forbidden, NotFound


@click.command(cls=Command)
@click.argument("id", type=Id("any"))
def trace(id: str) -> None:
    """Show what happened to a todo, message or event. ID may also be an issue, such as acme/shop#7 or ENG-7."""
    found = _find(id)
    columns = [
        Column("TIME", _time_of),
        Column("WHAT", lambda step: f"{step['what']} (plan)" if step.get("is_plan") else step["what"]),
        Column("WHO", lambda step: step["who"] or " "),
        Column("DETAILS", lambda step: step["text"] or " ", text=True),
        Column("ID", lambda step: short(step["id"]), rank=1),
    ]
    output.table(found["steps"], columns, "")
    if not output.as_json():
        _print_notes(found["steps"])
    if found["story"] and not output.as_json():
        click.echo(f"\nAll work on {output.clean(found['subject'])}:\n{output.draw(found['story'], columns)}")
        for url in dict.fromkeys(step["url"] for step in found["story"] if step["url"]):
            click.echo(f"  {output.clean(url)}")
    remember(found["id"])


def _print_notes(steps: list[Any]) -> None:
    """Print each distinct error and refusal that the table's one line may not show in full."""
    times_by_text: dict[str, list[str]] = {}
    for step in steps:
        is_long = "\n" in step["text"].strip() or output.length(step["text"]) > output.LEAST_TEXT
        if step["what"] in ("failed", "rejected") and is_long:
            times_by_text.setdefault(step["text"], []).append(_time_of(step))
    for text, times in times_by_text.items():
        click.echo(f"\nAt {', '.join(times)}:\n{output.indent(text)}")


def _time_of(step: dict[str, Any]) -> str:
    return f"{datetime.fromisoformat(step['at']).astimezone():%H:%M:%S}"


def _find(id: str) -> Any:
    """An id that a user has chosen may look like an issue's key, and goes first."""
    try:
        return call("GET", f"/v1/trace/{_latest_todo(id) if '/' in id else id}")
    except NotFound:
        if re.fullmatch(r"\w+-\d+", id):
            with suppress(NotFound, Forbidden):
                return call("GET", f"/v1/trace/{_latest_todo(id)}")
        raise


def _latest_todo(issue: str) -> str:
    if not (rounds := call("GET", f"/v1/issues/{quote(issue, safe='')}")["rounds"]):
        raise NotFound(f"{issue} has no todo", hint="postroom issues")
    return str(rounds[-1]["todo_id"])
