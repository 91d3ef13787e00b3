"""`postroom runner try`, `allow` and `login`. They work on this machine's settings, with or without a daemon."""

import os
import re
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.checking.detect.api import describe_problems, name_problems
from postroom.cli import output
from postroom.cli.settings import load_settings
from postroom.cli.terminal import Terminal
from postroom.core.hosts import Host
from postroom.core.settings import Runner, Settings
from postroom.core.untrusted import UntrustedFolder
from postroom.errors import Invalid, NotFound
from postroom.programs.acp.rules import rules_for
from postroom.programs.variants import name_of, program_of, variants
from postroom.sandbox.bubblewrap import find_obstacle
from postroom.sandbox.config import folders_of
from postroom.sandbox.environment import Secrets
from postroom.sandbox.profile import CREDENTIALS
from postroom.unattended.onboarding import document, proof, summary
from postroom.unattended.onboarding.sharing import recipe_of


def try_runner(name: str) -> int:
    settings, runner = _find(name)
    if runner.sandbox and (obstacle := find_obstacle()):
        raise Invalid(obstacle)
    terminal = Terminal()
    outcome = proof.prove_again(runner, settings, terminal)
    notes = summary.describe_notes([*outcome.notes, proof.find_unused_file(runner)])
    terminal.say()
    terminal.show(f"The trial of {name}", [*summary.describe_checks(outcome, recipe_of(runner)), *notes])
    if problems := describe_problems(outcome, runner):
        terminal.say()
        terminal.show(name_problems(outcome), problems)
    if outcome.verdict == "impossible":
        output.next_steps(f"postroom runner try {name}  # once that is fixed")
    elif outcome.verdict not in ("proved", "unproved"):
        output.next_steps(f"postroom init --update  # in {runner.repository}, to look for other commands")
    return int(not outcome.has_passed)


def allow_tools(name: str, tools: tuple[str, ...]) -> None:
    settings, runner = _find(name)
    if wrong := [each for each in tools if not re.fullmatch(r"[\w./+-]+( [\w./+:-]+)*", each)]:
        raise Invalid(f"{wrong[0]!r} is not the name of a command", hint=f"postroom runner allow {name} --tool make")
    programs = [program_of(each) for each in variants(runner)]
    first, *others = (each.arguments_allowing(tools) for each in programs)
    changes: dict[str, object] = {"arguments": first} if first else {}
    if any(others):
        changes["fallback"] = [
            each.model_dump(exclude_unset=True) | ({"arguments": arguments} if arguments else {})
            for each, arguments in zip(runner.fallback, others, strict=True)
        ]
    if any(each.protocol == "acp" for each in programs):
        changes["allow_tools"] = list(dict.fromkeys([*runner.allow_tools, *rules_for(tools)]))
    if not changes:
        raise Invalid(
            f"Postroom cannot allow single commands for {runner.program}",
            hint=f"edit its arguments in {settings.config}",
        )
    document.store(settings.config, {"runner": {"name": runner.name, **changes}})
    Terminal().say(f"From its next run on, {runner.name} may run {', '.join(tools)}.")


def allow(name: str, hosts: tuple[str, ...]) -> None:
    settings, runner = _find(name)
    try:
        for each in hosts:
            Host.parse(each)
    except ValueError as error:
        raise Invalid(str(error), hint=f"postroom runner allow {name} example.com") from None
    allowed = list(dict.fromkeys([*runner.allow_hosts, *(each.strip().lower() for each in hosts)]))
    document.store(settings.config, {"runner": {"name": runner.name, "allow_hosts": allowed}})
    Terminal().say(f"From its next run on, the sandbox of {runner.name} may connect to {', '.join(allowed)}.")


def log_in(name: str, arguments: tuple[str, ...], wanted: str | None = None) -> int:
    """Run the program's own login on this terminal, and move the result to where the sandbox has it.

    A browser must reach the login, so it runs outside: in an empty folder, since an agent may have left hooks.
    """
    settings, runner = _find(name)
    if not runner.sandbox:
        raise Invalid(f"{runner.name} has no sandbox, so it uses your own login")
    if not (found := [each for each in variants(runner) if not wanted or name_of(each.program) == name_of(wanted)]):
        raise NotFound(f"{runner.name} has no program {wanted}", hint="postroom runner list")
    runner, program = found[0], program_of(found[0])
    if not (login := program.headless.login):
        hint = f"give it {program.headless.key}"
        raise Invalid(f"{runner.program} has no login command that Postroom knows", hint=hint)
    logins = folders_of(settings.data.resolve(), runner.name).login
    (logins / login.folder).mkdir(0o700, parents=True, exist_ok=True)
    with TemporaryDirectory(dir=logins) as empty:
        variables = os.environ | Secrets.of(settings).environment(runner.environment).variables
        variables = {each: value for each, value in variables.items() if each not in CREDENTIALS}
        command = [runner.program, *login.arguments, *arguments]
        try:
            if code := subprocess.call(command, env=variables | {login.variable: empty}, cwd=empty):
                return code
        except OSError as error:
            raise NotFound(f"{runner.program} cannot be started: {error.strerror}") from None
        files = [Path(empty, login.subfolder, each) for each in login.files]
        if not files[0].is_file():
            raise Invalid(f"{runner.program} has stored no login", hint=f"give the daemon {program.headless.key}")
        for file in filter(Path.exists, files):
            UntrustedFolder(file.parent).move_to(UntrustedFolder(logins / login.folder), file.name)
    Terminal().say(f"{runner.name} is logged in. If it is paused: postroom runner resume {runner.name}")
    return 0


def _find(name: str) -> tuple[Settings, Runner]:
    settings = load_settings({})
    if runner := next((each for each in settings.runner if each.name == name), None):
        return settings, runner
    known = ", ".join(each.name for each in settings.runner) or "none"
    raise NotFound(f"{settings.config} has no runner {name}; it has {known}", hint="postroom init")
