"""`postroom token` of release 0.1."""

from operator import itemgetter
from typing import Any

import click

from postroom.cli.v0_1.command import Group, given, request, segment
from postroom.cli.v0_1.output import emit, line, records

token = Group("token")


@token.command()
@click.argument("name")
@click.option("--role", type=click.Choice(["agent", "admin"]), default="agent")
@click.option("--queue", "queues", multiple=True)
@click.option("--speaks-as", multiple=True)
def create(**new: Any) -> None:
    """Create a token and print its secret."""
    emit(request("POST", "/v1/tokens", given(**new)), itemgetter("secret"))


@token.command("list")
@click.option("--all", "include_revoked", is_flag=True)
def list_tokens(include_revoked: bool) -> None:
    """List tokens."""
    tokens = [each for each in request("GET", "/v1/tokens")["tokens"] if include_revoked or not each["revoked_at"]]
    columns = "id, name, role, queues, speaks as=speaks_as, created=created_at, revoked=revoked_at"
    emit({"tokens": tokens}, lambda _: records(columns, tokens))


@token.command()
@click.argument("id")
def revoke(id: str) -> None:
    """Revoke a token."""
    response = request("POST", f"/v1/tokens/{segment(id)}/revoke", {})
    emit(response, lambda _: line(response["token"]["id"], response["token"]["name"], "is revoked"))
