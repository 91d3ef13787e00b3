"""The token files that `init` saves in the data folder. Each lasts as long as a source uses it."""

import re
from collections.abc import Iterable
from pathlib import Path

from postroom.core.files import expand_path
from postroom.sources.settings import Source


def file_for(data: Path, source: str) -> Path:
    return data.absolute() / "tokens" / source


def list_files(sources: Iterable[Source], data: Path) -> set[Path]:
    """Return the saved tokens of these sources. One may have the name of another, such as `acme-shop`."""
    found = set()
    for source in sources:
        kind, _, place = source.token.partition(":")
        file = expand_path(place.strip()).resolve() if kind == "file" else None
        is_named = file and (file.name == source.name or re.fullmatch(r"[a-z0-9]+(-[a-z0-9]+)+", file.name))
        if file and is_named and file.parent == file_for(data, file.name).parent.resolve():
            found.add(file_for(data, file.name))
    return found
