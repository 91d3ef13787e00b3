"""What the author of a step is told about lost work, and what others read if the author insists."""

from collections.abc import Sequence

from postroom.checking.finding_kinds import on_one_line
from postroom.checking.steps.lost_work.work import Loss
from postroom.core.text import some_of

MAX_SHOWN = 20


def summarize_losses(losses: Sequence[Loss]) -> str:
    """Return a clause that names the steps."""
    share = "the work" if all(loss.is_whole for loss in losses) else "some work"
    return f"the files lack {share} of {some_of([loss.handover.describe() for loss in losses])}"


def list_losses(losses: Sequence[Loss]) -> list[str]:
    """Return lines that name each loss, and the command that shows the step's change."""
    lines = []
    for loss in losses[:MAX_SHOWN]:
        work = loss.handover.work
        lines.append(f"❌ Work of {loss.handover.describe()} is lost: {loss.describe()}.")
        if work.base:
            lines.append(f"   To see that step's change: git diff {work.base:.12} {work.commit:.12}")
    if rest := losses[MAX_SHOWN:]:
        lines.append(f"❌ Likewise, {summarize_losses(rest)}.")
    return lines


def ask_to_restore(losses: Sequence[Loss]) -> str:
    lines = list_losses(losses)
    lines.append(
        "The usual causes are a merge that kept one side of a conflict, a revert, or a checkout of old files. "
        "Put that work back, and keep the other changes."
    )
    lines.append("If you had to drop or change it, complete the todo again, and say why in the result.")
    return "\n".join(lines)


def warn(loss: Loss, *, step: str, reason: str) -> str:
    """`step` names the one that has lost the work, and `reason` is what its author has said."""
    warning = f"Work of {loss.handover.describe()} is missing from {step}: {loss.describe()}"
    if loss.is_settled:
        warning += ". An earlier step has dropped it"
    elif reason.strip():
        warning += f". The reason given: {on_one_line(reason)}"
    return warning
