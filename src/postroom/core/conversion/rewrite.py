"""Replaces a settings file with its converted form."""

import errno
import os
import stat
import tomllib
from itertools import count
from pathlib import Path
from typing import Any

import tomlkit
from tomlkit.items import AoT

from postroom.core.conversion.model import Table
from postroom.core.conversion.settings import convert
from postroom.core.files import parse_toml, read_text, write_atomically
from postroom.core.toml_editing import inline


def rewrite(file: Path, data: Path) -> Path | None:
    """Convert a file, and return the path of its copy in the data folder, or None if it was current.

    The copy is complete before the file is replaced in one step, so an interrupted call can be repeated. Raise OSError
    if the file cannot be written, and ValueError if it cannot be converted.
    """
    if not file.exists():
        return None
    text = read_text(file)
    old = parse_toml(text)
    new = convert(old, file.parent).values
    if new == old:
        return None
    target = file.resolve()  # a symbolic link stays one
    mode = stat.S_IMODE(target.stat().st_mode)
    if not mode & stat.S_IWUSR:  # renaming would succeed regardless
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), str(file))
    copy = _keep_copy(file.read_bytes(), data)
    write_atomically(target, _render(text, old, new), mode=mode, durable=True)
    return copy


def _keep_copy(content: bytes, data: Path) -> Path:
    """The copy has secrets, so it goes into the folder that sandboxes hide. It never replaces a different one."""
    data.mkdir(0o700, parents=True, exist_ok=True)
    names = (data / f"postroom.toml.old-{number}" for number in count(1))
    copy = next(name for name in names if not name.exists() or name.read_bytes() == content)
    write_atomically(copy, content, mode=0o600, durable=True)
    return copy


def _render(text: str, old: Table, new: Table) -> str:
    """Return the text with the new values, and with its comments unless the editing library loses track of a table."""
    if "format" not in old:
        text = f"format = {new['format']}\n\n{text}"
    document = tomlkit.parse(text)
    _apply(document, tomllib.loads(text), new)
    edited = tomlkit.dumps(document)
    try:
        is_exact = tomllib.loads(edited) == new
    except ValueError:
        is_exact = False
    return edited if is_exact else tomlkit.dumps(new)


def _apply(table: Any, old: Table, new: Table) -> None:
    """Change only what differs."""
    for key in old.keys() - new.keys():
        del table[key]
    for key, value in new.items():
        if value == old.get(key):
            continue
        if isinstance(table.get(key), AoT) and len(value) == len(old[key]):
            for entry, old_entry, new_entry in zip(table[key], old[key], value, strict=True):
                _apply(entry, old_entry, new_entry)
        elif key not in old and "name" in old and not isinstance(value, dict | list):
            # The library would add the line below the comments that introduce the next table.
            name = table.item("name").trivia
            name.trail = name.trail.removesuffix("\n") + "\n" + tomlkit.dumps({key: value})
        else:
            table[key] = inline(value)
