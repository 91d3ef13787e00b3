"""The interface to one repository on a forge, and the logic that is the same for all forges."""

import hashlib
import time
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta
from typing import Any, ClassVar, Self

from postroom.forges import git
from postroom.forges.cursor import Backlog, Cursor
from postroom.forges.errors import BadResponse, Denied, ForgeError, Locked, Missing, Moved, RateLimited, Rejected
from postroom.forges.http import Http, Query, exchange
from postroom.forges.markup import marker_of, plain, shorten, with_marker
from postroom.forges.model import (
    Access,
    Action,
    Activity,
    Changes,
    Check,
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
        self._account = ""

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def aclose(self) -> None:
        await self._http.client.aclose()

    # Setup and permissions

    async def account(self) -> str:
        """Return the login of the token's account."""
        self._account = self._account or await self._http.get("/user", login)
        return self._account

    @abstractmethod
    async def repository(self) -> Repository: ...

    @abstractmethod
    async def can_write(self, account: str) -> bool:
        """Whether an account is known to have write access now."""

    async def access(self) -> Access:
        """Check the token's rights without changing anything."""
        account, repository = await self.account(), await self.repository()
        problems, warnings = [], await self._warnings()
        if repository.name.lower() != self.location.repository.lower():
            warnings.append(f"The repository is now named {repository.name}. Update the settings and the git remote.")
        if repository.archived:
            problems.append(f"{repository.name} is archived. Unarchive it.")
        elif not repository.can_push:
            problems.append(f"{account} cannot push to {repository.name}. Give the account write access.")
        elif not (await self._token_can_push(repository) and await self._token_can_comment()):
            problems.append(f"The token cannot write. Create one with {self.scopes} at {self.url}{self.token_page}.")
        return Access(account=account, repository=repository, problems=tuple(problems), warnings=tuple(warnings))

    async def ensure_label(self, name: str, *, description: str = "") -> bool:
        """Create a label unless it exists in any letter case. Return whether it was created."""
        if await self._label_spellings(name):
            return False
        await self._http.write("POST", "labels", dict, {"name": name, "color": self._color, "description": description})
        return True

    # Reading issues

    @abstractmethod
    async def issue(self, ref: Ref) -> Issue:
        """Return the current state. Raise Missing if the issue was deleted, or Moved if it was transferred."""

    async def activities(self, ref: Ref, *, since: datetime = EPOCH) -> list[Activity]:
        """Return one issue's history, oldest first. Only `changes` can detect EDITED."""
        return await self._history(await self.issue(ref), since)

    @abstractmethod
    async def edited_since(self, ref: Ref, at: datetime) -> bool:
        """Whether the title or body may have changed at or after a time. True if the forge cannot rule that out.

        A poll sees only the current text. Read the text first, then ask this before treating a label as its approval.
        """

    async def labelled(self, label: str) -> list[Activity]:
        """Return the latest LABELLED activity of each open issue with this label. Pull requests are left out."""
        found = []
        for spelling in {label, *await self._label_spellings(label)}:  # Gitea does not list an organisation's labels
            for issue in await self._open_issues(spelling):
                if spelling in issue.labels and not issue.ref.pull:
                    unattributed = Activity(
                        key=spelling,
                        action=Action.LABELLED,
                        issue=issue,
                        actor="",
                        at=issue.created_at,
                        target=spelling,
                    )
                    history = [unattributed, *await self._history(issue, EPOCH)]
                    added = [each for each in history if (each.action, each.target) == (Action.LABELLED, spelling)]
                    found.append(added[-1])
        return sorted(found, key=lambda each: (each.at, each.issue.ref.number))

    async def changes(self, cursor: str | None, *, label: str = "") -> Changes:
        """Return what happened since a cursor. Repeating a call repeats its activities, with the same ids.

        Without a cursor, start from now: the only history returned is `labelled(label)`.
        Checks and conflicts are not activities; ask `checks` and `pull_request`.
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
        """Return the oldest open pull request from a branch of this repository, or else the newest closed one."""
        for closed in (False, True) if include_closed else (False,):
            pulls = [each for each in await self._pulls(head, closed=closed) if each.head == head and not each.fork]
            if pulls:
                return min(pulls, key=lambda each: -each.number if closed else each.number)
        return None

    async def create_pull_request(self, *, head: str, base: str, title: str, body: str) -> PullRequest:
        """Open a pull request, or return the one already open. On Gitea, concurrent calls can both create one."""
        try:
            return await self._create_pull(head=head, base=base, title=title, body=shorten(body))
        except Rejected:
            if existing := await self.find_pull_request(head):
                return existing
            raise

    @abstractmethod
    async def checks(self, sha: str) -> list[Check]:
        """Return the latest result of each check of a commit."""

    async def log_tail(self, check: Check, *, size: int = 16_000) -> str:
        """Return the last `size` bytes of a check's log as plain text, or "" if the forge offers no log.

        A failed download gives a notice. Logs are often on another host, and a firewall there must not stall polling.
        """
        if check.job_id is None:
            return ""
        try:
            log = await self._http.tail(self._log_path(check.job_id), size + 1)
        except (Missing, Denied, BadResponse):
            return ""
        except RateLimited:
            raise
        except ForgeError as error:
            return f"[the log could not be downloaded: {error}]"
        notice = "[earlier output omitted]\n" if len(log) > size else ""
        return notice + plain(log[-size:].decode("utf-8-sig", errors="replace"))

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

    # Git

    @abstractmethod
    async def delete_branch(self, branch: str) -> None:
        """Delete a branch. Idempotent."""

    def git_environment(self, *, instead_of: str = "") -> dict[str, str]:
        """Return the variables with which git can fetch from and push to `Repository.clone_url`.

        `instead_of` is another address of the repository, such as its SSH URL, for which git then uses HTTP too.
        The HTTP address is also mapped to itself: the longest match wins over a user's rule that turns it into SSH.
        """
        url = f"{self.url}/{self.location.repository}.git"
        rewrites = [
            (f"url.{url}.{key}", old) for key in ("insteadOf", "pushInsteadOf") for old in (url, instead_of) if old
        ]
        return git.environment(self.url, self._token, *rewrites)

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
                history = await self._history(by_key[key], cursor.since)
            except (Missing, Moved):
                await self.repository()  # skip a deleted issue, but not a repository that became invisible
            else:
                found += cursor.unseen(history, started=backlog.started) + cursor.edits(by_key[key])
            backlog.after = key
        if len(waiting) <= BATCH:
            cursor.finish_pass(backlog.started)
        return sorted(found, key=lambda each: each.at)

    async def _history(self, issue: Issue, since: datetime) -> list[Activity]:
        opened = Activity(
            key="0", action=Action.OPENED, issue=issue, actor=issue.author, at=issue.created_at, text=issue.body
        )
        history = [each for each in (opened, *await self._timeline(issue, since)) if each.at >= since]
        return sorted(history, key=lambda each: each.at)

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
    def _log_path(self, job_id: int) -> str: ...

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
    async def _pulls(self, head: str, *, closed: bool) -> list[PullRequest]:
        """List at least the open, or the closed and merged, pull requests from a branch."""

    @abstractmethod
    async def _create_pull(self, *, head: str, base: str, title: str, body: str) -> PullRequest: ...


def login(user: Any) -> str:
    """Return the name in any forge's user object, which is null for a deleted account."""
    return "" if user is None else str(user.get("login") or user["username"])


def timestamp(at: datetime) -> str:
    return at.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def comment_activities(issue: Issue, comment: Comment) -> list[Activity]:
    """Return the creation of a comment, and its latest edit if there is one."""
    created = Activity(
        key=str(comment.id),
        action=Action.COMMENT,
        issue=issue,
        actor=comment.author,
        at=comment.created_at,
        text=comment.body,
        url=comment.url,
        comment_id=comment.id,
    )
    if comment.updated_at <= comment.created_at:
        return [created]
    key = f"{comment.id}:{comment.updated_at.timestamp():.0f}:{hashlib.sha256(comment.body.encode()).hexdigest()[:8]}"
    return [created, created.model_copy(update={"key": key, "action": Action.COMMENT_EDITED, "at": comment.updated_at})]
