"""Run setup and `prepare` in the agent's own workspace, and keep their files out of its work."""

import time
from collections.abc import Callable, Collection, Sequence

from postroom.checking.change.api import CLOCK_TICK_S, CheckResult, run_setups
from postroom.checking.recipes.api import Recipe
from postroom.git.listings import Listings
from postroom.git.repository import Git
from postroom.sandbox.shell import Shell
from postroom.unattended.runners.supervision.editable import make_installs_editable
from postroom.unattended.runners.workspaces.naming import list_paths
from postroom.unattended.runners.workspaces.workspace import Workspace


class AgentWorkspace:
    """The agent's workspace, for one preparation. No check runs there."""

    def __init__(self, workspace: Workspace, git: Git, *, commit: str, warn: Callable[[Sequence[str]], None]) -> None:
        """`commit` is the one that the workspace was prepared with."""
        self._workspace = workspace
        self._listings = Listings(git)
        self._prepared_commit = commit
        self._warn = warn
        self.saved_commit = commit
        """The last save. The caller keeps it current."""
        self._first_turn_ns: int | None = None
        self._files_of_prepare: set[str] = set()
        """The files that `prepare` has written before a turn."""

    @property
    def tracked(self) -> Collection[str]:
        """The paths of the commit that the workspace was prepared with."""
        return self._listings.entries(self._prepared_commit).keys()

    def set_up(self, recipe: Recipe, shell: Shell) -> list[CheckResult]:
        """Run every setup, and return the failures."""
        start_ns = time.time_ns()
        time.sleep(CLOCK_TICK_S)
        self._workspace.begin_command()
        failures = [result for _, result in run_setups(recipe, shell)]
        if not failures:
            make_installs_editable(recipe, shell, tracked=self.tracked, warn=self._warn)
        self._workspace.setups.times.add(start_ns, time.time_ns())
        if paths := self._workspace.end_command():
            self._warn([describe_unsaved("setup", paths)])
        return failures

    def begin_turn(self) -> None:
        """Count the ignored files that are written from now on as the agent's."""
        if self._first_turn_ns is None:
            self._first_turn_ns = time.time_ns()

    def list_ignored(self) -> list[str]:
        """Return the files that the agent has made and that git ignores, which a clone of its commit lacks."""
        if self._first_turn_ns is None:
            return []
        return self._workspace.ignored_files(self._first_turn_ns)

    def begin_prepare(self) -> Callable[[], None]:
        """Keep out what `prepare` writes before a turn. Call the result after it, and before the agent starts."""
        self._workspace.begin_command(is_saved=False)  # the turn may be for a file that is too large

        def end() -> None:
            if paths := self._workspace.end_command(is_shared=True):
                self._files_of_prepare.update(paths)
                self._warn([describe_unsaved("prepare", paths)])

        return end

    def note_edits(self, old: str, new: str) -> None:
        """Warn if the commit with a check's edits has changed a file that `prepare` writes."""
        if not self._files_of_prepare:
            return
        if paths := sorted(self._files_of_prepare & self._listings.changed(old, new)):
            names = list_paths(paths)
            self._warn([f"The check has overwritten files that `prepare` writes, and any edits by the agent: {names}."])


def describe_unsaved(step: str, paths: Sequence[str]) -> str:
    return f"Changes by {step} to unignored files are not saved: {list_paths(paths)}."
