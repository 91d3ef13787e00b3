"""The rules for feedback on our pull requests: whose words count, which checks need a repair, and how often."""

import asyncio
import re
from collections.abc import Awaitable, Callable, Sequence

from postroom.forges.accounts import is_listed, matches
from postroom.forges.code_host import CodeHost
from postroom.forges.hidden import remove_comments
from postroom.forges.model import Action, Activity, Check, CheckState, Quoted, Verdict
from postroom.forges.tracker import Tracker

MAX_AUTOMATIC_REPAIRS = 3
"""How often failed CI or a review bot sends a pull request back to its agent before a person has to step in.

It applies to unattended pull requests, to those of other people, and to `plan publish --follow`.
"""
MAX_CONFLICT_REPAIRS = 5
"""The same for merge conflicts, which are counted separately."""
REMARKS = (Action.COMMENT, Action.REVIEW)
UNTRUSTED = "who has no write access"
MAX_REPORTS = 5
REPORT_BYTES = 8_000
MARKER = re.compile(r"^\\?<\\?!-- postroom:", re.MULTILINE)
"""A quoted marker does not count. The backslashes allow for services that escape HTML in Markdown."""
_COMMAND = re.compile(r"/([a-z][a-z-]*)((?:[ \t]+\S+)*)", re.IGNORECASE)


def is_own(action: Action, text: str) -> bool:
    """Return whether Postroom wrote this. The author proves nothing, since the token is often a person's own."""
    has_text = action in (Action.OPENED, Action.EDITED, Action.COMMENT, Action.COMMENT_EDITED, Action.REVIEW)
    return has_text and bool(MARKER.search(text))


def remarks_in(history: Sequence[Activity]) -> list[Activity]:
    """Return the comments and reviews that Postroom did not write."""
    return [
        activity for activity in history if activity.action in REMARKS and not is_own(activity.action, activity.text)
    ]


def commands_in(text: str) -> set[str]:
    """Return the names of the slash commands for other bots that a text consists of, or none if it says more.

    A command has at most one word besides accounts and labels, unlike "/login fails for guests".
    """
    names = set()
    for line in filter(None, map(str.strip, text.splitlines())):
        command = _COMMAND.fullmatch(line)
        if not command or sum(word[0] not in "@~#" for word in command[2].split()) > 1:
            return set()
        names.add(command[1].lower())
    return set() if "postroom" in names else names


def asks_for_changes(activity: Activity) -> bool:
    return bool(activity.line_comments) or activity.verdict == Verdict.CHANGES_REQUESTED


async def is_trusted(tracker: Tracker, account: str, listed: Sequence[str]) -> bool:
    """Return whether an account is `listed` as trusted, or has write access."""
    return is_listed(listed, account) or (bool(account) and await tracker.can_write(account))


async def without_hidden(activity: Activity, trusts: Callable[[str], Awaitable[bool]]) -> Activity:
    """Return a remark without hidden comments.

    A reply to a line comment passes on the finding that began its thread, marked if it is a stranger's. Other words of
    strangers, and a finding that was edited after the reply, are left out.
    """
    names = {parent.author for line in activity.line_comments for parent in line.parents}
    trusted = {name for name in names if await trusts(name)}

    def quote(parent: Quoted, *, is_first: bool) -> Quoted:
        if parent.author in trusted:
            return parent.model_copy(update={"body": remove_comments(parent.body)})
        is_seen = is_first and parent.updated_at is not None and parent.updated_at <= activity.at
        return Quoted(author=f"{parent.author}, {UNTRUSTED}", body=remove_comments(parent.body) if is_seen else "")

    def clean() -> Activity:
        lines = []
        for line in activity.line_comments:
            parents = tuple(quote(parent, is_first=index == 0) for index, parent in enumerate(line.parents))
            lines.append(line.model_copy(update={"body": remove_comments(line.body), "parents": parents}))
        text = remove_comments(activity.text).strip()
        return activity.model_copy(update={"text": text, "line_comments": tuple(lines)})

    return await asyncio.to_thread(clean)


def list_failed(results: Sequence[Check], *, ignored: Sequence[str]) -> list[Check]:
    """Return the failed checks whose names fit none of the `ignored` patterns."""
    failed = [check for check in results if check.state == CheckState.FAILED]
    return [check for check in failed if not any(matches(check.name, pattern) for pattern in ignored)]


async def failed_on_branch(host: CodeHost, branch: str) -> set[str]:
    head = await host.branch_head(branch)
    if not head:
        return set()
    results = await host.check_results(head)
    return {check.name for check in results.checks if check.state == CheckState.FAILED}


async def read_reports(host: CodeHost, failures: Sequence[Check]) -> dict[str, str]:
    """Return the logs of the first failed checks, by check id."""
    return {check.id: await host.failure_report(check, size=REPORT_BYTES) for check in failures[:MAX_REPORTS]}
