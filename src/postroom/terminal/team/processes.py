"""End what a team's agents have started, such as servers behind `nohup` or `setsid`."""

import os
from dataclasses import dataclass
from pathlib import Path

import psutil

from postroom.core.process import Process, find_process, lineage, read_directory, read_environment, read_process
from postroom.terminal.checker.launch.start import CHECKER_MODULE
from postroom.terminal.team.record import Team
from postroom.terminal.team.stop import end_programs, find_worktrees

TEAM_VARIABLE = "POSTROOM_TEAM_ID"
"""All that a member starts inherits it."""


@dataclass(frozen=True, kw_only=True)
class Leftovers:
    """The processes that have outlived a team's programs."""

    ended: list[Process]
    running: list[Process]
    """They are in a member's worktree, but lack the team's variable, so they may be the user's."""


def end_leftovers(team: Team) -> Leftovers:
    """Call this once the programs have ended."""
    ended = [process for process in _list_processes() if _is_marked(process, team)]
    end_programs([process.id for process in ended])
    worktrees = find_worktrees(team)
    running = []
    for process in _list_processes():
        directory = Path(read_directory(process.pid) or "/")
        if _is_marked(process, team) or any(map(directory.is_relative_to, worktrees)):
            running.append(process)
    return Leftovers(ended=ended, running=[process for process in running if find_process(process.id)])


def _is_marked(process: Process, team: Team) -> bool:
    return read_environment(process.pid).get(TEAM_VARIABLE) == team.id


def _list_processes() -> list[Process]:
    """Leave out this command with its callers, and any check that still has to give its verdict."""
    own_groups = {process.group for process in lineage(read_process(os.getpid()))}
    processes = {process.pid: process for process in map(read_process, psutil.pids()) if process}

    def is_checking(process: Process | None) -> bool:
        return process is not None and (CHECKER_MODULE in process.words or is_checking(processes.get(process.parent)))

    return [process for process in processes.values() if process.group not in own_groups and not is_checking(process)]
