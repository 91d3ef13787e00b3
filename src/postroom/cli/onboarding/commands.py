"""Guess a project's setup and check commands from its files. Nothing is executed."""

from pathlib import Path

from postroom.runners.trial import candidates
from postroom.runners.trial.model import Commands

__all__ = ["Commands", "guess"]


def guess(root: Path, directory: str = "") -> Commands:
    """Return the first candidate of a trial."""
    return next(iter(candidates.find(root / directory, root=root)), Commands())
