"""The paths of what a run keeps in the data folder."""

import json
from pathlib import Path
from typing import Any

from postroom.core.files import write_atomically


class RunFiles:
    """The files of one run in the data folder."""

    def __init__(self, data: Path, id: str) -> None:
        self.job = data / "runs" / f"{id}.json"
        """Locked while a supervisor lives, and deleted once the daemon has its report."""
        self.log = self.job.with_suffix(".log")
        self.log_copy = self.job.with_suffix(".copy.log")
        """The log of another machine's run, once it has been read here."""
        self.timeline = self.job.with_suffix(".timeline")
        self.started = self.job.with_suffix(".started")
        """Exists once a supervisor has started."""
        self.report = self.job.with_suffix(".report")
        """The report, until the daemon has it."""
        self.usage = self.job.with_suffix(".usage")
        """What the run has used so far, for the supervisor that replaces a killed one."""
        self.task = self.job.with_suffix(".task")
        """What the agent was told at first."""
        self.sections = self.job.with_suffix(".sections")
        """The keys of what its conversation knows after that."""
        self.requests = self.job.with_suffix(".requests")
        """A folder with the agent's requests for a report, during its turn."""
        self.images = self.job.with_suffix(".images")
        """A folder with the images of the task, outside the workspace."""
        self.screenshots = self.job.with_suffix(".screenshots")
        """A folder with the pictures that the run's evidence names."""

    def write_usage(self, usage: dict[str, Any]) -> None:
        write_atomically(self.usage, json.dumps(usage))

    def write_report(self, report: dict[str, Any]) -> None:
        write_atomically(self.report, json.dumps(report), durable=True)
