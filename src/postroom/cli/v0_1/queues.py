"""`postroom queue` of release 0.1."""

from typing import Any

import click

from postroom.cli.command import Duration
from postroom.cli.v0_1.command import Group, Json, given, request, segment
from postroom.cli.v0_1.output import emit, fields, indent, line, records


class OrDefault(click.ParamType[Any]):
    """A value of another type, or the word `default`."""

    def __init__(self, inner: click.ParamType[Any]) -> None:
        self.inner = inner
        self.name = f"{inner.name}|default"

    def convert(self, value: Any, param: Any, context: Any) -> Any:
        return value if value == "default" else self.inner.convert(value, param, context)


queue = Group("queue")


@queue.command("list")
def list_queues() -> None:
    """List queues."""
    emit(request("GET", "/v1/queues"), _render_list)


@queue.command("set")
@click.argument("name")
@click.option("--lease", "lease_s", type=OrDefault(Duration()))
@click.option("--max-attempts", type=OrDefault(click.INT))
@click.option("--max-in-flight", type=OrDefault(click.INT))
@click.option("--backoff", "backoff_s", type=OrDefault(Duration()))
@click.option("--backoff-cap", "backoff_cap_s", type=OrDefault(Duration()))
@click.option("--keep-done", "keep_done_s", type=OrDefault(Duration()))
@click.option("--keep-dead", "keep_dead_s", type=OrDefault(Duration()))
def set_queue(name: str, **options: Any) -> None:
    """Change the settings of a queue."""
    if not given(**options):
        raise click.UsageError("there is nothing to change")
    _update(name, {key: None if value == "default" else value for key, value in given(**options).items()})


@queue.command()
@click.argument("name")
def pause(name: str) -> None:
    """Stop claims from a queue."""
    _update(name, {"paused": True})


@queue.command()
@click.argument("name")
def resume(name: str) -> None:
    """Allow claims from a queue."""
    _update(name, {"paused": False})


def _render_list(response: Json) -> str:
    columns = "queue=name, state, pending, claimed, parked, dead, oldest=oldest_pending_age_s, lease=lease_s"
    rows = [each | {"state": _state(each)} for each in response["queues"]]
    return records(f"{columns}, in flight=max_in_flight", rows)


def _update(name: str, changes: Json) -> None:
    def render(response: Json) -> str:
        found = response["queue"]
        limits = fields({key: found[key] for key in ("lease_s", "max_attempts", "max_in_flight")})
        return f"{line(name, 'is', _state(found))}\n{indent(limits)}".rstrip()

    emit(request("PUT", f"/v1/queues/{segment(name)}", changes), render)


def _state(queue: Json) -> str:
    return "paused" if queue["paused"] else "open"
