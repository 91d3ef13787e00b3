"""Get a run's agent the report on its present work, or screenshots of it."""

import asyncio
import time
from collections.abc import Sequence
from pathlib import Path

from postroom.core.auth.model import Caller
from postroom.errors import Forbidden
from postroom.unattended.runners.report_requests import POLL_S, ReportRequests, WorkReport
from postroom.unattended.runners.run_files import RunFiles

WAIT_S = 50.0
"""Several agent programs give up on a tool after a minute."""
_RUNNING = (
    "This is still running. Current step: {step}. Repeat the same call to keep waiting. If you edit files, the next "
    "call checks them anew."
)
_NOT_OFFERED = (
    "This run offers no report. Either it has no checks or preview, or it is a review, in which case the report is "
    "already in the task."
)


async def request_report(data: Path, caller: Caller, pages: Sequence[str] = ()) -> WorkReport:
    """Ask the supervisor of the caller's run, and wait a while for its answer."""
    if not caller.run:
        raise Forbidden("only the agent of a run may ask for this report", hint="in a clone, run `postroom verify`")
    requests = ReportRequests(RunFiles(data, caller.run.id).requests)
    deadline = time.monotonic() + WAIT_S
    try:
        number = requests.ask(pages)
        while time.monotonic() < deadline:
            await asyncio.sleep(POLL_S)
            if report := requests.collect(number):
                return report
        step = requests.current_step() or "starting"
    except FileNotFoundError:
        return WorkReport(state="unchecked", text=_NOT_OFFERED)
    return WorkReport(state="running", text=_RUNNING.format(step=step))
