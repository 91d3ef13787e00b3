"""The interface to where requests are made and answered, and the logic that is the same for all trackers."""

import time
from abc import ABC, abstractmethod
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from typing import ClassVar

from postroom.forges.accounts import has_bot_name
from postroom.forges.cursor import Backlog, Cursor
from postroom.forges.errors import Missing, Moved
from postroom.forges.history import is_outdated, labellings
from postroom.forges.http import Usage
from postroom.forges.model import (
    Action,
    Activity,
    AttachedFile,
    Attachment,
    Blocker,
    Changes,
    Comment,
    CommentId,
    Issue,
    Ref,
)

EPOCH = datetime.fromtimestamp(0, UTC)
BATCH = 25
"""The most issues whose history one call of `changes` reads. Smaller than any page."""


class Tracker(ABC):
    """The issues of one project, seen with one token. Any request may raise a ForgeError.

    Text is sent as given; pass untrusted parts through `markup` first.
    """

    usage: Usage
    is_metered: ClassVar[bool] = False
    """Whether even reading what has not changed uses up a quota."""

    @abstractmethod
    async def aclose(self) -> None: ...

    # Accounts and permissions

    @abstractmethod
    async def account(self) -> str:
        """Return the login of the token's account."""

    @abstractmethod
    async def can_write(self, account: str) -> bool:
        """Whether an account is known to have write access now."""

    async def is_bot(self, account: str) -> bool:
        """Whether an account belongs to a program rather than a person."""
        return has_bot_name(account)

    @abstractmethod
    async def require_visible(self) -> None:
        """Raise if the token cannot see the project. That tells a lost permission from a deleted issue."""

    # Reading issues

    @abstractmethod
    async def issue(self, ref: Ref) -> Issue:
        """Return the current state. Raise Missing if the issue was deleted, or Moved if it was transferred."""

    async def activities(self, ref: Ref) -> list[Activity]:
        """Return one issue's history, oldest first. Only `changes` can detect EDITED."""
        _, activities = await self.thread(ref)
        return activities

    async def thread(self, ref: Ref) -> tuple[Issue, list[Activity]]:
        """Return an issue and its whole history, oldest first. The issue is at least as new as the history."""
        return await self._history(await self.issue(ref), EPOCH)

    @abstractmethod
    async def edited_since(self, ref: Ref, at: datetime) -> bool:
        """Whether the title or body may have changed at or after a time. True if the tracker cannot rule that out.

        A poll sees only the current text. Read the text first, then ask this before treating a label as its approval.
        """

    @abstractmethod
    async def blockers(self, ref: Ref, *, project: str = "") -> list[Blocker]:
        """Return the open issues that block one, of this `project` or another. None if the token cannot find out."""

    async def open_issues(self, label: str) -> list[Issue]:
        """Return the open issues with a label in any letter case, oldest first. Pull requests are left out."""
        found = {}
        for spelling in await self._label_spellings(label) or [label]:  # Gitea does not list an organisation's labels
            for issue in await self._open_issues(spelling):
                if label.casefold() in map(str.casefold, issue.labels) and not issue.ref.pull:
                    found[issue.ref.number] = issue
        return [found[number] for number in sorted(found)]

    async def indexed_issues(self, label: str) -> list[Issue]:
        """Return `open_issues` without a request for each. The result may be some minutes old."""
        return await self.open_issues(label)

    async def labelled(self, label: str) -> list[Activity]:
        """Return the latest LABELLED activity of each of `open_issues`."""
        threads = [await self._history(issue, EPOCH) for issue in await self.open_issues(label)]
        found = [each for issue, history in threads if issue.open for each in labellings(issue, history, label)]
        return sorted(found, key=lambda each: (each.at, each.issue.ref.number))

    async def attached_files(self, issue: Issue) -> list[AttachedFile]:
        """Return the files that an issue has beside its texts, newest first. `images` downloads their links."""
        return []

    @abstractmethod
    def links_attachment(self, text: str) -> bool:
        """Whether a text embeds or links anything that `images` would download."""

    @abstractmethod
    async def images(self, ref: Ref, texts: Sequence[str], *, most: int = 10) -> list[Attachment]:
        """Download the tracker's attachments that texts of an issue embed or link. Never raises; takes under 20 s."""

    async def changes(self, cursor: str | None, *, label: str = "") -> Changes:
        """Return what happened since a cursor. Repeating a call repeats its activities, with the same ids.

        Without a cursor, start from now: the only history returned is `labelled(label)`.
        Checks and conflicts are not activities; ask the `CodeHost`.
        """
        updated: list[Issue] = []
        if cursor:
            position = Cursor.model_validate_json(cursor)
            found, updated = await self._advance(position)
        else:
            await self.require_visible()
            position = Cursor(since=self._clock())
            await self._advance(position)  # timestamps are whole seconds: skip the past part of this one
            while position.backlog:
                await self._advance(position)
            found = await self.labelled(label) if label else []
            position.unseen(found, started=position.since)
            for each in found:
                position.edits(each.issue)
        return Changes(
            activities=tuple(found),
            cursor=position.model_dump_json(),
            more=position.backlog is not None,
            priorities={issue.ref.number: issue.priority for issue in updated if not issue.ref.pull},
        )

    # Comments

    @abstractmethod
    async def find_comment(self, ref: Ref, marker: str) -> Comment | None:
        """Return the oldest comment by the token's account that carries this marker."""

    @abstractmethod
    async def create_comment(self, ref: Ref, body: str, *, marker: str) -> Comment:
        """Post a comment. Not idempotent: after a crash or a Temporary error, call `find_comment` first."""

    @abstractmethod
    async def edit_comment(self, ref: Ref, comment_id: CommentId, body: str, *, marker: str) -> Comment:
        """Replace a comment's text. Raise Missing if the comment was deleted."""

    @abstractmethod
    async def react(self, ref: Ref, action: Action, key: str) -> None:
        """Add the eyes reaction to a COMMENT or REVIEW, unless it is gone or can have none. Idempotent."""

    # Shared steps

    async def _advance(self, cursor: Cursor) -> tuple[list[Activity], list[Issue]]:
        """Read the next batch of updated issues, and move the cursor past it. Return its news, and all the issues."""
        before = time.time()  # unlike the monotonic clock, this counts a suspend
        issues = await self._updated_issues(cursor.since)
        if not issues and not cursor.backlog:
            return [], []
        started = self._clock() - timedelta(seconds=max(time.time() - before, 0) + 1)
        if len(issues) > BATCH:  # an issue updated during paging may have jumped to a page already read
            issues += await self._updated_issues(max(started, cursor.since))
        backlog = cursor.backlog = cursor.backlog or Backlog(started=started)
        by_key = {(issue.ref.number, issue.ref.pull): issue for issue in issues}
        waiting = sorted(key for key in by_key if key > backlog.after)
        found = []
        for key in waiting[:BATCH]:
            try:
                found += await self._news(cursor, by_key[key], backlog.started)
            except (Missing, Moved):
                await self.require_visible()  # skip a deleted issue, but not a project that became invisible
            backlog.after = key
        if len(waiting) <= BATCH:
            cursor.finish_pass(backlog.started)
        return sorted(found, key=lambda each: each.at), issues

    async def _news(self, cursor: Cursor, issue: Issue, started: datetime) -> list[Activity]:
        """Return an updated issue's activities that have not been reported, and record them in the cursor."""
        issue, history = await self._history(issue, cursor.since)
        return cursor.unseen(history, started=started) + cursor.edits(issue)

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

    # What each tracker supplies

    @abstractmethod
    def _clock(self) -> datetime:
        """Return the tracker's time at its latest successful response."""

    @abstractmethod
    async def _label_spellings(self, name: str) -> list[str]:
        """List the labels that have a name in any letter case."""

    @abstractmethod
    async def _updated_issues(self, since: datetime) -> list[Issue]:
        """List issues and pull requests updated at or after a time."""

    @abstractmethod
    async def _open_issues(self, label: str) -> list[Issue]:
        """List at least the open issues with a label."""

    @abstractmethod
    async def _timeline(self, issue: Issue, since: datetime) -> list[Activity]:
        """List at least the activities at or after a time, except OPENED and EDITED."""
