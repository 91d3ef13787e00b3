"""Render docs/reference/commands.md from the click commands."""

import inspect

import click

from interface import console_scripts, walk_commands
from postroom.cli.command import ALIASES
from postroom.cli.main import SECTIONS

JSON_OPTION = ("--json", "Print JSON.")
"""Nearly every command has it, so the page names those that do not."""
PAGING_OPTIONS = ("-n, --limit ", "--cursor ")
"""They work alike in every command that lists something, so the page explains them once."""


def list_options(context: click.Context) -> list[tuple[str, str]]:
    return [record for parameter in context.command.params if (record := parameter.get_help_record(context))]


def is_paging(record: tuple[str, str]) -> bool:
    option, _ = record
    return option.startswith(PAGING_OPTIONS)


def introduce(context: click.Context) -> str:
    """Return a command's heading with its arguments. A top-level command has them below, to keep its anchor."""
    name = context.command_path
    arguments = []
    for parameter in context.command.params:
        arguments += parameter.get_usage_pieces(context)
    usage = " ".join([name, *arguments])
    if name.count(" ") > 1:
        return f"### {usage}"
    if arguments:
        return f"## {name}\n\n    {usage}"
    return f"## {name}"


def describe_command(command: click.Command) -> str:
    """Return a command's help text."""
    blocks = []
    for text in filter(None, (command.help, command.epilog)):
        for paragraph in inspect.cleandoc(text).split("\n\n"):
            blocks.append(f"```{paragraph[1:]}\n```" if paragraph.startswith("\b") else paragraph)
    return "\n\n".join(blocks)


def describe_options(context: click.Context, first_commands: dict[tuple[str, str], str]) -> str:
    """Return a command's options as a list. One that an earlier command has too is only named."""
    items = []
    shared: dict[str, list[str]] = {}
    for record in list_options(context):
        option, text = record
        if record == JSON_OPTION or is_paging(record):
            continue
        first_command = first_commands[record]
        if text and first_command != context.command_path:
            shared.setdefault(first_command, []).append(f"`{option}`")
        elif text:
            items.append(f"- `{option}`: {' '.join(text.split())}")
        elif option.startswith("-"):
            items.append(f"- `{option}`")
    for command, options in shared.items():
        items.append(f"- {', '.join(options)}: As for `{command.removeprefix('postroom ')}`.")
    return "\n".join(items)


def describe_commands(contexts: list[click.Context]) -> list[str]:
    """Return the blocks of all commands' sections."""
    blocks = []
    first_names: dict[click.Command, str] = {}
    first_commands: dict[tuple[str, str], str] = {}
    for context in contexts:
        blocks.append(introduce(context))
        first_name = first_names.setdefault(context.command, context.command_path)
        if first_name != context.command_path:
            blocks.append(f"The same as `{first_name}`.")
            continue
        for record in list_options(context):
            first_commands.setdefault(record, context.command_path)
        blocks.append(describe_command(context.command))
        if options := describe_options(context, first_commands):
            blocks.append(options)
    return blocks


def describe_json(contexts: list[click.Context]) -> str:
    names = []
    for context in contexts:
        if not isinstance(context.command, click.Group) and JSON_OPTION not in list_options(context):
            names.append(f"`{context.command_path.removeprefix('postroom ')}`")
    return f"With `--json`, a command prints JSON instead of text. Only these lack that option: {', '.join(names)}."


def describe_paging(contexts: list[click.Context]) -> str:
    names = []
    for context in contexts:
        if any(map(is_paging, list_options(context))):
            names.append(f"`{context.command_path.removeprefix('postroom ')}`")
    return (
        f"These commands print one page at a time: {', '.join(names)}. "
        "`-n` or `--limit` sets the page size, and `--cursor` continues after an earlier page."
    )


def render() -> str:
    index = ["| Topic | Commands |", "| --- | --- |"]
    for title, names in SECTIONS.items():
        index.append(f"| {title} | {', '.join(f'[{name}](#postroom-{name})' for name in names)} |")
    aliases = f"Aliases: {', '.join(f'`{alias}` for `{name}`' for alias, name in ALIASES.items())}."
    contexts = [context for root in console_scripts() for context in walk_commands(root)]
    sections = describe_commands(contexts)
    shared_options = [describe_json(contexts), describe_paging(contexts)]
    return "\n\n".join(["\n".join(index), aliases, *shared_options, *sections]) + "\n"
