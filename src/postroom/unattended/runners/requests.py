"""What a supervisor and `postroom take` send to the daemon, with its bounds."""

from typing import Annotated, Literal

from pydantic import ConfigDict, Field

from postroom.checking.findings import Finding
from postroom.core.fields import Input, Note
from postroom.core.work import Work
from postroom.unattended.runners.model import PauseCause, Phase
from postroom.unattended.runners.progress import MAX_COUNT, Review

Count = Annotated[int, Field(ge=0, le=MAX_COUNT)]


class Progress(Input):
    """What a supervisor has observed so far. The fields are those of a run."""

    phase: Phase | None = None
    session: Note | None = None
    summary: Note = ""
    branch: Note | None = None
    base_commit: Note | None = None
    commit: Note | None = None
    changed: bool = False
    other_branches: tuple[Note, ...] = ()
    check_command: Note | None = None
    check_exit_code: Annotated[int, Field(ge=-255, le=255)] | None = None
    check_output: Note | None = None
    rounds: Annotated[int, Field(ge=0, le=1000)] = 0
    warnings: tuple[Note, ...] = ()
    refusals: tuple[Note, ...] = ()
    rejections: tuple[Note, ...] = ()
    """Why the work was sent back, each time. These are stored with the todo."""
    evidence: tuple[Finding, ...] = ()
    review: Review | None = None
    input_tokens: Count = 0
    cached_tokens: Count = 0
    output_tokens: Count = 0
    cost_usd: Annotated[float, Field(ge=0, le=MAX_COUNT)] | None = None
    unreported_usd: Annotated[float, Field(ge=0, le=MAX_COUNT)] | None = None


class TakeRequest(Input):
    """Where `postroom take` waits for the supervisor."""

    socket: Annotated[str, Field(pattern=r"^take-[0-9a-f]{8}$", description="A socket in the daemon's data folder.")]


class PauseRequest(Input):
    """Trouble that would hit any todo. `resets_at` is in Unix seconds."""

    cause: PauseCause
    reason: Note
    resets_at: float | None = None
    holder: Annotated[str, Field(max_length=400)] = ""
    """What is paused, if not the whole runner."""


class Report(Progress):
    """How a run ended. `retry` is false if another attempt would end in the same way."""

    model_config = ConfigDict(extra="ignore")  # the report of another version still has a commit and a cost

    outcome: Literal["done", "failed", "released", "asked"]
    note: Note = ""
    retry: bool = True
    pause: PauseRequest | None = None
    step_id: str | None = None
    """The todo with predecessors or dependents whose work the run has made."""
    work: Work | None = None
    """What a done run hands over as that step. With `asked`, the work that has no verdict."""
