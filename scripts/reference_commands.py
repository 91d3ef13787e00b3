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


def describe(context: click.Context) -> str:
    """Return a command's help text and options."""
    command = context.command
    records = [record for record in list_options(context) if record != JSON_OPTION and not is_paging(record)]
    blocks = []
    for text in filter(None, (command.help, command.epilog)):
        for paragraph in inspect.cleandoc(text).split("\n\n"):
            blocks.append(f"```{paragraph[1:]}\n```" if paragraph.startswith("\b") else paragraph)
    items = []
    for option, text in records:
        if text:
            items.append(f"- `{option}`: {' '.join(text.split())}")
        elif option.startswith("-"):
            items.append(f"- `{option}`")
    if items:
        blocks.append("\n".join(items))
    return "\n\n".join(blocks)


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
    sections = []
    first_names: dict[str, str] = {}
    for context in contexts:
        text = describe(context)
        first_name = first_names.setdefault(text, context.command_path)
        if first_name != context.command_path:
            text = f"The same as `{first_name}`."
        sections += [introduce(context), text]
    shared_options = [describe_json(contexts), describe_paging(contexts)]
    return "\n\n".join(["\n".join(index), aliases, *shared_options, *sections]) + "\n"
