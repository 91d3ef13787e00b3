"""Turn the options of `team start` into those of its team. What cannot work is refused before anything is made."""

import os
import shlex
import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import click

from postroom.cli.command import WrongUsage
from postroom.cli.run import require_valid_syntax
from postroom.core.redaction import Redactor, find_in_command
from postroom.errors import NotFound
from postroom.git.repository import Repository
from postroom.known_programs import KNOWN_PROGRAMS
from postroom.provisioning.templates import parse_templates
from postroom.sandbox.allowances import Allowances
from postroom.terminal.checker.launch.preflight import find_problem
from postroom.terminal.checker.launch.sandbox_consent import choose_sandbox
from postroom.terminal.launching.confining import plan_launch
from postroom.terminal.team.record import TeamOptions
from postroom.terminal.team.registration import NAMES

PROGRAMS = [program.command for program in KNOWN_PROGRAMS if program.screen]
"""The agent programs whose screens Postroom can read."""
DEFAULT_WORKERS = 2
CHECK_HINT = "postroom team start --check pytest …"


@dataclass(frozen=True, kw_only=True)
class GivenOptions:
    """What was typed this time."""

    lead: str | None
    workers: Sequence[str]
    check: str | None
    check_timeout_s: int | None = None
    env: Sequence[str]
    prepare: str | None
    allow: Sequence[str] = ()
    no_sandbox: bool | None = None


def choose_options(
    given: GivenOptions, earlier: TeamOptions | None, clone: Repository, *, may_ask: bool
) -> TeamOptions:
    """An option that is given replaces the remembered one."""
    allow = Allowances.parse(filter(None, given.allow)).entries  # an empty one only clears the list
    commands = _choose_commands(given, earlier, may_ask=may_ask)
    directory = os.getcwd()
    if earlier and given.check is None and os.path.isdir(earlier.directory):
        directory = earlier.directory
    if earlier is None:
        check = _ask_for_check(clone, may_ask=may_ask) if given.check is None else given.check
        return TeamOptions(
            commands=commands,
            check=check,
            env=list(given.env),
            prepare=given.prepare,
            directory=directory,
            check_timeout_s=given.check_timeout_s,
            allow=allow,
            no_sandbox=bool(given.no_sandbox),
        )
    return TeamOptions(
        commands=commands,
        check=earlier.check if given.check is None else given.check,
        env=list(given.env) or earlier.env,
        prepare=earlier.prepare if given.prepare is None else given.prepare,
        directory=directory,
        check_timeout_s=given.check_timeout_s or earlier.check_timeout_s,
        allow=allow if given.allow else earlier.allow,
        no_sandbox=earlier.no_sandbox if given.no_sandbox is None else given.no_sandbox,
    )


def refuse_what_cannot_work(options: TeamOptions, clone: Repository) -> None:
    for command in options.commands:
        if not shutil.which(command[0]):
            hint = "install it, or choose another with --lead or --worker"
            raise NotFound(f"there is no program {command[0]} on the PATH", hint=hint)
    if not options.check.strip():
        raise WrongUsage("--check needs the command that runs your tests", hint=CHECK_HINT)
    require_valid_syntax("--check", options.check)
    if options.prepare is not None:
        require_valid_syntax("--prepare", options.prepare)
    templates = parse_templates(options.env, options.prepare)
    variables = os.environ | templates.environment
    if problem := find_problem(options.check.strip(), clone, Path(options.directory), variables):
        shown = Redactor(find_in_command(options.check)).text(options.check)
        hint = "activate the environment of your tests, or give another --check"
        raise WrongUsage(f"the check `{shown}` does not work: {problem}", hint=hint)
    is_sandboxed = not options.no_sandbox and choose_sandbox(clone)
    plan_launch(clone, templates, options.allow, is_sandboxed=is_sandboxed, has_worktree=True)


def _choose_commands(given: GivenOptions, earlier: TeamOptions | None, *, may_ask: bool) -> list[list[str]]:
    lead = [] if given.lead is None else [_split("--lead", given.lead)]
    workers = [_split("--worker", worker) for worker in given.workers]
    if len(workers) >= len(NAMES):
        raise WrongUsage(f"a team may have at most {len(NAMES) - 1} workers")
    if earlier:
        return [*(lead or earlier.commands[:1]), *(workers or earlier.commands[1:])]
    if lead and workers:
        return [*lead, *workers]
    named = [command[0] for command in [*lead, *workers] if Path(command[0]).name in PROGRAMS]
    default = [named[0] if named else _choose_program(may_ask=may_ask)]
    return [*(lead or [default]), *(workers or [default] * DEFAULT_WORKERS)]


def _split(option: str, command: str) -> list[str]:
    try:
        words = shlex.split(command)
    except ValueError as error:
        raise WrongUsage(f"{option} cannot be read: {str(error).lower()}") from None
    if not words:
        raise WrongUsage(f"{option} needs the command of an agent program", hint=f"postroom team start {option} claude")
    program = os.path.expanduser(words[0])
    return [os.path.abspath(program) if os.sep in program else program, *words[1:]]


def _choose_program(*, may_ask: bool) -> str:
    installed = [program for program in PROGRAMS if shutil.which(program)]
    if not installed:
        hint = "install one, or name another with --lead and --worker"
        raise NotFound(f"there is no agent program on the PATH, such as {', '.join(PROGRAMS[:3])}", hint=hint)
    if len(installed) == 1:
        return installed[0]
    if not may_ask:
        hint = f"add --lead {installed[0]}, which the workers then use too"
        raise WrongUsage(f"several agent programs are installed: {', '.join(installed)}", hint=hint)
    return str(
        click.prompt("Which agent program shall the team use?", installed[0], type=click.Choice(installed), err=True)
    )


def _ask_for_check(clone: Repository, *, may_ask: bool) -> str:
    """No file may name the command unasked, since it may run with the user's rights."""
    if not may_ask:
        raise WrongUsage("a new team needs --check, with the command that runs your tests", hint=CHECK_HINT)
    from postroom.checking.configuration import configure  # slow to load
    from postroom.checking.standalone.local import suggest_command
    from postroom.cli.settings import has_settings, load_settings
    from postroom.cli.terminal import Terminal

    terminal = Terminal()
    command = suggest_command(clone, configure(clone, load_settings({}) if has_settings() else None), terminal)
    if command:
        terminal.say("This command would check each agent's work:")
        terminal.quote(command)
        if terminal.confirm("Use it?", default=True):
            return command
    return terminal.ask("Which command runs your tests?")
