"""The runners to which the pages can give a task."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import PurePath

from postroom.core.auth.model import Caller
from postroom.unattended.runners.machines.model import Machine
from postroom.unattended.runners.status.model import RunnerView


@dataclass(frozen=True, kw_only=True)
class TaskRunner:
    """One choice in the box for a new task."""

    name: str
    queues: list[str]
    place: str
    """Its repository or its machine, as words that follow the name."""


def list_task_runners(caller: Caller, agents: Sequence[RunnerView], machines: Sequence[Machine]) -> list[TaskRunner]:
    """Return this daemon's runners, those that open pull requests first, and then one for each further queue."""
    choices = []
    for agent in sorted(agents, key=lambda agent: not agent.publish_to):
        if agent.name == agent.runner:
            choices.append(
                TaskRunner(name=agent.name, queues=agent.queues, place=f"in {PurePath(agent.repository).name}")
            )
    others = [machine for machine in machines if machine.state == "online" and not machine.is_local]
    for machine in others:
        for runner in machine.runners:
            if not any(runner.queues[0] in choice.queues or runner.name == choice.name for choice in choices):
                choices.append(TaskRunner(name=runner.name, queues=runner.queues, place=f"on {machine.name}"))
    return [choice for choice in choices if caller.may_use(choice.queues[0])]
