"""End a team's agents. Their files, their conversations and the team's record stay."""

import os
import signal
import time
from contextlib import suppress
from pathlib import Path

import psutil

from postroom.core.console import warn
from postroom.core.process import find_process, read_directory, read_process
from postroom.errors import TooSlow
from postroom.git.repository import Repository
from postroom.terminal.checker.launch.start import CHECKER_MODULE
from postroom.terminal.team.record import Team
from postroom.terminal.team.window import Window
from postroom.terminal.worktrees.worktree import find_worktree

GRACE_S = 10
POLL_S = 0.05


def stop_team(team: Team, window: Window) -> list[str]:
    """End the team's programs and close its panes. Return the names of those that were running."""
    team.is_stopped = True
    try:
        team.save()
    except OSError as error:  # as on a full disk, which the agents may be filling
        warn(f"the stop cannot be recorded ({error.strerror}). Repeat this command once there is room.")
    running = {name for name, pane in window.list_panes().items() if not pane.is_dead}
    running |= {member.name for member in team.members if find_process(member.process)}
    window.close()
    end_programs([member.process for member in team.members])
    wait_for_end(_list_checkers(team))  # one that still owes a verdict goes on
    return [member.name for member in team.members if member.name in running]


def end_programs(ids: list[str]) -> None:
    """End the processes with these ids. Those whose terminals have closed usually end by themselves."""
    for ending in (signal.SIGTERM, signal.SIGKILL):
        for process in filter(None, map(find_process, ids)):
            with suppress(ProcessLookupError):
                os.killpg(process.group, ending)
        wait_for_end(ids)
    if left := [str(process.pid) for process in map(find_process, ids) if process]:
        raise TooSlow("an agent program has not ended", hint=f"ps -f -p {','.join(left)}")


def find_worktrees(team: Team) -> set[Path]:
    """Return the members' worktrees. After a move of the clone, git cannot use them yet."""
    if team.moved_from:
        return set()
    clone = Repository(team.clone)
    return {folder for member in team.members if (folder := find_worktree(clone, member.name))}


def _list_checkers(team: Team) -> list[str]:
    """Return the ids of the checkers in the team's worktrees. Each ends a moment after its program."""
    worktrees = find_worktrees(team)
    ids = []
    for pid in psutil.pids():
        directory = Path(read_directory(pid) or "/")
        if worktrees.intersection([directory, *directory.parents]):
            process = read_process(pid)
            if process and CHECKER_MODULE in process.words:
                ids.append(process.id)
    return ids


def wait_for_end(ids: list[str]) -> None:
    deadline = time.monotonic() + GRACE_S
    while any(map(find_process, ids)) and time.monotonic() < deadline:
        time.sleep(POLL_S)
