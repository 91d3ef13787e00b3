"""Render docs/reference/commands.md from the click commands."""

import inspect

import click

from interface import console_scripts, walk_commands
from postroom.cli.command import ALIASES
from postroom.cli.main import SECTIONS


def describe(context: click.Context) -> str:
    """Return a command's section: usage, help text and options."""
    command, name = context.command, context.command_path
    heading = "###" if name.count(" ") > 1 else "##"
    blocks = [f"{heading} {name}", f"    {name} {' '.join(command.collect_usage_pieces(context))}"]
    for text in filter(None, (command.help, command.epilog)):
        for paragraph in inspect.cleandoc(text).split("\n\n"):
            blocks.append(f"```{paragraph[1:]}\n```" if paragraph.startswith("\b") else paragraph)
    records = filter(None, (parameter.get_help_record(context) for parameter in command.params))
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
