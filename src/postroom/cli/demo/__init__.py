"""`postroom demo`: a team turns a task into one tested branch, and an issue becomes a pull request.

The daemon, the repository, the checks and the kills are real. The agents are scripts.
"""

import shutil
import signal
import sys

import click

from postroom.cli.demo import issue, shop, team
from postroom.cli.demo.stage import open_stage

STARTED_AS = "python -m postroom" if sys.argv[0].endswith("__main__.py") else sys.argv[0]
NAME = "postroom" if shutil.which("postroom") else STARTED_AS
"""What to type: `make demo` runs it before it is installed."""


@click.command()
@click.option("--keep", is_flag=True, help="Keep the demo running until Ctrl-C, to explore the web pages.")
def demo(keep: bool) -> None:
    """Watch scripted agents make a tested branch and a pull request.

    A lead and two workers share a task, despite a crash, a false "done" and a merge that loses a feature.
    Then a runner fixes an issue. This takes less than a minute, needs no account, and leaves nothing behind.
    """
    with open_stage() as stage:
        shop.create(stage)
        issue.configure_runner(stage)
        stage.start_daemon()
        team.play(stage)
        click.echo()
        issue.play(stage)
        if keep:
            click.echo("\nLook around on the web pages. This link signs in your browser:")
            stage.open_pages()
            click.echo(f"For another link:  POSTROOM_DATA={stage.data} {NAME} open")
            click.echo("Ctrl-C ends the demo and removes all of it.")
            signal.pause()
    click.echo(f"\nSee it on web pages:       {NAME} demo --keep")
    click.echo(f"Start a team of yours:     {NAME} team start --check pytest")
    click.echo(f"Check a branch of yours:   {NAME} verify")
    click.echo(f"Connect your repository:   {NAME} init")
