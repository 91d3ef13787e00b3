"""Decide whether a runner gets the sandbox, and which logins its programs need there."""

from pathlib import Path

from postroom.core.dialog import Dialog
from postroom.core.settings import Runner
from postroom.errors import Invalid
from postroom.programs.accounts import needs_login
from postroom.programs.variants import name_of, program_of, variants
from postroom.sandbox.bubblewrap import find_obstacle


def choose_sandbox(wanted: bool | None, *, runner: Runner, data: Path, dialog: Dialog) -> bool:
    """Return whether to use the sandbox. `wanted` is the flag, if one was given. Only a person can go without one."""
    if wanted is False:
        return False
    if obstacle := find_obstacle():
        if not wanted and dialog.may_ask:
            dialog.say(f"The sandbox cannot be used: {obstacle}")
            if dialog.confirm("Let the agent and its code run with all your rights?", default=False):
                return False
        raise Invalid(obstacle, hint="to let the agent run with all your rights, add --no-sandbox")
    if wanted or not dialog.may_ask:
        return True

    dialog.say(
        "In the sandbox, the agent may run any command. It works on a copy of this repository, cannot read your "
        "personal files, and can connect only to allowed hosts."
    )
    if needs_login(variants(runner)[0], data):
        dialog.say(f"{runner.program} needs a login of its own there, or an API key.")
    answer = dialog.confirm("Use the sandbox?", default=True)
    dialog.say()
    return answer


def list_logins(runner: Runner, data: Path) -> list[str]:
    """Return the commands that give the runner's programs the logins that they lack in its sandbox."""
    if not runner.sandbox:
        return []
    commands = []
    for position, variant in enumerate(variants(runner)):
        if program_of(variant).headless.login and needs_login(variant, data):
            command = f"postroom runner login {runner.name}"
            if position > 0:
                command += f" --program {name_of(variant.program)}"
            commands.append(command)
    return commands
