"""Choose what an agent may read of an issue and its conversation."""

import asyncio
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from postroom.forges import feedback_text
from postroom.forges.accounts import has_name
from postroom.forges.errors import Permanent
from postroom.forges.hidden import remove_comments
from postroom.forges.model import Action, Activity, AttachedFile, Issue, Ref
from postroom.sources.polling.model import Poll
from postroom.sources.providers.provider import prose
from postroom.unattended.issues import decide, state
from postroom.unattended.issues.model import ISSUE, Work
from postroom.unattended.issues.notices import wording
from postroom.unattended.issues.record import Record

MAX_COMMENTS = 100
MAX_CHARACTERS = 60_000
"""The limit for all comments together. The newest ones are kept."""
MAX_LOOKUPS = 100
"""For how many accounts the forge is asked about write access."""
MAX_FILES = 30
MAX_LINKED = 5
MAX_LINK_LOOKUPS = 20
MIN_QUOTE = 12
"""A quoted line that is shorter could be anybody's."""


@dataclass(frozen=True, kw_only=True)
class ShownRemark:
    """A comment or review that is shown."""

    activity: Activity
    key: str
    """Names its request."""
    is_trusted: bool
    """If not, it is the reporter's, and a label has approved it."""
    quotes: Sequence[str] = ()
    """The untrusted accounts whose words it quotes."""


@dataclass(kw_only=True)
class VisibleThread:
    """What an agent may read of an issue and its conversation."""

    title: str = ""
    body: str | None = None
    """None if the issue's text is not approved."""
    is_reporter_trusted: bool = False
    entries: list[ShownRemark] = field(default_factory=list)
    """Oldest first, from the issue and our pull request."""
    withheld: int = 0
    """How many comments are by untrusted accounts."""
    cut: int = 0
    """How many older comments did not fit."""
    files: list[AttachedFile] = field(default_factory=list)
    files_withheld: int = 0
    """How many more files the issue has: by untrusted accounts, or beyond the limit."""
    linked: list[Issue] = field(default_factory=list)
    linked_cut: int = 0
    """How many more issues the texts name: beyond the limit, missing, confidential, or by untrusted accounts."""

    def add(self, other: "VisibleThread") -> None:
        """Add the conversation of a pull request that is on another service than the issue."""
        self.entries = sorted([*self.entries, *other.entries], key=lambda entry: entry.activity.at)
        self.files += other.files
        self.files_withheld += other.files_withheld
        self.linked += other.linked
        self.withheld += other.withheld
        self.cut += other.cut
        self.linked_cut += other.linked_cut


async def read_thread(poll: Poll, record: Record, work: Work) -> VisibleThread:
    """Return what an agent may read.

    A label approves the issue and its reporter's comments as they were then. Other untrusted text is counted.
    """
    thread = VisibleThread()
    issue = record.forge.issue
    label = await _approving_label(poll, record)
    if issue:
        thread.is_reporter_trusted = await poll.trusts_text(issue)
        await _read_text(poll, record, work, thread, label)
        await _read_files(poll, record, issue, thread, label if thread.body is not None else None)
    if record.forge.pull_history:
        await _read_files(poll, record, record.forge.pull_history[-1].issue, thread, None)
    await _read_entries(poll, record, thread, label)
    await _read_linked(poll, record, thread)
    return thread


async def _approving_label(poll: Poll, record: Record) -> Activity | None:
    for activity in reversed(record.forge.history):
        is_trigger = activity.action == Action.LABELLED and has_name([activity.target], record.source.trust.label)
        if is_trigger and await poll.trusts(activity.actor):
            return activity
    return None


async def _read_text(poll: Poll, record: Record, work: Work, thread: VisibleThread, label: Activity | None) -> None:
    """Add the issue's title and body.

    A stranger may have edited the issue since, so their text comes from the todo that was approved.
    """
    issue = record.forge.issue
    assert issue
    approved = next((item for item in (work, *record.work) if item.todo.trusted and item.todo.kind == ISSUE), None)
    if approved and (approved is work or not thread.is_reporter_trusted):
        thread.title = prose(approved.facts, "title")
        thread.body = prose(approved.facts, "text")
    elif thread.is_reporter_trusted or (label and not await poll.tracker.edited_since(issue.ref, label.at)):
        thread.title = issue.title
        thread.body = await asyncio.to_thread(remove_comments, issue.body)


