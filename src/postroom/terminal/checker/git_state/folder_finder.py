"""Find the checkout in which an agent works. It may have entered another worktree since its launch."""

import os
from contextlib import suppress
from itertools import pairwise
from pathlib import Path

import psutil

from postroom.core.files import warn_on_error
from postroom.core.process import find_process, inspection_errors, read_directory
from postroom.core.repository import find_root
from postroom.git.repository import Repository
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.launch.start import Launch


class FolderFinder:
    """Follows one agent program through the worktrees of the clone in which it was launched."""

    def __init__(self, launch: Launch) -> None:
        self._launch = launch
        self._home = Repository(launch.root)
        self._has_program_moved = False

    def find(self, directory: str | None = None) -> AgentFolder:
        """Return the worktree from which the agent has called, or in which it works. No other clone counts."""
        secrets = self._launch.templates.secrets
        for candidate in (directory, self._find_program_directory()):
            if candidate and os.path.isabs(candidate):
                root = find_root(Path(candidate).resolve())  # outside any checkout it is "/", which has no name
                with warn_on_error(__name__, f"git cannot read {root}, so it does not count as a worktree"):
                    if root == self._home.folder or (root.name and Repository(root).git_dir == self._home.git_dir):
                        return AgentFolder(root, secrets)
        return AgentFolder(self._home.folder, secrets)

    def _find_program_directory(self) -> str | None:
        """Claude Code enters a worktree itself. Codex stays where it is, and starts its servers there."""
        program = find_process(self._launch.program)
        directory = read_directory(program.pid) if program else None
        if program is None or directory is None:
            return None
        if find_root(Path(directory)) != self._home.folder:
            self._has_program_moved = True
        if self._has_program_moved:
            return directory
        return _find_server_directory(program.pid) or directory


def _find_server_directory(pid: int) -> str | None:
    """Return where a program has started `postroom mcp`."""
    with suppress(*inspection_errors()):  # the program or a child has ended, or is another user's
        for child in psutil.Process(pid).children(recursive=True):
            with suppress(*inspection_errors()):
                if ("postroom", "mcp") in pairwise(map(os.path.basename, child.cmdline())):
                    return child.cwd()
    return None
