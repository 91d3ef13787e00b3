"""Read a project's files. One that is missing, broken or of an unexpected shape counts as empty."""

import configparser
import json
import os
import tomllib
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path, PurePosixPath
from typing import Any

from postroom.core.files import EncodingError, decode, normalize_newlines

MAX_BYTES = 1024 * 1024
MAX_FILES = 20_000
_NOT_OWN = {"node_modules", "vendor", "target", "build", "dist", "venv", "site-packages", "__pycache__"}


@dataclass(frozen=True)
class Folder:
    path: Path
    root: Path
    """Of the repository."""
    is_installed: Callable[[str], object]
    """Whether this machine has a program."""

    @property
    def parents(self) -> list["Folder"]:
        """The folders around this one, up to the root."""
        return [replace(self, path=each) for each in self.path.parents if each.is_relative_to(self.root)]

    @cached_property
    def files(self) -> list[PurePosixPath]:
        """The project's own files, from the top down. Of a huge project, a sample is enough."""
        found: list[PurePosixPath] = []
        waiting = [PurePosixPath()]
        for folder in waiting:
            with suppress(OSError), os.scandir(self.path / folder) as entries:
                for each in sorted(entries, key=lambda each: each.name):
                    if each.name.isprintable() and not (each.name.startswith(".") or each.name in _NOT_OWN):
                        (waiting if each.is_dir(follow_symlinks=False) else found).append(folder / each.name)
            if len(found) > MAX_FILES:
                break
        return found

    def first(self, *names: str) -> str:
        """Return the first name that exists."""
        return next((name for name in names if os.path.exists(self.path / name)), "")

    def text(self, name: str | PurePosixPath) -> str:
        if not os.path.isfile(self.path / name):  # a link to a device would never end
            return ""
        try:
            with open(self.path / name, "rb") as file:
                content = file.read(MAX_BYTES)
            return normalize_newlines(decode(content))
        except EncodingError:  # such as an author's name in Latin-1
            return normalize_newlines(content.decode(errors="replace"))
        except OSError:
            return ""

    def json(self, name: str) -> dict[str, Any]:
        return self._parse(name, json.loads)

    def toml(self, name: str) -> dict[str, Any]:
        return self._parse(name, tomllib.loads)

    def ini(self, name: str) -> dict[str, Any]:
        """Every value is a list of lines."""
        return self._parse(name, _load_ini)

    def _parse(self, name: str, load: Callable[[str], Any]) -> dict[str, Any]:
        try:
            return table(load(self.text(name)))
        except (ValueError, RecursionError, configparser.Error):
            return {}


def table(value: Any, *keys: str) -> dict[str, Any]:
    """Return the table under these keys."""
    for key in keys:
        value = table(value).get(key)
    return value if isinstance(value, dict) else {}


def strings(value: Any) -> list[str]:
    """Return the texts in a list, or the keys of a table."""
    return [each for each in value if isinstance(each, str)] if isinstance(value, list | dict) else []


def _load_ini(text: str) -> dict[str, Any]:
    parser = configparser.ConfigParser(interpolation=None, strict=False, inline_comment_prefixes=["#"])
    parser.read_string(text)
    return {name: {key: value.strip().splitlines() for key, value in each.items()} for name, each in parser.items()}
