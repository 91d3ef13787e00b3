"""`postroom open`: sign a browser in to the web pages."""

import os
import sys

import click

from postroom.cli import output
from postroom.cli.command import Command
from postroom.cli.connect import call


@click.command(cls=Command)
def open() -> None:
    """Open the web pages.

    It prints a link that signs in one browser, once, within a minute.
    """
    link = call("POST", "/v1/links", {})
    output.answer(link, link["url"])
    output.next_steps(f"{link['other_url']}  # if your browser does not find that")
    if sys.platform == "darwin" or os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"):
        import webbrowser

        webbrowser.open(link["url"])
