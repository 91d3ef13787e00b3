"""What a turn in the sandbox gets of the user's own set-up. The package `personal` supplies it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

CALL_TIMEOUT_S = 600
"""How long a program waits for a tool of a bridged server."""
START_TIMEOUT_S = 30


class BridgedServer(NamedTuple):
    """How a program in the sandbox reaches a server."""

    name: str
    command: list[str]
    options: Mapping[str, Any]


@dataclass(frozen=True, kw_only=True)
class Delivery:
    """What one turn in the sandbox gets. `mounts` and `links` are those of its `SandboxProfile`."""

    mounts: Mapping[str, Path] = field(default_factory=dict)
    links: Mapping[str, str] = field(default_factory=dict)
    servers: Sequence[BridgedServer] = ()
