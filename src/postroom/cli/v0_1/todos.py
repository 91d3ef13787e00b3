"""`postroom todo` of release 0.1."""

import json
import os
from typing import Any

import click

from postroom.cli.command import Duration, Value
from postroom.cli.todo import payload, priority, title
from postroom.cli.v0_1.command import Group, Json, cursor, exclusive, given, limit, request, request_id, segment
from postroom.cli.v0_1.output import emit, fields, indent, line, records, table, time
from postroom.core.request import call_until
from postroom.errors import Conflict

id_argument = click.argument("id")
lease = click.option("--lease", "lease_id")
ttl = click.option("--ttl", "ttl_s", type=Duration())
worker = click.option("--worker")
claim_key = click.option("--claim-key")
result = click.option("--result", type=Value())
delay = click.option("--delay", "delay_s", type=Duration())
at = click.option("--at", "available_at")

todo = Group("todo")


@todo.command()
@click.argument("queue")
@click.argument("title")
@payload
@priority
@click.option("--kind")
@click.option("--for", "--assignee", "assignee")
@click.option("--key", "--idempotency-key", "idempotency_key")
@click.option("--max-attempts", type=click.IntRange(1, 100))
@delay
@at
@request_id
def add(request_id: str | None, **new: Any) -> None:
    """Create a todo."""
    emit(request("POST", "/v1/todos", given(**new), request_id=request_id), _render_created)


@todo.command("list")
@click.option("--queue")
@click.option("--state", type=click.Choice(["pending", "claimed", "done", "failed", "parked", "dead", "cancelled"]))
@click.option("--assignee")
@cursor
@limit
def list_todos(**query: Any) -> None:
    """List todos, newest first."""
    headers = "id, queue, state, pri, try, owner, created, title"
    emit(request("GET", "/v1/todos", **query), lambda page: table(headers, map(_row, page["todos"])))


@todo.command()
@id_argument
def show(id: str) -> None:
    """Show a todo."""
    emit(request("GET", _path(id)), lambda response: _render_details(response["todo"]))


@todo.command("next")
@click.argument("queues", nargs=-1)
@click.option("--wait", type=Duration(), default="0s")
@click.option("--limit", type=int)
@ttl
@worker
@claim_key
def claim_next(wait: float, **options: Any) -> None:
    """Claim the next todos. An empty queue is not an error."""
    body = {"claim_key": os.urandom(8).hex()} | given(**options)
    response = call_until(
        lambda left: request("POST", "/v1/todos/claim", body | {"wait_s": left}), wait, lambda page: page["todos"]
    )
    emit(response, lambda page: "\n\n".join(map(_render_details, page["todos"])))


@todo.command()
@id_argument
@ttl
@worker
@claim_key
def claim(id: str, **options: Any) -> None:
    """Claim this todo."""
    emit(request("POST", f"{_path(id)}/claim", given(**options)), lambda response: _render_details(response["todo"]))


@todo.command()
@id_argument
@lease
@ttl
def heartbeat(**options: Any) -> None:
    """Renew a lease."""
    _post_as_holder("heartbeat", **options)


@todo.command()
@id_argument
@lease
@result
def complete(**options: Any) -> None:
    """Finish a claimed todo."""
    _post_as_holder("complete", **options)


@todo.command()
@id_argument
@lease
@result
@click.option("--error")
@click.option("--no-retry", is_flag=True)
@click.option("--retry-in", "retry_in_s", type=Duration())
def fail(no_retry: bool, **options: Any) -> None:
    """Report a failed attempt."""
    exclusive({"--no-retry": no_retry, "--retry-in": options["retry_in_s"]})
    _post_as_holder("fail", retry=not no_retry, **options)


@todo.command()
@id_argument
@lease
@click.option("--note")
@delay
def release(**options: Any) -> None:
    """Return a claimed todo to its queue."""
    _post_as_holder("release", **options)


@todo.command()
@id_argument
@request_id
def retry(id: str, request_id: str | None) -> None:
    """Requeue a failed todo."""
    emit(request("POST", f"{_path(id)}/retry", {}, request_id=request_id), _render_changed)


