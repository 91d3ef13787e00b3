"""Remember the recipes and the hosts that were found on a clone's base. Its worktrees share them."""

import json
import time
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from postroom.checking.detect.journal import recipes_folder
from postroom.checking.detect.model import TrialOutcome
from postroom.checking.execution.results import KEEP_FAILURE_S, KEEP_PASS_S
from postroom.core.files import warn_on_error, write_atomically
from postroom.sandbox.config import SandboxConfig


class Remembered(NamedTuple):
    """An outcome, and the commit of the base on which it was found."""

    commit: str
    outcome: TrialOutcome


class RecipeMemory:
    """Has a file for each `key`, which stands for the settings."""

    def __init__(self, config: SandboxConfig, key: str = "") -> None:
        self._file = recipes_folder(config) / f"{key}.json"

    def recall(self, base: str) -> Remembered | None:
        """Return the outcome if it still holds. One that works is kept for as long as it is used."""
        remembered = self._read(self._file)
        if not remembered:
            return None
        if any(result.step for result in remembered.outcome.results):  # the base or the machine may have been repaired
            is_recent = time.time() - self._file.stat().st_mtime < KEEP_FAILURE_S
            return remembered if is_recent and remembered.commit == base else None
        self._file.touch()
        return remembered

    def list_all(self) -> list[Remembered]:
        """Return the outcomes for all settings, the last used first."""
        files = sorted(self._file.parent.glob("*.json"), key=lambda file: -file.stat().st_mtime)
        return list(filter(None, map(self._read, files)))

    def store(self, remembered: Remembered) -> None:
        write_atomically(self._file, json.dumps([remembered.commit, remembered.outcome.as_json()]))
        for file in self._file.parent.glob("*.json"):
            if file.stat().st_mtime < time.time() - KEEP_PASS_S:
                file.unlink()

    def forget_all(self) -> None:
        for file in self._file.parent.glob("*.json"):
            file.unlink()

    def _read(self, file: Path) -> Remembered | None:
        with warn_on_error(__name__, "a stored recipe is ignored"), suppress(ValueError, TypeError, KeyError):
            commit, values = json.loads(file.read_text())  # another release may have written it
            return Remembered(commit, TrialOutcome.from_json(values))
        return None
