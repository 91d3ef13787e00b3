"""The interface to where changes go, and the logic that is the same for all code hosts."""

from abc import ABC, abstractmethod
from collections.abc import Collection, Sequence
from datetime import datetime

from postroom.core.markup import code_span, shorten
from postroom.forges.errors import ForgeError, Missing, Rejected
from postroom.forges.model import Check, CheckResults, Location, NewLineComment, NewReview, PullRequest, Ref, Repository


class CodeHost(ABC):
    """The branches and pull requests of one repository, seen with one token. Any request may raise a ForgeError.

    Text is sent as given; pass untrusted parts through `markup` first.
    """

    location: Location
    url: str
    """The host's web address, without a final slash."""
    fork: "CodeHost | None"
    """The client for `location.fork`."""

    @abstractmethod
    async def repository(self) -> Repository: ...

    async def push_target(self, repository: Repository) -> Repository:
        """Given `repository()`, return the repository that gets our branches. No code goes to an unrelated one."""
        if not self.fork:
            return repository
        fork = await self.fork.repository()
        if fork.parent.lower() != repository.name.lower():
            raise Rejected(f"{fork.name} is not a fork of {repository.name}", hint="Correct `fork` in the settings.")
        return fork

    # Pull requests

    @abstractmethod
    async def pull_request(self, number: int) -> PullRequest: ...

    async def find_pull_request(
        self, head: str, *, include_closed: bool = False, since: datetime | None = None
    ) -> PullRequest | None:
        """Return the oldest open pull request from a branch of `push_target`, or else the newest closed one.

        If none can have been opened before some time, `since` saves requests.
        """
        target = await self.push_target(await self.repository())
        for closed in (False, True) if include_closed else (False,):
            found = await self._pulls(target, head, closed=closed, since=since)
            if pulls := [each for each in found if (each.head_repository, each.head) == (target.id, head)]:
                return min(pulls, key=lambda each: -each.number if closed else each.number)
        return None

    async def create_pull_request(
        self, *, head: str, base: str, title: str, body: str, draft: bool = False
    ) -> PullRequest:
        """Open a pull request, or return the one already open. On Gitea, concurrent calls can both create one."""
        try:
            return await self._create_pull(head=head, base=base, title=title, body=shorten(body), draft=draft)
        except Rejected:
            if existing := await self.find_pull_request(head):
                return existing
            raise

    async def pulls_based_on(self, branch: str) -> list[PullRequest]:
        """Return the open pull requests that would be merged into a branch, oldest first."""
        pulls = [each for each in await self._pulls_into(branch) if each.open and each.base == branch]
        return sorted(pulls, key=lambda each: each.number)

    @abstractmethod
    async def open_pulls(self) -> list[PullRequest]: ...

    @abstractmethod
    async def merges_by_itself(self, number: int) -> bool:
        """Whether a pull request is set to be merged once its checks pass."""

    @abstractmethod
    async def retarget(self, number: int, base: str) -> None:
        """Change the base branch of a pull request. Idempotent."""

    @abstractmethod
    async def describe_pull_request(self, number: int, body: str, *, title: str | None = None) -> None:
        """Replace the description, and the title if one is given. Its prefix marks a draft on GitLab and Gitea."""

    @abstractmethod
    async def was_always_draft(self, pull: PullRequest) -> bool:
        """Whether a draft has been one since it was opened."""

    @abstractmethod
    async def mark_ready(self, pull: PullRequest) -> None:
        """End a draft that `create_pull_request` has made."""

    @abstractmethod
    async def request_review(self, number: int, account: str) -> None:
        """Ask an account for its review. Idempotent."""

    @abstractmethod
    async def post_review(self, number: int, review: NewReview) -> list[NewLineComment]:
        """Post a review, or what an earlier call has left of it. Return the comments that are not on their lines.

        Those are the ones that the forge refuses, or all if the pull request has another head by now.
        """

    @abstractmethod
    async def closing_pulls(self, issue: Ref) -> list[str]:
        """Return the links to the open pull requests whose merge would close an issue."""

    @abstractmethod
    async def upload_image(self, number: int, name: str, png: bytes) -> str:
        """Upload a picture for a pull request's description, and return its link. Each call makes a new one."""

    @abstractmethod
    async def remove_other_images(self, number: int, links: Collection[str]) -> None:
        """Make sure that a pull request shows no upload of ours besides these, unless a text links it."""

    # Checks

    @abstractmethod
    async def check_results(self, sha: str, *, pull: int | None = None) -> CheckResults:
        """Return the latest result of each check of a commit. Name the pull request whose head it is, if any."""

    @abstractmethod
    async def failure_report(self, check: Check, *, size: int = 8000) -> str:
        """Return a check's annotations and the failure in its log, in at most `size` bytes. Raises only RateLimited."""

    # Git

    async def branch_head(self, branch: str) -> str:
        """Return the commit at the tip of a branch, or "" if there is no such branch."""
        try:
            return await self._branch_head(branch) if branch else ""
        except Missing:
            await self.repository()  # raises if it is the repository that has become invisible
            return ""

    async def at_tip(self, pull: PullRequest) -> PullRequest:
        """Give an open pull request the head that its branch has. Forges update it some seconds after a push."""
        host = self.fork if pull.fork else self
        tip = await host.branch_head(pull.head) if host and pull.open else ""
        return pull if tip in ("", pull.head_sha) else pull.model_copy(update={"head_sha": tip, "conflict": None})

    async def is_protected(self, branch: str) -> bool:
        """Whether a branch may be guarded against pushes, even if this account is exempt. A missing one is not."""
        try:
            return await self._is_protected(branch)
        except Missing:
            return False

    @abstractmethod
    async def delete_branch(self, branch: str) -> None:
        """Delete a branch. Idempotent."""

    @abstractmethod
    def git_environment(
        self, *, instead_of: str = "", resend: bool = True, settings: Sequence[tuple[str, str]] = ()
    ) -> dict[str, str]:
        """Return the variables with which git can fetch from and push to `Repository.clone_url`, also the fork's.

        `instead_of` is another address of the repository, such as its SSH URL, for which git then uses HTTP too.
        The HTTP address is also mapped to itself: the longest match wins over a user's rule that turns it into SSH.
        Without `resend`, no connection is reused: curl silently repeats a request whose reused connection has died.
        """

    @property
    def git_url(self) -> str:
        return f"{self.url}/{self.location.repository}.git"

    def git_rewrites(self, instead_of: str = "") -> list[tuple[str, str]]:
        """Return the settings of `git_environment` that are about this repository's addresses."""
        url = self.git_url
        return [(f"url.{url}.{key}", old) for key in ("insteadOf", "pushInsteadOf") for old in (url, instead_of) if old]

    @abstractmethod
    def git_error(self, output: str) -> ForgeError:
        """Classify the output of a failed push or fetch."""

    # What each host supplies

    @abstractmethod
    async def _branch_head(self, branch: str) -> str: ...

    @abstractmethod
    async def _is_protected(self, branch: str) -> bool: ...

    @abstractmethod
    async def _pulls(self, target: Repository, head: str, *, closed: bool, since: datetime | None) -> list[PullRequest]:
        """List at least the open, or the closed and merged, pull requests from a branch of `push_target`."""

    @abstractmethod
    async def _pulls_into(self, base: str) -> list[PullRequest]:
        """List at least the open pull requests into a branch."""

    @abstractmethod
    async def _create_pull(self, *, head: str, base: str, title: str, body: str, draft: bool) -> PullRequest: ...


def with_refusal(text: str, error: Rejected) -> str:
    """Add to a review's text why the forge has not taken it."""
    return f"{text}\n\nThe forge refused to attach this to the diff: {code_span(str(error), limit=600)}"
