"""What an agent is told about somebody else's pull request before its first turn."""

from collections.abc import Sequence

from postroom.checking.findings import Base, Finding
from postroom.checking.reporting.api import render_text
from postroom.core.markdown import fenced


def describe_report(findings: Sequence[Finding], commit: str, base: Base) -> str:
    return (
        f"\n## Postroom's report on the pull request\n\nIt forks from `{base.name}` at {base.commit:.12}: "
        f"`git diff {base.commit:.12} {commit:.12}` shows its changes.\n\n"
        f"{fenced(render_text(findings, commit=commit[:7], verbose=True))}\n"
    )
