"""`postroom team`: start a lead and its workers in tmux, bring them back, stop them, and clean up after them."""

import math
import re
import shlex
import sys
from collections.abc import Sequence
from dataclasses import asdict

import click

from postroom.cli import background, output
from postroom.cli.command import Command, Duration, Group, Id, WrongUsage, remember
from postroom.cli.team_options import GivenOptions, choose_options, refuse_what_cannot_work
from postroom.core.address import find_daemon
from postroom.core.checklist import describe_count, read_requirements
from postroom.core.console import say, warn
from postroom.core.files import normalize_newlines
from postroom.core.version import require_same_daemon
from postroom.errors import Conflict, Invalid, NotFound, PostroomError, TooLarge
from postroom.terminal.checker.launch import without_tests
from postroom.terminal.checker.launch.start import require_repository
from postroom.terminal.launching import consent
from postroom.terminal.launching.agent import find_setup_name, uses_local_daemon
from postroom.terminal.team.ending import drop_old_notices
from postroom.terminal.team.moving import follow_move
from postroom.terminal.team.processes import Leftovers, end_leftovers
from postroom.terminal.team.record import Team, TeamOptions, create_team, find_team, lock_team
from postroom.terminal.team.registration import NAMES, ask_daemon, register
from postroom.terminal.team.start import StartReport, TeamStart, list_run_arguments
from postroom.terminal.team.stop import stop_team
from postroom.terminal.team.tasks import GivenTask, choose_start_on, give_task
from postroom.terminal.team.window import Window, has_tmux
from postroom.terminal.worktrees.plan_start import ChosenStart, choose_start

MAX_TASK_BYTES = 60_000


@click.group(cls=Group)
def team() -> None:
    """Start a lead and its workers in tmux, or bring them back."""


class _StartCommand(Command):
    def parse_args(self, context: click.Context, words: list[str]) -> list[str]:
        """Take a text that begins with a dash, such as a list, for the task. No option has a space in its name."""
        texts = [word for word in words if re.match(r"-[^=\s]*\s", word)]
        if texts and "--" not in words:
            words = [*(word for word in words if word not in texts), "--", *texts]
        return super().parse_args(context, words)


