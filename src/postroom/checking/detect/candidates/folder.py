"""Read a project's files. One that is missing, broken or of an unexpected shape counts as empty."""

import configparser
import json
import os
import stat
import tomllib
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path, PurePosixPath
from typing import Any

from postroom.checking.detect.candidates.yaml_files import parse_yaml
from postroom.core.files import decode, normalize_newlines, warn_on_error
from postroom.core.untrusted import UntrustedFolder

MAX_BYTES = 1024 * 1024
MAX_FILES = 20_000
_FOREIGN_FOLDERS = {"node_modules", "vendor", "target", "build", "dist", "venv", "site-packages", "__pycache__"}


@dataclass(frozen=True)
class Folder:
    """A folder of a checkout. No link out of the repository is followed."""

    path: Path
    root: Path
    """Of the repository."""
    is_installed: Callable[[str], object]
    """Whether this machine has a program."""

    @property
    def parents(self) -> list["Folder"]:
        """The folders around this one, up to the root."""
        return [replace(self, path=parent) for parent in self.path.parents if parent.is_relative_to(self.root)]

    @cached_property
    def files(self) -> list[PurePosixPath]:
        """The project's own files, from the top down. Of a huge project, a sample is enough."""
        files: list[PurePosixPath] = []
        with warn_on_error(__name__, "cannot list the project's files, so the recipe may lack a check"):
            start = self._resolve("")
            for path, status in self._checkout.walk(start, skip=_is_foreign):
                if not stat.S_ISDIR(status.st_mode) and not _is_foreign(path):
                    files.append(PurePosixPath(path).relative_to(start))
                if len(files) > MAX_FILES:
                    break
        return files

    def exists(self, name: str = "") -> bool:
        """Whether this folder, or a name in it, leads to something inside the repository."""
        try:
            return self._checkout.stat(self._resolve(name)) is not None
        except OSError:  # it leads out of the repository
            return False

    def first(self, *names: str) -> str:
        """Return the first name that exists."""
        return next(filter(self.exists, names), "")

    def text(self, name: str | PurePosixPath) -> str:
        content = b""
        with warn_on_error(__name__, f"cannot read {str(name)!r}, so the recipe is found without it"):
            content = self._checkout.read(self._resolve(name), MAX_BYTES)
        return normalize_newlines(decode(content, errors="replace"))  # an author's name may be in Latin-1

    def json(self, name: str) -> dict[str, Any]:
        return self._parse(name, json.loads)

    def toml(self, name: str) -> dict[str, Any]:
        return self._parse(name, tomllib.loads)

    def yaml(self, name: str) -> dict[str, Any]:
        return self._parse(name, parse_yaml)

    def ini(self, name: str) -> dict[str, Any]:
        """Return the sections of an INI file. Every value is a list of lines."""
        return self._parse(name, _load_ini)

    @property
    def _checkout(self) -> UntrustedFolder:
        return UntrustedFolder(self.root)

    def _resolve(self, name: str | PurePosixPath) -> str:
        """Return a path relative to the root. Raise OSError if a link leads out of the repository."""
        return self._checkout.resolve(str(self.path.absolute() / name))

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
    return [item for item in value if isinstance(item, str)] if isinstance(value, list | dict) else []


def _is_foreign(path: str) -> bool:
    name = os.path.basename(path)
    return not name.isprintable() or name.startswith(".") or name in _FOREIGN_FOLDERS


def _load_ini(text: str) -> dict[str, Any]:
    parser = configparser.ConfigParser(interpolation=None, strict=False, inline_comment_prefixes=["#"])
    parser.read_string(text)
    sections = {}
    for name, section in parser.items():
        sections[name] = {key: value.strip().splitlines() for key, value in section.items()}
    return sections
