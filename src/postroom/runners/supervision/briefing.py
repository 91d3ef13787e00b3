"""What an agent is told about somebody else's pull request before its first turn."""

from collections.abc import Sequence

from postroom.programs.markdown import fenced
from postroom.runners.workspaces.diffs import diff
from postroom.verify.evidence.model import Base, Finding
from postroom.verify.text import render

MAX_DIFF_BYTES = 100_000


def describe_report(findings: Sequence[Finding], commit: str, base: Base) -> str:
    return (
        f"\n## Postroom's report on the pull request\n\nIt forks from `{base.name}` at {base.commit:.12}: "
        f"`git diff {base.commit:.12} {commit:.12}` shows its changes.\n\n"
        f"{fenced(render(findings, commit=commit[:7], verbose=True))}\n"
    )


def describe_diff(repository: str, commit: str, base: Base) -> str:
    patch, is_cut = diff(repository, base.commit, commit, limit=MAX_DIFF_BYTES)
    text = f"\n## The pull request's diff\n\n{fenced(patch, 'diff')}\n"
    if is_cut:
        text += "\n[cut: `git diff` has the rest]\n"
    return text
