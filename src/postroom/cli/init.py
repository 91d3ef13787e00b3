"""`postroom init`: connect a repository, so that a labelled issue becomes a pull request."""

from pathlib import Path
from typing import Any

import click

from postroom.checking.detect.api import describe_problems, name_problems
from postroom.cli import (
    background,
    init_remove,
    init_team,
    output,
    rehearse,
    service,
    service_environment,
    service_unit,
)
from postroom.cli.command import WrongUsage
from postroom.cli.settings import load_settings
from postroom.cli.terminal import Terminal
from postroom.core.request import call
from postroom.core.settings import Settings
from postroom.errors import Unavailable
from postroom.forges.connect import TRACKERS
from postroom.unattended.onboarding import proof, sandboxing, startup, summary, tools
from postroom.unattended.onboarding.connect import Connected, connect_repository
from postroom.unattended.onboarding.options import Options
from postroom.unattended.onboarding.plan import KINDS
from postroom.unattended.onboarding.sharing import recipe_of

_POSITIVE = click.FloatRange(0, 1440, min_open=True)


@click.command()
@click.option("-y", "--yes", is_flag=True, help="Ask no questions, for scripts.")
@click.option("--program", help="Agent program. By default the first installed of claude, codex, opencode and others.")
@click.option("--fallback", metavar="PROGRAM", multiple=True, help="Switch to this program at a usage limit.")
@click.option(
    "--reviewer", metavar="PROGRAM", help='Review each change with this program, which costs money; "" for none.'
)
@click.option("--personal-files/--no-personal-files", default=None, help="Give the agent your instructions and skills.")
@click.option(
    "--mcp-server", metavar="NAME", multiple=True, help="Let the sandboxed agent use this MCP server of yours."
)
@click.option("--setup", metavar="COMMAND", help='Shell command that prepares a workspace; "" for none.')
@click.option("--check", metavar="COMMAND", help='Shell command that must pass before publishing; "" for none.')
@click.option("--no-trial", is_flag=True, help="Do not try out the setup and the check.")
@click.option("--strict", is_flag=True, help="Exit with 1 unless the check of every subproject passes the trial.")
@click.option(
    "--ask-agent", is_flag=True, help="Let the agent find the checks if Postroom cannot detect them. This costs money."
)
@click.option(
    "--agent-usd",
    metavar="N",
    type=_POSITIVE,
    default=Options.agent_usd,
    help="The budget for --ask-agent; 5 by default.",
)
@click.option(
    "--agent-minutes",
    metavar="N",
    type=_POSITIVE,
    default=Options.agent_minutes,
    help="The time limit for --ask-agent; 60 by default.",
)
@click.option("--sandbox/--no-sandbox", default=None, help="Run setup, agent and check in bubblewrap.")
@click.option("--registry-login", metavar="HOST", multiple=True, help="Add your login to downloads from this registry.")
@click.option("--install-tools/--no-install-tools", default=None, help="Download missing tools from conda-forge.")
@click.option(
    "--update", is_flag=True, help="Repeat the trial and the questions for a repository that is set up already."
)
@click.option(
    "--write-recipe/--no-write-recipe", default=None, help="Write the checks into .postroom.toml, for you to commit."
)
@click.option("--remove", is_flag=True, help="Undo init for this repository. Unpushed work is kept.")
@click.option("--show-settings", is_flag=True, help="Print the settings as TOML before they are written.")
@click.option("--token-file", metavar="FILE", help="Read the forge token from this file.")
@click.option("--app-id", metavar="ID", help="Log in as this GitHub App, instead of with a token.")
@click.option("--app-key", metavar="FILE", help="The GitHub App's private key.")
@click.option("--notify", metavar="URL", help="Send notifications to this Apprise URL, such as ntfys://ntfy.sh/TOPIC.")
@click.option("--forge", type=click.Choice(list(KINDS), case_sensitive=False), help="Skip detecting the forge.")
@click.option("--url", help="The forge's web address, if the git remote does not reveal it.")
@click.option("--remote", metavar="NAME", help="The git remote that has the issues, such as a fork's upstream.")
@click.option(
    "--tracker",
    type=click.Choice(list(TRACKERS), case_sensitive=False),
    help="Also work on the issues of this tracker.",
)
@click.option("--project", metavar="KEY", help="The tracker's team or project, such as ENG for ENG-7.")
@click.option("--tracker-url", metavar="URL", help="The tracker's address, such as https://acme.atlassian.net.")
@click.option("--tracker-token-file", metavar="FILE", help="Read the tracker's token from this file.")
@click.option("--database", metavar="URL", help="Share this PostgreSQL database with other machines.")
@click.option("--no-service", is_flag=True, help="Do not install and start the service.")
@click.option("--env", metavar="NAME", multiple=True, help="Also give the service this exported variable.")
def init(yes: bool, remove: bool, no_service: bool, env: tuple[str, ...], database: str | None, **flags: Any) -> int:
    """Connect this repository: labelled issues become pull requests.

    Without a forge, it sets up a runner for `postroom do`.
    It shows what it will do and what the agent may do, and asks before it changes anything. It is safe to repeat.
    On a terminal without --yes, the exit code is 1 if the trial finds no working check, or the agent cannot start.
    """
    settings, options, terminal = load_settings({}), Options(**flags), Terminal(yes=yes)
    if remove:
        if options != Options(remote=options.remote) or env or no_service or database:
            raise WrongUsage("--remove takes only --yes and --remote", hint="postroom init --remove")
        init_remove.disconnect(settings, terminal, remote=options.remote)
        return 0
    if not options.tracker and (options.project or options.tracker_url or options.tracker_token_file):
        raise WrongUsage(
            "--project, --tracker-url and --tracker-token-file need --tracker",
            hint="postroom init --tracker linear --project ENG",
        )
    if options.strict and options.no_trial:
        raise WrongUsage("--strict cannot be used with --no-trial", hint="postroom init --strict")
    if options.ask_agent and (options.no_trial or options.check is not None):
        raise WrongUsage("--ask-agent cannot be used with --no-trial or --check", hint="postroom init --ask-agent")
    if options.ask_agent and options.install_tools is False:
        raise WrongUsage("--ask-agent cannot be used with --no-install-tools", hint="postroom init --no-install-tools")
    service_environment.select(settings, extra=env)  # a wrong name is refused before any change
    database = database and database.strip()
    team = init_team.find_team(database, settings, terminal)
    connected = connect_repository(Path.cwd(), options, settings, terminal, team)
    joined = init_team.join(team, database, settings) if database and database != settings.database else []
    is_running, daemon = _ensure_daemon(settings, terminal, env, no_service=no_service, needs_restart=bool(joined))
    _summarize(connected, settings, terminal, daemon=daemon)
    if not no_service:
        service.warn_of_protected_clones([connected.plan.planned_runner.repository])
    if joined:
        terminal.show("This machine has joined the shared database", joined)
        terminal.say()
    if obstacles := startup.find_agent_obstacles(connected.plan.planned_runner, settings.data):
        terminal.show("An agent program cannot work yet", [("agent", f"✗ {obstacle}") for obstacle in obstacles])
        terminal.say()
    if _is_new_forge(connected) and (not connected.outcome or connected.outcome.has_passed):
        rehearse.offer(terminal)
    _conclude(connected, settings, terminal, is_running=is_running, is_strict=options.strict)
    if obstacles and terminal.may_ask:
        return 1
    if not (outcome := connected.outcome):
        return 0
    return int(not summary.is_proved(outcome) if options.strict else terminal.may_ask and not outcome.has_passed)


