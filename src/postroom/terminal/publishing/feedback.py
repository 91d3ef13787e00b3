"""Read what a plan's pull request asks for: trusted people's remarks, failed CI, others' commits and conflicts."""

import asyncio
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from typing import Any

from postroom.core.plans import PlanPull
from postroom.core.text import some_of
from postroom.forges import feedback_text
from postroom.forges.accounts import has_name, matches
from postroom.forges.connect import connect
from postroom.forges.feedback import (
    asks_for_changes,
    commands_in,
    failed_on_branch,
    is_trusted,
    list_failed,
    read_reports,
    remarks_in,
    without_hidden,
)
from postroom.forges.forge import Forge
from postroom.forges.model import Activity, PullRequest, Verdict
from postroom.forges.remotes import Sources, list_sources_of
from postroom.git.merging import MergeConflict, merge_commit
from postroom.git.repository import Repository
from postroom.terminal.publishing.destination import Destination
from postroom.terminal.publishing.pull_state import locate_pull, require_token


@dataclass(kw_only=True)
class Feedback:
    """What no revision has taken up yet."""

    keys: list[str] = field(default_factory=list)
    parts: list[str] = field(default_factory=list)
    """The paragraphs for the lead."""
    topics: list[str] = field(default_factory=list)
    """A few words on each, for the user."""
    notes: list[str] = field(default_factory=list)
    """What is left out, for the user."""
    merges: dict[str, str] = field(default_factory=dict)
    target: str = ""
    """That of the pull request. A person may have changed it."""
    has_person: bool = False
    takes_round: bool = False
    has_conflict: bool = False


class FeedbackReader:
    """Adds to one `Feedback`. Any method may raise ForgeError."""

    def __init__(self, sources: Sources, handled: Collection[str]) -> None:
        self._sources = sources
        self._handled = handled
        self._settings: Sources = []
        self._trusted: dict[str, bool] = {}
        self.feedback = Feedback()

    def read_pull(self, recorded: PlanPull, commit: str | None) -> None:
        """Failed checks count only if the pull request has the plan's `commit`."""
        location = locate_pull(recorded)
        token = require_token(location, self._sources)
        self._settings = list_sources_of(location, self._sources)

        async def read() -> None:
            async with connect(location, token) as forge:
                pull = await forge.pull_request(recorded.number)
                self.feedback.target = pull.base
                for remark in remarks_in(await forge.activities(pull.ref)):
                    if remark.id not in self._handled:
                        await self._read_remark(forge, remark)
                if pull.head_sha == commit:
                    await self._read_checks(forge, pull)

        asyncio.run(read())

    def read_branches(
        self, git: Repository, destination: Destination, commit: str, *, branch: str, target: str
    ) -> None:
        """Find the commits that the plan's result has to merge before it can be pushed."""
        feedback = self.feedback
        tip = destination.push.fetch_tip(branch)
        if tip and not git.contains(commit, tip) and git.tree_of(tip) != git.tree_of(commit):
            feedback.merges[branch] = tip
            text = f"Other people have added commits to the pull request, up to {tip[:12]}. Keep their work."
            self._add(f"commits:{tip}@{commit}", text, topic="other people's commits")
        if target not in destination.home.branches:
            target = destination.home.default_branch
        target_tip = destination.home.fetch_tip(target)
        try:
            merge_commit(git, target_tip, commit)
        except MergeConflict as conflict:
            feedback.merges[target] = target_tip
            paths = some_of(conflict.paths)
            text = f"The plan conflicts with {target} at {target_tip[:12]} in {paths}. Keep the work of both sides."
            feedback.has_conflict = self._add(f"conflict@{commit}", text, topic=f"a conflict with {target}")

    async def _read_remark(self, forge: Forge, remark: Activity) -> None:
        feedback = self.feedback
        author = remark.actor

        async def trusts(account: str) -> bool:
            if account not in self._trusted:
                self._trusted[account] = await is_trusted(forge, account, self._list("trusted_authors"))
            return self._trusted[account]

        is_praise = remark.verdict == Verdict.APPROVED and not remark.line_comments
        is_command = bool(commands_in(remark.text)) and not asks_for_changes(remark)
        is_muted = any(matches(author, pattern) for pattern in self._list("ignore_authors"))
        if is_praise or is_command or is_muted or remark.is_linkback:
            return
        if not await trusts(author):
            feedback.notes.append(f"A comment is ignored, since {author or 'a deleted account'} has no write access.")
            return
        remark = await without_hidden(remark, trusts)
        if not (remark.text or remark.line_comments):
            return
        self._add(remark.id, feedback_text.remark(remark), topic=f"{author}'s {remark.action}")
        if has_name(self._list("bots"), author) or await forge.is_bot(author):
            feedback.takes_round = True
        else:
            feedback.has_person = True

    async def _read_checks(self, forge: Forge, pull: PullRequest) -> None:
        feedback = self.feedback
        results = await forge.check_results(pull.head_sha, pull=pull.number)
        feedback.notes += [f"The token may not read {kind}." for kind in results.refused]
        failed = list_failed(results.checks, ignored=self._list("ignore_checks"))
        failed = [check for check in failed if f"check:{check.id}@{pull.head_sha}" not in self._handled]
        red_on_base = await failed_on_branch(forge, pull.base) if failed else set()
        failures = []
        for check in failed:
            if not check.ran:
                feedback.notes.append(f"The check {check.name} did not run: {check.description or check.url}")
            elif check.name in red_on_base:
                feedback.notes.append(
                    f"The check {check.name} fails on {pull.base} too, so no agent is asked to fix it."
                )
            else:
                failures.append(check)
        if failures:
            feedback.keys += [f"check:{check.id}@{pull.head_sha}" for check in failures]
            feedback.parts.append(feedback_text.failed_checks(failures, await read_reports(forge, failures)))
            feedback.topics.append(f"the failed check {some_of([check.name for check in failures])}")
            feedback.takes_round = True

    def _add(self, key: str, text: str, *, topic: str) -> bool:
        """Return whether it is new."""
        if key in self._handled:
            return False
        self.feedback.keys.append(key)
        self.feedback.parts.append(text)
        self.feedback.topics.append(topic)
        return True

    def _list(self, setting: str) -> Sequence[Any]:
        """Return the entries that the repository's sources have for a setting."""
        return [entry.removeprefix("@") for source in self._settings for entry in source.get(setting, ())]
