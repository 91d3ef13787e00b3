"""`postroom tail` of release 0.1."""

import signal
from contextlib import suppress
from datetime import datetime
from itertools import islice
from typing import Any
from urllib.parse import urlencode

import click

from postroom.cli.command import Duration
from postroom.cli.tail import watch
from postroom.cli.v0_1.command import PREFIX, Command, Json, given
from postroom.cli.v0_1.output import cell, emit
from postroom.core.request import call


@click.command(cls=Command)
@click.argument("id", required=False)
@click.option("--queue", multiple=True)
@click.option("--mailbox", multiple=True)
@click.option("--what", multiple=True)
@click.option("--for", "duration_s", type=Duration())
@click.option("--count", type=click.IntRange(1))
def tail(duration_s: float | None, count: int | None, **query: Any) -> None:
    """Stream changes until the count or the duration is reached."""
    call("GET", "/health")
    if (query["id"] or "").startswith("td_"):  # today's commands print short ids
        query["id"] = call("GET", f"/v1/todos/{query['id']}")["id"]
    signal.signal(signal.SIGALRM, signal.default_int_handler)
    with suppress(KeyboardInterrupt):
        if duration_s is not None:
            signal.setitimer(signal.ITIMER_REAL, max(duration_s, 0.001))  # 0 would disable the timer
        for change in islice(watch(f"{PREFIX}/stream?{urlencode(given(**query), doseq=True)}"), count):
            emit(change, _render)
        signal.setitimer(signal.ITIMER_REAL, 0)


def _render(change: Json) -> str:
    values = (change.get("id"), change.get("queue") or change.get("mailbox"), change.get("who"), change.get("words"))
    return "  ".join((f"{datetime.now():%Y-%m-%d %H:%M:%S}", f"{change['what']:21}", *map(cell, values)))
