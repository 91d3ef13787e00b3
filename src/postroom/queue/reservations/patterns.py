"""Path patterns: their normal form, and whether two of them can name the same file.

`*` and `?` match within a name, and `**` matches any number of names. Brackets are literal, as in `app/[id]/page.tsx`.
"""

import posixpath
import re
import unicodedata
from collections.abc import Callable, Iterable, Sequence

from postroom.errors import Invalid

MAX_PATHS = 100
MAX_PATH_BYTES = 500

_ALTERNATIVES = re.compile(r"\{([^{},]*,[^{}]*)\}")
_LINES = re.compile(r"(?<=.)(:\d+([-:]\d+)?:?|#L\d+(-L?\d+)?)$")
_LIST = re.compile(r"(\.\w+|/)[,;]\s*\S")
_WILDCARD = re.compile(r"[*?]")

Compatible = Callable[[str, str], bool]


def normalize(paths: Iterable[str]) -> list[str]:
    """Return distinct patterns in NFC, with `{a,b}` expanded and `folder/` as `folder/**`."""
    pending, patterns = list(paths), list[str]()
    while pending:
        if len(pending) + len(patterns) > MAX_PATHS:
            raise Invalid(f"at most {MAX_PATHS} paths at once; use a folder or a glob", field="paths")
        path = pending.pop()
        if group := _ALTERNATIVES.search(path):
            pending += [path[: group.start()] + each.strip() + path[group.end() :] for each in group[1].split(",")]
        else:
            patterns.append(_normalize_one(_respell(path.strip())))
    return sorted(set(patterns))


def _respell(path: str) -> str:
    """Read a path as editors and chats write it. What stays ambiguous is refused, since it would protect nothing."""
    if _LIST.search(path):
        raise Invalid(f"{path!r} looks like several paths; give each by itself, or write ? for a comma", field="paths")
    return _LINES.sub("", path).replace("\\", "/")


def _normalize_one(path: str) -> str:
    pattern = posixpath.normpath(unicodedata.normalize("NFC", f"{path}**" if path.endswith("/") else path))
    if not path or pattern.partition("/")[0] in ("", ".."):
        raise Invalid(f"{path!r} is not a path relative to the repository's root", field="paths")
    pattern = re.sub(r"(?<![^/])\*\*(/\*\*)+(?![^/])", "**", pattern)
    if len(pattern.encode()) > MAX_PATH_BYTES:
        raise Invalid(f"a path may have at most {MAX_PATH_BYTES} bytes", field="paths")
    return "**" if pattern == "." else pattern


def is_within(pattern: str, other: str) -> bool:
    """Return whether `pattern` is `other`, or is spelled as something in that folder."""
    return other == "**" or f"{pattern}/".startswith(f"{other.removesuffix('/**')}/")


class Pattern:
    """A normalized pattern, prepared for many comparisons."""

    def __init__(self, text: str) -> None:
        self.spelling = text
        self.text = text = text.removeprefix("@")  # a mention in a chat, or a folder such as @types: both conflict
        literals = _WILDCARD.split(text)
        self.names = text.split("/")
        self.is_literal = len(literals) == 1
        self.prefix = literals[0].removesuffix("/")

    def shares_prefix(self, other: "Pattern") -> bool:
        """A cheap test that all overlapping patterns pass, and few others."""
        return self.prefix.startswith(other.prefix) or other.prefix.startswith(self.prefix)

    def overlaps(self, other: "Pattern") -> bool:
        """Return whether some path matches both. The time is at most proportional to the product of their lengths."""
        if self._is_folder_of(other) or other._is_folder_of(self):
            return True
        return _intersect(self.names, other.names, "**", _names_intersect)

    def _is_folder_of(self, other: "Pattern") -> bool:
        """A folder that did not exist when it was reserved looks like a file."""
        return self.is_literal and other.text.startswith(f"{self.text}/")


def _names_intersect(left: str, right: str) -> bool:
    return left == right or _intersect(left, right, "*", lambda a, b: a == b or "?" in (a, b))


def _intersect(left: Sequence[str], right: Sequence[str], star: str, compatible: Compatible) -> bool:
    """Return whether two sequences have a common match, where `star` stands for any run of items."""
    if star not in left:
        left, right = right, left
    if star not in left:
        return len(left) == len(right) and all(map(compatible, left, right))
    if star not in right:
        return _match(left, right, star, compatible)
    # Each side's stars absorb the other's middle, so only the two ends can disagree.
    ends = ((left, right), (left[::-1], right[::-1]))
    return all(all(map(compatible, a[: a.index(star)], b[: b.index(star)])) for a, b in ends)


def _match(pattern: Sequence[str], items: Sequence[str], star: str, compatible: Compatible) -> bool:
    """Match items without stars. After a mismatch, only the most recent star has to take one more item."""
    position = index = 0
    retry: tuple[int, int] | None = None
    while index < len(items):
        if position < len(pattern) and pattern[position] == star:
            retry = position, index + 1
            position += 1
        elif position < len(pattern) and compatible(pattern[position], items[index]):
            position, index = position + 1, index + 1
        elif retry:
            position, index = retry
        else:
            return False
    return all(rest == star for rest in pattern[position:])
