"""How the demo prints its story."""

import sys
import textwrap
import time

import click

from postroom.cli.output import clean

WIDTH = 80
NAME_WIDTH = 11
PAUSE_S = 0.4
COLOURS = {"postroom": "cyan", "github": "magenta", "git clone": "magenta"}
"""The colours of names. All others belong to scripts, and are yellow."""


def heading(title: str, note: str) -> None:
    click.echo(f"{click.style(title, bold=True)} {note}\n")


def say(who: str, what: str, *, colour: str | None = None) -> None:
    """Print what has just happened. In a terminal, pause so that a person can follow."""
    name = click.style(who.ljust(NAME_WIDTH), fg=COLOURS.get(who, "yellow"), bold=True)
    for line in textwrap.wrap(clean(what), WIDTH - NAME_WIDTH):
        click.echo(name + click.style(line, fg=colour))
        name = " " * NAME_WIDTH
    if sys.stdout.isatty():
        time.sleep(PAUSE_S)
