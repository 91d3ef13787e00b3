"""`postroom team clean`: list what agents have left in a clone, ask, and say what was removed."""

import sys
from collections.abc import Sequence
from dataclasses import asdict

import click

from postroom.cli import background, output
from postroom.core import scratch
from postroom.core.address import data_folder
from postroom.core.console import say, warn
from postroom.core.text import printable
from postroom.errors import PostroomError, Unavailable
from postroom.git.repository import GitError, Repository
from postroom.terminal.checker.git_state.bases import HANDED_OVER
from postroom.terminal.launching.agent import uses_local_daemon
from postroom.terminal.launching.consent import CONSENT_FILE
from postroom.terminal.team.cleaning.removal import CleanReport, clean_clone, free_space, is_full
from postroom.terminal.team.cleaning.survey import Leftover, survey_clone
from postroom.terminal.team.ending import Waiting, end_team, list_ending
from postroom.terminal.team.moving import follow_move
from postroom.terminal.team.record import find_team
from postroom.terminal.worktrees.provenance import read_records


def clean_up(checkout: Repository, *, yes: bool) -> None:
    clone = Repository(checkout.main_folder)
    scratch.delete_abandoned()
    try:
        if copies := free_space(clone, data_folder()):
            say(f"The disk is full, so the copies in which checks ran were removed: {', '.join(map(str, copies))}")
        _start_daemon(clone)
        follow_move(clone)
        ending = _list_ending(clone)
        if yes:
            _end_and_report(clone, clean_clone(clone, data_folder()), ending)
        else:
            _list_and_ask(clone, ending)
    except GitError as error:
        raise Unavailable(f"cannot clean {clone.folder}: {error}", hint="git worktree list") from None


def _start_daemon(clone: Repository) -> None:
    """Only the daemon knows which plans are open. Without it, everything is kept."""
    has_consent = (data_folder() / CONSENT_FILE).exists()
    is_needed = bool(read_records(clone) or clone.refs(HANDED_OVER))
    if not (has_consent and is_needed and uses_local_daemon()):
        return
    try:
        message = background.start()
    except (Unavailable, OSError):
        if not is_full(data_folder()):
            raise
        problem = f"the disk of {data_folder()} is too full to start the daemon, which knows what open plans need"
        raise Unavailable(problem, hint="free a few megabytes there, and repeat: postroom team clean") from None
    if message:
        say(message)


def _list_ending(clone: Repository) -> list[Waiting]:
    try:
        return list_ending(find_team(clone.folder))
    except PostroomError:  # the survey then keeps everything, and says why
        return []


def _list_and_ask(clone: Repository, ending: list[Waiting]) -> None:
    survey = survey_clone(clone, data_folder())
    removable = [leftover for leftover in survey.leftovers if not leftover.reason]
    kept = [leftover for leftover in survey.leftovers if leftover.reason]
    _print(CleanReport(kept=kept, warnings=survey.warnings), removable, to_cancel=ending)
    if not (removable or ending):
        return
    if output.as_json() or not sys.stdin.isatty():
        output.next_steps("postroom team clean --yes")
    elif click.confirm("Cancel that, and remove what is merged?" if ending else "Remove what is merged?", err=True):
        report = clean_clone(clone, data_folder(), agreed=removable)
        report.kept = [leftover for leftover in report.kept if leftover not in kept]
        report.warnings = [warning for warning in report.warnings if warning not in survey.warnings]
        _end_and_report(clone, report, ending)


def _end_and_report(clone: Repository, report: CleanReport, ending: list[Waiting]) -> None:
    """The daemon's part comes last, since on a full disk it needs the space that the removal frees."""
    cancelled = []
    try:
        cancelled = end_team(clone.folder, ending) if ending else []
    finally:
        _print(report, removable=[], cancelled=cancelled)
    if report.failed:
        raise PostroomError("not everything could be removed", hint="repair that, and repeat: postroom team clean")


def _print(
    report: CleanReport, removable: list[Leftover], to_cancel: Sequence[Waiting] = (), cancelled: Sequence[Waiting] = ()
) -> None:
    for warning in report.warnings:
        warn(printable(warning))
    sections = {
        "Kept:": report.kept,
        "Merged, and not needed any more:": removable,
        "Removed:": report.removed,
        "Could not be removed:": report.failed,
    }
    lines = []
    for heading, leftovers in sections.items():
        if leftovers:
            lines += [heading, *_describe(leftovers)]
    for heading, waiting in {
        "Todos and messages that still wait, and would be cancelled:": to_cancel,
        "Cancelled:": cancelled,
    }.items():
        if waiting:
            lines += [heading, *map(_describe_waiting, waiting)]
    if not (removable or report.removed or report.failed or to_cancel or cancelled):
        lines.append("There is nothing to remove.")
    if report.databases:
        names = ", ".join(report.databases)
        lines.append(f"Postroom does not drop the databases that --prepare has made with {{name}} = {names}.")
    data = asdict(report) | {"removable": [asdict(leftover) for leftover in removable]}
    data |= {"to_cancel": list(map(asdict, to_cancel)), "cancelled": list(map(asdict, cancelled))}
    output.answer(data, "\n".join(map(printable, lines)))


def _describe_waiting(waiting: Waiting) -> str:
    return f"  {waiting.kind:<8} {output.short(waiting.id)} {output.cut(output.clean(waiting.text), 80)}"


def _describe(leftovers: list[Leftover]) -> list[str]:
    lines = []
    for leftover in leftovers:
        line = f"  {leftover.kind:<8} {leftover.name}"
        if leftover.reason:
            line += f": {output.clean(leftover.reason)}."
        lines.append(line)
        if leftover.reason and leftover.command:
            lines.append(f"           To remove it anyway: {leftover.command}")
    return lines
