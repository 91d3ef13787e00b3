"""Render docs/reference/commands.md from the click commands."""

import inspect

import click

from interface import console_scripts, walk_commands
from postroom.cli.command import ALIASES
from postroom.cli.main import SECTIONS

JSON_OPTION = ("--json", "Print JSON.")
"""Nearly every command has it, so the page explains it once."""


def describe(context: click.Context) -> str:
    """Return a command's section: usage, help text and options."""
    command, name = context.command, context.command_path
    heading = "###" if name.count(" ") > 1 else "##"
    usage = [name, *command.collect_usage_pieces(context)]
    records = [record for parameter in command.params if (record := parameter.get_help_record(context))]
    if JSON_OPTION in records:
        records.remove(JSON_OPTION)
        usage.insert(2, "[--json]")  # after [OPTIONS]
    blocks = [f"{heading} {name}", f"    {' '.join(usage)}"]
    for text in filter(None, (command.help, command.epilog)):
        for paragraph in inspect.cleandoc(text).split("\n\n"):
            blocks.append(f"```{paragraph[1:]}\n```" if paragraph.startswith("\b") else paragraph)
    cells = [[" ".join(cell.split()).replace("|", r"\|") for cell in record] for record in records]
    if rows := [f"| `{option}` | {help} |" for option, help in cells if help or option.startswith("-")]:
        blocks.append("\n".join(["| Option | Description |", "| --- | --- |", *rows]))
    return "\n\n".join(blocks)


def render() -> str:
    index = ["| Topic | Commands |", "| --- | --- |"]
    for title, names in SECTIONS.items():
        index.append(f"| {title} | {', '.join(f'[{name}](#postroom-{name})' for name in names)} |")
    aliases = f"Aliases: {', '.join(f'`{alias}` for `{name}`' for alias, name in ALIASES.items())}."
    sections = [describe(context) for root in console_scripts() for context in walk_commands(root)]
    return "\n\n".join(["\n".join(index), aliases, *sections]) + "\n"
