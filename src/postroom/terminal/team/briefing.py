"""What the members of a team are told. Todos are left to Postroom's notices, which also come after a restart."""

from collections.abc import Sequence
from typing import Any

from postroom.terminal.team.record import Conversation, Member, Team

Plan = dict[str, Any]

_NEW_CONVERSATION = (
    "You were restarted without your earlier conversation. Your folder and branch have your work so far."
)


def write_task(team: Team, text: str) -> str:
    return f"{_describe_lead(team)} Your user has given you this task with `postroom team start`:\n\n{text}"


def brief(team: Team, member: Member, conversation: Conversation, plans: Sequence[Plan]) -> str | None:
    """Return what a member has to know that was just started. `plans` are the team's unfinished ones."""
    is_lead = member is team.lead
    if conversation == "first" and is_lead and not plans:
        return f"{_describe_lead(team)} You have no task yet, so end your turn."
    if conversation != "new" or not (plans or is_lead):
        return None

    role = _describe_lead(team) if is_lead else f"You are {member.name}, a worker of {team.lead.name}."
    sentences = [role, _NEW_CONVERSATION]
    for plan in plans:
        own = [step for step in plan["steps"] if member.name in (step["owner"], step["assignee"])]
        steps = ", ".join(f"{step['id']} ({step['status']})" for step in own) or "none so far"
        progress = f"{plan['counts'].get('done', 0)} of {sum(plan['counts'].values())}"
        sentences.append(f"The plan {plan['id']} has {progress} steps done, and yours are: {steps}.")
    sentences.append("Postroom tells you when to claim a step. Read `git status` and `git log` before you work on it.")
    return " ".join(sentences)


def _describe_lead(team: Team) -> str:
    workers = ", ".join(member.name for member in team.members[1:])
    return (
        f"You are {team.lead.name}, and lead a team. Your workers are {workers}, and the team's queue is {team.queue}. "
        'For a task, follow "Lead a team" in the postroom skill.'
    )
