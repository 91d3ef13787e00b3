"""Remember what the check said about a tree, for all runs on this machine."""

import hashlib
import json
import os
import time
from contextlib import suppress
from pathlib import Path

from postroom.runners.job import Job
from postroom.runners.supervision.shell import CommandResult

KEEP_PASS_S = 14 * 86_400
KEEP_FAILURE_S = 3600
"""The machine or the network may have caused a failure."""


class Results:
    """One file for each tree and recipe."""

    def __init__(self, job: Job) -> None:
        self._folder = Path(job.data, "results")
        self._recipe = [job.runner, job.setup, job.check, job.directory, job.sandbox, job.wrapper, job.allow_hosts]

    def get(self, tree: str) -> CommandResult | None:
        with suppress(OSError, ValueError):
            file = self._file(tree)
            result = CommandResult(*json.loads(file.read_text()))
            if time.time() - file.stat().st_mtime < (KEEP_FAILURE_S if result.failure else KEEP_PASS_S):
                return result
        return None

    def put(self, tree: str, result: CommandResult) -> None:
        self._folder.mkdir(exist_ok=True)
        draft = self._folder / f"{os.getpid()}.new"
        draft.write_text(json.dumps(result))
        draft.replace(self._file(tree))
        for file in self._folder.iterdir():
            with suppress(FileNotFoundError):
                if file.stat().st_mtime < time.time() - KEEP_PASS_S:
                    file.unlink()

    def _file(self, tree: str) -> Path:
        return self._folder / hashlib.sha256(json.dumps([tree, self._recipe]).encode()).hexdigest()
