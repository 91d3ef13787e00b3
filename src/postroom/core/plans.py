"""What the queue stores about the commits and the pull request of a team's plan. Only the terminal acts on it."""

import re
from dataclasses import dataclass, field
from typing import Literal

from postroom.core.work import Checkout, require_whole_id

TASK = "task"
"""The ref of the step with which `postroom team start` gives the lead its task."""
REVISION = "revision"
"""The kind of a last step that was added to a finished plan."""


@dataclass(frozen=True, kw_only=True)
class PlanStart:
    """Where all steps of a plan begin, and where their work is to go."""

    directory: str
    """The user's clone."""
    repository: str
    commit: str
    target: str
    """The branch for the pull request. It is empty if the user was on none."""
    remote: str = ""
    """The git remote that has the target, if any."""
    merges: dict[str, str] = field(default_factory=dict)
    """The later commits of other people that the last step has to take in, by the names of their branches."""

    def __post_init__(self) -> None:
        for commit in (self.commit, *self.merges.values()):
            require_whole_id("commit", commit)

    @property
    def checkout(self) -> Checkout:
        return Checkout(
            directory=self.directory, repository=self.repository, branch=self.target or None, commit=self.commit
        )


@dataclass(frozen=True, kw_only=True)
class PlanPull:
    """A plan's pull request, as it was last seen."""

    url: str
    forge: Literal["github", "gitlab", "gitea"]
    forge_url: str
    repository: str
    number: int
    state: Literal["open", "merged", "closed"]
    branch: str
    step: str
    """The id of the last step whose work it has got."""


@dataclass(frozen=True, kw_only=True)
class PlanFeedback:
    """What the revisions of a plan have taken up."""

    handled: list[str] = field(default_factory=list)
    """A key for each comment, failed check and conflict."""
    rounds: int = 0
    """How many revisions failed checks and bots have caused since a person last had a say."""
    conflict_repairs: int = 0


def name_branch(title: str, id: str) -> str:
    """Return the name of a plan's own branch."""
    words = re.findall(r"[a-z0-9]+", f"{title[:40]} {id[-6:]}".lower())
    return "postroom/plan-" + "-".join(words)
