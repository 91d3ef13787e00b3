"""Which agents are still loading Postroom's tools.

Claude Code and Codex take a prompt before their MCP servers are ready, and then answer it without the tools. So
`postroom run` leaves a file, `postroom mcp` deletes it, and until then the daemon holds the agent's messages.
"""

import os
import time
from contextlib import suppress
from pathlib import Path

from postroom.core.process import is_alive, lineage, read_process

LONGEST_S = 15
"""How long a message waits for tools that may never come."""


class ToolLoading:
    """A file for each such agent, which holds the id of its process."""

    def __init__(self, data: Path) -> None:
        self._folder = data / "loading-tools"
        self._deadlines: dict[str, float] = {}

    def begin(self, agent: str) -> None:
        """Note that this process is about to become the agent's program."""
        self._folder.mkdir(0o700, exist_ok=True)
        self._file(agent).write_text(_list_lineage()[0])

    def finish(self) -> None:
        """Note that the program above this process has its tools."""
        for file in self._folder.glob("*"):
            with suppress(OSError):
                if file.read_text() in _list_lineage():
                    file.unlink()

    def should_wait(self, agent: str) -> bool:
        """Return whether to hold a message. The time counts from the first call, since a dialog may come before."""
        try:
            process_id = self._file(agent).read_text()
        except FileNotFoundError:
            return False
        deadline = self._deadlines.setdefault(process_id, time.monotonic() + LONGEST_S)
        return time.monotonic() < deadline and bool(is_alive(process_id))

    def _file(self, agent: str) -> Path:
        return self._folder / agent.encode().hex()[:200]


def _list_lineage() -> list[str]:
    return [process.id for process in lineage(read_process(os.getpid()))]
