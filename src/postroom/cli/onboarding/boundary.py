"""Decide whether a new runner gets the sandbox."""

import os
from pathlib import Path

from postroom.cli.onboarding.dialog import confirm, say
from postroom.errors import Invalid
from postroom.runners.job import folders_of
from postroom.runners.programs import program_for
from postroom.runners.sandbox.bubblewrap import find_obstacle


def choose_sandbox(wanted: bool | None, *, program: str, runner: str, data: Path, may_ask: bool) -> bool:
    """Without a flag or a person, it is on only where the program can reach its model from inside."""
    if wanted is False:
        return False
    if obstacle := find_obstacle():
        if wanted:
            raise Invalid(obstacle, hint="postroom init --no-sandbox")
        say(f"There will be no sandbox: {obstacle}")
        return False
    if wanted:
        return True
    is_known, works = program_for(program).is_known, not needs_login(program, runner=runner, data=data)
    if may_ask:
        say("In a sandbox the agent may run anything, but sees none of your files, and reaches only listed hosts.")
        if not works:
            say(f"{program} needs a login of its own there, or an API key.")
        return confirm("Use the sandbox?", default=is_known)
    if not (is_known and works):
        reason = f"{program} is not logged in there" if is_known else "a program of your own may need your files"
        say(f"There will be no sandbox, since {reason}. --sandbox turns it on.")
    return is_known and works


def needs_login(program: str, *, runner: str, data: Path) -> bool:
    known = program_for(program)
    return known.is_known and not known.has_login(os.environ, folders_of(data, runner).login)
