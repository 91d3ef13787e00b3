"""Change the settings file, and keep the rest of it as it is."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import tomlkit
from tomlkit.items import AoT, Table

from postroom.core import settings
from postroom.core.files import read_text

Tables = Mapping[str, Mapping[str, Any]]
"""Settings by the kind of their table, each with its `name`. A value of None removes a setting."""
SUGGESTED = (
    "at_once = 2  # how many issues are worked on at the same time; by default 1",
    "daily_budget_usd = 20  # no run starts beyond this; for a program that reports no cost, daily_budget_tokens",
)


def render(tables: Tables, *, new: bool) -> str:
    """Return tables as TOML."""
    document = tomlkit.document()
    for kind, values in tables.items():
        _append(document, kind, values, new=new)
    removed = [f"# without {key}" for values in tables.values() for key, value in values.items() if value is None]
    return "\n".join([tomlkit.dumps(document).strip(), *removed])


def store(file: Path, tables: Tables) -> None:
    """Update the tables of these names, or append them, in one step."""
    document = tomlkit.parse(read_text(file) if file.exists() else "")
    for kind, values in tables.items():
        table = next((each for each in document.get(kind, ()) if each.get("name") == values["name"]), None)
        if table is None:
            _append(document, kind, values, new=True)
            continue
        for key, value in values.items():
            if value is None:
                table.pop(key, None)
            elif table.get(key) != value:
                if isinstance(table.get(key), AoT | Table):
                    del table[key]
                table[key] = _inline(value)
    settings.write(file, tomlkit.dumps(document))


def _append(document: tomlkit.TOMLDocument, kind: str, values: Mapping[str, Any], *, new: bool) -> None:
    present = {key: value for key, value in values.items() if value is not None}
    if not document.get(kind):
        document.pop(kind, None)
        document[kind] = tomlkit.aot()
    table = tomlkit.table()
    table.update({key: _inline(value) for key, value in present.items()})
    for line in SUGGESTED if new and kind == "runner" else ():
        table.add(tomlkit.comment(line))
    tables = document[kind]
    if isinstance(tables, AoT):
        table.add(tomlkit.nl())
        table.trivia.indent = "" if tomlkit.dumps(document).endswith("\n\n") or not tables else "\n"
    tables.append(table if isinstance(tables, AoT) else present)


def _inline(value: Any) -> Any:
    """Keep a nested table on its key's line. One with a header would swallow the settings that follow."""
    if isinstance(value, dict):
        table = tomlkit.inline_table()
        table.update({key: _inline(each) for key, each in value.items()})
        return table
    if isinstance(value, list) and any(isinstance(each, dict) for each in value):
        array = tomlkit.array()
        array.extend(map(_inline, value))
        return array.multiline(len(value) > 1)
    return value
