"""The tables of docs/upgrading.md, from the records that error messages use too."""

from importlib import import_module
from pathlib import Path

import postroom.compat

TITLES = {"data": "Data", "settings": "Settings", "cli": "Commands", "python": "Python", "http": "HTTP", "mcp": "MCP"}


def render() -> str:
    parts = {file.parent.name for file in Path(postroom.compat.__file__).parent.glob("*/differences.py")}
    return "\n".join(map(_table, sorted(parts, key=list(TITLES).index)))


def _table(part: str) -> str:
    rows = [("In 0.1", "Today"), ("---", "---")]
    rows += [(each.old, each.now) for each in import_module(f"postroom.compat.{part}.differences").DIFFERENCES]
    lines = [" | ".join(cell.replace("|", "\\|") for cell in row) for row in rows]
    return f"### {TITLES[part]}\n\n" + "".join(f"| {line} |\n" for line in lines)
