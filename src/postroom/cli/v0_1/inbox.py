"""`postroom inbox` of release 0.1."""

from typing import Any

import click

from postroom.cli.command import Duration
from postroom.cli.v0_1.command import SESSION, Command, Json, exclusive, limit, request
from postroom.cli.v0_1.output import emit, indent, line, time
from postroom.core.request import call_until


@click.command(cls=Command)
@click.option("--for", envvar=SESSION)
@click.option("--since")
@click.option("--unread", is_flag=True)
@click.option("--mark-read", is_flag=True)
@click.option("--wait", type=Duration(), default="0s")
@limit
def inbox(unread: bool, mark_read: bool, wait: float, **query: Any) -> None:
    """Show an inbox, oldest first. An empty inbox is not an error."""
    exclusive({"--since": query["since"], "--unread": unread})
    if unread:
        query["since"] = _last_read(query)
    page = call_until(lambda left: request("GET", "/v1/inbox", wait_s=left, **query), wait, lambda it: it["messages"])
    if not mark_read or not page["messages"]:
        emit(page, _render)
        return
    position = {"for": page["mailbox"], "since": page["next_since"]}
    page["unread"] = _count_unread(position)
    emit(page, _render)
    request("POST", "/v1/inbox/read", position)


def _count_unread(position: Json) -> int:
    """Return how many messages after this position are unread."""
    count = 0
    while (page := request("GET", "/v1/inbox", limit=200, **position))["messages"]:
        count += sum(not mail["read"] for mail in page["messages"])
        position = position | {"since": page["next_since"]}
    return count


def _last_read(query: Json) -> str | None:
    """Return the id of the message before the first unread one."""
    since = None
    while messages := request("GET", "/v1/inbox", **query | {"since": since, "limit": 200})["messages"]:
        for mail in messages:
            if not mail["read"]:
                return since
            since = mail["id"]
    return since


def _render(page: Json) -> str:
    click.echo(f"more: --since {page['next_since']}" if page["messages"] else "no messages", err=True)
    return "\n\n".join(f"{_heading(mail)}\n{indent(mail['payload'])}" for mail in page["messages"])


def _heading(mail: Json) -> str:
    return line(
        f"{mail['id']} from {mail['from']}",
        mail["channel"] and f"#{mail['channel']}",
        mail["kind"],
        mail["priority"] != "normal" and mail["priority"],
        mail["reply_to"] and f"re {mail['reply_to']}",
        time(mail["handed_off_at"]),
        not mail["read"] and "(new)",
    )
