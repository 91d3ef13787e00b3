"""Read the secrets that a run gets in files: those that `copy` names, and those that a filter decrypts."""

import os
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import islice
from pathlib import Path

from postroom.core.files import decode
from postroom.core.redaction import find_in_file
from postroom.core.text import some_of
from postroom.git.filters import Filters
from postroom.git.generated import is_environment
from postroom.git.repository import Repository

MAX_COPIED_BYTES = 256 * 1024
"""A larger copied file is data, not settings."""
MAX_COPIED_FILES = 1000
MAX_VALUES = 500
"""For each copied path or decrypted file. Each value is one more pass over all that is searched."""


def read(source: Repository, *, copied: Sequence[str], commits: Iterable[str], warnings: list[str]) -> dict[str, str]:
    """Return the values, each with its source."""
    groups: dict[str, dict[str, str]] = {}
    cut = set()
    for path in copied:
        files = list(islice(_list_files(source.folder / path), MAX_COPIED_FILES + 1))
        if len(files) > MAX_COPIED_FILES:
            cut.add(path)
        for file in files[:MAX_COPIED_FILES]:
            name = os.path.relpath(file, source.folder)
            groups[path] = groups.get(path, {}) | find_in_file(name, _read_text(file))
    for commit in dict.fromkeys(commits):
        for path, text in Filters(source).decrypted(commit):
            groups[path] = groups.get(path, {}) | find_in_file(path, text, is_confidential=True)
    cut.update(path for path, values in groups.items() if len(values) > MAX_VALUES)
    if cut:
        warnings.append(
            "Some secrets may be neither found nor redacted, since these paths have too many files or values: "
            f"{some_of(sorted(cut))}."
        )
    return {value: name for values in groups.values() for value, name in islice(values.items(), MAX_VALUES)}


def _list_files(path: Path) -> Iterator[Path]:
    if path.is_file():
        yield path
    for parent, folders, names in os.walk(path):
        if is_environment(Path(parent).resolve()):
            folders.clear()
            continue
        folders.sort()
        files = (Path(parent, name) for name in sorted(names))
        yield from (file for file in files if file.is_file() and not file.is_symlink())


def _read_text(file: Path) -> str:
    with suppress(OSError):
        if file.stat().st_size <= MAX_COPIED_BYTES:
            text = decode(file.read_bytes(), errors="replace")
            if "\0" not in text:
                return text
    return ""
