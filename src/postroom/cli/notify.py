"""`postroom notify`: check notifications."""

import click

from postroom.cli import output
from postroom.cli.command import Group
from postroom.core.request import call
from postroom.core.text import printable


@click.group(cls=Group)
def notify() -> None:
    """Test notifications."""


@notify.command()
def test() -> None:
    """Send a test message to every target. Exit with 1 if any fails."""
    results = call("POST", "/v1/notifications/test")
    output.answer(results, "\n".join(printable(f"{each['name']}: {each['error'] or 'sent'}") for each in results))
    if any(each["error"] for each in results):
        raise click.exceptions.Exit(1)
