"""The interface to one repository on a forge, and the logic that is the same for all forges."""

import time
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Collection, Sequence
from contextlib import asynccontextmanager, suppress
from datetime import UTC, datetime, timedelta
from typing import Any, ClassVar, Self

from postroom.forges import git
from postroom.forges.accounts import has_bot_name
from postroom.forges.attachments import Attachments
from postroom.forges.ci import Ci
from postroom.forges.cursor import Backlog, Cursor
from postroom.forges.errors import Denied, ForgeError, Locked, Missing, Moved, Rejected
from postroom.forges.history import is_outdated, labellings
from postroom.forges.http import Http, Query, exchange
from postroom.forges.markup import marker_of, shorten, with_marker
from postroom.forges.model import (
    Access,
    Action,
    Activity,
    Attachment,
    Changes,
    Check,
    CheckResults,
    Comment,
    Issue,
    Location,
    PullRequest,
    Ref,
    Repository,
)

EPOCH = datetime.fromtimestamp(0, UTC)
BATCH = 25
"""The most issues whose history one call of `changes` reads. Smaller than any page."""


class Forge(ABC):
    """One repository, seen with one token. Any request may raise a ForgeError.

    Keep the instance between polls: it holds the connections and the cache for conditional requests.
    Text is sent as given; pass untrusted parts through `markup` first.
    """

    scopes: ClassVar[str]
    """What a token needs, as a phrase for messages."""
    token_page: ClassVar[str]
    """The path of the web page that creates tokens."""
    _issues_setting: ClassVar[str]
    """Where a repository's issues are turned on."""
    _ci_type: ClassVar[type[Ci]]
    _attachments_type: ClassVar[type[Attachments]]
    _page: ClassVar[Query] = {"per_page": 100}
    _edit_method: ClassVar[str] = "PATCH"
    _color: ClassVar[str] = "#5319e7"

    def __init__(self, location: Location, token: str) -> None:
        self.location = location
        self.url = location.url.rstrip("/")
        self._token = token.removeprefix("\ufeff").strip()
        self._http = Http(
            api_url=self._api_url(), repository_path=self._repository_path(), token=self._token, scopes=self.scopes
        )
        self.usage = self._http.usage
        self._ci = self._ci_type(self._http)
        self._attachments = self._attachments_type(self._http, self.url)
        self._account = ""
        fork = Location(kind=location.kind, url=location.url, repository=location.fork)
        self.fork: Forge | None = type(self)(fork, token) if location.fork else None
        """The client for `location.fork`."""

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def aclose(self) -> None:
        await self._http.client.aclose()
        if self.fork:
            await self.fork.aclose()

    # Setup and permissions

    async def account(self) -> str:
        """Return the login of the token's account."""
        self._account = self._account or await self._http.get("/user", login)
        return self._account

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

    def issues_are_off(self, repository: Repository) -> ForgeError:
        """Return the error for a repository without `has_issues`."""
        hint = f"Turn them on at {repository.url}, under {self._issues_setting}."
        return Denied(f"the issues of {repository.name} are turned off", hint=hint)

    @abstractmethod
    async def can_write(self, account: str) -> bool:
        """Whether an account is known to have write access now."""

    async def is_bot(self, account: str) -> bool:
        """Whether an account belongs to a program rather than a person."""
        return has_bot_name(account)

    async def access(self) -> Access:
        """Check the token's rights without changing anything."""
        account, repository = await self.account(), await self.repository()
        problems, warnings = [], await self._warnings()
        if repository.name.lower() != self.location.repository.lower():
            warnings.append(f"The repository is now named {repository.name}. Update the settings and the git remote.")
        target = await self.push_target(repository)
        if not repository.can_push and self.fork:
            warnings.append(
                f"{account} cannot write to {repository.name}, so the account may be unable to set labels, and the "
                "forge may hide who can write. List the maintainers in trusted_authors: otherwise their labels may "
                "wait for your approval, and their reviews start nothing."
            )
        if archived := next((each for each in (repository, target) if each.archived), None):
            problems.append(f"{archived.name} is archived. Unarchive it.")
        elif not target.can_push:
            problems.append(f"{account} cannot push to {target.name}. Give the account write access.")
        elif not (await self._token_can_push(target) and await self._token_can_comment()):
            problems.append(f"The token cannot write. Create one with {self.scopes} at {self.url}{self.token_page}.")
        return Access(account=account, repository=repository, problems=tuple(problems), warnings=tuple(warnings))

    async def ensure_label(self, name: str, *, description: str = "") -> bool:
        """Create a label unless it exists in any letter case. Return whether it was created."""
        if await self._label_spellings(name):
            return False
        label = {"name": name, "color": self._color, "description": description}
        try:
            await self._http.write("POST", "labels", dict, label)
        except (Denied, Missing) as error:
            if (repository := await self.repository()).can_push:
                raise
            message = f'{repository.name} has no label "{name}", and {await self.account()} may not create it'
            hint = "Ask a maintainer to create the label, or to give the account write access."
            raise Denied(message, hint=hint, status=error.status) from None
        return True

    # Reading issues

    @abstractmethod
    async def issue(self, ref: Ref) -> Issue:
        """Return the current state. Raise Missing if the issue was deleted, or Moved if it was transferred."""

    async def activities(self, ref: Ref, *, since: datetime = EPOCH) -> list[Activity]:
        """Return one issue's history, oldest first. Only `changes` can detect EDITED."""
        return (await self._history(await self.issue(ref), since))[1]

    async def thread(self, ref: Ref) -> tuple[Issue, list[Activity]]:
        """Return an issue and its whole history, oldest first. The issue is at least as new as the history."""
        return await self._history(await self.issue(ref), EPOCH)

    @abstractmethod
    async def edited_since(self, ref: Ref, at: datetime) -> bool:
        """Whether the title or body may have changed at or after a time. True if the forge cannot rule that out.

        A poll sees only the current text. Read the text first, then ask this before treating a label as its approval.
        """

    async def open_issues(self, label: str) -> list[Issue]:
        """Return the open issues with a label in any letter case, oldest first. Pull requests are left out."""
        found = {}
        for spelling in await self._label_spellings(label) or [label]:  # Gitea does not list an organisation's labels
            for issue in await self._open_issues(spelling):
                if label.casefold() in map(str.casefold, issue.labels) and not issue.ref.pull:
                    found[issue.ref.number] = issue
        return [found[number] for number in sorted(found)]

    async def labelled(self, label: str) -> list[Activity]:
        """Return the latest LABELLED activity of each of `open_issues`."""
        threads = [await self._history(issue, EPOCH) for issue in await self.open_issues(label)]
        found = [each for issue, history in threads if issue.open for each in labellings(issue, history, label)]
        return sorted(found, key=lambda each: (each.at, each.issue.ref.number))

    async def images(self, ref: Ref, texts: Sequence[str], *, most: int = 10) -> list[Attachment]:
        """Download the forge's own attachments that texts of an issue embed or link. Never raises; takes under 20 s."""
        return await self._attachments.images(ref, texts, most)

    async def upload_image(self, number: int, name: str, png: bytes) -> str:
        """Upload a picture for a pull request's description, and return its link. Each call makes a new one."""
        return await self._attachments.upload(number, name, png)

    async def remove_other_images(self, number: int, links: Collection[str]) -> None:
        """Make sure that a pull request shows no upload of ours besides these, unless a text links it."""
        await self._attachments.remove_others(number, links)

    async def changes(self, cursor: str | None, *, label: str = "") -> Changes:
        """Return what happened since a cursor. Repeating a call repeats its activities, with the same ids.

        Without a cursor, start from now: the only history returned is `labelled(label)`.
        Checks and conflicts are not activities; ask `check_results` and `pull_request`.
        """
        if cursor:
            position = Cursor.model_validate_json(cursor)
            found = await self._advance(position)
        else:
            await self.repository()
            position = Cursor(since=self._http.date)
            await self._advance(position)  # timestamps are whole seconds: skip the past part of this one
            while position.backlog:
                await self._advance(position)
            found = await self.labelled(label) if label else []
            position.unseen(found, started=position.since)
            for each in found:
                position.edits(each.issue)
        return Changes(activities=tuple(found), cursor=position.model_dump_json(), more=position.backlog is not None)

    # Pull requests and checks

    @abstractmethod
    async def pull_request(self, number: int) -> PullRequest: ...

    async def find_pull_request(self, head: str, *, include_closed: bool = False) -> PullRequest | None:
        """Return the oldest open pull request from a branch of `push_target`, or else the newest closed one."""
        target = await self.push_target(await self.repository())
        for closed in (False, True) if include_closed else (False,):
            found = await self._pulls(target, head, closed=closed)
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
    async def retarget(self, number: int, base: str) -> None:
        """Change the base branch of a pull request. Idempotent."""

    @abstractmethod
    async def describe_pull_request(self, number: int, body: str) -> None:
        """Replace the description."""

    @abstractmethod
    async def request_review(self, number: int, account: str) -> None:
        """Ask an account for its review. Idempotent."""

    @abstractmethod
    async def closing_pulls(self, issue: Ref) -> list[str]:
        """Return the links to the open pull requests whose merge would close an issue."""

    async def check_results(self, sha: str, *, pull: int | None = None) -> CheckResults:
        """Return the latest result of each check of a commit. Name the pull request whose head it is, if any."""
        return await self._ci.results(sha, pull)

    async def checks(self, sha: str) -> list[Check]:
        """Return the checks of `check_results`."""
        return list((await self.check_results(sha)).checks)

    async def failure_report(self, check: Check, *, size: int = 8000) -> str:
        """Return a check's annotations and the failure in its log, in at most `size` bytes. Raises only RateLimited."""
        return await self._ci.failure_report(check, size)

    async def log_tail(self, check: Check, *, size: int = 16_000) -> str:
        """Return the last `size` bytes of a check's log, "" if there is none, or a notice if the download fails."""
        return await self._ci.log_tail(check, size)

    # Comments

    async def find_comment(self, ref: Ref, marker: str) -> Comment | None:
        """Return the oldest comment by the token's account that carries this marker."""
        account = await self.account()
        async with self._diagnosing(ref):
            comments = await self._http.pages(self._comments_path(ref), lambda raw: self._comment(ref, raw), self._page)
        ours = [each for each in comments if each.author == account and marker_of(each.body) == marker]
        return min(ours, key=lambda each: each.id, default=None)

    async def create_comment(self, ref: Ref, body: str, *, marker: str) -> Comment:
        """Post a comment. Not idempotent: after a crash or a Temporary error, call `find_comment` first."""
        content = {"body": with_marker(body, marker)}
        async with self._diagnosing(ref):
            return await self._http.write(
                "POST", self._comments_path(ref), lambda raw: self._comment(ref, raw), content
            )

    async def edit_comment(self, ref: Ref, comment_id: int, body: str, *, marker: str) -> Comment:
        """Replace a comment's text. Raise Missing if the comment was deleted."""
        path, content = self._comment_path(ref, comment_id), {"body": with_marker(body, marker)}
        async with self._diagnosing(ref):
            return await self._http.write(self._edit_method, path, lambda raw: self._comment(ref, raw), content)

    async def react(self, ref: Ref, action: Action, key: str) -> None:
        """Add the eyes reaction to a COMMENT or REVIEW, unless it is gone or can have none. Idempotent."""
        if action in (Action.COMMENT, Action.REVIEW) and key.isdecimal():
            with suppress(Missing, Locked):
                await self._react(ref, action, int(key))

    # Git

    async def branch_head(self, branch: str) -> str:
        """Return the commit at the tip of a branch, or "" if there is no such branch."""
        try:
            return await self._branch_head(branch) if branch else ""
        except Missing:
            await self.repository()  # raises if it is the repository that has become invisible
            return ""

    @abstractmethod
    async def delete_branch(self, branch: str) -> None:
        """Delete a branch. Idempotent."""

    def git_environment(
        self, *, instead_of: str = "", resend: bool = True, settings: Sequence[tuple[str, str]] = ()
    ) -> dict[str, str]:
        """Return the variables with which git can fetch from and push to `Repository.clone_url`, also the fork's.

        `instead_of` is another address of the repository, such as its SSH URL, for which git then uses HTTP too.
        The HTTP address is also mapped to itself: the longest match wins over a user's rule that turns it into SSH.
        Without `resend`, no connection is reused: curl silently repeats a request whose reused connection has died.
        """
        rewrites = [*self.git_rewrites(instead_of), *(self.fork.git_rewrites() if self.fork else ())]
        once = [(f"http.{self.url}/.extraHeader", "Connection: close"), ("http.version", "HTTP/1.1")]
        return git.environment(self.url, self._token, *rewrites, *settings, *([] if resend else once))

    @property
    def git_url(self) -> str:
        return f"{self.url}/{self.location.repository}.git"

    def git_rewrites(self, instead_of: str = "") -> list[tuple[str, str]]:
        """Return the settings of `git_environment` that are about this repository's addresses."""
        url = self.git_url
        return [(f"url.{url}.{key}", old) for key in ("insteadOf", "pushInsteadOf") for old in (url, instead_of) if old]

    def git_error(self, output: str) -> ForgeError:
        """Classify the output of a failed push or fetch."""
        return git.classify(output, self._token)

    # Shared steps

    @asynccontextmanager
    async def _diagnosing(self, ref: Ref) -> AsyncIterator[None]:
        """Name the cause of a vague error: Gitea answers 500 for a deleted issue, GitLab a bare 403 for a lock."""
        try:
            yield
        except Denied as error:
            repository = await self.repository()
            if repository.archived:
                raise Locked(f"{repository.name} is archived", hint="Unarchive it.", status=error.status) from None
            if not repository.can_push and (await self.issue(ref)).locked:
                hint = "Unlock the conversation, or give the account write access."
                raise Locked(f"{repository.name}{ref} is locked", hint=hint, status=error.status) from None
            raise
        except ForgeError as error:
            if error.status == 500:
                await self.issue(ref)
            raise

    async def _advance(self, cursor: Cursor) -> list[Activity]:
        """Read the next batch of updated issues, and move the cursor past it."""
        before = time.time()  # unlike the monotonic clock, this counts a suspend
        issues = await self._updated_issues(cursor.since)
        if not issues and not cursor.backlog:
            return []
        started = self._http.date - timedelta(seconds=max(time.time() - before, 0) + 1)
        if len(issues) > BATCH:  # an issue updated during paging may have jumped to a page already read
            issues += await self._updated_issues(max(started, cursor.since))
        backlog = cursor.backlog = cursor.backlog or Backlog(started=started)
        by_key = {(issue.ref.number, issue.ref.pull): issue for issue in issues}
        waiting = sorted(key for key in by_key if key > backlog.after)
        found = []
        for key in waiting[:BATCH]:
            try:
                issue, history = await self._history(by_key[key], cursor.since)
            except (Missing, Moved):
                await self.repository()  # skip a deleted issue, but not a repository that became invisible
            else:
                found += cursor.unseen(history, started=backlog.started) + cursor.edits(issue)
            backlog.after = key
        if len(waiting) <= BATCH:
            cursor.finish_pass(backlog.started)
        return sorted(found, key=lambda each: each.at)

    async def _history(self, issue: Issue, since: datetime) -> tuple[Issue, list[Activity]]:
        """Return an issue's activities, and a copy of the issue that is at least as new as they are."""
        timeline = await self._timeline(issue, since)
        if is_outdated(issue, timeline):
            issue = await self.issue(issue.ref)
            timeline = [each.model_copy(update={"issue": issue}) for each in timeline]
        opened = Activity(
            key="0", action=Action.OPENED, issue=issue, actor=issue.author, at=issue.created_at, text=issue.body
        )
        history = [each for each in (opened, *timeline) if each.at >= since]
        return issue, sorted(history, key=lambda each: each.at)

    async def _label_spellings(self, name: str) -> list[str]:
        labels = await self._http.pages("labels", lambda raw: str(raw["name"]), self._page)
        return sorted({label for label in labels if label.casefold() == name.casefold()})

    async def _token_can_push(self, repository: Repository) -> bool:
        """Make the first request of a push, which works for tokens whose scopes the API does not reveal."""
        url, client = f"{repository.clone_url}/info/refs?service=git-receive-pack", self._http.client
        request = client.build_request("GET", url, headers={"authorization": git.authorization(self._token)})
        response = await exchange(client, request, name=f"GET {url}", tail=1)
        if response.status not in (200, 401, 403, 404):
            raise response.error(token=self._token, scopes=self.scopes)
        return response.status == 200

    # What each forge supplies

    async def _warnings(self) -> list[str]:
        return []

    @abstractmethod
    async def _token_can_comment(self) -> bool: ...

    @abstractmethod
    def _api_url(self) -> str: ...

    @abstractmethod
    def _repository_path(self) -> str: ...

    @abstractmethod
    def _comments_path(self, ref: Ref) -> str: ...

    @abstractmethod
    def _comment_path(self, ref: Ref, comment_id: int) -> str: ...

    @abstractmethod
    async def _react(self, ref: Ref, action: Action, key: int) -> None: ...

    @abstractmethod
    async def _branch_head(self, branch: str) -> str: ...

    @abstractmethod
    def _comment(self, ref: Ref, raw: Any) -> Comment: ...

    @abstractmethod
    async def _updated_issues(self, since: datetime) -> list[Issue]:
        """List issues and pull requests updated at or after a time."""

    @abstractmethod
    async def _open_issues(self, label: str) -> list[Issue]:
        """List at least the open issues with a label."""

    @abstractmethod
    async def _timeline(self, issue: Issue, since: datetime) -> list[Activity]:
        """List at least the activities at or after a time, except OPENED and EDITED."""

    @abstractmethod
    async def _pulls(self, target: Repository, head: str, *, closed: bool) -> list[PullRequest]:
        """List at least the open, or the closed and merged, pull requests from a branch of `push_target`."""

    @abstractmethod
    async def _pulls_into(self, base: str) -> list[PullRequest]:
        """List at least the open pull requests into a branch."""

    @abstractmethod
    async def _create_pull(self, *, head: str, base: str, title: str, body: str, draft: bool) -> PullRequest: ...


def login(user: Any) -> str:
    """Return the name in any forge's user object, which is null for a deleted account."""
    return "" if user is None else str(user.get("login") or user["username"])


def timestamp(at: datetime) -> str:
    return at.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
