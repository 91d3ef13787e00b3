"""The command tree of release 0.1. It gets the command lines that today's tree cannot parse."""

import importlib
from collections.abc import Sequence
from typing import Any

import click

from postroom.cli.command import UnknownCommand
from postroom.cli.v0_1 import completion
from postroom.cli.v0_1.command import Group

MODULES = {
    "todos": ["todo"],
    "queues": ["queue"],
    "tokens": ["token"],
    "messages": ["message", "ack", "retry", "history"],
    "inbox": ["inbox"],
    "channels": ["channel"],
    "send": ["send"],
    "endpoints": ["attach", "detach", "endpoints", "who"],
    "events": ["event", "trace"],
    "tail": ["tail"],
    "setup": ["setup"],
    "mcp": ["mcp"],
    "status": ["status", "doctor"],
    "demo": ["demo"],
    "replay": ["replay"],
    "serve": ["serve", "config"],
    "sources": ["source", "fire", "reload"],
    "rules": ["rules"],
}
"""The commands that each module of this package defines."""

UsageError = click.UsageError | UnknownCommand


class Main(Group):
    """All commands of release 0.1. A module is imported when its command is used."""

    def find(self, name: str) -> click.Command | None:
        module = next((module for module, names in MODULES.items() if name in names), None)
        return getattr(importlib.import_module(f"{__name__}.{module}"), name) if module else None

    def list_commands(self, context: click.Context) -> list[str]:
        return [name for names in MODULES.values() for name in names]


@click.group(cls=Main, add_help_option=False, no_args_is_help=False)
@click.option("--show-completion", is_flag=True, expose_value=False, callback=completion.handle)
@click.option("--install-completion", is_flag=True, expose_value=False, callback=completion.handle)
def postroom() -> None:
    """The commands of release 0.1."""


def dispatch(current: click.Command, words: Sequence[str], rejection: UsageError | None) -> Any:
    """Run a command line as release 0.1 did. `rejection` is the error of today's tree, if that was tried first.

    If both trees reject the line, today's error is raised, unless only the old tree knows its command and options.
    """
    old = postroom if current.name == postroom.name else importlib.import_module(f"{__name__}.pigeon").pigeon
    try:
        return old(words, prog_name=current.name, standalone_mode=False)
    except (click.UsageError, UnknownCommand) as error:
        old_rejection = error
    if rejection is None:
        try:
            return current(words, prog_name=current.name, standalone_mode=False)
        except (click.UsageError, UnknownCommand) as error:
            rejection = error
    raise max(rejection, old_rejection, key=_progress)


def _progress(error: UsageError) -> tuple[int, int]:
    """Rank an error by how far parsing got."""
    if isinstance(error, UnknownCommand):
        return 0, len((error.hint or "").split())  # the hint names the group
    return 1, not isinstance(error, click.NoSuchOption)
