"""Recognize what `postroom rehearse` does on a forge, so that no other daemon pays for a run on it."""

import re

from postroom.forges.accounts import has_name
from postroom.sources.model import Facts

REHEARSAL = re.compile(r"postroom[-/]rehearsal-([0-9a-f]{16})")
"""In a rehearsal's label, branches, titles, commit messages and commit status. The group is its id."""


def is_rehearsed(facts: Facts, label: str) -> bool:
    """An issue with the source's trigger label is wanted: it is the rehearsal's own, or a report about one."""
    return bool(REHEARSAL.search(f"{facts.title} {facts.branch}")) and not has_name(facts.issue.labels, label)
