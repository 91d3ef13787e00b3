"""`postroom rehearse`: prove the loop on the user's repository, at no cost for a model."""

import signal
from pathlib import Path
from typing import Any

import click

from postroom.cli.settings import load_settings
from postroom.cli.terminal import Terminal
from postroom.errors import PostroomError
from postroom.unattended.onboarding.options import Options
from postroom.unattended.onboarding.plan import KINDS
from postroom.unattended.rehearsal.command import Rehearsal

_ENDINGS = (signal.SIGTERM, signal.SIGHUP)


@click.command()
@click.option("-y", "--yes", is_flag=True, help="Ask no questions, for scripts.")
@click.option(
    "--report",
    type=click.Path(dir_okay=False, path_type=Path),
    help="Write the requests and answers to this file, without tokens or people's text.",
)
@click.option(
    "--ignore-webhooks", is_flag=True, expose_value=False, help="Has no effect: the failed status is always set."
)
@click.option("--token-file", metavar="FILE", help="Read the forge token from this file.")
@click.option("--forge", type=click.Choice(list(KINDS), case_sensitive=False), help="Skip detecting the forge.")
@click.option("--url", help="The forge's web address, if the git remote does not reveal it.")
@click.option("--remote", metavar="NAME", help="The git remote that has the issues, such as a fork's upstream.")
def rehearse(yes: bool, report: Path | None, **flags: Any) -> int:
    """Test the steps from label to pull request, without a model.

    After you confirm, this opens and labels an issue on your forge. A script acts as the agent: it opens a pull
    request, and responds to a comment and to a failed status. Both are then closed, and nothing is merged.
    The exit code is 1 if a step fails, or if the token is not enough for Postroom.
    """
    return _perform(Rehearsal(dialog=Terminal(yes=yes), report=report), Options(**flags))


def offer(terminal: Terminal) -> None:
    """For `init`, on a terminal. Its exit code does not depend on the outcome."""
    question = "Do a test run without a model now? It opens and closes an issue and a pull request in your repository."
    if terminal.may_ask and terminal.confirm(question, default=False):
        try:
            _perform(Rehearsal(dialog=terminal, is_agreed=True), Options())
        except PostroomError as error:
            terminal.warn(f"there was no rehearsal: {error}")
        terminal.say()


def _perform(rehearsal: Rehearsal, options: Options) -> int:
    signal.signal(signal.SIGINT, signal.default_int_handler)
    for number in _ENDINGS:
        signal.signal(number, _interrupt)
    return int(not rehearsal.run(Path.cwd(), options, load_settings({})))


def _interrupt(*_: object) -> None:
    """End as at Ctrl-C, with the clean-up. A repetition of the signal does not cut that short."""
    for number in _ENDINGS:
        signal.signal(number, lambda *_: None)
    signal.raise_signal(signal.SIGINT)
