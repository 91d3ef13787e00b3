"""The options that `postroom run` adds to an agent program's command line."""

import re
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from postroom.core.files import read_text
from postroom.known_programs import find_record
from postroom.terminal.setup import jsonc

HELP_TIMEOUT_S = 30
SESSION_COMMANDS = ("resume", "fork")
"""The subcommands of Codex that take the options of a new session."""
UNLISTED_COMMANDS = ("remote-control", "rc")
"""Subcommands that Claude Code leaves out of its help."""


def approve_tools(command: Sequence[str], *, has_plugin: bool) -> list[str]:
    """Return the command with the option that allows Postroom's tools, if the program has one."""
    program = find_record(command[0])
    if program is None:
        return list(command)
    option = program.approval
    if has_plugin and program.plugin and program.plugin.approval:
        option = program.plugin.approval
    return _add(command, option) if option else list(command)


def avoid_shared_server(command: Sequence[str]) -> list[str]:
    """Keep a Codex session in its terminal's process, unless the user has chosen a server.

    The shared server does not say which terminal a call belongs to, and works on after the terminal has died.
    """
    has_chosen = any(word.partition("=")[0] in ("--no-daemon", "--remote", "--cloud") for word in command)
    if Path(command[0]).name != "codex" or has_chosen or "--no-daemon" not in _read_help(command[0]):
        return list(command)
    return _add(command, "--no-daemon")


def add_terminal_options(command: Sequence[str]) -> list[str]:
    """Return the command with the options that its program always gets, if there are any."""
    program = find_record(command[0])
    return _add(command, *program.terminal_options) if program and program.terminal_options else list(command)


def may_bypass_permissions(command: Sequence[str], user_folder: Path) -> bool:
    """Return whether Claude Code's options or settings turn its permission prompts off."""
    if any("dangerously-skip-permissions" in word or "bypassPermissions" in word for word in command):
        return True
    if any(word.startswith("--permission-mode") for word in command):
        return False
    for file in (Path(".claude/settings.local.json"), Path(".claude/settings.json"), user_folder / "settings.json"):
        with suppress(OSError, ValueError, LookupError, TypeError):
            return bool(jsonc.loads(read_text(file))["permissions"]["defaultMode"] == "bypassPermissions")
    return False


def _add(command: Sequence[str], *options: str) -> list[str]:
    """Insert options before the user's first one. In front of a prompt, they could take that as a further value."""
    position = next((index for index, word in enumerate(command) if word.startswith("-")), len(command))
    if position > 1 and command[1] not in SESSION_COMMANDS and command[1] in _list_subcommands(command[0]):
        return list(command)
    return [*command[:position], *options, *command[position:]]


def _list_subcommands(program: str) -> list[str]:
    section = _read_help(program).partition("Commands:\n")[2].partition("\n\n")[0]
    names = re.findall(rf"(?:^  (?:{Path(program).name} )?|\[aliases: )([\w|-]+)", section, re.MULTILINE)
    return [*UNLISTED_COMMANDS, *(alias for name in names for alias in name.split("|"))]


def _read_help(program: str) -> str:
    try:
        result = subprocess.run(
            [program, "--help"], stdin=subprocess.DEVNULL, capture_output=True, errors="replace", timeout=HELP_TIMEOUT_S
        )
    except subprocess.TimeoutExpired:
        return ""
    return result.stdout