@team.command(cls=_StartCommand)
@click.argument("task", required=False)
@click.option(
    "--base", metavar="BRANCH", help="Begin the task at this branch, and propose it for that. Default: yours."
)
@click.option("--on", type=Id("plan"), metavar="PLAN", help="Begin the task at the result of this plan.")
@click.option("--check", metavar="COMMAND", help="Complete a step only if this test command shows no new failure.")
@click.option("--check-timeout", type=Duration(), help="Time limit for one run of the check, such as 90m.")
@click.option("--lead", metavar="COMMAND", help="The lead's agent program, with its options.")
@click.option(
    "--worker",
    "workers",
    metavar="COMMAND",
    multiple=True,
    help="A worker's agent program, with its options. Repeat it for each worker. Default: two workers.",
)
@click.option(
    "--env",
    metavar="NAME=VALUE",
    multiple=True,
    help="Set a variable. In the value, {name} and {port} differ for each agent and each check.",
)
@click.option(
    "--prepare",
    metavar="COMMAND",
    help="Command that makes a fresh database, in each new worktree and before each check.",
)
@click.option(
    "--allow",
    metavar="HOST|PORT|PATH",
    multiple=True,
    help="Let the sandbox reach this host, this service of your machine, or this file or folder.",
)
@click.option(
    "--no-sandbox/--sandbox", default=None, help="Run the checks and --prepare with all your rights, or sandboxed."
)
@click.option("--detach", is_flag=True, help="Do not show the team's window.")
@click.option(
    "-y",
    "--yes",
    is_flag=True,
    help="Without asking, start the daemon, connect the programs and pre-approve Postroom's tools.",
)
def start(
    task: str | None,
    base: str | None,
    on: str | None,
    check: str | None,
    check_timeout: float | None,
    lead: str | None,
    workers: Sequence[str],
    env: Sequence[str],
    prepare: str | None,
    allow: Sequence[str],
    no_sandbox: bool | None,
    detach: bool,
    yes: bool,
) -> None:
    """Open a tmux window with a lead and its workers, each in a worktree, and give the lead the TASK.

    Each task is a plan with its own branch. If you call the command again, it restarts each missing agent with the
    remembered options and its earlier conversation.
    """
    clone = require_repository("a team")
    _refuse_wrong_task(task)
    task = task and normalize_newlines(task)
    if base and on:
        raise WrongUsage("give only one of --base and --on")
    if (base or on) and task is None:
        raise WrongUsage(f"{'--base' if base else '--on'} needs a task")
    if not find_daemon().url.startswith("unix:"):
        raise Invalid("only a daemon on this machine can write to a team's panes", hint="unset POSTROOM_URL")
    if check_timeout == 0:
        raise WrongUsage("--check-timeout must be at least a second")
    timeout_s = math.ceil(check_timeout) if check_timeout else None
    given = GivenOptions(
        lead=lead,
        workers=workers,
        check=check,
        check_timeout_s=timeout_s,
        env=env,
        prepare=prepare,
        allow=allow,
        no_sandbox=no_sandbox,
    )
    may_ask = sys.stdin.isatty() and not yes
    earlier = find_team(clone.main_folder)
    options = choose_options(given, earlier.options if earlier else None, clone, may_ask=may_ask)
    refuse_what_cannot_work(options, clone)
    if not has_tmux():
        _explain_without_tmux(options)
    programs = {find_setup_name(command[0]) for command in options.commands}
    consent.obtain_for_team(programs.pop() if len(programs) == 1 else None, yes=yes)
    without_tests.ask_once(clone, yes=yes)
    if uses_local_daemon() and (daemon_report := background.start()):
        say(daemon_report)
    require_same_daemon()
    follow_move(clone)
    chosen = None
    if task is not None:
        chosen = choose_start_on(clone, on) if on else choose_start(clone, base)

    with lock_team(clone.main_folder) as record:
        record = record or create_team(clone.main_folder, options)
        window = Window.find(record.id, record.tmux_socket)
        _change_options(record, options, window)
        register(record)
        drop_old_notices(record)
        if record.unsent_task:
            give_task(record, record.unsent_task, choose_start(clone, None).start)
            record.unsent_task = ""
        given_task = give_task(record, task, chosen.start) if task and chosen else None
        report = TeamStart(record, window).run()

    _warn_of_problems(record)
    attach = shlex.join(window.find_attach_command())
    lines = _describe(report)
    if given_task and chosen:
        remember(given_task.plan_id)
        lines += _describe_task(given_task, chosen, lead=record.lead.name)
    plan_id = given_task.plan_id if given_task else None
    output.answer(asdict(report) | {"queue": record.queue, "attach": attach, "plan": plan_id}, "\n".join(lines))
    if report.failed:
        hint = "repair that, and repeat: postroom team start"
        raise PostroomError(f"not started: {', '.join(report.failed)}", hint=hint)
    has_terminal = sys.stdin.isatty() and sys.stdout.isatty()
    sys.stdout.flush()
    if detach or output.as_json() or not has_terminal or not window.attach():
        output.next_steps(attach, "postroom plan show")


@team.command()
def stop() -> None:
    """End the team's agents, and what they have started. Their work stays, and `team start` brings them back."""
    clone = require_repository("a team")
    with lock_team(clone.main_folder) as record:
        if record is None:
            raise NotFound(f"{clone.main_folder} has no team", hint="postroom team start")
        stopped = stop_team(record, Window.find(record.id, record.tmux_socket))
        leftovers = end_leftovers(record)
    lines = [f"Stopped {', '.join(stopped)}." if stopped else "The team is not running."]
    lines += _describe_leftovers(leftovers)
    ended = [process.pid for process in leftovers.ended]
    still_running = [process.pid for process in leftovers.running]
    output.answer({"stopped": stopped, "ended": ended, "still_running": still_running}, "\n".join(lines))
    output.next_steps("postroom team start", "postroom team clean")


