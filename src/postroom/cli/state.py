"""`postroom status`, `top`, `tail` and `trace`: the state of everything, and what happens."""

import json
import os
import shutil
import sys
import time
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime
from typing import Any
from urllib.parse import urlencode

import click

from postroom import caller
from postroom.cli import output
from postroom.cli.agent import AGENTS
from postroom.cli.command import AGENT, QUEUE, Command, Duration, Id, remember
from postroom.cli.connect import call, connect
from postroom.cli.output import Column, short
from postroom.cli.todo import COLUMNS, QUEUES
from postroom.daemon import find_daemon
from postroom.errors import Unavailable, read_error
from postroom.text import printable

RETRY_S = 1.0


@click.command(cls=Command)
def status() -> None:
    """Show health, queues, agents, and what needs you."""
    found, agents = call("GET", "/v1/status"), call("GET", "/v1/agents")
    output.answer({**found, "agents": agents}, "\n\n".join(_describe(found, agents)))


def _describe(found: dict[str, Any], agents: list[Any]) -> list[str]:
    """Return the blocks of the screen: health, queues, agents and problems."""
    health = click.style("not ready", fg="red") if found["fault"] else click.style("healthy", fg="green")
    blocks = [f"Postroom {found['version']} is {health}{': ' if found['fault'] else ''}{found['fault'] or ''}"]
    todo = 'No queue yet. Create a todo: postroom todo create inbox "Fix the login test"'
    blocks.append(output.draw(found["queues"], QUEUES) if found["queues"] else todo)
    blocks.append(output.draw(agents, AGENTS) if agents else "No agent yet. Start one: postroom run -- claude")
    mark = click.style("!", fg="yellow", bold=True)
    problems = [
        f"{mark} {output.clean(each['what'])}: {output.clean(each['why'])}\n  fix: {output.clean(each['fix'])}"
        for each in found["problems"]
    ]
    return [*blocks, *(["\n".join(problems)] if problems else [])]


@click.command(cls=Command)
def open() -> None:
    """Open the web pages.

    It prints a link that signs in one browser, once, within a minute.
    """
    link = call("POST", "/v1/links", {})
    output.answer(link, link["url"])
    output.next_steps(f"{link['other_url']}  # if your browser does not find that")
    if sys.platform == "darwin" or os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"):
        import webbrowser

        webbrowser.open(link["url"])


@click.command()
@click.option("--every", type=Duration(), default="1s", show_default=True, help="How often to look.")
def top(every: float) -> None:
    """Watch queues, agents and todos live."""
    click.echo("\x1b[?1049h\x1b[?25l", nl=False)  # a screen of its own, without a cursor
    try:
        while True:
            width, height = shutil.get_terminal_size()
            first, *more = _read_screen(height)
            lines = [_fit(line, width) for line in [f"{first}. Ctrl-C ends this.", *more][: height - 1]]
            click.echo("\x1b[H" + "\x1b[K\r\n".join(lines) + "\x1b[K\x1b[J", nl=False)
            time.sleep(every)
    except KeyboardInterrupt:
        pass
    finally:
        click.echo("\x1b[?25h\x1b[?1049l", nl=False)


def _fit(line: str, width: int) -> str:
    """Return a line that is not too long. What is cut loses its colours."""
    plain = click.unstyle(line)
    return line if output.length(plain) <= width else output.cut(plain, width)


def _read_screen(height: int) -> list[str]:
    try:
        found, agents = call("GET", "/v1/status"), call("GET", "/v1/agents")
        lines = "\n\n".join(_describe(found, agents)).splitlines()
        if (room := height - len(lines) - 4) > 0 and (todos := call("GET", "/v1/todos", limit=min(room, 200))["todos"]):
            lines += ["", *output.draw(todos, COLUMNS).splitlines()]
        return lines
    except Unavailable as error:
        return [f"Waiting, since {error}"]


@click.command(cls=Command)
@click.argument("id", type=Id("any"))
def trace(id: str) -> None:
    """Show what happened to a todo, message or event."""
    found = call("GET", f"/v1/trace/{id}")
    columns = [
        Column("TIME", lambda step: f"{datetime.fromisoformat(step['at']).astimezone():%H:%M:%S}"),
        Column("WHAT", lambda step: step["what"]),
        Column("WHO", lambda step: step["who"] or " "),
        Column("DETAILS", lambda step: step["text"] or " ", text=True),
        Column("ID", lambda step: short(step["id"]), rank=1),
    ]
    output.table(found["steps"], columns, "")
    remember(found["id"])


@click.command(cls=Command)
@click.option("-q", "--queue", type=QUEUE, multiple=True, help="Only this queue; may be repeated.")
@click.option("--agent", type=AGENT, multiple=True, help="Only what this agent does or gets; may be repeated.")
@click.option("--kind", multiple=True, type=click.Choice(["todo", "event", "message", "agent"]), help="Only these.")
def tail(**wanted: tuple[str, ...]) -> None:
    """Print what happens, as it happens. A daemon that restarts is waited for."""
    call("GET", "/health")
    click.echo("Watching. Ctrl-C ends it.", err=True)
    for change in _watch(wanted):
        _print_change(change)


def _watch(wanted: dict[str, tuple[str, ...]]) -> Iterator[dict[str, Any]]:
    """Give each change as it happens, also after the daemon was away."""
    from http.client import HTTPException

    while True:
        daemon = find_daemon()
        with suppress(OSError, HTTPException):
            connection = connect(daemon)
            headers = {**caller.headers(), **daemon.headers}
            connection.request("GET", f"/v1/stream?{urlencode(wanted, doseq=True)}", headers=headers)
            answer = connection.getresponse()
            if 400 <= answer.status < 500:
                raise read_error(json.loads(answer.read())["error"])
            for line in answer:
                if line.startswith(b"data:"):
                    yield json.loads(line.removeprefix(b"data:"))
        time.sleep(RETRY_S)


def _print_change(change: dict[str, Any]) -> None:
    if output.as_json():
        click.echo(output.to_json(change, None))
    elif change["id"] or change["state"]:
        id = short(change["id"]) or "agent"
        state = output.STATES.get(change["state"], change["state"])
        state = "queued" if (id[:3], state) == ("msg", "waiting") else state
        click.echo(printable(f"{datetime.now():%H:%M:%S}  {id:12}  {state:12}  {change['agent'] or ''}").rstrip())
