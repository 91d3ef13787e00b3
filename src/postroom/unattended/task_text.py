"""Turn a task in words into a todo for one runner, for `postroom do` and the pages."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from postroom.core.checklist import read_requirements
from postroom.core.text import printable, truncate

MAX_CHARACTERS = 60_000
MAX_TITLE = 72
PLAN_FIRST = "plan-first"
"""The kind of a todo whose plan a person approves before any code is published."""


def todo_for(text: str, runner: str, queues_by_runner: Mapping[str, Sequence[str]]) -> dict[str, Any]:
    """Return the todo's fields. It is assigned only if another runner could take it. The text is not blank."""
    queue = queues_by_runner[runner][0]
    is_shared = any(queue in queues for name, queues in queues_by_runner.items() if name != runner)
    heading = re.sub(r"^#+ ", "", text.splitlines()[0])
    title = printable(" ".join(heading.split())) or "A task"
    return {
        "queue": queue,
        "title": truncate(title, MAX_TITLE),
        "payload": {"text": text},
        "assignee": runner if is_shared else None,
        "requirements": read_requirements(text),
    }
