"""Post a run's review: its summary, Postroom's report, and its remarks."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from postroom.checking.findings import Finding, is_unchecked
from postroom.checking.reporting.api import MARKS, fold, render_markdown
from postroom.core.markup import MAX_BODY, clip, code_block, code_span, prose
from postroom.forges.accounts import handle
from postroom.forges.model import NewLineComment, NewReview, PullRequest
from postroom.sandbox.registries.diagnosis import command_to_agree
from postroom.unattended.issues.effects import Message, NewComment, Publication
from postroom.unattended.issues.publishing import evidence
from postroom.unattended.issues.publishing.work import DoneWork
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.results import read_review
from postroom.unattended.runners.checkout import Checkout
from postroom.unattended.runners.model import Run

MAX_LINE_COMMENTS = 50
"""Further remarks are listed in a comment, since forges limit how fast an account may write."""


class _Comment(NamedTuple):
    """A remark as Markdown that is safe to post."""

    path: str
    line: int
    body: str


async def post(work: DoneWork, record: Record, pull: PullRequest) -> Publication:
    """Post the review once. The remarks that cannot stand on their lines follow as comments."""
    commit = str(work.run.commit)
    if is_unchecked(work.run.evidence):
        return _explain_unchecked(work, pull)
    result = read_review(work.todo)
    tested = [finding for finding in work.run.evidence if finding.test_source and not finding.is_earlier]
    remarks = [_with_test(finding) for finding in tested]
    unconfirmed = [finding for finding in work.run.evidence if finding.kind == "review_opinion"]
    remarks += [_without_proof(finding) for finding in unconfirmed]
    for opinion in result.opinions:
        body = f"{MARKS['note']} An opinion without a test\n\n{prose(clip(opinion.text))}"
        remarks.append(_Comment(opinion.path, opinion.line, body))
    comments, others = await asyncio.to_thread(_place, work.run, remarks)
    opening = f"An agent's review of {commit}. It is not an approval."
    if pull.head_sha != commit:
        opening += " The pull request has changed since."
    summary = prose(clip(result.summary or work.run.summary))
    block = evidence.collect(work.runs, commit=commit, base=pull.base, pages_url=work.pages_url)
    findings = [replace(finding, test_source="") if finding in tested else finding for finding in block.findings]
    findings = [finding for finding in findings if finding not in unconfirmed]
    report = block.model_copy(update={"findings": findings}).to_markdown()  # the comments have those tests
    offer = await _offer_fixes(work, record, pull) if remarks else ""
    body = "\n\n".join(filter(None, [opening, summary, report, offer]))
    review = NewReview(commit=commit, body=body, comments=tuple(comments), marker=f"review:{work.effect_id}")
    unplaced = await work.forge.post_review(pull.number, review)

    entries = [_with_place(comment) for comment in unplaced] + [_with_place(remark) for remark in others]
    heading = f"Remarks from the review of {commit} that could not be attached to a line of the diff:"
    reply_to = work.origin.at_pull(pull.number)
    notices = [NewComment(origin=reply_to, message=Message(text=text)) for text in _paginate(heading, entries)]
    return Publication(outcome="reviewed", url=pull.url, notices=tuple(notices))


async def _offer_fixes(work: DoneWork, record: Record, pull: PullRequest) -> str:
    """Name the comment that hands the remarks to the agent, if the source would act on it."""
    source = record.source
    is_possible = source.responds if pull == record.forge.pull else source.push_to_pull_requests
    if not is_possible:
        return ""
    comment = f"@{handle(await work.forge.account())} fix these"
    return f"To have the agent work on these remarks, comment {code_span(comment)}."


def _explain_unchecked(work: DoneWork, pull: PullRequest) -> Publication:
    """Post the report of a change that could not be set up, and for which no agent was started."""
    report = render_markdown(work.run.evidence, commit=str(work.run.commit))
    hosts = dict.fromkeys(host for finding in work.run.evidence for host in finding.closed_registries)
    command = code_span(f"{command_to_agree('', hosts)} {pull.number} --review")
    text = f"{report}\n\nNo agent has reviewed it. If you trust the change, run this in your clone: {command}"
    notice = NewComment(origin=work.origin.at_pull(pull.number), message=Message(text=text))
    return Publication(outcome="skipped", reason="the change could not be set up", notices=(notice,))


def _place(run: Run, remarks: Sequence[_Comment]) -> tuple[list[NewLineComment], list[_Comment]]:
    """Return the comments for the lines of the diff, and the remarks about anything else."""
    shown = Checkout(run.repository or "").lines_in_diff(run, {remark.path for remark in remarks})
    comments: list[NewLineComment] = []
    others = []
    for remark in remarks:
        line = remark.line
        old = shown.get((remark.path, line))
        if old and len(comments) < MAX_LINE_COMMENTS:
            comments.append(
                NewLineComment(path=remark.path, line=line, old_path=old.path, old_line=old.line, body=remark.body)
            )
        else:
            others.append(remark)
    return comments, others


def _with_test(finding: Finding) -> _Comment:
    label = "**Reproduced by a test**" if finding.kind == "review_reproduced" else "An opinion with an example"
    parts = [
        f"{MARKS[finding.level]} {label}",
        prose(finding.remark),
        f"Postroom has seen that {finding.describe_test(code_span)}.",
        fold("The test and its failure", code_block(finding.test_source), code_block(finding.output)),
    ]
    return _Comment("".join(finding.paths), finding.line, "\n\n".join(parts))


def _without_proof(finding: Finding) -> _Comment:
    body = f"{MARKS['note']} An opinion\n\n{prose(finding.remark)}"
    if finding.reason:
        body += f"\n\nIts test shows nothing, since {finding.reason}."
    return _Comment("".join(finding.paths), finding.line, body)


def _with_place(comment: _Comment | NewLineComment) -> str:
    if not comment.path:
        return f"In general:\n\n{comment.body}"
    place = f"{comment.path}:{comment.line}" if comment.line else comment.path
    return f"On {code_span(place)}:\n\n{comment.body}"


def _paginate(heading: str, entries: Sequence[str]) -> list[str]:
    """Join entries into as few comments as the forges' limit allows."""
    pages: list[str] = []
    for entry in entries:
        addition = f"\n\n{entry}"
        if not pages or len(pages[-1]) + len(addition) > MAX_BODY:
            pages.append(heading)
        pages[-1] += addition
    return pages
