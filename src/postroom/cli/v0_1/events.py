"""`postroom event` and `trace` of release 0.1."""

import json
import sys
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from itertools import count
from typing import Any

import click

from postroom.cli.command import Duration
from postroom.cli.output import as_json
from postroom.cli.v0_1 import command
from postroom.cli.v0_1.command import Command, Group, Json, exclusive, given, request, request_id, segment
from postroom.cli.v0_1.output import emit, fields, indent, records, table
from postroom.core.text import printable


def _timestamp(text: str) -> str:
    """Convert a time with a zone, or a duration before now."""
    with suppress(click.BadParameter):
        return (datetime.now(UTC) - timedelta(seconds=Duration().convert(text, None, None))).isoformat()
    if datetime.fromisoformat(text).tzinfo is None:
        raise ValueError(f"{text!r} has no time zone")
    return text


def _filters(function: Callable[..., Any]) -> Callable[..., Any]:
    state = click.Choice(["routed", "ignored", "unparsed", "held"])
    types = {"source": str, "kind": str, "action": str, "state": state, "since": _timestamp, "until": _timestamp}
    for name, type in types.items():
        function = click.option(f"--{name}", type=type)(function)
    return function


event = Group("event")


@event.command("list")
@_filters
@click.option("--suspected", "suspected_replay", flag_value="true", default=None)
@command.cursor
@command.limit
def list_events(**query: Any) -> None:
    """List events, newest first."""
    columns = "id, source, kind, state, times=deliveries, received=received_at, title"
    emit(request("GET", "/v1/events", **query), lambda page: records(columns, map(_with_full_kind, page["events"])))


@event.command()
@click.argument("id")
@click.option("--raw", is_flag=True)
def show(id: str, raw: bool) -> None:
    """Show an event, or its body as it was received."""
    exclusive({"--raw": raw, "--json": as_json()})
    if raw:
        body = command.request_bytes("GET", f"/v1/events/{segment(id)}/raw")
        click.echo(printable(body.decode(errors="replace")) if sys.stdout.isatty() else body, nl=False)
    else:
        emit(request("GET", f"/v1/events/{segment(id)}"), _render_details)


@event.command()
@click.argument("ids", nargs=-1)
@_filters
@request_id
def replay(request_id: str | None, **selection: Any) -> int:
    """Route events again by the current rules. The exit code is 1 if any of them fails."""
    exclusive({"IDS": bool(selection["ids"]), "--since": selection["since"]}, required=True)
    results = []
    for number in count(1):
        key = request_id and f"{request_id}.{number}"
        page = request("POST", "/v1/events/replay", given(**selection), request_id=key)
        results += page["results"]
        selection["cursor"] = page["next_cursor"]
        if not page["next_cursor"]:
            break
    emit({"results": results}, lambda _: table("event, state, new todos, joined, what", map(_result_row, results)))
    return int(any("error" in each for each in results))


@event.command()
@click.argument("id")
@request_id
def release(id: str, request_id: str | None) -> None:
    """Route a held event."""
    emit(request("POST", f"/v1/events/{segment(id)}/release", {}, request_id=request_id), _render_details)


@event.command()
@click.argument("id")
@click.option("--note")
@request_id
def discard(id: str, note: str | None, request_id: str | None) -> None:
    """Ignore a held event."""
    emit(request("POST", f"/v1/events/{segment(id)}/discard", given(note=note), request_id=request_id), _render_details)


@click.command(cls=Command)
@click.argument("id")
def trace(id: str) -> None:
    """Show the history of a todo, message or event."""
    response = request("GET", f"/v1/trace/{segment(id)}")
    emit(response, lambda _: records("at, what, id, detail", response["steps"]))


def _with_full_kind(event: Json) -> Json:
    return event | {"kind": ".".join(filter(None, (event["kind"], event["action"])))}


def _result_row(result: Json) -> list[object]:
    if "error" in result:
        return [result["event_id"], None, None, None, result["error"]["message"]]
    found = result["event"]
    created = [link["created"] for link in found["todos"]]
    return [found["id"], found["state"], created.count(True), created.count(False), found["reason"] or found["title"]]


def _render_details(response: Json) -> str:
    found = _with_full_kind(response["event"])
    names = "id title source kind state deliveries provider verification reason delivery_key received_at body_bytes"
    blocks = [fields({name: found.get(name) for name in names.split()} | {"decided": found.get("trace")})]
    if found.get("todos"):
        blocks += ["", records("todo=todo_id, queue, rule, new=created", found["todos"]), ""]
    for name in ("headers", "body"):
        blocks += [f"{name}:", indent(json.dumps(found.get(name), indent=2, ensure_ascii=False))]
    return "\n".join(blocks)
