"""Adapters for the agent programs that runners start: command line, permissions and output format.

The package imports only the standard library, because every run loads it before the program can start.
"""

from collections.abc import Sequence
from pathlib import PurePath

from postroom.runners.programs.base import Parser, Program
from postroom.runners.programs.claude import ClaudeCode
from postroom.runners.programs.codex import Codex
from postroom.runners.programs.custom import CustomProgram
from postroom.runners.programs.model import Denial, Entry, EntryKind, Invocation, Result, Trouble, TroubleKind, Usage
from postroom.runners.programs.opencode import Opencode

__all__ = [
    "Denial",
    "Entry",
    "EntryKind",
    "Invocation",
    "Parser",
    "Program",
    "Result",
    "Trouble",
    "TroubleKind",
    "Usage",
    "program_for",
]

KNOWN: dict[str, type[Program]] = {"claude": ClaudeCode, "codex": Codex, "opencode": Opencode}


def program_for(
    executable: str,
    arguments: Sequence[str] = (),
    *,
    repository: str | None = None,
    workspace: str = "",
    attachments: str = "",
    is_sandboxed: bool = False,
) -> Program:
    """Return the adapter for a runner's `program` setting, chosen by the executable's file name."""
    return KNOWN.get(PurePath(executable).name, CustomProgram)(
        executable,
        arguments,
        repository=repository,
        workspace=workspace,
        attachments=attachments,
        is_sandboxed=is_sandboxed,
    )
