"""Change the settings file, and keep the rest of it as it is."""

import tomllib
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any

import tomlkit
from tomlkit.items import AoT

from postroom.core import settings_loader
from postroom.core.files import read_text
from postroom.core.toml_editing import SUBTABLES, inline, update
from postroom.errors import Invalid
from postroom.sources.settings_file import drop_hosts

Tables = Mapping[str, Mapping[str, Any]]
"""Settings by the kind of their table, each with its `name`. A value of None removes a setting.

A further table of a kind has a suffix, as in `source:tracker`.
"""
SUGGESTED = (
    "at_once = 2  # how many issues are worked on at the same time; by default 1",
    "daily_budget_usd = 20  # no run starts beyond this; for a program that reports no cost, daily_budget_tokens",
)


def render(tables: Tables, *, before: Tables, new: bool) -> str:
    """Return tables as TOML, and as comments the values `before` that they replace or remove."""
    document = tomlkit.document()
    for kind, values in tables.items():
        _append(document, kind.partition(":")[0], values, new=new)
    lines = tomlkit.dumps(document).strip().splitlines()
    for kind, values in before.items():
        if old := {key: values[key] for key in tables.get(kind, {}) if key in values and key != "name"}:
            _append(former := tomlkit.document(), kind, old, new=False)
            lines += ["", f"# Instead of, in [[{kind}]]:"]
            lines += [f"#   {each}" for each in tomlkit.dumps(former).splitlines()[1:] if each]
    return "\n".join(lines)


def store(file: Path, tables: Tables) -> None:
    """Update the tables of these names, or append them, in one step."""
    document, expected = _read(file)
    for key, values in tables.items():
        kind = key.partition(":")[0]
        names = [each.get("name") for each in expected.setdefault(kind, [])]
        if values["name"] in names:
            position = names.index(values["name"])
            changes = {key: value for key, value in values.items() if expected[kind][position].get(key) != value}
            update(document[kind][position], changes)
            expected[kind][position] = _present(expected[kind][position] | changes)
        else:
            _append(document, kind, values, new=True)
            expected[kind].append(_present(values))
    _write(file, document, expected)


def remove(file: Path, names: Mapping[str, Collection[str]]) -> None:
    """Remove the tables of these kinds and names, in one step."""
    document, expected = _read(file)
    for kind in names.keys() & expected.keys():
        for position in reversed(range(len(expected[kind]))):
            if expected[kind][position]["name"] in names[kind]:
                del document[kind][position], expected[kind][position]
        if not expected[kind]:
            del document[kind]
    for each in (document, expected):
        drop_hosts(each, names.get("source", ()))
    _write(file, document, expected)


def _read(file: Path) -> tuple[Any, dict[str, Any]]:
    text = read_text(file) if file.exists() else ""
    return tomlkit.parse(text), tomllib.loads(text)


def _write(file: Path, document: tomlkit.TOMLDocument, expected: dict[str, Any]) -> None:
    """TOML can spread a table over a file in ways that the editing library loses track of."""
    text = tomlkit.dumps(document)
    try:
        found = tomllib.loads(text)
    except ValueError:
        found = {"": None}
    if any(found.get(key, []) != expected.get(key, []) for key in found | expected):
        hint = "put each table's subtables, such as [[runner.checks]], right below it"
        raise Invalid(f"{file} cannot be edited safely, so it was not changed", hint=hint)
    settings_loader.write(file, text)


def _present(values: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in values.items() if value is not None}


def _append(document: tomlkit.TOMLDocument, kind: str, values: Mapping[str, Any], *, new: bool) -> None:
    if not document.get(kind):
        document.pop(kind, None)
        document[kind] = tomlkit.aot()
    tables, present = document[kind], _present(values)
    if not isinstance(tables, AoT):  # the user has written a list of inline tables
        tables.append(inline(present))
        return
    table, checks = tomlkit.table(), present.pop(SUBTABLES, None)
    update(table, present)
    for line in SUGGESTED if new and kind == "runner" else ():
        table.add(tomlkit.comment(line))
    table.add(tomlkit.nl())
    update(table, {SUBTABLES: checks})
    table.trivia.indent = "" if tomlkit.dumps(document).endswith("\n\n") or not tables else "\n"
    tables.append(table)
