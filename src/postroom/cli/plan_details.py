"""What `postroom plan show` adds for a person: the pull request, what each agent has spent, and the diff."""

from collections import defaultdict
from contextlib import suppress
from dataclasses import asdict
from datetime import datetime
from pathlib import Path
from typing import Any

from postroom.core import caller
from postroom.core.request import call
from postroom.errors import Conflict, PostroomError

FORGE_TIMEOUT_S = 3

Plan = dict[str, Any]


def describe_pull_request(plan: Plan) -> str:
    is_current = not caller.is_agent() and _refresh_pull_request(plan)
    pull = plan["pull_request"]
    return f"Pull request: {pull['url']} ({pull['state']}{'' if is_current else ', when last seen'})"


def _refresh_pull_request(plan: Plan) -> bool:
    """Ask the forge for the state of an open pull request. Return whether the state is current."""
    if plan["pull_request"]["state"] == "merged":
        return True
    from postroom.cli.settings import has_settings, load_settings  # slow to load
    from postroom.core.plans import PlanPull
    from postroom.forges.errors import ForgeError
    from postroom.terminal.publishing.publisher import read_sources
    from postroom.terminal.publishing.pull_state import refresh_pull

    with suppress(ForgeError, PostroomError):  # the caller says that the state may be old
        sources = read_sources(load_settings({}) if has_settings() else None)
        pull = refresh_pull(plan["id"], PlanPull(**plan["pull_request"]), sources, timeout_s=FORGE_TIMEOUT_S)
        plan["pull_request"] = asdict(pull)
        return True
    return False


def describe_spending(plan: Plan) -> str:
    """Return for how long each agent has held steps, and the tokens that its program has recorded meanwhile."""
    from postroom.terminal.team.conversations import count_tokens  # slow to load

    times = defaultdict(list)
    folders = {}
    for span in plan["spans"]:
        start, end = (datetime.fromisoformat(span[name]).timestamp() for name in ("claimed_at", "ended_at"))
        times[span["agent"]].append((start, end))
        if span["directory"]:
            folders[span["agent"]] = Path(span["directory"])
    parts = []
    for agent, spans in times.items():
        seconds = sum(end - start for start, end in spans)
        part = f"{agent} {seconds:.0f} s" if seconds < 120 else f"{agent} {seconds / 60:.0f} min"
        with suppress(OSError, ValueError, LookupError):  # the files are another program's, in any format
            if agent in folders and (tokens := count_tokens(folders[agent], spans)):
                part += f", {tokens:,} tokens"
        parts.append(part)
    return f"Spent: {'; '.join(parts)}."


def read_diff(plan: Plan) -> str:
    """Return the change from the plan's base to its result."""
    from postroom.git.repository import GitError, Repository  # slow to load

    patches = []
    for result in plan["results"]:
        if not result["commit"]:
            continue
        work = next(step["work"] for step in plan["steps"] if step["id"] == result["step"])
        if not (work["base"] and work["directory"]):
            raise Conflict("no check has recorded where this plan has begun", hint=f"git show {result['commit'][:12]}")
        base = work["base"] if work["run_id"] else call("GET", f"/v1/todos/{result['step']}/report")["base"]
        git = Repository(work["clone"] or work["directory"])
        try:
            patches.append(git("diff-tree", "--patch", "--find-renames", base or work["base"], result["commit"], "--"))
        except GitError as error:
            raise Conflict(f"the result cannot be read on this machine: {error}") from None
    if not patches:
        raise Conflict("the plan has no result yet", hint="postroom plan show")
    return "\n".join(patches)
