"""`postroom channel` of release 0.1."""

import click

from postroom.cli.v0_1.command import SESSION, Group, Json, request, segment
from postroom.cli.v0_1.output import emit, line, table

channel = Group("channel")


@channel.command("list")
def list_channels() -> None:
    """List channels and their subscribers."""
    response = request("GET", "/v1/channels")
    rows = [(f"#{each['name']}", _subscribers(each)) for each in response["channels"]]
    emit(response, lambda _: table("channel, subscribers", rows))


@channel.command()
@click.argument("name")
@click.argument("agent", envvar=SESSION, default="")
def subscribe(name: str, agent: str) -> None:
    """Subscribe an agent to a channel."""
    _change("PUT", name, agent)


@channel.command()
@click.argument("name")
@click.argument("agent", envvar=SESSION, default="")
def unsubscribe(name: str, agent: str) -> None:
    """Unsubscribe an agent from a channel."""
    _change("DELETE", name, agent)


def _change(method: str, name: str, agent: str) -> None:
    response = request(method, f"/v1/channels/{segment(name)}/subscribers/{segment(agent)}")
    emit(response, lambda _: line(f"#{name}:", _subscribers(response["channel"]) or "nobody is subscribed"))


def _subscribers(channel: Json) -> list[str]:
    return [each["mailbox"] for each in channel["subscribers"]]
