"""The state of a polled repository, and what other parts see of a poll."""

from dataclasses import dataclass, field

from postroom.core.fields import Time
from postroom.forges.feedback import is_trusted
from postroom.forges.forge import Forge
from postroom.forges.model import Activity, Issue
from postroom.forges.tracker import Tracker
from postroom.sources.settings import Source


@dataclass
class PollState:
    """The health of one polled repository."""

    source: str
    repository: str
    polled_at: Time | None
    """When the repository was last fully caught up. The time since then is the lag."""
    next_at: Time
    failures: int
    """Consecutive failed polls."""
    error: str | None
    fix: str | None
    quota_remaining: int | None
    """Requests left in the forge's rate limit, if it reports one."""
    quota_limit: int | None


@dataclass(frozen=True, kw_only=True)
class Position:
    """Where a poll starts."""

    source: str
    repository: str
    cursor: str
    failures: int
    wakes: int
    """Requests for an early poll so far. If more arrive during the poll, another one follows."""
    has_error: bool


@dataclass(kw_only=True)
class Poll:
    """One poll of one repository, or of a tracker's project."""

    source: Source
    repository: str
    tracker: Tracker
    activities: list[Activity]
    """What is new, oldest first, without Postroom's own comments."""
    priorities: dict[int, str] = field(default_factory=dict)
    """The name of the priority of each recently updated issue, by its number."""
    account: str = ""
    """The token's account, if the activities are searched for mentions of it."""
    _trusted: dict[str, bool] = field(default_factory=dict)

    @property
    def forge(self) -> Forge:
        """The same client, for what concerns pull requests. Only a forge has any."""
        assert isinstance(self.tracker, Forge)
        return self.tracker

    async def trusts(self, account: str) -> bool:
        """Return whether an account is in `trusted_authors` or has write access."""
        if account not in self._trusted:
            self._trusted[account] = await is_trusted(self.tracker, account, self.source.trust.authors or ())
        return self._trusted[account]

    async def trusts_text(self, issue: Issue) -> bool:
        """Return whether all who have written an issue's title and body are trusted."""
        return all([await self.trusts(author) for author in (issue.author, *issue.earlier_authors)])
