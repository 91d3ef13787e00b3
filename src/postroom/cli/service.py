"""`postroom service`: run the daemon under systemd or launchd."""

import shlex
import sys
from collections.abc import Callable, Iterable, Sequence
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from postroom.cli import background, output, service_environment, service_unit
from postroom.cli.command import Group
from postroom.cli.settings import load_settings
from postroom.errors import Unavailable

if TYPE_CHECKING:
    from postroom.core.settings import Settings


@click.group(cls=Group)
def service() -> None:
    """Run the daemon as a systemd or launchd user service."""


@service.command()
@click.option(
    "--env",
    multiple=True,
    metavar="NAME",
    help="Also carry over this variable, or a pattern such as 'AWS_*'. Repeatable.",
)
def install(env: tuple[str, ...]) -> None:
    """Start the daemon now, at each login, and after a crash.

    The service gets this shell's PATH, Postroom settings, API keys, proxy and PG* variables. The output names the
    variables that are left out. Run the command again after an upgrade, or after changing a variable.
    """
    settings = load_settings({})
    environment = start(settings, env)
    warn_of_protected_clones(runner.repository for runner in settings.runner)
    unit = service_unit.find_unit()
    carried = sorted(environment.carried)
    lines = [
        f"Installed {unit.file}. Postroom is running and starts at each login.",
        f"Variables: {', '.join(carried)}",
    ]
    if environment.dropped:
        lines.append(f"Not carried over (add with --env NAME): {', '.join(environment.dropped)}")
    output.answer({"file": str(unit.file), "carried": carried, "dropped": environment.dropped}, "\n".join(lines))
    if sys.platform == "linux":
        output.next_steps("loginctl enable-linger  # to start it with the machine, before you log in")


def warn_of_protected_clones(clones: Iterable[str | Path]) -> None:
    """Name the clones that macOS may hide from the service."""
    from postroom.core.macos_privacy import predict_refusal

    for clone in dict.fromkeys(clones):
        if warning := predict_refusal(clone):
            output.warn(warning)


def start(
    settings: "Settings", env: Sequence[str], waiting: Callable[[str], AbstractContextManager[Any]] = nullcontext
) -> service_environment.Environment:
    """Install the service and wait for its daemon; raise Unavailable."""
    from postroom.core.settings_loader import write

    command = [sys.executable, "-P", "-m", "postroom", "serve", "--data", str(settings.data.absolute())]
    environment, hint = (
        service_environment.select(settings, extra=env),
        f"let your system start this: {shlex.join(command)}",
    )
    if obstacle := service_unit.find_obstacle():
        raise Unavailable(obstacle, hint=f"postroom serve  # or {hint}")
    _confirm_keys(settings, environment.carried, named=env)
    unit = service_unit.find_unit()
    is_new = not unit.file.exists()
    write(unit.file, service_unit.describe_service(command, environment.carried))
    with waiting("starting the service"):
        background.stop()  # the service takes its place
        try:
            service_unit.run_manager(unit.start)
        except Unavailable as error:
            if is_new:
                unit.file.unlink()
            raise Unavailable(str(error), hint=hint) from None
        background.wait_for_service()
    return environment


@service.command()
def uninstall() -> None:
    """Stop the daemon and remove the service."""
    unit = service_unit.find_unit()
    try:
        service_unit.run_manager(unit.stop)  # a service goes on running after its file was deleted
    except Unavailable:
        if unit.file.exists():
            raise
        advice = "To stop a daemon that runs in the background: postroom serve --stop"
        output.answer({"removed": None}, f"No service is installed. {advice}")
        return
    unit.file.unlink(missing_ok=True)
    output.answer({"removed": str(unit.file)}, f"Removed {unit.file}.")


def _confirm_keys(settings: "Settings", carried: dict[str, str], *, named: Sequence[str]) -> None:
    """Leave out each API key that would replace a subscription, unless a person wants it."""
    from postroom.cli.terminal import Terminal
    from postroom.programs import accounts

    keys = {
        each.variable: (program, each)
        for runner in settings.runner
        for program, each in accounts.list_unasked_keys(runner, settings.data)
    }
    for variable in keys.keys() & carried.keys() - {*named, *settings.environment()}:
        output.warn(accounts.describe_replacement(*keys[variable]))
        if not (sys.stdin.isatty() and Terminal().confirm(f"Give the service {variable}?", default=False)):
            output.warn(f"{variable} is left out; --env {variable} carries it")
            del carried[variable]