def _summarize(connected: Connected, settings: Settings, terminal: Terminal, *, daemon: str) -> None:
    plan, runner, outcome = connected.plan, connected.plan.planned_runner, connected.outcome
    tables = dict(plan.changes)
    added = [f"[[source]] {table['name']}"] if (table := tables.pop("source:tracker", None)) else []
    changed = [*(key for table in tables.values() for key in table if key != "name"), *added]
    change = f"; changed: {', '.join(changed) or 'nothing'}" * connected.is_update
    notes = connected.notes
    if "runner" in plan.tables and not outcome:
        notes = [*notes, f"The commands were not tried. To do that: postroom runner try {runner.name}"]
        if runner.sandbox and not runner.allow_hosts:
            notes.append(
                "For now, the sandbox blocks package registries and other hosts. To allow one: postroom runner allow "
                f"{runner.name} HOST"
            )
    rows = [
        *summary.describe_checks(outcome, recipe_of(runner)),
        *tools.describe_downloads(runner, recipe_of(runner), settings.data),
        *summary.describe_runner(runner, settings.data),
        ("settings", f"{plan.file}{change}"),
        ("daemon", daemon),
        *summary.describe_notes(notes),
    ]
    terminal.say()
    terminal.show(f"{connected.name} is connected as {runner.name}", rows)
    terminal.say()


