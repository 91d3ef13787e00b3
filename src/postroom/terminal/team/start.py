"""Start the members of a team that are not running, and tell them where they stand."""

import os
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

from postroom.core.console import say, warn
from postroom.core.process import find_process, read_process
from postroom.core.version import VERSION
from postroom.git.repository import Repository
from postroom.terminal.checker.launch.start import MEMBER_VARIABLE
from postroom.terminal.team import briefing
from postroom.terminal.team.conversations import find_resume_command
from postroom.terminal.team.launching import PANE_MODULE, PaneLaunch, launch_panes
from postroom.terminal.team.processes import TEAM_VARIABLE
from postroom.terminal.team.record import Member, Team, TeamOptions
from postroom.terminal.team.registration import ask_daemon
from postroom.terminal.team.stop import end_programs, wait_for_end
from postroom.terminal.team.tasks import list_open_plans
from postroom.terminal.team.window import Window
from postroom.terminal.worktrees.worktree import find_worktree

SETTLE_S = 20
"""How long the start waits for a program to show its prompt or a dialog."""
POLL_S = 0.2


@dataclass
class StartReport:
    """What has become of each member, by name."""

    running: list[str] = field(default_factory=list)
    """It was running already."""
    started: list[str] = field(default_factory=list)
    resumed: list[str] = field(default_factory=list)
    """Those of the started ones that have returned to their conversations."""
    failed: list[str] = field(default_factory=list)
    unready: list[str] = field(default_factory=list)
    """It shows neither its prompt nor a dialog that Postroom knows."""
    dialogs: dict[str, str] = field(default_factory=dict)
    """The question of each agent that waits for the user."""


def list_run_arguments(options: TeamOptions, name: str, queue: str, command: list[str]) -> list[str]:
    """Return the arguments of `postroom run` for one member."""
    arguments = ["--name", name, "--queue", queue, "--worktree", "--check", options.check]
    for assignment in options.env:
        arguments += ["--env", assignment]
    for entry in options.allow:
        arguments += ["--allow", entry]
    if options.no_sandbox:
        arguments.append("--no-sandbox")
    if options.check_timeout_s:
        arguments += ["--check-timeout", f"{options.check_timeout_s}s"]
    if options.prepare is not None:
        arguments += ["--prepare", options.prepare]
    return [*arguments, "--", *command]


class TeamStart:
    """One call of `postroom team start`, which holds the team's lock. After a kill, the next call goes on."""

    def __init__(self, team: Team, window: Window) -> None:
        self._team = team
        self._window = window
        self._members = {member.name: member for member in team.members}
        self._commands = dict(zip(self._members, team.options.commands, strict=True))
        self._report = StartReport()

    def run(self) -> StartReport:
        report = self._report
        report.running = self._find_running()
        missing = [member for member in self._members.values() if member.name not in report.running]
        end_programs([member.process for member in missing])  # one may have outlived its pane
        for member in missing:
            if member.process and member.version != VERSION:
                member.upgraded_at = time.time()
            member.version = VERSION
        with ThreadPoolExecutor() as threads:
            resume_commands = list(threads.map(self._find_resume_command, missing))
        self._launch(dict(zip((member.name for member in missing), resume_commands, strict=True)))
        self._wait_for_programs()
        if refused := [name for name in report.resumed if name in report.failed]:
            warn(f"{', '.join(refused)} could not return to the earlier conversation.")
            report.resumed = [name for name in report.resumed if name not in refused]
            report.failed = [name for name in report.failed if name not in refused]
            self._launch(dict.fromkeys(refused))
            self._wait_for_programs()
        self._brief_members()
        return report

    def _find_running(self) -> list[str]:
        """Return the members whose programs run. A launch whose `team start` was killed ends at its next line."""
        running = []
        orphaned = []
        for name, pane in self._window.list_panes().items():
            process = None if pane.is_dead else read_process(pane.pid)
            if process and PANE_MODULE in process.words:
                orphaned.append(process.id)
            elif process:
                running.append(name)
                self._members[name].process = process.id
        self._save_socket()
        wait_for_end(orphaned)
        end_programs(orphaned)
        return running

    def _find_worktree(self, member: Member) -> Path | None:
        return find_worktree(Repository(self._team.clone), member.name)

    def _find_resume_command(self, member: Member) -> list[str] | None:
        worktree = self._find_worktree(member)
        if not worktree:
            return None
        return find_resume_command(self._commands[member.name], worktree, since=member.upgraded_at)

    def _launch(self, resume_commands: dict[str, list[str] | None]) -> None:
        """Start these members, each with its conversation if there is a command for that."""
        if not resume_commands:
            return
        team = self._team
        launches = {}
        for name, resume_command in resume_commands.items():
            member = self._members[name]
            has_worktree = self._find_worktree(member) is not None
            if resume_command:
                member.unbriefed = "resumed"
            else:
                member.unbriefed = "new" if member.process and has_worktree else "first"
            launches[name] = PaneLaunch(
                arguments=list_run_arguments(team.options, name, team.queue, resume_command or self._commands[name]),
                directory=team.options.directory,
                variables=os.environ | {"POSTROOM_TOKEN": team.token, MEMBER_VARIABLE: "1", TEAM_VARIABLE: team.id},
                checks_start=member is team.lead,
            )
        team.is_stopped = False
        team.save()

        started = launch_panes(self._window, launches, title=team.queue, on_open=self._save_socket)
        panes = self._window.list_panes()
        for name in started:
            if name in panes and (process := read_process(panes[name].pid)):
                self._members[name].process = process.id
        team.save()
        self._report.started += started
        self._report.resumed += [name for name in started if resume_commands[name]]
        self._report.failed += [name for name in launches if name not in started]

    def _save_socket(self) -> None:
        self._team.tmux_socket = self._window.socket
        self._team.save()

    def _wait_for_programs(self) -> None:
        """Return when the daemon has seen each new program at its prompt, at work or in a dialog, or it has ended."""
        report = self._report
        deadline = time.monotonic() + SETTLE_S
        while True:
            statuses = {agent["name"]: agent["status"] or "" for agent in ask_daemon("GET", "/v1/agents")}
            for name in list(report.started):
                if not find_process(self._members[name].process):
                    self._report_end(name)
            is_settled = all(_is_settled(statuses.get(name, "")) for name in report.started)
            if is_settled or time.monotonic() > deadline:
                break
            time.sleep(POLL_S)
        report.unready = [name for name in report.started if not _is_settled(statuses.get(name, ""))]
        report.dialogs = {
            name: status.removeprefix("asks: ")
            for name, status in statuses.items()
            if name in self._members and status.startswith("asks: ")
        }

    def _report_end(self, name: str) -> None:
        self._report.started.remove(name)
        self._report.failed.append(name)
        pane = self._window.list_panes().get(name)
        lines = self._window.read(pane).splitlines() if pane else []
        say(f"{name}: {self._commands[name][0]} has ended at once.")
        for line in [line for line in lines if line.strip()][-10:]:
            say(f"{name}:   {line}")

    def _brief_members(self) -> None:
        team = self._team
        plans = list_open_plans(team) if any(member.unbriefed for member in team.members) else []
        for member in self._members.values():
            if member.unbriefed is None or member.name in self._report.failed:
                continue
            if text := briefing.brief(team, member, member.unbriefed, plans):
                ask_daemon("POST", "/v1/messages", {"recipient": member.name, "body": text})
            member.unbriefed = None
            team.save()


def _is_settled(status: str) -> bool:
    return status.startswith(("is idle", "is working", "is loading", "is stopped", "asks: "))