@team.command()
@click.option("-y", "--yes", is_flag=True, help="Remove without asking.")
def clean(yes: bool) -> None:
    """Remove the agents' worktrees, branches, refs, databases and check copies if their work is merged.

    A stopped team without work in progress also loses its waiting tasks and its unread mail.

    The command lists what is kept, and asks first. Without a terminal or --yes, it only prints the list.
    """
    from postroom.cli.team_clean import clean_up  # slow to load

    clean_up(require_repository("team clean"), yes=yes)


def _refuse_wrong_task(task: str | None) -> None:
    if task is None:
        return
    if not task.strip():
        raise WrongUsage("the task is empty", hint='postroom team start "Add gift cards"')
    if len(task.encode()) > MAX_TASK_BYTES:
        raise TooLarge(f"a task may have at most {MAX_TASK_BYTES:,} bytes", hint="save it in a file, and name that")
    read_requirements(task)  # so that too many are refused before anything starts


def _warn_of_problems(record: Team) -> None:
    """By now, the lead's checker may have found that the command gives no verdict."""
    for problem in ask_daemon("GET", "/v1/status")["problems"]:
        if problem["kind"] == "agent" and problem["name"] == record.lead.name:
            why = problem["why"] if problem["why"].endswith(("?", ".")) else f"{problem['why']}."
            warn(output.clean(f"{problem['what']}: {why} To fix it, {problem['fix']}."))


def _describe(report: StartReport) -> list[str]:
    groups = {
        "Running already": report.running,
        "Started": [name for name in report.started if name not in report.resumed],
        "Back in their conversations": report.resumed,
    }
    lines = [f"{heading}: {', '.join(names)}." for heading, names in groups.items() if names]
    lines += [f"{name} does not show its prompt yet. Look at its pane for a dialog." for name in report.unready]
    lines += [
        output.clean(f"{name} waits for you in its pane: {question}") for name, question in report.dialogs.items()
    ]
    return lines


def _describe_leftovers(leftovers: Leftovers) -> list[str]:
    sections = {
        "Ended what the agents had started:": leftovers.ended,
        "Still running in their worktrees:": leftovers.running,
    }
    lines = []
    for heading, processes in sections.items():
        if processes:
            lines.append(heading)
        for process in processes:
            lines.append(f"  {process.pid:<7} {output.clean(output.cut(' '.join(process.words).strip(), 70))}")
    return lines


def _describe_task(task: GivenTask, chosen: ChosenStart, *, lead: str) -> list[str]:
    name = output.short(task.plan_id)
    if not task.is_new:
        return [f"{lead} has this task already, as the plan {name}."]
    start = chosen.start
    target = f", for {start.target}" if start.target else ""
    lines = [f"The task is on its way to {lead}, as the plan {name}. It begins at {start.commit[:7]}{target}."]
    if task.requirements:
        lines.append(f"Its checklist has {describe_count(task.requirements)}.")
    return [output.clean(line) for line in [*lines, *chosen.notes]]


def _explain_without_tmux(options: TeamOptions) -> None:
    """Print the commands that start the same agents, and raise NotFound."""
    say("Without tmux, start each agent in a terminal of its own, and type the task at the lead's prompt:")
    for name, command in zip(NAMES, options.commands, strict=False):
        click.echo(shlex.join(["postroom", "run", *list_run_arguments(options, name, "inbox", command)]))
    hint = "brew install tmux" if sys.platform == "darwin" else "sudo apt install tmux  # or your system's package"
    raise NotFound("a team's window needs tmux, which is not installed", hint=hint)


def _change_options(record: Team, options: TeamOptions, window: Window) -> None:
    """Two agents of a team must not be checked in different ways."""
    if options == record.options:
        return
    if any(not pane.is_dead for pane in window.list_panes().values()):
        raise Conflict("the team is running with other options", hint="postroom team stop  # and repeat this command")
    window.close()
    record.options = options
