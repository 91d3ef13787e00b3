"""`postroom tail`: follow the stream of changes."""

import json
import time
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime
from typing import Any
from urllib.parse import urlencode

import click

from postroom.cli import output
from postroom.cli.command import AGENT, QUEUE, Command
from postroom.cli.output import short
from postroom.core import caller
from postroom.core.address import find_daemon
from postroom.core.request import call, connect
from postroom.core.text import printable
from postroom.errors import read_error

RETRY_S = 1.0


@click.command(cls=Command)
@click.option("-q", "--queue", type=QUEUE, multiple=True, help="Only this queue; may be repeated.")
@click.option("--agent", type=AGENT, multiple=True, help="Only what this agent does or gets; may be repeated.")
@click.option("--kind", multiple=True, type=click.Choice(["todo", "event", "message", "agent"]), help="Only this kind.")
def tail(**wanted: tuple[str, ...]) -> None:
    """Stream changes live. Reconnects after a restart of the daemon."""
    call("GET", "/health")
    click.echo("Watching. Ctrl-C ends it.", err=True)
    for change in watch(f"/v1/stream?{urlencode(wanted, doseq=True)}"):
        _print_change(change)


def watch(target: str) -> Iterator[dict[str, Any]]:
    """Give each change as it happens, also after the daemon was away."""
    from http.client import HTTPException

    while True:
        daemon = find_daemon()
        with suppress(OSError, HTTPException):
            connection = connect(daemon)
            headers = {**caller.headers(), **daemon.headers}
            connection.request("GET", target, headers=headers)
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
