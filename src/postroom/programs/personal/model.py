"""What a user has set up for an agent program."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Literal, NamedTuple

OWN_NAME = "postroom"
"""The server and the skill from `postroom setup`. They act as the user, whereas a run has its own token and tools."""

Kind = Literal["instructions", "rules", "skills", "commands", "subagents"]


class Location(NamedTuple):
    """Where a program reads one kind of files. For `instructions` that is a file, and otherwise a folder."""

    kind: Kind
    source: Path
    path: str
    """The same place, relative to the sandbox's home or to the workspace."""
    suffix: str = ".md"


class Tool(NamedTuple):
    """A tool as its MCP server lists it."""

    name: str
    is_read_only: bool = False


class Restriction(NamedTuple):
    """A setting that keeps the user's program from calling some of a server's tools without a question."""

    source: str
    forbids: Callable[[Tool], bool]


@dataclass(frozen=True, kw_only=True)
class McpServer:
    """A server in the user's settings. It has a `command` or a `url`, with all variables filled in."""

    name: str
    folder: Path
    """Where it starts."""
    command: Sequence[str] = field(default=(), repr=False)
    variables: Mapping[str, str] = field(default_factory=dict, repr=False)
    url: str = field(default="", repr=False)
    headers: Mapping[str, str] = field(default_factory=dict, repr=False)
    headers_helper: str = field(default="", repr=False)
    """A shell command that prints further headers as a JSON object."""
    is_sse: bool = False
    """Whether the URL has the transport that preceded Streamable HTTP."""
    references: Sequence[str] = ()
    """The environment variables that its settings refer to."""
    options: Mapping[str, Any] = field(default_factory=dict)
    """Settings that the program applies itself, such as timeouts."""
    restrictions: Sequence[Restriction] = ()
    is_for_clone: bool = False
    """Whether the program uses it only in the user's clone."""
    problem: str = ""
    """Why it cannot start."""

    def find_restriction(self, tool: Tool) -> str:
        """Return the source of a restriction that forbids a tool, or an empty string."""
        return next((restriction.source for restriction in self.restrictions if restriction.forbids(tool)), "")


@dataclass(frozen=True, kw_only=True)
class PersonalSetup:
    """What a program has when the user starts it in their clone."""

    in_home: Sequence[Location] = ()
    in_clone: Sequence[Location] = ()
    servers: Mapping[str, McpServer] = field(default_factory=dict)
    other_settings: Sequence[str] = ()
    """Those in use that never reach the sandbox, such as hooks."""
