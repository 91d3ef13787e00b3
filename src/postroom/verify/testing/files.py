"""Read files that untrusted code may have written."""

import os
from contextlib import suppress
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder

MAX_SETTINGS_BYTES = 256 * 1024


def read_settings(folder: Path, name: str) -> str:
    """Return a project's file, or "" if there is none. Raise ValueError if it is too large or a link to outside.

    The caller must have checked that `folder` itself does not lead out of the checkout.
    """
    project = UntrustedFolder(Path(os.path.realpath(folder)))
    with suppress(OSError):
        path = project.resolve(name)
        if project.stat(path) is None and not project.is_link(name):
            return ""
        data = project.read(path, MAX_SETTINGS_BYTES + 1)
        if len(data) <= MAX_SETTINGS_BYTES:
            return data.decode("utf-8-sig", "replace").replace("\r\n", "\n")
    raise ValueError(f"{name} cannot be read")
