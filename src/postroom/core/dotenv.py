"""Read the variables of a `.env` file, and give them other values in a copy of it."""

import os
import re
import stat
from collections.abc import Mapping
from pathlib import Path

from postroom.core.files import write_atomically

_ASSIGNMENT = re.compile(
    r"""(?:^|(?<=\r))(?P<start>\ufeff?[ \t]*(?:export[ \t]+)?(?P<name>\w+)[ \t]*(?::?=|:[ \t])[ \t]*)"""
    r"""(?:(?P<quote>["'])(?P<quoted>(?:\\.|[^\\])*?)(?P=quote)|(?P<bare>[^\r\n]*))""",
    re.MULTILINE,
)
_PLAIN = re.compile(r"[\w@%+=:,./-]*")
"""Such a value needs no quotes, which some readers would keep."""


def is_settings_file(path: str) -> bool:
    return os.path.basename(path).startswith(".env")


def read_values(file: Path) -> list[tuple[str, str]]:
    """Return the name and the value of each assignment."""
    values = []
    for match in _ASSIGNMENT.finditer(os.fsdecode(file.read_bytes())):
        value = match["quoted"] if match["quote"] else re.sub(r"(^|\s)#.*", "", match["bare"])
        values.append((match["name"], value.strip()))
    return values


def replace_values(file: Path, values: Mapping[str, str]) -> None:
    """Change the assignments of these variables, since some tools prefer the file to the environment.

    The file keeps its modification time. A link is replaced, so that its target stays as it is.
    """

    def assign(match: re.Match[str]) -> str:
        if match["name"] not in values:
            return match[0]
        value = values[match["name"]]
        quote = match["quote"] or ""
        if not _PLAIN.fullmatch(value):
            quote = '"' if "'" in value else "'"
        return match["start"] + quote + value + quote

    if not (values and file.is_file()):
        return
    status = file.stat()
    old = os.fsdecode(file.read_bytes())
    new = _ASSIGNMENT.sub(assign, old)
    if new != old:
        write_atomically(file, os.fsencode(new), mode=stat.S_IMODE(status.st_mode))
        os.utime(file, ns=(status.st_atime_ns, status.st_mtime_ns))
