"""What the commands of release 0.1 share: `--json`, `--data`, and requests to the routes of that release."""

import json
import os
from string import punctuation
from typing import Any
from urllib.parse import quote, urlencode

import click

from postroom.cli import command
from postroom.core import caller
from postroom.core import request as connect
from postroom.core.address import find_daemon
from postroom.core.files import expand_path
from postroom.errors import PostroomError, Unavailable, read_error

Json = dict[str, Any]

PREFIX = "/v0.1"
SESSION = "OPENCODE_SESSION_ID"

ack_mode = click.option("--ack", "ack_mode", type=click.Choice(["injected", "acknowledged"]))
request_id = click.option("--request-id")
cursor = click.option("--cursor")
limit = click.option("--limit", type=click.IntRange(1, 200))


def _use_data_folder(context: click.Context, parameter: click.Parameter, folder: str | None) -> None:
    if folder is not None:
        os.environ["POSTROOM_DATA"] = str(expand_path(folder).absolute())
        os.environ.pop("POSTROOM_URL", None)


data_option = click.Option(["--data"], is_eager=True, expose_value=False, callback=_use_data_folder)


class Command(command.Command):
    """A command with `--json` and `--data`."""

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.params.append(data_option)


class Group(command.Group):
    """A group of such commands, without today's aliases."""

    command_class = Command

    def get_command(self, context: click.Context, name: str) -> click.Command | None:
        return self.find(name)


class Refused(PostroomError):
    """An error response, which `--json` prints with all of its fields."""

    def __init__(self, error: Json) -> None:
        super().__init__(error["message"], field=error.get("field"), hint=error.get("hint"))
        self.error = error

    def as_json(self) -> Json:
        return {"error": {"hint": self.hint, **self.error}}


class Unreachable(Unavailable):
    """No daemon answers."""

    def as_json(self) -> Json:
        return {"error": super().as_json()["error"] | {"code": "unreachable"}}


def request(method: str, path: str, body: Json | None = None, **options: Any) -> Any:
    """Call a route of release 0.1, such as `/v1/todos`, and return its JSON. See `request_bytes` for the options."""
    try:
        return json.loads(request_bytes(method, path, body, **options))
    except json.JSONDecodeError:
        raise Unreachable(f"{find_daemon().url} is not a Postroom daemon", hint="check POSTROOM_URL") from None


def request_bytes(
    method: str, path: str, body: Json | None = None, request_id: str | None = None, **query: Any
) -> bytes:
    """Return a response's body. `request_id` is the idempotency key. Query values of None are left out."""
    outgoing = connect.Request(
        method=method,
        target=f"{PREFIX}{path}?{urlencode(given(**query), doseq=True)}",
        headers=caller.headers() | ({"idempotency-key": quote(request_id, safe=punctuation)} if request_id else {}),
        body="" if body is None else json.dumps(body),
    )
    daemon = find_daemon()
    try:
        status, data = connect.send(daemon, outgoing)
        if status >= 400:
            error = json.loads(data)["error"]
            raise read_error(error) if status == 503 else Refused(error)
    except (OSError, LookupError, TypeError, ValueError) as cause:
        failure = connect.explain_failure(daemon, cause)
        raise Unreachable(str(failure), hint=failure.hint) from cause
    return data


def segment(value: str) -> str:
    """Quote an id or a name for use in a path."""
    if not value:
        raise click.UsageError("the id or name is empty")
    return quote(value, safe="")


def given(**fields: Any) -> Json:
    """Return the fields whose option was given."""
    return {name: value for name, value in fields.items() if value not in (None, ())}


def exclusive(options: Json, *, required: bool = False) -> None:
    """Raise a usage error if several of the options were given, or none although one is required."""
    count = sum(value is not None and value is not False for value in options.values())
    if count > 1 or (required and not count):
        raise click.UsageError(f"give {'exactly' if required else 'at most'} one of {', '.join(options)}")
