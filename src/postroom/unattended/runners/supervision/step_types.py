"""The steps of a run, and their results. `state_machine.py` has the rules that connect them."""

from dataclasses import dataclass
from typing import Literal

from postroom.core.work import Work
from postroom.programs import Trouble, TroubleKind
from postroom.programs.turn import Turn
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.progress import Directive, Ending
from postroom.unattended.runners.workspaces.workspace import Saved


@dataclass(frozen=True, kw_only=True)
class Obstacle:
    """Trouble that would hit any todo, and so pauses the runner, or one of its programs."""

    cause: TroubleKind | Literal["broken_base"]
    reason: str
    resets_at: float | None = None
    holder: str = ""
    """What is paused, if not the whole runner."""

    @classmethod
    def of(cls, trouble: Trouble, job: Job) -> "Obstacle":
        """Return the obstacle for a program's trouble. Only a full disk would stop the next program too."""
        holders = {TroubleKind.DISK_FULL: "", TroubleKind.CONFIGURATION: job.slot.own_holder}
        holder = holders.get(trouble.kind, job.slot.account_holder)
        return cls(cause=trouble.kind, reason=trouble.reason, resets_at=trouble.resets_at, holder=holder)


@dataclass(frozen=True, kw_only=True)
class Verdict:
    """How the run ends. Any step may have this as its result."""

    outcome: Ending
    note: str
    retry: bool = True
    pause: Obstacle | None = None
    step_id: str | None = None
    work: Work | None = None


@dataclass(frozen=True)
class Prepare:
    """Check the branch out, merge, and run setup."""

    merges_target: bool = False


@dataclass(frozen=True)
class AgentTurn:
    """Give the agent a turn, with the task or with `feedback`, and save its work."""

    feedback: str = ""


@dataclass(frozen=True)
class PersonTurn:
    """Let the person work and decide, and save their work. With a `problem`, they decide first."""

    problem: str = ""


@dataclass(frozen=True)
class Verify:
    """Run the checks on the last save."""

    keep_edits: bool


@dataclass(frozen=True)
class Observe:
    """Gather the evidence for a commit that the agent has not made. A failure is only reported."""


@dataclass(frozen=True)
class Inspect:
    """Gather the evidence, search for secrets, and ask the reviewer."""

    description: str
    review_failure: str = ""
    """Why the reviewer of a pull request has given no answer."""


@dataclass(frozen=True, kw_only=True)
class Ready:
    """The workspace is prepared."""

    has_checks: bool
    is_known_program: bool


@dataclass(frozen=True, kw_only=True)
class TurnResult:
    """A turn has ended, and its work is saved."""

    turn: Turn
    saved: Saved
    directive: Directive
    """The state of the claim, and the outcome that was last proposed."""
    has_proposed: bool
    """Whether the outcome in `directive` is from this turn."""
    summary: str = ""
    changed: bool = False
    """Whether any turn of this run has added to the branch."""
    missing: tuple[str, ...] = ()
    """The branches of predecessors that the save lacks."""

    @property
    def has_broken_off(self) -> bool:
        """Whether the program has crashed or was ended, without a proposal."""
        return not (self.has_proposed or self.turn.result.succeeded)


@dataclass(frozen=True, kw_only=True)
class Edited:
    """The checks have changed files, as formatters do, and those are saved."""

    saved: Saved


@dataclass(frozen=True, kw_only=True)
class Verified:
    """The checks have run on the last save."""

    objection: str = ""
    """Why the commit does not pass."""
    base_failure: str | None = None
    """The output on the base, if every check that fails does so there too."""
    blames_change: bool = False
    """Whether the change has a failure of its own, or keeps the checks from giving a verdict."""
    obstacle: str = ""
    """Why there is no verdict. Without an objection the work goes on, but never counts as passed."""
    is_inherited: bool = False
    """Whether the person's commit that the work builds on fails in the same way."""
    was_seen: bool = False
    """Whether the agent knew of the failure when it completed."""
    needs_target: str = ""
    """Why the target branch has to be merged into this run's work."""


@dataclass(frozen=True)
class Observed:
    """The evidence is recorded."""


@dataclass(frozen=True)
class Inspected:
    """The work is inspected. Its author should read the `remarks` before it is published."""

    remarks: tuple[str, ...] = ()
    has_lost_work: bool = False
    """Whether a remark is about an earlier step's work, an old test or a requirement. Each is made once."""


Step = Prepare | AgentTurn | PersonTurn | Verify | Observe | Inspect
StepResult = Ready | TurnResult | Edited | Verified | Observed | Inspected | Verdict
