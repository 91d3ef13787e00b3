"""Adapters for the agent programs that runners start: command line, permissions and output format.

The package imports no third-party library, because every run loads it before the program can start.
"""

from collections.abc import Sequence
from importlib import import_module
from pathlib import PurePath

from postroom.known_programs import KNOWN_PROGRAMS
from postroom.known_programs.record import Headless
from postroom.programs.base import Program
from postroom.programs.model import Account, EntryKind, ProgramResult, TranscriptEntry, Trouble, TroubleKind, Usage
from postroom.programs.parser import Parser
from postroom.sandbox.model import Invocation

__all__ = [
    "Account",
    "EntryKind",
    "Invocation",
    "Parser",
    "Program",
    "ProgramResult",
    "TranscriptEntry",
    "Trouble",
    "TroubleKind",
    "Usage",
    "program_for",
]

KNOWN = {program.command: program.headless for program in KNOWN_PROGRAMS if program.headless}
"""The programs that Postroom can start without a terminal, by the executable's name."""
_BY_PROTOCOL = {"acp": Headless(adapter="acp.program.AcpProgram"), "stdin": Headless(adapter="custom.CustomProgram")}


def program_for(
    executable: str,
    arguments: Sequence[str] = (),
    *,
    protocol: str | None = None,
    repository: str | None = None,
    workspace: str = "",
    attachments: str = "",
    is_sandboxed: bool = False,
    allow_tools: Sequence[str] = (),
) -> Program:
    """Return the adapter for a runner's `program` setting, chosen by the executable's file name and the `protocol`."""
    headless = KNOWN.get(PurePath(executable).name, _BY_PROTOCOL["stdin"])
    if protocol and protocol != _import_adapter(headless.adapter).protocol:
        headless = _BY_PROTOCOL[protocol]  # the record's options would select the other protocol
    adapter = _import_adapter(headless.adapter)
    return adapter(
        executable,
        arguments,
        headless=headless,
        repository=repository,
        workspace=workspace,
        attachments=attachments,
        is_sandboxed=is_sandboxed,
        allow_tools=allow_tools,
    )


def _import_adapter(path: str) -> type[Program]:
    """Import an adapter's class. A run loads only the one that it uses."""
    module, _, name = path.rpartition(".")
    adapter: type[Program] = getattr(import_module(f"{__name__}.{module}"), name)
    return adapter
