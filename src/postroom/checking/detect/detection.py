"""The entry point: find a repository's setup and checks, and prove that they pass and can fail."""

from collections.abc import Callable
from pathlib import Path

from postroom.checking.detect.agent_protocol import Agent
from postroom.checking.detect.drift import compare_with_ci
from postroom.checking.detect.model import TrialOutcome, TrialRequest
from postroom.checking.detect.search import search
from postroom.checking.detect.steps import TrialProgress, TrialSteps
from postroom.sandbox.config import Environment
from postroom.sandbox.wrapper import SHARED_SOCKET


def detect(
    request: TrialRequest,
    environment: Environment,
    agent: Agent | None,
    *,
    scratch: Path,
    progress: TrialProgress,
    failed: TrialOutcome | None = None,
    interruption: Callable[[], str | None] = lambda: None,
) -> TrialOutcome:
    """Run a trial in this process. The results of checks that pass are stored for later runs.

    `scratch` is an empty folder, in which a check workspace is left. `failed` is the earlier outcome that the
    agent is told about. Raise Interrupted once `interruption` returns a reason.
    """
    data = Path(request.config.data)
    try:
        data.mkdir(0o700, parents=True, exist_ok=True)
        (data / SHARED_SOCKET).parent.mkdir(exist_ok=True)  # an isolation mounts it
        if not request.is_quarantined:  # `postroom verify` has named its base already
            progress.report("step", f"fetch: {request.base}")
        steps = TrialSteps(
            request, environment, scratch=scratch, progress=progress, agent=agent, interruption=interruption
        )
        progress.report("result", f"at {steps.commit:.7}")
        outcome = search(steps, failed=failed)
        outcome = compare_with_ci(steps, outcome)
    except (OSError, ValueError) as error:
        return TrialOutcome(verdict="impossible", reason=str(error))
    return outcome