def _conclude(
    connected: Connected, settings: Settings, terminal: Terminal, *, is_running: bool, is_strict: bool
) -> None:
    """End with the next step, which may be to fix the check."""
    runner = connected.plan.planned_runner
    outcome = connected.outcome or proof.recall(runner, recipe_of(runner), settings)
    logins = [
        f"{each}  # the sandbox cannot use your own login" for each in sandboxing.list_logins(runner, settings.data)
    ]
    if outcome and (problems := describe_problems(outcome, runner)):
        terminal.show(name_problems(outcome), problems)
        if not outcome.has_passed or (is_strict and not summary.is_proved(outcome)):
            output.next_steps(*logins, summary.advise(outcome))
            return
        terminal.say()
    terminal.say(connected.invitation)
    output.next_steps(
        *logins,
        *[summary.advise(outcome)] if outcome and outcome.verdict == "partial" else [],
        "postroom open" if is_running else "postroom serve  # nothing happens until the daemon runs",
        *["postroom rehearse  # tests the steps from label to pull request, at no cost"]
        * (_is_new_forge(connected) and not terminal.may_ask),
    )


def _is_new_forge(connected: Connected) -> bool:
    return "source" in connected.plan.tables and not connected.is_update


def _is_running() -> bool:
    try:
        call("GET", "/health")
    except Unavailable:
        return False
    return True


def _ensure_daemon(
    settings: Settings, terminal: Terminal, env: tuple[str, ...], *, no_service: bool, needs_restart: bool
) -> tuple[bool, str]:
    """Return whether a daemon runs with the new settings, and the words for that."""
    if not _is_running():
        return _start(settings, terminal, env, no_service=no_service)
    if background.find():  # it has none of this shell's keys, and does not come back after a reboot
        is_service, words = _start(settings, terminal, env, no_service=no_service)
        if is_service or not background.find():
            return is_service, words
        terminal.warn(
            "the daemon runs without this shell's API keys. If your agent needs one, restart it: "
            "postroom serve --stop; postroom serve"
        )
    if not needs_restart:
        return True, "running"
    if not no_service and background.restart():
        return True, "restarted on the shared database"
    return False, "still running on its former database; stop it, and start it again"


def _start(settings: Settings, terminal: Terminal, env: tuple[str, ...], *, no_service: bool) -> tuple[bool, str]:
    """Offer the service. Return whether the daemon runs, and the words for that."""
    idle = "not running; `postroom serve` starts it"
    if not no_service and (obstacle := service_unit.find_obstacle()):
        return False, f"{idle}. {obstacle.capitalize()}."
    if no_service or not (terminal.yes or terminal.confirm("Start Postroom now, and at each login?", default=True)):
        return False, idle
    try:
        dropped = ", ".join(service.start(settings, env, terminal.waiting).dropped)
    except Unavailable as error:
        return False, f"{idle}. The service was not started: {error}"
    lacks = f" It lacks the variables {dropped}; to add one: postroom service install --env NAME" * bool(dropped)
    return True, f"running as a service, which starts at each login.{lacks}"
