"""Describe the present state of runners, for commands and pages."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from postroom.programs.accounts import find_unasked_key
from postroom.programs.variants import label_of, name_of
from postroom.unattended.runners.configuration.permissions import describe_permissions
from postroom.unattended.runners.fleet import Member
from postroom.unattended.runners.machines.model import MachineRunner
from postroom.unattended.runners.model import Pause, Run, RunnerStatus
from postroom.unattended.runners.status.model import ProgramView, RunnerView
from postroom.unattended.runners.status.obstacles import obstacle_of


def view_of(
    agent: str, member: Member, run: Run | None, pauses: Mapping[str, Pause], *, is_full: bool = False
) -> RunnerView:
    """Describe one agent of a runner. `run` is its unfinished run."""
    runner = member.settings
    status, state = _describe_status(member, run, pauses)
    waits_for_slot = is_full and status == "idle"
    if waits_for_slot:
        state = "waits for other work to end, because of at_once or daily_budget_usd in postroom.toml"
    return RunnerView(
        name=agent,
        runner=runner.name,
        program=runner.program,
        queues=runner.queues,
        repository=str(runner.repository),
        publish_to=runner.publish_to,
        status=status,
        state=state,
        waits_for_slot=waits_for_slot,
        permissions=describe_permissions(runner),
        run_id=run.id if run else None,
        pause=member.pause(pauses),
        fault=member.fault,
        failed_trial=member.failed_trial,
        gaps=member.gaps,
        daily_budget_usd=runner.daily_budget_usd,
        daily_budget_tokens=runner.daily_budget_tokens,
        idle_workspaces=member.disk_usage.workspaces,
        disk_bytes=member.disk_usage.bytes,
        disk_limit_bytes=runner.disk_limit_bytes,
        programs=[
            ProgramView(
                program=program.settings.program,
                label=label_of(program.settings, program.position),
                account=program.account.description,
                permissions=describe_permissions(program.settings),
                pause=program.pause(pauses),
                fault=program.fault,
                unasked_key=find_unasked_key(program.settings, program.account),
            )
            for program in member.programs
        ],
    )


def summary_of(member: Member, busy_agents: Collection[str], pauses: Mapping[str, Pause]) -> MachineRunner:
    """Describe a runner for the other machines."""
    status, _ = _describe_status(member, None, pauses)
    if status == "idle" and any(agent in busy_agents for agent in member.agents):
        status = "running"
    obstacle = obstacle_of(member, pauses)
    return MachineRunner(
        name=member.settings.name,
        queues=member.settings.queues,
        status=status,
        cause=obstacle.cause if obstacle else None,
    )


def for_reader(view: RunnerView, visible_runs: Collection[str] = ()) -> RunnerView:
    """Return an agent's status and budget. Its other texts can quote the settings, or the output of a hidden run."""
    return RunnerView(
        name=view.name,
        runner=view.runner,
        program=view.program,
        queues=view.queues,
        status=view.status,
        state=f"is {view.status}",
        permissions="",
        run_id=view.run_id if view.run_id in visible_runs else None,
        pause=replace(view.pause, reason=view.pause.cause.replace("_", " ")) if view.pause else None,
        fault="an admin can see why" if view.fault else None,
        daily_budget_usd=view.daily_budget_usd,
        daily_budget_tokens=view.daily_budget_tokens,
    )


def _describe_status(member: Member, run: Run | None, pauses: Mapping[str, Pause]) -> tuple[RunnerStatus, str]:
    """Return an agent's status, and a phrase that follows its name."""
    if run:
        return "running", "is at work" + _describe_fallback(member, run, pauses)
    if member.fault:
        return "broken", f"cannot start: {member.fault}"
    if pause := member.pause(pauses):
        return "paused", f"is paused until {pause.until}: {pause.reason}"
    return "idle", "waits for work" + _describe_fallback(member, run, pauses)


def _describe_fallback(member: Member, run: Run | None, pauses: Mapping[str, Pause]) -> str:
    """Say which program stands in for a paused one, if any does."""
    chosen = member.choose(pauses)
    if not chosen or member.fault or member.pause(pauses):
        return ""
    preferred = member.programs[0]
    pause = preferred.pause(pauses)
    if not pause:
        return ""
    current = name_of(run.program) if run else chosen.name
    return f" (using {current}); {preferred.name} is paused until {pause.until}: {pause.reason}"
