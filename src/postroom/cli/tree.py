"""Draw a plan as a tree."""

from collections import defaultdict
from graphlib import TopologicalSorter
from typing import Any

import click

from postroom.cli import output
from postroom.cli.output import short
from postroom.cli.work import read_work
from postroom.core.text import some_of

Step = dict[str, Any]
MAX_INDENT = 8
"""Deeper steps start again at the left margin."""
WAITS = {"unfinished": "{}", "unmerged": "the merge of {}", "failed": "{} (did not succeed)"}
OTHER_WAITS = {"approval": "approval", "answer": "an answer", "subject": "an earlier todo with the same subject"}


def draw_tree(steps: list[Step], *, with_ids: bool = True) -> str:
    """Return a line for each step, below its deepest predecessor."""
    by_id = {step["id"]: step for step in steps}
    after = {id: [each for each in step["after"] if each in by_id] for id, step in by_id.items()}
    depth: dict[str, int] = {}
    for id in TopologicalSorter(after).static_order():
        depth[id] = max((depth[each] + 1 for each in after[id]), default=0)
    children: defaultdict[str | None, list[str]] = defaultdict(list)
    for id in by_id:
        children[max(reversed(after[id]), key=depth.__getitem__) if depth[id] % MAX_INDENT else None].append(id)

    names = {id: step["ref"] or short(id) for id, step in by_id.items()}
    lines, stack = [], [(id, "", "") for id in sorted(children[None], key=depth.__getitem__)[::-1]]
    while stack:
        id, branch, indent = stack.pop()
        step = by_id[id]
        work = read_work(step)
        is_doubtful = step["status"] == "done" and work and not work.is_green
        status = click.style(step["status"].ljust(9), fg=None if is_doubtful else output.COLOURS.get(step["status"]))
        start = f"{short(id)}  {status}  " if with_ids else ""
        label = step["title"] if step["ref"] in (None, step["title"]) else f"{step['ref']}: {step['title']}"
        remark = _remark(step, names, has_parent=bool(branch))
        if step.get("assignee") and step["status"] != "running":
            remark = f"  for {output.clean(step['assignee'])}{remark}"
        verdict = f"  [{work.label}]" if work else ""
        lines.append(start + branch + output.clean(label) + verdict + click.style(remark, dim=True))
        for place, child in enumerate(reversed(children[id])):
            stack.append((child, indent + ("├─ " if place else "└─ "), indent + ("│  " if place else "   ")))
    return "\n".join(lines)


def describe_waits(standings: dict[str, str], names: dict[str, str]) -> str:
    """Name the first three of these predecessors, failed ones first."""
    ordered = sorted(standings, key=lambda id: standings[id] != "failed")
    waits = [WAITS[standings[id]].format(names.get(id) or short(id)) for id in ordered]
    return output.clean(some_of(waits, limit=3))


def _remark(step: Step, names: dict[str, str], *, has_parent: bool) -> str:
    if step["waits_for"]:
        return f"  waits for {describe_waits(step['waits_for'], names)}"
    if step["blocked"] in OTHER_WAITS:
        return f"  waits for {OTHER_WAITS[step['blocked']]}"
    if step["status"] == "running":
        return f"  with {step['owner']}"
    if len(step["after"]) > has_parent:
        return f"  after {describe_waits(dict.fromkeys(step['after'], 'unfinished'), names)}"
    return ""
