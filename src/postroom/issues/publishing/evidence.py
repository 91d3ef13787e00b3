"""Postroom's own part of a pull request's description. The rest belongs to the agent, and then to people."""

from collections.abc import Sequence

from postroom.forges.markup import MAX_BODY, code_block, code_span, quote
from postroom.runners.evidence.model import Finding
from postroom.runners.model import Run, list_authors

START, END = "<!-- postroom evidence -->", "<!-- /postroom evidence -->"
MARKS = {"good": "✅", "warning": "⚠️", "note": "▫️"}
_IN_FIRST_LINE = ("base_passes", "base_fails")


def block(runs: Sequence[Run], *, commit: str, base: str, notes: Sequence[str] = ()) -> str:
    """`runs` are all that went into the pull request. The first has made the commit."""
    run = runs[0]
    lines = [_check(run, code_span(base) if base else "the base")]
    lines += [_line(each) for each in run.evidence if each.kind not in _IN_FIRST_LINE]
    lines += [f"{MARKS['warning']} {each}" for each in notes]
    if run.refusals:
        lines.append(f"{MARKS['note']} The agent was refused {', '.join(map(code_span, run.refusals))}")
    details = [f"The check on this commit:\n\n{code_block(run.check_output or '')}"] if run.check_exit_code else []
    details += [
        f"{each.describe(code_span)}:\n\n{(quote if each.kind == 'review_remarks' else code_block)(each.output)}"
        for each in run.evidence
        if each.output
    ]
    programs = ", ".join(map(code_span, list_authors(runs)))
    details.append(f"Written by {programs}. Cost: {_cost(runs)}. History: `postroom trace {run.todo_id}`")
    items = "\n".join(f"- {each}" for each in lines)
    return "\n\n".join([START, f"### Checked by Postroom at {commit}", items, fold("Details", *details), END])


def replace(body: str, new: str) -> str | None:
    """Return a description with a new block, or None if people have removed the block or left no room."""
    before, found, rest = body.rpartition(START)
    changed = before + new + rest.partition(END)[2]
    return changed if found and END in rest and len(changed) <= MAX_BODY else None


def fold(summary: str, *parts: str) -> str:
    return "\n\n".join([f"<details><summary>{summary}</summary>", *parts, "</details>"])


def _check(run: Run, base: str) -> str:
    if not run.check_command or run.check_exit_code is None:
        return f"{MARKS['warning']} No check was run"
    kinds, command = {each.kind for each in run.evidence}, code_span(run.check_command)
    if run.check_exit_code:
        return f"❌ {command} fails" + f", as it does on {base}" * ("base_fails" in kinds)
    before = f", as it did on {base}" * ("base_passes" in kinds) + f", and failed on {base}" * ("base_fails" in kinds)
    return f"{MARKS['good']} {command} passes{before}"


def _line(finding: Finding) -> str:
    return f"{MARKS[finding.level]} {finding.describe(code_span)}"


def _cost(runs: Sequence[Run]) -> str:
    costs = [run.cost_usd for run in runs if run.cost_usd is not None]
    tokens = sum(run.input_tokens + run.output_tokens for run in runs)
    parts = [f"${sum(costs):.2f}" if costs else "", f"{tokens:,} tokens" if tokens else ""]
    return (", ".join(filter(None, parts)) or "not reported") + (f" ({len(runs)} runs)" if len(runs) > 1 else "")
