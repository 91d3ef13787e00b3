"""Find the repository's file for what a report names: a path, a Python module or a Java class."""

import os
import posixpath
import re
from collections.abc import Collection
from functools import cached_property
from pathlib import Path

from postroom.core.files import warn_on_error
from postroom.core.untrusted import UntrustedFolder

_MAX_SOURCE_BYTES = 2 * 1024 * 1024
_MODULE_SUFFIX = re.compile(r"\.(py|java|kt|scala|groovy)$")
_MAX_CLASSES = 4
"""How deep classes may be nested in a module."""


class Paths:
    """Maps the names in a report to the files of a checkout. The check has run in `directory`."""

    def __init__(self, root: Path, directory: str, tracked: Collection[str]) -> None:
        self.tracked = frozenset(tracked)
        self._checkout = UntrustedFolder(root)
        self._roots = list(dict.fromkeys([f"{root}/", f"{os.path.realpath(root)}/"]))
        self._start = "" if posixpath.normpath(directory) == "." else f"{posixpath.normpath(directory)}/"
        self._endings: dict[str, dict[str, list[str]]] = {}

    def relative(self, text: str) -> str:
        """Return a text without the checkout's location, which differs between runs."""
        for root in self._roots:
            text = text.replace(f"file://{root}", "").replace(root, "")
        return text

    def of_path(self, path: str) -> str:
        """Return a path relative to the root, or "" if it is outside. A file that a build made need not be tracked."""
        short = self.relative(path)
        if not short or short.startswith("/"):
            return ""
        file = posixpath.normpath(short if short != path else self._start + path)
        if short == path and file not in self.tracked:  # a package of a workspace, or another root
            file = self._find(_dotted(path)) or file
        return "" if file.startswith("../") else file

    def find_tracked(self, path: str) -> str:
        """Return the tracked file for a path from the check's folder, the root or a package, or else ""."""
        for candidate in (self._start + path, path):
            if posixpath.normpath(candidate) in self.tracked:
                return posixpath.normpath(candidate)
        return self.find_by_ending(path)

    def find_by_ending(self, path: str) -> str:
        """Return the only tracked file whose path ends with this one, or else ""."""
        file = self._find(_dotted(path))
        return file if f"/{file}".endswith(f"/{path}") else ""

    def of_class(self, dotted: str) -> tuple[str, list[str]]:
        """Split `tests.test_cart.TestCart` into its file and its classes. Without a file, all of it is one class."""
        parts = dotted.rsplit(".", _MAX_CLASSES)
        for count in range(len(parts), 0, -1):
            if file := self._find(".".join(parts[:count])):
                return file, parts[count:]
        return "", [dotted] if dotted else []

    def named_in(self, text: str) -> list[str]:
        """Return the tracked files that a text names by their absolute paths."""
        pattern = rf"(?:{'|'.join(map(re.escape, self._roots))})([^\s:'\"()]+)"
        return [path for path in re.findall(pattern, text) if path in self.tracked]

    def named(self, name: str) -> list[str]:
        """Return the tracked files with this name, in any folder."""
        candidates = self._by_last_part.get(_dotted(name).rpartition(".")[2], [])
        return sorted(path for path in candidates if posixpath.basename(path) == name)

    def read(self, path: str) -> str:
        """Return the text of a source file, or "" if it cannot be read."""
        with warn_on_error(__name__, "cannot read a source file, so its tests may not be recognized"):
            return self._checkout.read(path, _MAX_SOURCE_BYTES).decode(errors="replace")
        return ""

    def _find(self, dotted: str) -> str:
        """Return the file whose path ends like this, or "" if it is not clear which one is meant."""
        last = dotted.rpartition(".")[2]
        if last not in self._by_last_part:
            return ""
        if last not in self._endings:
            self._endings[last] = _by_ending(self._by_last_part[last])
        matches = self._endings[last].get(dotted, [])
        if len(matches) > 1:
            inside = [path for path in matches if path.startswith(self._start)]
            exact = [path for path in inside if dotted in (_dotted(path), _dotted(path.removeprefix(self._start)))]
            best = exact or inside
            matches = best if len(best) == 1 else []
            self._endings[last][dotted] = matches  # the file's other tests need no search
        return matches[0] if matches else ""

    @cached_property
    def _by_last_part(self) -> dict[str, list[str]]:
        index: dict[str, list[str]] = {}
        for path in self.tracked:
            index.setdefault(_dotted(path).rpartition(".")[2], []).append(path)
        return index


def _by_ending(paths: list[str]) -> dict[str, list[str]]:
    """Index `a/b.py` under `a.b` and `b`."""
    index: dict[str, list[str]] = {}
    for path in paths:
        parts = path.split("/")
        for start in range(len(parts)):
            ending = _dotted("/".join(parts[start:]))
            index.setdefault(ending, []).append(path)
    return index


def _dotted(path: str) -> str:
    return _MODULE_SUFFIX.sub("", path).replace("/", ".")
