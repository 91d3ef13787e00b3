"""The result of accounting for the test files, or for the steps of CI."""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass, field
from posixpath import dirname

from postroom.core.text import some_of

SHOWN_NAMES = 8


@dataclass
class Account:
    """The names of what a recipe does not run, grouped by what is said about them."""

    gaps: defaultdict[str, list[str]] = field(default_factory=lambda: defaultdict(list))
    excused: defaultdict[str, list[str]] = field(default_factory=lambda: defaultdict(list))


def list_names(names: Collection[str]) -> str:
    return some_of(list(dict.fromkeys(names)), limit=SHOWN_NAMES)


def list_files(paths: Collection[str]) -> str:
    """Name a few files, or else their folders."""
    if len(paths) <= SHOWN_NAMES:
        return list_names(paths)
    folders = [f"{dirname(path) or '.'}/" for path in paths]
    return f"{len(paths)} files in {list_names(folders)}"
