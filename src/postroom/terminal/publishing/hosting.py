"""Keep one pull request on a forge. Any request may raise a ForgeError."""

import asyncio
import time
from datetime import UTC, datetime
from pathlib import Path
from urllib.parse import quote, urlencode

from postroom.forges import description
from postroom.forges.connect import connect
from postroom.forges.errors import RateLimited, Rejected, Temporary
from postroom.forges.forge import Forge
from postroom.forges.model import Location, PullRequest
from postroom.terminal.publishing.remote import RETRY_PAUSES_S
from postroom.terminal.publishing.wording import Proposal

SETTLE_S = 10.0
"""For so long, a forge may still be opening a pull request whose sender has got no answer."""
POLL_S = 0.5


def link_to_new_pull(location: Location, *, branch: str, base: str) -> str:
    """Return the page on which a person opens the pull request."""
    if location.kind == "gitlab":
        query = urlencode({"merge_request[source_branch]": branch, "merge_request[target_branch]": base})
        return f"{location.url}/{location.fork or location.repository}/-/merge_requests/new?{query}"
    owner = f"{location.fork.partition('/')[0]}:" if location.fork else ""
    return f"{location.url}/{location.repository}/compare/{quote(base)}...{owner}{quote(branch)}?expand=1"


class PullRequests:
    """The pull requests of one repository. Each call has its own event loop, so that Ctrl-C also works in between."""

    def __init__(self, location: Location, token: str) -> None:
        self._location = location
        self._token = token

    async def find(self, branch: str, *, since: datetime | None) -> PullRequest | None:
        async with connect(self._location, self._token) as forge:
            return await forge.find_pull_request(branch, include_closed=True, since=since)

    async def has_fork(self) -> bool:
        """Whether the location's `fork` really is one."""
        async with connect(self._location, self._token) as forge:
            try:
                await forge.push_target(await forge.repository())
            except Rejected:
                return False
        return True

    async def comment_once(self, pull: PullRequest, text: str, *, marker: str) -> None:
        async with connect(self._location, self._token) as forge:
            if not await forge.find_comment(pull.ref, marker):
                await forge.create_comment(pull.ref, text, marker=marker)

    async def open(self, proposal: Proposal, *, branch: str, base: str, draft: bool, attempt: Path) -> PullRequest:
        """Gitea accepts two equal requests at once, so the file `attempt` says when one was sent without an answer."""
        body = write_body(proposal)
        async with connect(self._location, self._token) as forge:

            async def open_once() -> PullRequest:
                pull = None
                if self._location.kind == "gitea" and attempt.exists():
                    pull = await _await_pull(forge, branch, attempt.stat().st_mtime)
                attempt.touch()
                pull = pull or await forge.create_pull_request(
                    head=branch, base=base, title=proposal.title, body=body, draft=draft
                )
                attempt.unlink()
                return pull

            for pause_s in RETRY_PAUSES_S:
                try:
                    return await open_once()
                except RateLimited:
                    raise
                except Temporary:  # GitLab learns of a push in the background
                    await asyncio.sleep(pause_s)
            return await open_once()

    async def update(self, number: int, proposal: Proposal, *, is_ready: bool) -> list[str]:
        """Replace what nobody has edited. Return what the user should know about the rest."""
        notes = []
        async with connect(self._location, self._token) as forge:
            pull = await forge.pull_request(number)
            if not pull.open:
                raise Temporary(f"{pull.url} was closed or merged just now")
            ending = description.Ending()
            revision = description.revise(pull, words=proposal.summary, title="", ending=ending, has_new_ending=False)
            if revision.unused:
                notes.append("Somebody has edited the summary, so it stays as it is.")
            body = description.replace_signed_evidence(revision.body, proposal.evidence)
            if (body or revision.body).split() != pull.body.split():
                await forge.describe_pull_request(number, body or revision.body)
            if body is None:
                notes.append("Somebody has edited or removed the report, so a newer one is posted as a comment.")
                await _comment_once(forge, pull, proposal.evidence)
            if is_ready and pull.draft:
                if await forge.was_always_draft(pull) and not await forge.merges_by_itself(number):
                    await forge.mark_ready(pull)
                else:
                    notes.append("It stays a draft, since somebody has made it a draft, or has turned on auto-merge.")
        return notes


def write_body(proposal: Proposal) -> str:
    summary = description.write(proposal.summary, title=proposal.title, ending=description.Ending())
    return f"{summary}\n\n{proposal.evidence}"


async def _await_pull(forge: Forge, branch: str, sent_at: float) -> PullRequest | None:
    deadline = min(sent_at, time.time()) + SETTLE_S
    while True:
        pull = await forge.find_pull_request(branch, since=datetime.fromtimestamp(sent_at, UTC))
        if pull or time.time() >= deadline:
            return pull
        await asyncio.sleep(POLL_S)


async def _comment_once(forge: Forge, pull: PullRequest, evidence: str) -> None:
    signature = description.read_signature(evidence)
    marker = f"plan-report:{signature}"
    if signature != description.read_signature(pull.body) and not await forge.find_comment(pull.ref, marker):
        await forge.create_comment(pull.ref, evidence, marker=marker)
