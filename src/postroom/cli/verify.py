"""`postroom verify`: check a branch, and report what its tests show."""

import shlex
import signal
import sys
import traceback
from collections.abc import Callable, Sequence
from contextlib import nullcontext, redirect_stdout
from io import TextIOWrapper
from pathlib import Path
from threading import Event
from typing import Any

import click

from postroom.checking.change.api import ChangeReport
from postroom.checking.configuration import configure
from postroom.checking.findings import REVIEWS
from postroom.checking.outcome import CannotCheck, Outcome
from postroom.checking.reporting.api import render_section
from postroom.checking.standalone.api import (
    BranchCheck,
    StepTimer,
    VerifyOptions,
    plain_log,
    publish_to_actions,
    require_verdict,
)
from postroom.checking.standalone.revisions import find_repository
from postroom.cli import output
from postroom.cli.command import Command, WrongUsage
from postroom.cli.settings import has_settings, load_settings
from postroom.cli.terminal import Terminal
from postroom.core.hosts import Host
from postroom.core.redaction import find_in_command
from postroom.errors import PostroomError

_POSITIVE = click.FloatRange(0, 1440, min_open=True)
_FOR_REVIEW = ("program", "review_usd", "review_minutes", "share_login")
_IN_SANDBOX = "other people's code belongs in the sandbox, so leave out --local"
_INSTALLS = "it uses what is installed in this clone, and has no sandbox"
_FOR_LOCAL_FAILURE = "repair the base, activate or install the project's environment, or name a command with --check"
_FOR_LOCAL_PREPARE = (
    "start the database server, and make sure that both commands work in the repository's root, or repair the base"
)
_NOT_LOCAL = {
    "ref": ("REF", f"it checks your own work, and {_IN_SANDBOX}"),
    "review": ("--review", f"a reviewer writes tests, and {_IN_SANDBOX}"),
    "setup": ("--setup", _INSTALLS),
    "redetect": ("--redetect", _INSTALLS),
    "install_tools": ("--install-tools", _INSTALLS),
    "allow_hosts": ("--allow-host", _INSTALLS),
    "registry_logins": ("--registry-login", _INSTALLS),
}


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
@click.option("--local", is_flag=True, help="Check your own work with what is installed in this clone. This is quick.")
@click.option("--setup", metavar="COMMAND", help="Install the dependencies with this command.")
@click.option("--check", metavar="COMMAND", help="Run the tests with this command.")
@click.option(
    "--env",
    metavar="NAME=VALUE",
    multiple=True,
    help="With --local, set a variable. The value may use {name} and {port}.",
)
@click.option(
    "--prepare", metavar="COMMAND", help="With --local, a command that makes a fresh database before the tests."
)
@click.option("--redetect", is_flag=True, help="Look for the checks and their hosts again.")
@click.option(
    "--allow-host",
    "allow_hosts",
    metavar="HOST",
    multiple=True,
    callback=_check_hosts,
    help="Let the change reach this host too. Repeatable.",
)
@click.option(
    "--registry-login",
    "registry_logins",
    metavar="HOST",
    multiple=True,
    callback=_check_hosts,
    help="Add your login to downloads from this registry, outside the sandbox. Repeatable.",
)
@click.option("--install-tools", is_flag=True, help="Download missing tools and servers from conda-forge.")
@click.option("--no-sandbox", is_flag=True, help="Run the change's code with all your rights, without asking.")
@click.option("--review", is_flag=True, help="Also let an agent look for bugs, and run its tests. This costs money.")
@click.option(
    "--program", metavar="PROGRAM", help="The reviewing agent. Default: your runner's, or the first installed."
)
@click.option(
    "--review-usd",
    metavar="N",
    type=_POSITIVE,
    default=VerifyOptions.review_usd,
    show_default=True,
    help="The review's budget in dollars.",
)
@click.option(
    "--review-minutes",
    metavar="N",
    type=_POSITIVE,
    default=VerifyOptions.review_minutes,
    show_default=True,
    help="The review's budget in minutes.",
)
@click.option("--share-login", is_flag=True, help="Give the reviewer your login, which the change's code can read.")
@click.option("-v", "--verbose", is_flag=True, help="Print the details of all findings, and each step's duration.")
@click.option("--github", is_flag=True, help="In GitHub Actions, also write the job summary and annotations.")
@click.option("--markdown", is_flag=True, help="Print Markdown.")
def verify(strict: bool, verbose: bool, github: bool, markdown: bool, **options: Any) -> int:
    """Check a branch or pull request, and report what its tests show.

    REF is a branch, a commit, or a pull request's number or URL. By default, it is the present branch with its
    uncommitted work. This needs no daemon, token or `init`, and changes none of your files or branches. Only --review
    needs a model.

    With --local, nothing is installed: the tests run in a copy of this clone, with your rights and variables.

    The exit code is 0 if the change passes, 1 if it fails, and 3 if it could not be checked.
    """
    if [github, markdown, output.as_json()].count(True) > 1:
        raise WrongUsage("choose one of --github, --markdown and --json")
    for name in _FOR_REVIEW:
        if not options["review"] and options[name] != getattr(VerifyOptions, name):
            raise WrongUsage(f"--{name.replace('_', '-')} needs --review")
    if options["local"]:
        _refuse_beside_local(options)
    elif options["env"] or options["prepare"] is not None:
        raise WrongUsage("--env and --prepare need --local", hint="for the sandbox, write them into .postroom.toml")
    if isinstance(sys.stdout, TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")  # the locale may lack the marks, or a file's name
    text_stream = sys.stderr if markdown or output.as_json() else sys.stdout

    def before_review(report: ChangeReport) -> None:
        click.echo()
        click.echo(f"{report.to_text(verbose=verbose)}\n", file=text_stream)

    with plain_log() if github else nullcontext():
        with redirect_stdout(sys.stdout if github else sys.stderr):  # GitHub keeps the order within one stream only
            report, commands, login_hint = _check(VerifyOptions(**options), before_review, shows_time=verbose)
            click.echo()
        if output.as_json():
            click.echo(output.to_json(report.to_json()))
        elif markdown:
            click.echo(report.to_markdown())
        elif options["review"]:
            reviewed = [finding for finding in report.findings if finding.kind in REVIEWS]
            click.echo(render_section("The review", reviewed, verbose=True))
        else:
            click.echo(report.to_text(verbose=verbose))
        if commands:
            tests = "test" if len(commands) == 1 else "tests"
            click.echo("\n    ".join([f"\nTo add the reviewer's {tests} to your files:", *commands]), file=text_stream)
    if github:
        publish_to_actions(report)
    require_verdict(report, login_hint)
    return 1 if report.outcome is Outcome.FAILED or (strict and report.has_warnings) else 0


def _refuse_beside_local(options: dict[str, Any]) -> None:
    for name, (argument, reason) in _NOT_LOCAL.items():
        if options[name] not in (None, False, []):
            raise WrongUsage(f"--local takes no {argument}: {reason}")


def _check(
    options: VerifyOptions, before_review: Callable[[ChangeReport], None], *, shows_time: bool
) -> tuple[ChangeReport, list[str], str]:
    """Return the report, the commands that add a reviewer's tests, and a hint for checks that cannot run.

    No error may end the command with 1, which would blame the change.
    """
    _interrupt_once()
    terminal = Terminal()
    timer = StepTimer(terminal.progress)
    try:
        git = find_repository(Path.cwd())
        configuration = configure(git, load_settings({}) if has_settings() else None)
        for command in filter(None, (options.setup, options.check)):
            configuration.environment.secrets.update(find_in_command(command))
        if options.local:
            from postroom.checking.standalone.local import LocalCheck

            local = LocalCheck(clone=git, options=options, configuration=configuration, dialog=terminal, timer=timer)
            return local.run(), [], _FOR_LOCAL_PREPARE if options.prepare else _FOR_LOCAL_FAILURE
        check = BranchCheck(
            git=git,
            options=options,
            configuration=configuration,
            dialog=terminal,
            timer=timer,
            before_review=before_review,
        )
        report = check.run()
        in_root = [] if Path.cwd() == git.folder else ["-C", str(git.folder)]  # elsewhere, git would skip the file
        commands = [shlex.join(["git", *in_root, "apply", str(patch)]) for patch in check.patches]
        return report, commands, check.login_hint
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
