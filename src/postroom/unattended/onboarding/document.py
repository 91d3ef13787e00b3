"""Change the settings file, and keep the rest of it as it is."""

import tomllib
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any

import tomlkit
from tomlkit.items import AoT

from postroom.core import settings_loader
from postroom.core.address import data_folder
from postroom.core.toml_editing import SUBTABLES, inline, update
from postroom.errors import Invalid
from postroom.sources.settings_file import drop_hosts

Tables = Mapping[str, Mapping[str, Any]]
"""Settings by the kind of their table, each with its `name`. A value of None removes a setting.

A further table of a kind has a suffix, as in `source:tracker`.
"""
TOP_LEVEL = ""
"""The kind of the settings that are in no table."""


def render(tables: Tables, *, before: Tables) -> str:
    """Return tables as TOML, and as comments the values `before` that they replace or remove."""
    document = tomlkit.document()
    for key, values in tables.items():
        if key == TOP_LEVEL:
            document.update(values)
        else:
            _append(document, _kind_of(key), values)
    lines = tomlkit.dumps(document).strip().splitlines()
    for kind, values in before.items():
        replaced = {name: values[name] for name in tables.get(kind, {}) if name in values and name != "name"}
        if replaced:
            lines += ["", *_render_as_comments(kind, replaced)]
    return "\n".join(lines)


def store(file: Path, tables: Tables) -> None:
    """Update the tables of these names, or append them, in one step."""
    document, expected = _read(file)
    for key, values in tables.items():
        if key == TOP_LEVEL:
            document.update(values)
            expected.update(values)
            continue
        kind = _kind_of(key)
        existing = expected.setdefault(kind, [])
        names = [table.get("name") for table in existing]
        if values["name"] in names:
            position = names.index(values["name"])
            changes = {name: value for name, value in values.items() if existing[position].get(name) != value}
            update(document[kind][position], changes)
            existing[position] = _without_removed(existing[position] | changes)
        else:
            _append(document, kind, values)
            existing.append(_without_removed(values))
    _write(file, document, expected)


def remove(file: Path, names: Mapping[str, Collection[str]]) -> None:
    """Remove the tables of these kinds and names, in one step."""
    document, expected = _read(file)
    for kind in names.keys() & expected.keys():
        for position in reversed(range(len(expected[kind]))):
            if expected[kind][position]["name"] in names[kind]:
                del document[kind][position]
                del expected[kind][position]
        if not expected[kind]:
            del document[kind]
    removed_sources = names.get("source", ())
    drop_hosts(document, removed_sources)
    drop_hosts(expected, removed_sources)
    _write(file, document, expected)


def _kind_of(key: str) -> str:
    return key.partition(":")[0]


def _render_as_comments(kind: str, values: Mapping[str, Any]) -> list[str]:
    document = tomlkit.document()
    _append(document, kind, values)
    _header, *lines = tomlkit.dumps(document).splitlines()
    return [f"# Instead of, in [[{kind}]]:", *(f"#   {line}" for line in lines if line)]


def _read(file: Path) -> tuple[Any, dict[str, Any]]:
    """Return a file's content twice: as a document that keeps the comments, and as plain values."""
    document = settings_loader.open_document(file, data_folder())
    return document, tomllib.loads(tomlkit.dumps(document))


def _write(file: Path, document: tomlkit.TOMLDocument, expected: dict[str, Any]) -> None:
    """Write a document; raise Invalid unless it has the `expected` values.

    TOML can spread a table over a file in ways that the editing library loses track of.
    """
    text = tomlkit.dumps(document)
    if not _has_values(text, expected):
        hint = "put each table's subtables, such as [[runner.checks]], right below it"
        raise Invalid(f"{file} cannot be edited safely, so it was not changed", hint=hint)
    settings_loader.write(file, text)


def _has_values(text: str, expected: dict[str, Any]) -> bool:
    try:
        actual = tomllib.loads(text)
    except ValueError:
        return False
    return all(actual.get(key, []) == expected.get(key, []) for key in actual | expected)


def _without_removed(values: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in values.items() if value is not None}


def _append(document: tomlkit.TOMLDocument, kind: str, values: Mapping[str, Any]) -> None:
    if not document.get(kind):
        document.pop(kind, None)
        document[kind] = tomlkit.aot()
    tables = document[kind]
    settings = _without_removed(values)
    if not isinstance(tables, AoT):  # the user has written a list of inline tables
        tables.append(inline(settings))
        return
    checks = settings.pop(SUBTABLES, None)
    table = tomlkit.table()
    update(table, settings)
    table.add(tomlkit.nl())
    update(table, {SUBTABLES: checks})
    needs_blank_line = len(tables) > 0 and not tomlkit.dumps(document).endswith("\n\n")
    table.trivia.indent = "\n" if needs_blank_line else ""
    tables.append(table)
