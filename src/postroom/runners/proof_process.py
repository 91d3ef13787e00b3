"""The process in which the daemon proves a recipe again. The trial stores its result, and no agent takes part.

It reads one line of JSON, and ends early when its input is closed, as by the daemon's death.
"""

import json
import os
import sys
from contextlib import suppress
from threading import Thread

from postroom.detect.api import detect
from postroom.detect.model import TrialRequest
from postroom.detect.steps import TrialProgress
from postroom.git.files import delete
from postroom.runners.job import RunnerConfig, marker_of
from postroom.runners.recheck_process import NICENESS
from postroom.runners.workspaces.disk import CheckFolder
from postroom.sandbox.cleanup import adopt_orphans, end_processes
from postroom.sandbox.config import Environment
from postroom.sandbox.kinds import isolation_for
from postroom.sandbox.model import Interrupted
from postroom.verify.results import digest


def main() -> None:
    values, environment = json.loads(sys.stdin.readline())
    config = RunnerConfig(**values)
    request = TrialRequest(
        config=config.sandbox_config,
        base=config.base,
        commands=config.commands,
        search="none",
        learns_hosts=False,
        tries_preview=False,
    )
    os.nice(NICENESS)
    if not isolation_for(request.config).contains_processes:
        adopt_orphans()
    reader = Thread(target=os.read, args=[sys.stdin.fileno(), 1], daemon=True)
    reader.start()
    with suppress(Interrupted), CheckFolder.for_proofs(config).in_use() as parent:
        scratch = parent / f"proof-{digest(config.data, config.runner)[:12]}"
        end_processes(marker_of(scratch.name))  # an earlier process may have been killed
        delete(scratch)
        scratch.mkdir()
        try:
            outcome = detect(
                request,
                Environment(**environment),
                None,
                scratch=scratch,
                progress=TrialProgress(lambda *_: None, lambda *_: False),
                interruption=lambda: None if reader.is_alive() else "nobody waits for the proof",
            )
        finally:
            delete(scratch)
        if outcome.verdict == "impossible":
            sys.exit(f"cannot prove the checks of {config.runner}: {outcome.reason}")


if __name__ == "__main__":
    main()
