"""`postroom demo STORY` of release 0.1."""

import click

from postroom.cli import demo as current
from postroom.cli.v0_1.differences import DEMOS


@click.command()
@click.argument("story", type=click.Choice(["survival", "duo", "ci"]), default="survival")
@click.option("--keep", is_flag=True)
@click.pass_context
def demo(context: click.Context, story: str, keep: bool) -> None:
    """Run the demo."""
    if story != "survival":
        raise DEMOS.error()
    context.invoke(current.demo, keep=keep)
