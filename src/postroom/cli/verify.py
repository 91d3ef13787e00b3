"""`postroom verify`: check a branch, and report what its tests show."""

import signal
import sys
import traceback
from collections.abc import Sequence
from contextlib import nullcontext, redirect_stdout
from io import TextIOWrapper
from pathlib import Path
from threading import Event
from typing import Any

import click

from postroom.cli import output
from postroom.cli.command import Command, WrongUsage
from postroom.cli.serve import has_settings, load_settings
from postroom.cli.terminal import Terminal
from postroom.core.hosts import Host
from postroom.errors import PostroomError
from postroom.standalone import github_actions
from postroom.standalone.check import BranchCheck, require_verdict
from postroom.standalone.configuration import configure
from postroom.standalone.model import CannotCheck, VerifyOptions
from postroom.standalone.revisions import find_repository
from postroom.standalone.timing import StepTimer
from postroom.verify.report import ChangeReport


def _check_hosts(_context: click.Context, _option: click.Parameter, hosts: Sequence[str]) -> list[str]:
    try:
        return [str(Host.parse(host)) for host in hosts]
    except ValueError as error:
        raise click.BadParameter(str(error)) from None


@click.command(cls=Command)
@click.argument("ref", required=False)
@click.option(
    "--base", metavar="REF", help="What to merge into. Default: the pull request's target, or the default branch."
)
@click.option("--strict", is_flag=True, help="Exit with 1 on a warning too.")
@click.option("--setup", metavar="COMMAND", help="Install the dependencies with this command.")
@click.option("--check", metavar="COMMAND", help="Run the tests with this command.")
@click.option("--redetect", is_flag=True, help="Look for the checks and their hosts again.")
@click.option(
    "--allow-host",
    "allow_hosts",
    metavar="HOST",
    multiple=True,
    callback=_check_hosts,
    help="Let the change reach this host too. Repeatable.",
)
@click.option("--install-tools", is_flag=True, help="Download missing tools and servers from conda-forge.")
@click.option("--no-sandbox", is_flag=True, help="Run the change's code with all your rights, without asking.")
@click.option("-v", "--verbose", is_flag=True, help="Print the details of all findings, and each step's duration.")
@click.option("--github", is_flag=True, help="In GitHub Actions, also write the job summary and annotations.")
@click.option("--markdown", is_flag=True, help="Print Markdown.")
def verify(strict: bool, verbose: bool, github: bool, markdown: bool, **options: Any) -> int:
    """Check a branch or pull request, and report what its tests show.

    REF is a branch, a commit, or a pull request's number or URL. By default, it is the present branch with its
    uncommitted work. This needs no daemon, token, model or `init`, and changes none of your files or branches.

    The exit code is 0 if the change passes, 1 if it fails, and 3 if it could not be checked.
    """
    if [github, markdown, output.as_json()].count(True) > 1:
        raise WrongUsage("choose one of --github, --markdown and --json")
    if isinstance(sys.stdout, TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")  # the locale may lack the marks, or a file's name
    with github_actions.plain_log() if github else nullcontext():
        with redirect_stdout(sys.stdout if github else sys.stderr):  # GitHub keeps the order within one stream only
            report = _check(VerifyOptions(**options), shows_time=verbose)
            click.echo()
        if output.as_json():
            click.echo(output.to_json(report.to_json()))
        else:
            click.echo(report.to_markdown() if markdown else report.to_text(verbose=verbose))
    if github:
        github_actions.publish(report)
    require_verdict(report)
    return 1 if not report.has_passed or (strict and report.has_warnings) else 0


def _check(options: VerifyOptions, *, shows_time: bool) -> ChangeReport:
    """Return the report. No error may end the command with 1, which would blame the change."""
    _interrupt_once()
    terminal = Terminal()
    timer = StepTimer(terminal.progress)
    try:
        git = find_repository(Path.cwd())
        configuration = configure(git, load_settings({}) if has_settings() else None)
        return BranchCheck(git=git, options=options, configuration=configuration, dialog=terminal, timer=timer).run()
    except (PostroomError, click.ClickException, click.Abort):
        raise
    except (OSError, ValueError) as error:
        raise CannotCheck(str(error)) from None
    except Exception as error:
        traceback.print_exc()
        raise CannotCheck(f"Postroom has failed: {error!r}", hint="report this as a bug") from None
    finally:
        if shows_time:
            terminal.show("Where the time went:", timer.rows())


def _interrupt_once() -> None:
    """Treat the signals that end a command like Ctrl-C. A second one does not cut the clean-up short."""
    interrupted = Event()

    def interrupt(*_: object) -> None:
        if not interrupted.is_set():
            interrupted.set()
            raise KeyboardInterrupt

    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, interrupt)
