"""`postroom run`: start an agent program, and whatever it needs to get todos and messages."""

import os
import re
import shutil
import subprocess
from collections.abc import Sequence

import click

from postroom.cli import background
from postroom.cli.command import QUEUE, Duration, WrongUsage
from postroom.cli.settings import has_settings, load_settings
from postroom.core.console import say
from postroom.errors import NotFound
from postroom.terminal.launching import consent
from postroom.terminal.launching.agent import find_setup_name, start_agent, uses_local_daemon

QUOTE_CHECK = 'put the whole check in quotes: postroom run --check "pytest -q" -- claude'
SHELL_TIMEOUT_S = 60
_BRANCH_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,63}")


def _forget(context: click.Context, _: click.Parameter, is_given: bool) -> None:
    if is_given and not context.resilient_parsing:
        from postroom.terminal.checker.launch import sandbox_consent

        consent.forget()
        sandbox_consent.forget()
        click.echo("`postroom run` no longer starts, connects or pre-approves anything without asking.")
        context.exit()


@click.command(context_settings={"ignore_unknown_options": True, "allow_interspersed_args": False})
@click.option("--name", help="Agent name. Default: the current directory's name.")
@click.option("-q", "--queue", "queues", type=QUEUE, multiple=True, help="Queue to watch. Default: inbox.")
@click.option("--channel", "channels", multiple=True, help="Subscribe to this channel.")
@click.option("--check", metavar="COMMAND", help="Complete a todo only if this test command shows no new failure.")
@click.option("--check-turns", is_flag=True, help="With --check, also check the turns that change code without a todo.")
@click.option("--check-timeout", type=Duration(), help="Time limit for one run of the check, such as 90m.")
@click.option("--worktree", is_flag=True, help="Give the agent its own git worktree and branch, named after --name.")
@click.option(
    "--env",
    metavar="NAME=VALUE",
    multiple=True,
    help="Set a variable. In the value, {name} and {port} differ for each agent and each check.",
)
@click.option(
    "--prepare", metavar="COMMAND", help="Command that makes a fresh database, in a new worktree and before each check."
)
@click.option(
    "--allow",
    metavar="HOST|PORT|PATH",
    multiple=True,
    help="Let the sandbox reach this host, this service of your machine, or this file or folder.",
)
@click.option("--no-sandbox", is_flag=True, help="Run the check and --prepare with all your rights.")
@click.option("-y", "--yes", is_flag=True, help="Give that consent without a question, also for later launches.")
@click.option(
    "--forget",
    is_flag=True,
    is_eager=True,
    expose_value=False,
    callback=_forget,
    help="Withdraw that consent, and exit.",
)
@click.argument("command", nargs=-1, required=True)
def run(
    name: str | None,
    queues: Sequence[str],
    channels: Sequence[str],
    yes: bool,
    command: Sequence[str],
    check: str | None = None,
    check_turns: bool = False,
    check_timeout: float | None = None,
    worktree: bool = False,
    env: Sequence[str] = (),
    prepare: str | None = None,
    allow: Sequence[str] = (),
    no_sandbox: bool = False,
    checks_start: bool = True,  # no option: `team start` turns it off for the workers
) -> None:
    """Start an agent program that gets todos and messages.

    If no daemon is running, this asks once for your consent to start one, connect the program, and pre-approve
    Postroom's tools.

    Put -- before the command: postroom run -- claude --continue
    """
    executable = shutil.which(command[0])
    if check and "--" in queues:  # as in `--check pytest -q -- claude`
        raise WrongUsage("-q lacks the name of a queue", hint=QUOTE_CHECK)
    if executable is None:
        hint = QUOTE_CHECK if check and "--" in command else "postroom setup"
        raise NotFound(f"there is no program {command[0]} on the PATH", hint=hint)
    if (allow or no_sandbox) and check is None and not worktree:
        raise WrongUsage(f"{'--allow' if allow else '--no-sandbox'} needs --check or --worktree")
    workplace = None
    if check is not None or check_turns or check_timeout is not None or worktree or env or prepare is not None:
        from postroom.terminal.launching.workplace import Workplace  # slow to load

        _refuse_wrong_options(
            name, check, prepare, checks_turns=check_turns, timeout_s=check_timeout, has_worktree=worktree
        )
        workplace = Workplace(
            name=name,
            check=check,
            checks_turns=check_turns,
            timeout_s=check_timeout,
            has_worktree=worktree,
            env=env,
            prepare=prepare,
            allow=allow,
            wants_sandbox=not no_sandbox,
            checks_start=checks_start,
            yes=yes,
            settings=load_settings({}) if check and has_settings() else None,
        )
        executable = os.path.abspath(executable)

    needs_daemon = uses_local_daemon() and not background.is_answering()
    has_consent = consent.obtain(
        find_setup_name(executable), yes=yes, must_ask=needs_daemon, is_answering=background.is_answering
    )
    if needs_daemon and has_consent and (report := background.start()):
        say(report)
    start_agent(
        executable, command, name=name, queues=queues, channels=channels, has_consent=has_consent, workplace=workplace
    )


def _refuse_wrong_options(
    name: str | None,
    check: str | None,
    prepare: str | None,
    *,
    checks_turns: bool,
    timeout_s: float | None,
    has_worktree: bool,
) -> None:
    if check is None and (checks_turns or timeout_s is not None):
        option = "--check-turns" if checks_turns else "--check-timeout"
        raise WrongUsage(f"{option} needs --check", hint=f"postroom run --check pytest {option} …")
    if check is not None and not check.strip():
        raise WrongUsage("--check needs the command that runs your tests", hint="postroom run --check pytest …")
    if check is not None:
        require_valid_syntax("--check", check)
    if prepare is not None and not (check or has_worktree):
        raise WrongUsage("--prepare needs --check or --worktree, since it never runs in your own folder")
    if prepare is not None:
        require_valid_syntax("--prepare", prepare)
    if timeout_s == 0:
        raise WrongUsage("--check-timeout must be at least a second")
    if has_worktree and not (name and _BRANCH_NAME.fullmatch(name)):
        hint = "postroom run --name ann --worktree …"
        rule = "of letters, digits, dots, dashes and underscores" if name else "for its folder and branch"
        raise WrongUsage(f"--worktree needs a --name {rule}", hint=hint)


def require_valid_syntax(option: str, command: str) -> None:
    shell = subprocess.run(
        ["/bin/sh", "-n", "-c", command], capture_output=True, text=True, errors="replace", timeout=SHELL_TIMEOUT_S
    )
    if shell.returncode:
        from postroom.core.redaction import Redactor, find_in_command  # slow to load

        reason = Redactor(find_in_command(command)).text(shell.stderr.strip())
        raise WrongUsage(f"the shell cannot read {option}: {reason}")
