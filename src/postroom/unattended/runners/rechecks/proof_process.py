"""The process in which the daemon proves a recipe again. The trial stores its result, and no agent takes part.

It reads one line of JSON, and ends early when its input is closed, as by the daemon's death.
"""

import sys
from contextlib import suppress

from postroom.checking.detect.api import TrialProgress, detect
from postroom.checking.detect.model import TrialRequest
from postroom.core.fingerprint import digest
from postroom.core.folders import delete
from postroom.sandbox import child_process
from postroom.sandbox.cleanup import end_processes
from postroom.sandbox.config import Environment
from postroom.sandbox.model import Interrupted
from postroom.unattended.runners.job import RunnerConfig
from postroom.unattended.runners.process_markers import marker_of
from postroom.unattended.runners.workspaces.disk import CheckFolder


def main() -> None:
    values, environment = child_process.read_request()
    config = RunnerConfig.from_json(values)
    request = TrialRequest(
        config=config.sandbox_config,
        base=config.base,
        commands=config.commands,
        search="none",
        learns_hosts=False,
        tries_preview=False,
    )
    child_process.prepare(request.config, is_background=True)
    daemon = child_process.Parent("the proof")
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
                interruption=daemon.find_interruption,
            )
        finally:
            delete(scratch)
        if outcome.verdict == "impossible":
            sys.exit(f"cannot prove the checks of {config.runner}: {outcome.reason}")


if __name__ == "__main__":
    main()
