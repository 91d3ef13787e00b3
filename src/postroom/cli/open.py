"""`postroom open`: sign a browser in to the web pages."""

import os
import sys
from urllib.parse import urlsplit

import click

from postroom.cli import output
from postroom.cli.command import Command
from postroom.core.address import find_daemon
from postroom.core.request import call


@click.command(cls=Command)
def open() -> None:
    """Open the web pages.

    Prints a single-use sign-in link, valid for one minute. With a remote POSTROOM_URL, the link uses that URL.
    The browser acts under the name of your token, and is signed out when that token is revoked.
    """
    link = call("POST", "/v1/links", {})
    base, local = find_daemon().url.rstrip("/"), urlsplit(link["other_url"])
    is_local = base.startswith("unix:") or base in (f"http://{local.netloc}", f"http://localhost:{local.port}")
    if not is_local:  # the daemon does not know the address of its proxy or tunnel
        link = dict.fromkeys(link, f"{base}{local.path}?{local.query}")
    output.answer(link, link["url"])
    if is_local:
        output.next_steps(f"open that link in your browser; if it does not load, try {link['other_url']}")
    if sys.platform == "darwin" or os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"):
        import webbrowser

        webbrowser.open(link["url"])
