"""Put values into a TOML document as a person would write them."""

from collections.abc import Mapping
from typing import Any

import tomlkit
from tomlkit.items import AoT, InlineTable, Table

SUBTABLES = "checks"
"""The setting whose entries get headers, as `[[checks]]`."""


def update(table: Any, changes: Mapping[str, Any]) -> None:
    """Set values in a table or a document. None removes a key."""
    for key, value in changes.items():
        if value is None or key == SUBTABLES or isinstance(table.get(key), AoT | Table):
            table.pop(key, None)
        if key == SUBTABLES and value and not isinstance(table, InlineTable):
            table[key] = _subtables(value)
        elif value is not None:
            table[key] = inline(value)


def _subtables(entries: list[dict[str, Any]]) -> AoT:
    tables = tomlkit.aot()
    for entry in entries:
        table = tomlkit.table()
        update(table, entry)
        tables.append(table)
    tables[-1].add(tomlkit.nl())
    return tables


def inline(value: Any) -> Any:
    """Keep a nested table on its key's line. One with a header would swallow the settings that follow."""
    if isinstance(value, dict):
        table = tomlkit.inline_table()
        table.update({key: inline(item) for key, item in value.items()})
        return table
    if isinstance(value, list) and any(isinstance(item, dict) for item in value):
        array = tomlkit.array()
        array.extend(map(inline, value))
        return array.multiline(len(value) > 1)
    if isinstance(value, str) and "\n" in value and all(line.isprintable() for line in value.split("\n")):
        escaped = value.replace("\\", "\\\\").replace('"""', '""\\"')
        return tomlkit.value(f'"""\n{escaped}"""')
    return value
