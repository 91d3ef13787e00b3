"""`postroom service`: run the daemon under systemd or launchd."""

import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path
from typing import TYPE_CHECKING

import click

from postroom.cli import output
from postroom.cli.command import Group
from postroom.cli.connect import call, call_until
from postroom.cli.serve import load_settings
from postroom.errors import Unavailable

if TYPE_CHECKING:
    from postroom.settings import Settings

if sys.platform == "darwin":
    SERVICE = Path.home() / "Library/LaunchAgents/postroom.plist"
    START, STOP = f"launchctl unload '{SERVICE}'; launchctl load -w '{SERVICE}'", f"launchctl unload -w '{SERVICE}'"
else:
    SERVICE = Path(os.environ.get("XDG_CONFIG_HOME") or Path.home() / ".config", "systemd/user/postroom.service")
    START = "systemctl --user daemon-reload && systemctl --user enable postroom && systemctl --user restart postroom"
    STOP = "systemctl --user disable --now postroom"


@click.group(cls=Group)
def service() -> None:
    """Start the daemon at login, and keep it running."""


@service.command()
def install() -> None:
    """Start the daemon now, at each login, and after a crash.

    Run this again after an update, and after a change of the variables that Postroom reads.
    """
    from postroom.settings import write

    settings = load_settings({})
    command = [sys.executable, "-P", "-m", "postroom", "serve", "--data", str(settings.data.absolute())]
    is_new = not SERVICE.exists()
    write(SERVICE, _describe_service(command, _read_environment(settings)))
    try:
        _run(START)
    except Unavailable as error:
        if is_new:
            SERVICE.unlink()
        raise Unavailable(str(error), hint=f"let your system start this: {shlex.join(command)}") from None
    call_until(lambda _: call("GET", "/health"), 20, bool)
    output.answer({"file": str(SERVICE)}, f"Postroom runs, and starts at each login, as {SERVICE} says.")
    if sys.platform == "linux":
        output.next_steps("loginctl enable-linger  # to start it with the machine, before you log in")


@service.command()
def uninstall() -> None:
    """Stop the daemon, and start it no longer."""
    _run(STOP)
    SERVICE.unlink(missing_ok=True)
    output.answer({"removed": str(SERVICE)}, f"Removed {SERVICE}.")


def _run(command: str) -> None:
    ran = subprocess.run(command, shell=True, capture_output=True, text=True, timeout=60)
    if ran.returncode:
        raise Unavailable(ran.stderr.strip())


def _read_environment(settings: "Settings") -> dict[str, str]:
    """Return the variables that the daemon needs: settings, the secrets that they name, and where programs are."""
    text = settings.config.read_text() if settings.config.exists() else ""
    secrets = {name: os.environ[name] for name in re.findall(r"\benv:(\w+)", text) if name in os.environ}
    variables = {variable: str(getattr(settings, key)) for key, variable in settings.origin.items()}
    return {"PATH": os.environ["PATH"], **secrets, **variables}


def _describe_service(command: list[str], environment: dict[str, str]) -> str:
    """Return the file from which launchd or systemd knows what to run."""
    if sys.platform == "darwin":
        import plistlib

        log = str(Path.home() / "Library/Logs/postroom.log")
        plist = {"Label": "postroom", "ProgramArguments": command, "EnvironmentVariables": environment}
        plist |= {"RunAtLoad": True, "KeepAlive": {"SuccessfulExit": False}, "StandardErrorPath": log}
        return plistlib.dumps(plist).decode()

    def quote(words: Iterable[str]) -> str:
        return " ".join(output.to_json(word, None) for word in words).replace("%", "%%")

    words = quote(command).replace("$", "$$")
    variables = quote(f"{name}={value}" for name, value in environment.items())
    return Path(__file__).with_name("postroom.service").read_text().format(command=words, variables=variables)
