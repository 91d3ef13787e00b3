"""Keep a wrapper such as make from remembering a pass that the hooks have made up."""

import os
import re
import stat
from collections.abc import Collection
from contextlib import suppress

from postroom.checking.watching.watch import RECORDS
from postroom.core.files import warn_on_error
from postroom.core.untrusted import UntrustedFolder

_SKIPPED = re.compile(r"(.*/)?(\.git|site-packages|node_modules/(?!\.cache$)[^/]+)")
_CHECKSUM = re.compile(r"(.*/)?(\.wireit/[^/]+/fingerprint|\.task/checksum/[^/]+)")
_LONG_AGO = 1_000_000_000  # ZIP files, such as wheels, refuse times before 1980


def void_stamps(checkout: UntrustedFolder, watch: UntrustedFolder, tracked: Collection[str], start_ns: int) -> None:
    """Void the untracked files written since the first runner ended. One with content is only dated back."""
    ends = [status.st_mtime_ns for status in watch.entries(RECORDS).values()]
    if not ends:
        return
    first_end = min(ends)
    for path, status in checkout.walk(skip=lambda folder: bool(_SKIPPED.fullmatch(folder))):
        if path in tracked or not stat.S_ISREG(status.st_mode):
            continue
        is_new = status.st_mtime_ns >= first_end
        with warn_on_error(__name__, "make may reuse a stamp"), suppress(PermissionError):  # a locked file is no stamp
            if (is_new and not status.st_size) or (status.st_mtime_ns >= start_ns and _CHECKSUM.fullmatch(path)):
                checkout.delete(path)
            elif is_new:
                with checkout.open(path) as file:
                    os.utime(file.fileno(), (_LONG_AGO, _LONG_AGO))
