"""Write and edit the text of a `.postroom.toml`."""

import re
from collections.abc import Mapping
from typing import Any

import tomlkit
from tomlkit.items import AoT, Table

from postroom.core import toml_editing
from postroom.core.files import parse_toml

HEADER = """\
# How Postroom sets up and checks this repository. It reads this file from the base branch.
"""
_COMMENTS = {
    "unchecked": "No check tests these files.",
    "left_out": "What the checks do not run, and why.",
    "preview": "Starts the application for screenshots.",
    "from_ci": "Hashes of the CI files that these checks came from. If they change, run `postroom init --update`.",
}
_SECTIONS = ("left_out", "preview")
"""These tables get a header, since they would make long lines."""
_STRING_OR_COMMENT = re.compile(r"""(?s)"{3}(?:\\.|[^\\])*?"{3,5}|'{3}.*?'{3,5}|"(?:\\.|[^"\\])*"|'[^']*'|(#[^\n]*)""")


def render_project_file(settings: Mapping[str, Any]) -> str:
    """Return settings as TOML. They are plain values, as from `as_table`; those that are None are left out."""
    document = tomlkit.document()
    sections = {name: settings[name] for name in _SECTIONS if settings.get(name) is not None}
    toml_editing.update(document, {name: value for name, value in settings.items() if name not in sections})
    for name, values in sections.items():
        section = tomlkit.table()
        toml_editing.update(section, values)
        document[name] = section
    return tomlkit.dumps(document).strip() + "\n"


def edit_project_file(text: str, changes: Mapping[str, Any]) -> str:
    """Return a file's text with these settings, and without those that are None; raise ValueError.

    All comments and other settings stay. An empty text becomes a new file.
    """
    before = parse_toml(text)
    expected = {name: value for name, value in {**before, **changes}.items() if value is not None}
    if text.strip():
        document = tomlkit.parse(text)
        _edit_table(document, before, expected)
        edited = tomlkit.dumps(document).rstrip() + "\n"
    else:
        edited = _render_with_comments(expected)
    kept = _list_comments(edited)
    displaced = [comment for comment in _list_comments(text) if comment not in kept]
    if displaced:
        edited += "\n" + "\n".join(displaced) + "\n"
    if parse_toml(edited) != expected:
        raise ValueError("its tables are spread over the file")
    return edited


def _render_with_comments(settings: Mapping[str, Any]) -> str:
    plain = {name: value for name, value in settings.items() if name not in (*_COMMENTS, "checks")}
    blocks = [HEADER, render_project_file(plain)]
    for name in ("unchecked", "from_ci", "checks", *_SECTIONS):  # what follows a header belongs to it
        if name in settings:
            comment = f"# {_COMMENTS[name]}\n" if name in _COMMENTS else ""
            blocks.append(comment + render_project_file({name: settings[name]}))
    return "\n".join(block for block in blocks if block.strip())


def _edit_table(table: Any, before: Mapping[str, Any], after: Mapping[str, Any]) -> None:
    """Change only the values that differ, so that comments stay in their places."""
    for name in {**before, **after}:
        old: Any = before.get(name)
        new: Any = after.get(name)
        if old == new:
            continue
        if isinstance(table.get(name), Table) and new:
            _edit_table(table[name], old, new)
        elif isinstance(table.get(name), AoT) and new and len(new) >= len(old):
            for entry, old_entry, new_entry in zip(table[name], old, new, strict=False):
                _edit_table(entry, old_entry, new_entry)
            for new_entry in new[len(old) :]:
                entry = tomlkit.table()
                toml_editing.update(entry, new_entry)
                table[name].append(entry)
        else:
            toml_editing.update(table, {name: new})


def _list_comments(text: str) -> list[str]:
    return [comment.rstrip() for comment in _STRING_OR_COMMENT.findall(text) if comment]
