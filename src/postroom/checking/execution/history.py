"""Remember on which trees of a repository a command has worked on this machine, and which tests have passed there.

This never excuses a failure, and never replaces a run. It shows that a failure on the base is not an old one,
and tells an agent what to expect of its check.
"""

import json
import logging
from collections.abc import Collection, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from postroom.checking.recipes.recipe import Recipe
from postroom.core.file_locks import locked
from postroom.core.files import warn_on_error, write_atomically
from postroom.core.fingerprint import digest
from postroom.core.repository import repository_name
from postroom.git.repository import Git

MAX_TREES = 200
"""For each command. The trees that were checked longest ago are forgotten."""
MAX_ANCESTORS = 10_000
LOCK_TIMEOUT_S = 10

logger = logging.getLogger(__name__)


class Passes(NamedTuple):
    """What one command was seen to do on one tree."""

    has_verdict: bool = False
    """Whether it has passed, or has run all its tests with a few failures."""
    has_passed: bool = False
    tests: Collection[tuple[str, str]] = frozenset()
    """The file and function of each test that has passed."""
    duration_s: float = 0
    old_failures: Sequence[str] = ()
    """The names of the tests that have failed there last time, and were not blamed on that tree."""


class History:
    """The passes of a recipe's checks. The clones and worktrees of a repository share them."""

    def __init__(self, data: Path, clone: Path, recipe: Recipe, conditions: str = "") -> None:
        """A test that has passed with the user's rights may fail in a sandbox, which has other `conditions`."""
        folder = data / "history" / (digest(repository_name(clone))[:16] + conditions[:8])
        self._folders = {check.name: folder / digest(check.directory, check.command)[:16] for check in recipe.checks}

    def has_given_verdict(self, git: Git, commit: str) -> bool:
        """Return whether each check has given a verdict on the files of a commit, or of one of its ancestors."""
        return all(self.find_last_verdict(check, git, commit) for check in self._folders)

    def find_last_verdict(self, check: str, git: Git, commit: str) -> Passes | None:
        """Return what is known of a commit, or else of its newest ancestor on which the check has given a verdict."""
        known = {file.name for file in self._folders[check].glob("*")}
        if not known:
            return None
        trees = git.query("log", "--no-show-signature", "--format=%T", f"-{MAX_ANCESTORS}", commit, "--").split()
        seen = (self.read(check, tree) for tree in trees if tree in known)
        return next((passes for passes in seen if passes.has_verdict), None)

    def read(self, check: str, tree: str) -> Passes:
        with warn_on_error(__name__, "cannot read which tests have passed before"), suppress(ValueError):
            passes = Passes(*json.loads((self._folders[check] / tree).read_text()))
            return passes._replace(tests={(file, function) for file, function in passes.tests})
        return Passes()

    def add(self, check: str, tree: str, passes: Passes) -> None:
        """Add to what is known of a tree. Nothing that was seen there is taken back."""
        if not (passes.has_verdict or passes.tests):
            return
        folder = self._folders[check]
        try:
            folder.parent.parent.mkdir(0o700, exist_ok=True)
            folder.mkdir(parents=True, exist_ok=True)
            with locked(folder, timeout_s=LOCK_TIMEOUT_S):
                known = self.read(check, tree)
                joined = (passes if passes.has_verdict else known)._replace(
                    has_passed=known.has_passed or passes.has_passed, tests=sorted({*known.tests, *passes.tests})
                )
                write_atomically(folder / tree, json.dumps(joined))
                for file in sorted(folder.iterdir(), key=lambda file: file.stat().st_mtime)[:-MAX_TREES]:
                    file.unlink()
        except OSError as error:  # an agent's sandbox may not let it write there
            logger.info("cannot remember which tests have passed: %s", error)