@todo.command()
@id_argument
@click.option("--reason")
@request_id
def cancel(id: str, reason: str | None, request_id: str | None) -> None:
    """Cancel a todo."""
    emit(request("POST", f"{_path(id)}/cancel", given(reason=reason), request_id=request_id), _render_changed)


@todo.command()
@id_argument
@click.argument("name", required=False)
@click.option("--nobody", is_flag=True)
@request_id
def assign(id: str, name: str | None, nobody: bool, request_id: str | None) -> None:
    """Change the assignee of a pending todo."""
    exclusive({"NAME": name, "--nobody": nobody}, required=True)
    emit(request("PATCH", _path(id), {"assignee": name}, request_id=request_id), _render_changed)


@todo.command()
@id_argument
@title
@payload
@priority
@click.option("--assignee")
@click.option("--unassign", is_flag=True)
@at
@click.option("--now", is_flag=True)
@request_id
def update(id: str, unassign: bool, now: bool, request_id: str | None, **changes: Any) -> None:
    """Edit a pending todo."""
    exclusive({"--assignee": changes["assignee"], "--unassign": unassign})
    exclusive({"--at": changes["available_at"], "--now": now})
    body = given(**changes) | dict.fromkeys(["assignee"] * unassign + ["available_at"] * now)
    if not body:
        raise click.UsageError("there is nothing to change")
    emit(request("PATCH", _path(id), body, request_id=request_id), _render_changed)


def _path(id: str) -> str:
    return f"/v1/todos/{segment(id)}"


def _post_as_holder(verb: str, id: str, lease_id: str | None, **options: Any) -> None:
    if not lease_id:
        found = request("GET", _path(id))["todo"]
        if not (lease_id := found.get("lease_id")):
            raise Conflict(f"{id} is {found['state']}, and you do not hold its lease")
    emit(request("POST", f"{_path(id)}/{verb}", given(lease_id=lease_id, **options)), _render_changed)


def _state(todo: Json) -> str:
    if todo["state"] != "failed":
        return str(todo["state"])
    return "parked" if todo.get("next_retry_at") else "cancelled" if todo.get("reason") == "cancelled" else "dead"


def _assignment(todo: Json) -> str:
    return f"for {todo['assignee']}" if todo["assignee"] and todo["state"] == "pending" else ""


def _render_created(response: Json) -> str:
    todo, duplicate = response["todo"], not response["created"] and "(was there already)"
    return line(todo["id"], _state(todo), "in", todo["queue"], _assignment(todo), duplicate)


def _render_changed(response: Json) -> str:
    todo = response["todo"]
    until = todo.get("lease_expires_at" if todo["state"] == "claimed" else "next_retry_at")
    return line(todo["id"], _state(todo), _assignment(todo), until and f"until {until}")


def _row(todo: Json) -> list[object]:
    attempts, owner = f"{todo['attempt']}/{todo['max_attempts']}", todo["owner"] or _assignment(todo)
    created = time(todo["created_at"])
    return [todo["id"], todo["queue"], _state(todo), todo["priority"], attempts, owner, created, todo["title"]]


def _render_details(todo: Json) -> str:
    names = (
        "id title queue state owner lease assignee attempt priority kind source event_id idempotency_key created_by "
        "created_at available_at claimed_at lease_expires_at next_retry_at completed_at reason error"
    )
    attempts = f"{todo['attempt']} of {todo['max_attempts']}"
    values = todo | {"state": _state(todo), "lease": todo.get("lease_id"), "attempt": attempts}
    blocks = [fields({name: values.get(name) for name in names.split()})]
    for name in ("payload", "result"):
        if todo.get(name) is not None:
            blocks += [f"{name}:", indent(json.dumps(todo[name], indent=2, ensure_ascii=False))]
    if history := todo.get("history"):
        blocks += ["", records("ended=ended_at, outcome, owner, claimed=claimed_at, note", history)]
    return "\n".join(blocks)
