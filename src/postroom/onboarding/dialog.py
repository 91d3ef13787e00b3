"""What `init` says and asks."""

import sys
import textwrap

import click

from postroom.cli import output
from postroom.core.text import printable


def say(text: str) -> None:
    width = min(output.terminal_width(), 100)
    click.echo(textwrap.fill(printable(text), width, break_long_words=False, break_on_hyphens=False))


def confirm(question: str, *, default: bool) -> bool:
    """Ask a question. The end of a script's input means no."""
    try:
        return click.confirm(question, default=default)
    except click.Abort:
        if sys.stdin.isatty():
            raise
        click.echo()
        return False
