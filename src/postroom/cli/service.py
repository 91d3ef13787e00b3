"""`postroom service`: run the daemon under systemd or launchd."""

import os
import shlex
import subprocess
import sys
from collections.abc import Callable, Iterable, Sequence
from contextlib import AbstractContextManager, nullcontext
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import click

from postroom.cli import output, service_environment
from postroom.cli.command import Group
from postroom.cli.serve import load_settings
from postroom.core.address import DATA_FOLDER
from postroom.core.request import call, call_until
from postroom.errors import Unavailable

if TYPE_CHECKING:
    from postroom.core.settings import Settings


class Unit(NamedTuple):
    """The file that describes the service, and the shell commands that start and stop it."""

    file: Path
    start: str
    stop: str
    resume: str
    """Starts it without a restart, and without changing whether it starts at login."""
    show_log: str


def find_unit() -> Unit:
    if sys.platform == "darwin":
        file = Path.home() / "Library/LaunchAgents/postroom.plist"
        path = shlex.quote(str(file))
        return Unit(
            file,
            start=f"launchctl unload {path}; launchctl load -w {path}",
            stop=f"launchctl unload -w {path}",
            resume=f"launchctl load {path}; launchctl start postroom",
            show_log="tail ~/Library/Logs/postroom.log",
        )
    return Unit(
        Path(os.environ.get("XDG_CONFIG_HOME") or Path.home() / ".config", "systemd/user/postroom.service"),
        start="systemctl --user daemon-reload && systemctl --user enable postroom && systemctl --user restart postroom",
        stop="systemctl --user disable --now postroom",
        resume="systemctl --user start postroom",
        show_log="journalctl --user --unit postroom --lines 20",
    )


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
    unit = find_unit()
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
    from postroom.git.macos_privacy import predict_refusal

    for clone in dict.fromkeys(clones):
        if warning := predict_refusal(clone):
            output.warn(warning)


def find_obstacle() -> str | None:
    """Return why no service can be installed here. Nothing is changed."""
    if sys.platform != "darwin":
        try:
            _run("systemctl --user show-environment", timeout_s=10)
        except Unavailable:
            return "Postroom cannot start at login, since you have no systemd user session"
    return None


def start(
    settings: "Settings", env: Sequence[str], waiting: Callable[[str], AbstractContextManager[Any]] = nullcontext
) -> service_environment.Environment:
    """Install the service and wait for its daemon; raise Unavailable."""
    from postroom.cli import background
    from postroom.core.settings_loader import write

    command = [sys.executable, "-P", "-m", "postroom", "serve", "--data", str(settings.data.absolute())]
    environment, hint = (
        service_environment.select(settings, extra=env),
        f"let your system start this: {shlex.join(command)}",
    )
    if obstacle := find_obstacle():
        raise Unavailable(obstacle, hint=f"postroom serve  # or {hint}")
    _confirm_keys(settings, environment.carried, named=env)
    unit = find_unit()
    is_new = not unit.file.exists()
    write(unit.file, _describe_service(command, environment.carried))
    with waiting("starting the service"):
        background.stop()  # the service takes its place
        try:
            _run(unit.start)
        except Unavailable as error:
            if is_new:
                unit.file.unlink()
            raise Unavailable(str(error), hint=hint) from None
        call_until(lambda _: call("GET", "/health"), 20, bool)
    return environment


def restart() -> bool:
    """Restart the service as it is installed. Return False if there is none; raise Unavailable."""
    unit = find_unit()
    if not unit.file.exists() or find_obstacle():
        return False
    _run(unit.start)
    call_until(lambda _: call("GET", "/health"), 20, bool)
    return True


def is_installed_for(data: Path) -> bool:
    """Return whether a service is installed, and not for another data folder."""
    file = find_unit().file
    if not file.exists():
        return False
    if sys.platform == "darwin":
        import plistlib

        return str(data) in plistlib.loads(file.read_bytes())["ProgramArguments"]
    text = file.read_text()
    if '"--data"' not in text:  # the user has written it
        return data == DATA_FOLDER or str(data) in text
    return _quote(["--data", str(data)]).replace("$", "$$") in text


def resume() -> None:
    """Start the installed service and wait for its daemon; raise Unavailable."""
    unit = find_unit()
    try:
        _run(unit.resume)
        call_until(lambda _: call("GET", "/health"), 20, bool)
    except Unavailable as error:
        raise Unavailable(f"the service {unit.file} did not start: {error}", hint=unit.show_log) from None


@service.command()
def uninstall() -> None:
    """Stop the daemon and remove the service."""
    unit = find_unit()
    try:
        _run(unit.stop)  # a service goes on running after its file was deleted
    except Unavailable:
        if unit.file.exists():
            raise
        advice = "To stop a daemon that runs in the background: postroom serve --stop"
        output.answer({"removed": None}, f"No service is installed. {advice}")
        return
    unit.file.unlink(missing_ok=True)
    output.answer({"removed": str(unit.file)}, f"Removed {unit.file}.")


def _run(command: str, timeout_s: int = 60) -> None:
    try:
        ran = subprocess.run(command, shell=True, capture_output=True, errors="replace", timeout=timeout_s)
    except subprocess.TimeoutExpired:
        raise Unavailable(f"`{command}` did not end in {timeout_s} s") from None
    if ran.returncode:
        raise Unavailable(ran.stderr.strip() or f"`{command}` ended with exit code {ran.returncode}")


def _describe_service(command: list[str], environment: dict[str, str]) -> str:
    """Return the file from which launchd or systemd knows what to run."""
    if sys.platform == "darwin":
        import plistlib

        log = str(Path.home() / "Library/Logs/postroom.log")
        plist = {"Label": "postroom", "ProgramArguments": command, "EnvironmentVariables": environment}
        plist |= {"RunAtLoad": True, "KeepAlive": {"SuccessfulExit": False}, "StandardErrorPath": log}
        plist["ProcessType"] = "Interactive"  # otherwise launchd throttles the CPU and disk of agents and checks
        return plistlib.dumps(plist).decode()
    words = _quote(command).replace("$", "$$")
    variables = _quote(f"{name}={value}" for name, value in environment.items())
    return Path(__file__).with_name("postroom.service").read_text().format(command=words, variables=variables)


def _quote(words: Iterable[str]) -> str:
    return " ".join(output.to_json(word, None) for word in words).replace("%", "%%")


def _confirm_keys(settings: "Settings", carried: dict[str, str], *, named: Sequence[str]) -> None:
    """Leave out each API key that would replace a subscription, unless a person wants it."""
    from postroom.cli.terminal import Terminal
    from postroom.onboarding import accounts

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
