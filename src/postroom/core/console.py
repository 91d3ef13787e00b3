"""Lines for the person at the terminal. They go to stderr, since stdout is for a command's answer."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager

import click

from postroom.core.text import printable

SILENCE_S = 5.0
"""How long a command may wait without saying what for."""


def say(text: str) -> None:
    click.echo(text, err=True)


def warn(text: str) -> None:
    click.echo(f"{click.style('warning:', fg='yellow', bold=True)} {printable(text)}", err=True)


@contextmanager
def waiting_for(what: str) -> Iterator[None]:
    """Say what the block waits for, unless it ends soon."""
    timer = threading.Timer(SILENCE_S, say, [f"Waiting for {printable(what)}…"])
    timer.daemon = True
    timer.start()
    try:
        yield
    finally:
        timer.cancel()
