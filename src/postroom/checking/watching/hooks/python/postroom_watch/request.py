"""What Postroom asks of the hooks."""

from __future__ import annotations

import json
import os

from . import IS_CACHED, WATCH

INSTALLED = "/site-packages/"


class Request:
    """The content of `request.json`. All paths are real and absolute."""

    def __init__(self) -> None:
        with open(os.path.join(WATCH, "request.json"), encoding="utf-8") as file:
            values = json.load(file)
        if IS_CACHED:
            values.update(select=None, sample=None, keeps_going=False, keeps_exit_code=False)
        self.root: str = values["root"]
        self.select: list[str] | None = values["select"]
        self.keeps_going: bool = values["keeps_going"]
        self.old_failures: list[str] | None = values["old_failures"]
        self.measure: list[str] = values["measure"]
        self.only_measures: bool = values["only_measures"]
        self.notes_reads: list[str] = values["notes_reads"] or []
        self.sample: dict[str, list[str]] | None = values["sample"]
        self.keeps_exit_code: bool = values["keeps_exit_code"]

    def wants_test(self, path: str, name: str) -> bool:
        file = find_original(path, self.select or [])
        if self.sample and file in self.sample:
            return not name or name in self.sample[file]
        return bool(file)

    def is_selected(self, path: str) -> bool:
        return self.select is None or bool(find_original(path, self.select))


def find_original(path: str, files: list[str]) -> str:
    """Return the one of the checkout's `files` that a path is, or is an installed copy of, or else ""."""
    path = os.path.realpath(path)
    if path in files:
        return path
    _, is_installed, ending = path.rpartition(INSTALLED)
    originals = [file for file in files if is_installed and file.endswith(f"/{ending}")]
    return originals[0] if len(originals) == 1 else ""
