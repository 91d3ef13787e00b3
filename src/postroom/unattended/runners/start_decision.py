"""What the other parts decide about a run before it starts."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from postroom.core.checklist import Checklist
from postroom.forges.model import Attachment
from postroom.unattended.runners.job import section_key

PlanRequest = Literal["own", "any"]
"""Whether a todo needs a plan of its own, or any approved plan of its subject will do."""


class Section(NamedTuple):
    """A piece of a task. A conversation gets each one once."""

    text: str
    identity: str = ""
    """Stands for the text in that comparison, if the same thing can be worded differently."""

    @property
    def key(self) -> str:
        return section_key(self.identity or self.text)


@dataclass(frozen=True, kw_only=True)
class StartDecision:
    """The answer of `Runners.before_start`."""

    veto: str | None = None
    """Why the run must not start. The todo is cancelled, unless `retry_in_s` is set."""
    retry_in_s: float | None = None
    """Releases a vetoed todo for this long, without using an attempt."""
    merge: Sequence[str] = ()
    """Revisions to merge into the branch first. The agent resolves conflicts."""
    fetch_variables: dict[str, str] = field(default_factory=dict, repr=False)
    """Credentials for `git fetch`, which only the supervisor gets."""
    task: str = ""
    """The todo's request, as Markdown."""
    context: Sequence[Section] = ()
    """What follows it, such as the issue and its comments."""
    checklist: Checklist | None = None
    """That of its issue, as it is now."""
    guidance: str = ""
    """Postroom's own words about this todo, such as what the result will be used for."""
    images: Sequence[Attachment] = field(default=(), repr=False)
    may_decline: bool = False
    """Whether ending without a change or a report counts as done."""
    may_answer: bool = False
    """Whether a run that has nothing to publish is done even if the checks fail."""
    their_commit: str = ""
    """The head of the pull request that the run is about, if that is somebody else's work."""
    must_pass: bool = True
    """False if the failures of `their_commit` are the agent's to fix only where the request's text says so."""
    is_review: bool = False
    """Whether the run only reads `their_commit`."""
    published: Sequence[str] = ()
    """The commits that have been the head of the subject's branch on the forge."""
    is_merged: bool = False
    """Whether the subject's last pull request was merged."""
    publishes: bool = False
    """Whether the work will be pushed, and become a pull request."""
    pull_description: str = ""
    """That of our open pull request, without the evidence."""
    branch: str = ""
    """The subject's branch, if it has a name of its own."""
    counterpart: str = ""
    """A person's branch on the forge that the run continues. The run's own branch then stays private."""
    target: str = ""
    """The revision that the pull request is meant for, if that may be another than the runner's base."""
    target_name: str = ""
    """Its branch on the forge."""
    has_foreign_code: bool = False
    """Whether the branch has commits from a fork, which must get no secrets and leave nothing for other runs."""
    accepts_broken_base: bool = False
    """Whether a person wants the work done although the base is broken."""
    further_replies: Sequence[str] = ()
    """The comments that have followed the todo's last question, besides its answer."""
    plan_request: PlanRequest | None = None
    """What the issue's label asks for. The gates fill in the remaining fields."""
    is_planning: bool = False
    """Whether the run ends with a plan for a person to approve, and never finishes its todo."""
    approved_plan: Section | None = None
    budget_usd: float | None = None
    """What is left of its issue's budget, or its share of the day's if that is less."""
