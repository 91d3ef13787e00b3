"""The text of pull requests and replies."""

import shlex
from collections.abc import Sequence

from postroom.checking.reporting.api import fold
from postroom.core.markup import clip, code_block, code_span, prose, quote
from postroom.queue.todos.model import Todo
from postroom.unattended.issues.effects import Message
from postroom.unattended.issues.model import REVIEW
from postroom.unattended.issues.publishing import evidence
from postroom.unattended.issues.results import MAX_REASON, summary_of
from postroom.unattended.runners.gates.model import Gate
from postroom.unattended.runners.model import TAKE, Run

EXCERPT_LINES = 25
MAX_EXCERPT = 2000


def markdown(message: Message, *, has_html: bool = True) -> str:
    parts = [message.text]
    if message.quote:
        parts.append(quote(clip(message.quote)))
    if message.log:
        log = code_block(clip(message.log))
        parts.append(fold("Details", log) if has_html else log)
    return "\n\n".join(filter(None, parts))


def description(todo: Todo, run: Run, *, closing: str, block: str) -> str:
    """Return the text of a comment on a push: the agent's words first, and Postroom's last."""
    return "\n\n".join(filter(None, [prose(clip(summary_of(todo) or run.summary)), closing, block]))


def report(opening: str, *, todo: Todo, runs: Sequence[Run], commit: str, pages_url: str = "") -> Message:
    """Describe a push in a comment that has all the evidence. `runs` are newest first."""
    block = evidence.block(runs, commit=commit, base="", pages_url=pages_url)
    return Message(text=description(todo, runs[0], closing=opening, block=block))


def update(todo: Todo, run: Run, *, commit: str) -> Message:
    """Describe a push whose evidence is in the pull request's description."""
    warnings = sum(finding.level == "warning" for finding in run.evidence)
    check = ""
    if run.lacks_verdict:
        check = ", on which the check gives no verdict"
    elif run.fails_check:
        check = ", on which the check fails"
    noun = "warning" if warnings == 1 else "warnings"
    pointer = f" The description has {warnings} {noun} about it." if warnings else ""
    what = "a person's work from `postroom take`" if run.taken_by else "an update"
    return Message(text=description(todo, run, closing=f"Pushed {what}: {commit}{check}.{pointer}", block=""))


def new_verdict(block: evidence.Block, *, base: str, is_held: bool) -> Message:
    """Report that a later check has another verdict. A draft that `is_held` would be merged unread."""
    branch = code_span(base)
    [tip] = [finding.commit for finding in block.findings if finding.kind == "merged"]
    text = f"Postroom has checked this again, as if merged into {branch} at {tip}."
    if block.verdict == "passes":
        text += " The checks pass now."
    elif block.verdict == "no_verdict":
        text += " The checks give no verdict now."
    elif block.verdict == "fails_with_base":
        text += f" The checks fail now, and {branch} fails too."
    else:
        text += " **The merge fails the checks.** Comment here to have the agent fix it."
    if is_held:
        text += (
            " It stays a draft, since auto-merge is on and could merge it before anybody has read it. "
            "Mark it as ready yourself."
        )
    failures = [finding for finding in block.findings if finding.level == "failure"]
    lines = "".join(f"\n- {finding.describe(code_span)}" for finding in failures)
    return Message(text=f"{text}\n{lines}".strip())


def question(todo: Todo, *, on_forge: bool) -> Message:
    text = "The agent has a question. Reply here to answer it."
    if todo.claim_key == TAKE:
        text = "A person has taken this work over, and left it unfinished. Reply here to have the agent continue."
    if on_forge:
        text += " Only replies by people with write access reach the agent. To pass on somebody else's reply, quote it."
    return Message(text=text, quote=todo.note or "", todo_id=todo.id)


def gate(gate: Gate, todo: Todo) -> Message:
    if gate.kind == "budget":
        return Message(text=gate.question)
    plan = gate.text.replace("<!--", "<\u200b!--")  # an HTML comment would be approved unseen
    return Message(
        text=f"{gate.instructions} Editing this comment does not change the plan.", quote=plan, todo_id=todo.id
    )


def failure(todo: Todo, *, responds: bool, on_forge: bool = False) -> Message:
    """Report a todo's final failure. The first line of a note is the reason. The end of the rest is the excerpt."""
    reason, _, rest = (todo.note or "").strip().partition("\n")
    if len(reason) > MAX_REASON or not on_forge:
        reason = ""
        rest = todo.note or ""
    text = f"Postroom could not finish: {prose(reason.rstrip('.'))}." if reason else "Postroom could not finish."
    ways = []
    if responds:
        ways.append("comment here")
    if on_forge:  # Linear may not record a label's return
        ways.append("set the label again")
    if on_forge and todo.kind == REVIEW:  # the other ways would ask for a push
        ways = ["ask for a review again"]
    if len(ways) < 2:
        ways.append(f"run `postroom todo retry {todo.id}`")
    excerpt = "\n".join(rest.splitlines()[-EXCERPT_LINES:])[-MAX_EXCERPT:]
    if excerpt != rest:
        excerpt = f"[…]\n{excerpt}"
    return Message(text=f"{text}\n\nTo try again, {', or '.join(ways)}.", log=excerpt)


def unrevised(description: str) -> Message:
    text = "The agent has written a new description. It is not used, since a person has edited the present one."
    return Message(text=text, quote=description)


def too_late(commit: str, branch: str) -> Message:
    where = f"That commit stays on the branch {code_span(branch.replace('`', ''))}."
    return Message(text=f"This was merged just before Postroom pushed {commit}, and lacks that change. {where}")


def unpushed(advice: str) -> Message:
    text = "This was merged before Postroom could push its last work, and lacks that change."
    return Message(text=f"{text} That work stays on a local branch, on the machine that runs Postroom. {advice}")


def settled(url: str) -> Message:
    return Message(text=f"A later attempt has succeeded: {url}")


def unpublished(effect: Todo) -> Message:
    text = f"The work is done but could not be published. `postroom trace {effect.id}` shows the reason and the fix."
    return Message(text=text)


def held(name: str, reason: str, *, can_fix: bool) -> Message:
    """Report a held publication. `reason` is already safe to post."""
    command = code_span(shlex.join(["postroom", "issues", "release", name]))
    fix = "Comment here to have the agent remove it. " if can_fix else ""
    ways = f"{fix}To publish the work as it is, run {command}."
    return Message(text=f"The work is done, but nothing was pushed, since {reason}.\n\n{ways}")
