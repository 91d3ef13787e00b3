"""The tables of docs/reference/old-releases.md, from the records that error messages use too."""

from importlib import import_module

PACKAGES = {
    "Data": "compat.data",
    "Settings": "compat.settings",
    "Commands": "cli.v0_1",
    "Python": "compat.python",
    "HTTP": "compat.http",
    "MCP": "compat.mcp",
}


def render() -> str:
    return "\n".join(_table(title, package) for title, package in PACKAGES.items())


def _table(title: str, package: str) -> str:
    rows = [("In 0.1", "Today"), ("---", "---")]
    rows += [(each.old, each.now) for each in import_module(f"postroom.{package}.differences").DIFFERENCES]
    lines = [" | ".join(cell.replace("|", "\\|") for cell in row) for row in rows]
    return f"### {title}\n\n" + "".join(f"| {line} |\n" for line in lines)
