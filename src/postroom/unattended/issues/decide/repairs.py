"""What follows from failed checks and conflicts?"""

from collections.abc import Sequence

from postroom.forges.feedback import MAX_AUTOMATIC_REPAIRS, MAX_CONFLICT_REPAIRS, list_failed
from postroom.forges.model import Check, CheckState
from postroom.sources.settings import Source
from postroom.unattended.issues.decide.ending import issue_withdrawal
from postroom.unattended.issues.decisions import Decline, FollowUp, Skip, Stop, Wait
from postroom.unattended.issues.model import REPAIR, Work
from postroom.unattended.issues.record import Record


def failed_checks(source: Source, results: Sequence[Check]) -> list[Check]:
    """Return the failed checks that the settings do not ignore."""
    return list_failed(results, ignored=source.ignore_checks)


def failures(record: Record) -> list[Check]:
    """Return the failed checks that a change to the branch could fix."""
    checks = record.forge.checks
    failed = failed_checks(record.source, checks.results)
    return [check for check in failed if check.ran and check.name not in checks.red_on_base]


def defects(record: Record) -> set[str]:
    """Return a key for each thing to repair. A rerun that fails again has a new key."""
    view = record.forge
    names = [f"check:{check.id}" for check in failures(record)]
    if view.pull and view.pull.conflict:
        names.append("conflict")
    return {f"{name}@{view.head}" for name in names}


def is_healthy(record: Record) -> bool:
    """Return whether nothing needs repair, and no result is outstanding."""
    view = record.forge
    is_pending = any(check.state == CheckState.PENDING for check in view.checks.results)
    return not (defects(record) or is_pending or (view.pull and view.pull.conflict is None))


def outdated(record: Record, work: Work) -> str:
    """Return why a repair that has not started is no longer needed, or an empty string."""
    if work.todo.kind != REPAIR or record.forge.pull_state != "open":
        return ""
    if record.forge.head != work.facts.get("ref"):
        return "the pull request has a newer commit"
    return "nothing is left to repair" if is_healthy(record) else ""


def repair(record: Record) -> Decline | Wait | FollowUp | Stop:
    """Decide about the defects of our pull request's head. Updating a repair that still waits uses no round."""
    if not record.pull or record.forge.pull_state != "open":
        return Decline(Skip.NO_OPEN_PULL)
    current = defects(record)
    if not current:
        if names := sorted(record.forge.checks.red_on_base):
            return Decline(Skip.FAILS_ON_BASE, f"no repair for {', '.join(names)}, which {record.pull.base} fails too")
        return Decline(Skip.NO_DEFECTS)
    if current <= set(record.handled):
        return Decline(Skip.ALREADY_REPAIRED)
    if reason := issue_withdrawal(record):
        return Decline(Skip.ISSUE_WITHDRAWN, f"no repair, because {reason}")
    if record.is_publishing or not all(work.is_waiting(REPAIR) for work in record.live):
        return Wait()  # the head is about to change
    if record.live:
        return FollowUp()
    takes_round = bool(failures(record))
    if record.pull.rounds >= MAX_AUTOMATIC_REPAIRS and (takes_round or record.pull.stopped_at):
        return Stop()
    has_conflict = bool(record.forge.pull and record.forge.pull.conflict)
    if has_conflict and record.pull.conflict_repairs >= MAX_CONFLICT_REPAIRS:
        return Stop()
    if has_conflict and record.pull.turn != "repairing":
        return Decline(
            Skip.AWAITS_TURN, "the repair of its conflict waits for another pull request that changes the same files"
        )
    return FollowUp(takes_round=takes_round, takes_conflict_repair=has_conflict)


def problem(record: Record) -> str | None:
    """Return what is wrong with the checks that only a person can fix."""
    checks = record.forge.checks
    if not_run := [check for check in failed_checks(record.source, checks.results) if not check.ran]:
        return f"the check {not_run[0].name} did not run: {not_run[0].description or not_run[0].url}"[:500]
    return f"the token may not read {' or '.join(checks.refused)}" if checks.refused else None
