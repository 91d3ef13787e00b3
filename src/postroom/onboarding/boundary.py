"""Decide whether a new runner gets the sandbox."""

from pathlib import Path

from postroom.core.settings import Runner
from postroom.errors import Invalid
from postroom.onboarding.accounts import variables_of
from postroom.onboarding.dialog import Dialog
from postroom.runners.variants import name_of, program_of, variants
from postroom.sandbox.bubblewrap import find_obstacle
from postroom.sandbox.config import folders_of


def choose_sandbox(wanted: bool | None, *, runner: Runner, data: Path, dialog: Dialog) -> bool:
    """Without a flag or a person, it is on only where the program can reach its model from inside."""
    if wanted is False:
        return False
    if obstacle := find_obstacle():
        if wanted:
            raise Invalid(obstacle, hint="postroom init --no-sandbox")
        dialog.say(f"There will be no sandbox: {obstacle}")
        return False
    if wanted:
        return True
    first, program = variants(runner)[0], runner.program
    is_known, works = program_of(first).is_known, not needs_login(first, data)
    if dialog.may_ask:
        dialog.say(
            "In the sandbox, the agent may run any command. It works on a copy of this repository, cannot read your "
            "personal files, and can connect only to allowed hosts."
        )
        if not works:
            dialog.say(f"{program} needs a login of its own there, or an API key.")
        is_wanted = dialog.confirm("Use the sandbox?", default=is_known)
        dialog.say()
        return is_wanted
    if not (is_known and works):
        reason = f"{program} is not logged in there" if is_known else "a program of your own may need your files"
        dialog.say(f"There will be no sandbox, since {reason}. --sandbox turns it on.")
    return is_known and works


def needs_login(variant: Runner, data: Path) -> bool:
    program = program_of(variant)
    return program.is_known and not program.has_login(variables_of(variant), folders_of(data, variant.name).login)


def list_logins(runner: Runner, data: Path) -> list[str]:
    """Return the commands that give the runner's programs the logins that they lack in its sandbox."""
    return [
        f"postroom runner login {runner.name}" + f" --program {name_of(each.program)}" * bool(position)
        for position, each in enumerate(variants(runner))
        if runner.sandbox and program_of(each).login and needs_login(each, data)
    ]
