"""`postroom replay`: send the messages of a capture again."""

import hashlib
import json
import re
import sys
from typing import Any

import click

from postroom.cli import output
from postroom.cli.command import Command
from postroom.cli.output import Column
from postroom.coordination import CoordinationEngineAdapter
from postroom.core.address import TERMINAL_SOCKET, data_folder
from postroom.core.files import decode, normalize_newlines
from postroom.errors import AmbiguousEndpoint, PostroomError

CLIENT = "tamq-replay"
FIELDS = ["target_repo", "sender_repo", "body", "correlation_id", "metadata"]


COLUMNS = [
    Column("LINE", lambda outcome: outcome["line"]),
    Column("OUTCOME", lambda outcome: outcome["outcome"]),
    Column("MESSAGE", lambda outcome: outcome["message"], text=True),
]


@click.command(cls=Command)
@click.argument("file", type=click.File("rb"))
def replay(file: Any) -> None:
    """Resend the messages in a capture file.

    The daemon captures coordination requests in terminal.jsonl in the data folder. Replay is idempotent.
    The exit code is 1 if any line is malformed or refused; the other lines are still sent.
    """
    adapter = CoordinationEngineAdapter(data_folder() / TERMINAL_SOCKET)
    adapter.call("ping")
    # Read everything first: replayed messages may be appended to this same file.
    lines = normalize_newlines(decode(file.read())).split("\n")
    outcomes = [{"line": number, **replay_line(adapter, line)} for number, line in enumerate(lines, 1) if line.strip()]
    output.table(outcomes, COLUMNS, "The file is empty.")
    sys.exit(any(outcome["outcome"] == "refused" for outcome in outcomes))


def replay_line(adapter: CoordinationEngineAdapter, line: str) -> dict[str, str]:
    """Send the message of one line, and say what came of it."""
    try:
        entry = json.loads(line)
        request, answer = entry["request"], dict(entry["answer"])
        if not re.fullmatch("[a-z_]+", request["op"]):
            return {"outcome": "refused", "message": f"{request['op']!r} is not an operation"}
        if request["op"] != "send":
            return {"outcome": "skipped", "message": f"it is not a message, but {request['op']}"}
    except json.JSONDecodeError as error:
        return {"outcome": "refused", "message": f"invalid JSON at column {error.colno}: {error.msg}"}
    except (ValueError, TypeError, KeyError, RecursionError):
        return {"outcome": "refused", "message": 'not a capture entry: expected "request" with "op", and "answer"'}
    content = {field: request[field] for field in FIELDS if field in request}
    digest = hashlib.sha256(json.dumps(content, sort_keys=True).encode()).hexdigest()
    key = request.get("idempotency_key") if request.get("client_id") == CLIENT else answer.get("message_id", digest)
    again = {**content, "client_id": CLIENT, "idempotency_key": key, "provenance": "replay"}
    try:
        try:
            sent = adapter.call("send", **again)
        except AmbiguousEndpoint:  # several agents work there now: the first one may still be among them
            sent = adapter.call("send", **again, endpoint_id=answer.get("endpoint_id"))
    except PostroomError as error:
        return {"outcome": "refused", "message": str(error)}
    return {"outcome": "deduplicated" if sent["deduplicated"] else "sent", "message": sent["message_id"]}
