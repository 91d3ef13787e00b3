"""The options that `pigeon-send` and `opencode-send` had in release 0.1."""

import os
from typing import Any

import click

from postroom.cli import message
from postroom.cli.v0_1.command import SESSION, data_option


@click.command(params=[data_option, *(each for each in message.pigeon.params if each.name != "sender")])
@click.option("--from", "sender", envvar=SESSION)
@click.option("--url")
@click.option("--cwd", "directory")
@click.pass_context
def pigeon(context: click.Context, /, url: str | None, **options: Any) -> None:
    """Send a message to an opencode session. A direct prompt needs no sender."""
    if url:
        os.environ["OPENCODE_URL"] = url
    context.invoke(message.pigeon, **options)