async def _read_files(poll: Poll, record: Record, issue: Issue, thread: VisibleThread, label: Activity | None) -> None:
    """Add the newest attached files that are trusted or approved, by the rule for comments, and count the others."""
    files = [file for file in await poll.tracker.attached_files(issue) if not decide.is_muted(record, file.author)]
    shown = []
    for file in files[:MAX_FILES]:
        if not file.link:
            continue
        if await poll.trusts(file.author):
            shown.append(file)
        elif label and await _approves_file(poll, label, issue, file):
            shown.append(file.model_copy(update={"name": "A file"}) if file.is_editable else file)
    thread.files += shown
    thread.files_withheld += len(files) - len(shown)


async def _approves_file(poll: Poll, label: Activity, issue: Issue, file: AttachedFile) -> bool:
    if not (file.author == issue.author and file.created_at and file.created_at < label.at):
        return False
    return not (file.is_editable and await poll.tracker.edited_since(issue.ref, label.at))


async def _read_entries(poll: Poll, record: Record, thread: VisibleThread, label: Activity | None) -> None:
    """Add the newest trusted or approved remarks, and count the others."""
    view = record.forge
    edited_at = {edit.comment_id: edit.at for edit in view.history if edit.action == Action.COMMENT_EDITED}
    remarks = [
        remark
        for remark in state.all_remarks(view)
        if remark.full_text and not remark.is_linkback and not decide.is_muted(record, remark.actor)
    ]
    known = {request.actor for request in record.requests.values() if request.disposition != "declined"}
    looked_up: set[str] = set()
    shown: list[tuple[Activity, bool]] = []
    strangers: list[Activity] = []
    room = MAX_CHARACTERS
    for remark in reversed(remarks):
        is_full = len(shown) >= MAX_COMMENTS or room <= 0
        if is_full or (len(looked_up) >= MAX_LOOKUPS and remark.actor not in looked_up | known):
            thread.cut += 1
            continue
        looked_up.add(remark.actor)
        is_trusted = await poll.trusts(remark.actor)
        is_reporters = view.issue and remark.actor == view.issue.author and not state.is_on_pull(record, remark)
        written_at = edited_at.get(remark.comment_id, remark.at)
        is_approved = is_reporters and label and remark.action == Action.COMMENT and written_at < label.at
        if is_trusted or (is_approved and thread.body is not None):
            visible = await state.visible(poll, remark)
            shown.append((visible, is_trusted))
            room -= len(feedback_text.body(visible))
        else:
            strangers.append(remark)
    thread.withheld = len(strangers)
    thread.entries = [
        ShownRemark(
            activity=remark,
            key=state.request_key(record, remark),
            is_trusted=is_trusted,
            quotes=_quoted(remark.text, strangers),
        )
        for remark, is_trusted in reversed(shown)
    ]


async def _read_linked(poll: Poll, record: Record, thread: VisibleThread) -> None:
    """Add the issues of trusted authors that the thread's texts name."""
    is_confidential = record.forge.issue and record.forge.issue.confidential
    texts = [thread.body or "", *(entry.activity.full_text for entry in thread.entries)]
    numbers = _references(record, texts)
    for number in numbers[:MAX_LINK_LOOKUPS]:
        with suppress(Permanent):
            linked = await poll.tracker.issue(Ref(number=number))
            if (is_confidential or not linked.confidential) and await poll.trusts_text(linked):
                body = await asyncio.to_thread(remove_comments, linked.body)
                thread.linked.append(linked.model_copy(update={"body": body}))
        if len(thread.linked) == MAX_LINKED:
            break
    thread.linked_cut = len(numbers) - len(thread.linked)


def _quoted(text: str, strangers: Sequence[Activity]) -> list[str]:
    """Return the untrusted accounts whose remarks a text quotes."""
    lines = [line.lstrip("> ").strip() for line in text.splitlines() if line.startswith(">")]
    lines = [line for line in lines if len(line) >= MIN_QUOTE][:20]
    return sorted({remark.actor for remark in strangers if any(line in remark.text for line in lines)})


def _references(record: Record, texts: Sequence[str]) -> list[int]:
    """Return the numbers of the other issues of this repository that the texts name."""
    origin = record.origin
    name = rf"(?<![\w-]){re.escape(origin.repository)}"
    mark = rf"(?<![\w&/])#|{name}(?:#|/(?:-/)?(?:issues|work_items)/)" if record.source.is_forge else f"{name}-"
    numbers = re.findall(rf"(?:{mark})(\d{{1,9}})\b", "\n".join(texts), re.IGNORECASE)
    excluded = {origin.item, wording.number_of(record) if record.pull else ""}
    return [
        int(number)
        for number in dict.fromkeys(numbers)
        if state.item_of(record.source, Ref(number=number)) not in excluded
    ]
