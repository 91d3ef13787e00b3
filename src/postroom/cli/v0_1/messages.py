"""`postroom message`, `ack`, `retry` and `history` of release 0.1."""

from collections import Counter
from typing import Any

import click

from postroom.cli.command import Duration
from postroom.cli.output import cut
from postroom.cli.v0_1.command import Command, Group, Json, cursor, given, limit, request, request_id, segment
from postroom.cli.v0_1.output import emit, fields, indent, line, records, time
from postroom.core.request import call_until

EXIT_CODES = {"failed": 1, "under_way": 4}
"""By the outcome of a wait. Every other outcome is a success."""
STATES = ["pending", "awaiting_ack", "injected", "acknowledged", "failed", "cancelled"]

id_argument = click.argument("id")
endpoint = click.option("--endpoint")
state = click.option("--state", type=click.Choice(STATES))

message = Group("message")


@message.command()
@id_argument
def show(id: str) -> None:
    """Show a message and its deliveries."""
    emit(request("GET", message_path(id)), _render_details)


@message.command("list")
@click.option("--from")
@click.option("--to")
@click.option("--channel")
@click.option("--kind")
@click.option("--reply-to")
@state
@cursor
@limit
def list_messages(**query: Any) -> None:
    """List messages, newest first."""
    _list("id, from, to, kind, pri=priority, state, sent=created_at, payload", query)


@click.command(cls=Command)
@click.option("--repo", "target_repo")
@click.option("--endpoint", "endpoint_id")
@click.option("--client", "client_id")
@state
@cursor
@limit
def history(**query: Any) -> None:
    """List messages with their delivery times, newest first."""
    _list("id, from, to, state, try, sent=created_at, written=delivered_at, acknowledged=acknowledged_at, why", query)


@message.command()
@id_argument
@click.option("--wait", type=Duration(), default="0s")
def reply(id: str, wait: float) -> int:
    """Show the first reply to a message."""
    return wait_for_reply({"id": id}, wait)


@message.command()
@id_argument
@click.option("--reason")
@request_id
def cancel(**options: Any) -> None:
    """Cancel the pending deliveries of a message."""
    _post("cancel", **options)


@message.command()
@id_argument
@endpoint
@request_id
def retry(**options: Any) -> None:
    """Retry the failed deliveries of a message."""
    _post("retry", **options)


@click.command(cls=Command)
@id_argument
@endpoint
def ack(**options: Any) -> None:
    """Acknowledge a message."""
    _post("ack", **options)


def message_path(id: str) -> str:
    """Return the route of a message."""
    return f"/v1/messages/{segment(id)}"


def wait_for_reply(sent: Json, wait_s: float) -> int:
    """Print the first reply to a message, and return the exit code."""
    path = f"{message_path(sent['id'])}/reply"
    found = call_until(lambda left: request("GET", path, wait_s=left), wait_s, lambda it: it["reply"] or it["in_vain"])
    outcome = "answered" if found["reply"] else "failed" if found["in_vain"] else "under_way"
    emit(sent | found | {"outcome": outcome}, _render_reply)
    return EXIT_CODES.get(outcome, 0)


def render_summary(response: Json) -> str:
    """Return the id, state and recipient of a response's message."""
    row = _flatten(response["message"])
    return line(row["id"], row["state"], "to", row["to"], response.get("deduplicated") and "(was there already)")


def _post(verb: str, id: str, request_id: str | None = None, **body: Any) -> None:
    emit(request("POST", f"{message_path(id)}/{verb}", given(**body), request_id=request_id), render_summary)


def _list(columns: str, query: Json) -> None:
    emit(request("GET", "/v1/messages", **query), lambda page: records(columns, map(_flatten, page["messages"])))


def _delivery_row(delivery: Json) -> Json:
    return delivery | {
        "state": "cancelled" if delivery.get("reason") == "cancelled" else delivery["state"],
        "try": f"{delivery['attempts']}/{delivery['max_attempts']}",
        "why": delivery.get("last_failure_reason") or delivery.get("deferred_reason") or delivery.get("reason"),
    }


def _flatten(mail: Json) -> Json:
    """Return a message with its deliveries summarized as fields."""
    deliveries = list(map(_delivery_row, mail["deliveries"]))
    states = Counter(each["state"] for each in deliveries)
    values = {
        key: [each[key] for each in deliveries if each.get(key)]
        for key in ("try", "why", "delivered_at", "acknowledged_at")
    }
    return {
        **mail,
        **{key: max(found, default=None) if key.endswith("_at") else found for key, found in values.items()},
        "to": f"#{mail['channel']}" if mail["channel"] else mail["to"] or mail["target_repo"],
        "state": [line(len(deliveries) > 1 and count, name) for name, count in states.items()] or "for nobody",
        "payload": cut(mail["payload"], 60),
    }


def _render_reply(response: Json) -> str:
    if not (mail := response["reply"]):
        click.echo("the message reached nobody" if response["in_vain"] else "no reply yet", err=True)
        return ""
    head = line(mail["id"], "from", mail["from"], mail["kind"], "re", mail["reply_to"], time(mail["created_at"]))
    return f"{head}\n{indent(mail['payload'])}"


def _render_details(response: Json) -> str:
    mail, row = response["message"], _flatten(response["message"])
    names = "id from to kind priority state reply_to ack_mode created_by created_at expires_at metadata"
    head = fields({name: row.get(name) for name in names.split()})
    columns = "id, to=mailbox, by=carrier, state, try, since=updated_at, why"
    return f"{head}\npayload:\n{indent(mail['payload'])}\n\n{records(columns, map(_delivery_row, mail['deliveries']))}"
