"""Read files that untrusted code may have written."""

import json
import os
import stat
from pathlib import Path
from typing import Any

MAX_SETTINGS_BYTES = 256 * 1024


def read_regular(file: Path, most: int) -> bytes:
    """Return up to `most` bytes. Raise OSError for a link, a FIFO, a device or a folder."""
    descriptor = os.open(file, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
    try:
        if not stat.S_ISREG(os.fstat(descriptor).st_mode):
            raise OSError(f"{file} is not a regular file")
        with open(descriptor, "rb", closefd=False) as stream:
            return stream.read(most)
    finally:
        os.close(descriptor)


def read_settings(folder: Path, name: str) -> str:
    """Return a project's file, or "" if there is none. Raise ValueError if it is too large or a link to outside."""
    if not os.path.lexists(folder / name):
        return ""
    file = Path(os.path.realpath(folder / name))
    try:
        if file.is_relative_to(os.path.realpath(folder)):
            data = read_regular(file, MAX_SETTINGS_BYTES + 1)
            if len(data) <= MAX_SETTINGS_BYTES:
                return data.decode("utf-8-sig", "replace").replace("\r\n", "\n")
    except OSError:
        pass
    raise ValueError(f"{name} cannot be read")


def read_package(folder: Path) -> dict[str, Any]:
    """Return package.json. Raise ValueError if it is broken."""
    try:
        package = json.loads(read_settings(folder, "package.json") or "{}")
    except RecursionError:
        package = None
    if not isinstance(package, dict):
        raise ValueError("package.json cannot be read")
    return package
