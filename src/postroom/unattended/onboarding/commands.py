"""Guess a project's setup and check commands from its files. Nothing is executed."""

from collections.abc import Callable
from pathlib import Path

from postroom.checking.detect.api import find_candidates
from postroom.checking.detect.model import Commands


def guess(root: Path, directory: str = "", *, is_installed: Callable[[str], object] = lambda _: True) -> Commands:
    """Return the first candidate of a trial; by default, for a machine that has every tool."""
    return next(iter(find_candidates(root / directory, root=root, is_installed=is_installed)), Commands())
