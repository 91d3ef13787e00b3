"""`postroom setup`: connect agent programs to Postroom, and take that back."""

import json
import os
import shutil
from operator import itemgetter

import click

from postroom.cli import output
from postroom.cli.command import Command
from postroom.core.address import data_folder
from postroom.errors import NotFound
from postroom.known_programs import BY_NAME
from postroom.terminal.setup.agent_programs import NAME, PROGRAMS, describe, plan

COLUMNS = [
    output.Column("NAME", itemgetter("name")),
    output.Column("PROGRAM", itemgetter("program"), text=True),
    output.Column("STATUS", itemgetter("status")),
]


@click.command(cls=Command)
@click.argument("name", type=click.Choice([*PROGRAMS, "other"]), required=False, metavar="[NAME]")
@click.option("--remove", is_flag=True, help="Undo the setup.")
@click.option("--dry-run", is_flag=True, help="Show the steps without changing anything.")
def setup(name: str | None, remove: bool, dry_run: bool) -> None:
    """Connect Claude Code, Codex or another agent program.

    Installs the MCP server, a skill and, where supported, hooks for messages and file reservations.
    Without NAME, lists the supported programs and their status.
    """
    if name is None:
        programs = PROGRAMS.items()
        rows = [{"name": name, "program": each.title, "status": describe(each)} for name, each in programs]
        return output.table(rows, COLUMNS, "")
    if name == "other":
        entry = {"mcpServers": {NAME: PROGRAMS["cursor"].entry}}
        return output.answer(entry, f"Add this to the program's settings:\n{json.dumps(entry, indent=2)}")
    program = PROGRAMS[name]
    if BY_NAME[name].plugin and not shutil.which(program.command):
        raise NotFound(f"{program.title} is not installed: no {program.command} is on the PATH", hint="postroom setup")
    steps = plan(program, remove)
    if dry_run:
        return output.answer(list(steps), "\n".join(steps) or "Nothing is left to do.")
    for step in steps.values():
        step()
    done = f"{program.title} is {'disconnected' if remove else 'connected'}. Restart it if it is running."
    output.answer(list(steps), done)
    if not remove:
        start = program.command if BY_NAME[name].is_editor else f"postroom run -- {program.command}"
        trust = "trust the hooks when it asks, " if name == "codex" else ""
        output.next_steps(f'{start}  # {trust}and say: "Take the next todo from Postroom."')
    return None


@click.command()
@click.argument("client")
@click.argument("event")
def hook(client: str, event: str) -> None:
    """Forward a hook event from stdin to the daemon and print the response. Agent programs run this."""
    from postroom.cli import hook

    os.environ.setdefault("POSTROOM_DATA", str(data_folder()))
    hook.main()
