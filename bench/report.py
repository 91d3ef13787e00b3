"""Results that commands write into the documents."""

import os
import platform
import re
from collections.abc import Sequence
from datetime import date
from pathlib import Path

import apsw

import postgres

DOCS = Path(__file__).parent.parent / "docs"
PAGE = DOCS / "internals/performance.md"


def to_markdown(rows: Sequence[Sequence[str]]) -> str:
    """Return a table whose first row names its columns."""
    head, *others = (f"| {' | '.join(row)} |" for row in rows)
    return "\n".join([head, "| --- |" + " ---: |" * (len(rows[0]) - 1), *others])


def describe_machine() -> str:
    """Return what the figures depend on."""
    model = re.search("model name\t: (.+)", Path("/proc/cpuinfo").read_text())
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    return (
        f"{os.cpu_count()} cores ({model[1] if model else platform.machine()}), {memory:.0f} GiB, "
        f"Python {platform.python_version()}, SQLite {apsw.sqlite_lib_version()}, "
        f"PostgreSQL {postgres.run('postgres', '--version').split()[2]}"
    )


def write(section: str, command: str, text: str) -> None:
    """Replace the section of this name on the page of figures, or add it at the end."""
    page, machine = PAGE.read_text(), describe_machine()
    before, _, after = page.partition(f"\n## {section}\n")
    _, next_heading, rest = after.partition("\n## ")
    made = f"`{command}`, {date.today()}"
    if f"Machine: {machine}." not in page:
        made += f", on {machine}"
    PAGE.write_text(f"{before.rstrip()}\n\n## {section}\n\n{text.strip()}\n\n{made}\n{next_heading}{rest}")
