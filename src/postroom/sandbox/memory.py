"""Measure the memory of a command's processes. Pages that the kernel can read from the disk again do not count."""

import os
import shutil
import sys
from collections.abc import Sequence
from contextlib import suppress
from typing import NamedTuple

import psutil

_SANDBOX_FILE_SYSTEMS = ("/", "/dev", "/tmp", "/var/tmp")
"""Bubblewrap keeps these in memory. Services have their data there."""


class Memory(NamedTuple):
    """What one process holds, in bytes."""

    anonymous: int = 0
    shared_segments: int = 0


def exceeds(pids: Sequence[int], limit_bytes: float, *, is_sandboxed: bool) -> bool:
    """Whether processes together hold more than the limit. Parents must come before their children."""
    files = _sandbox_file_bytes(pids) if is_sandboxed else 0
    for measure in (_upper_bound, _share):
        memories = [measure(pid) for pid in pids]
        anonymous = sum(memory.anonymous for memory in memories)
        segments = sum(memory.shared_segments for memory in memories)
        if anonymous + max(segments, files) <= limit_bytes:  # a mapped file of /dev/shm is in both
            return False
    return True


def _upper_bound(pid: int) -> Memory:
    """Count each page of a process in full. This is cheap. On macOS, compressed and swapped pages are missing."""
    try:
        if sys.platform != "linux":
            return Memory(psutil.Process(pid).memory_info().rss)
        sizes = _read_sizes(f"/proc/{pid}/status")
    except (OSError, psutil.Error):  # it has exited
        return Memory()
    resident = sizes.get("RssAnon", sizes.get("VmRSS", 0))
    return Memory(resident + sizes.get("VmSwap", 0), sizes.get("RssShmem", 0))


def _share(pid: int) -> Memory:
    """Divide each page among the processes that have it, if the system tells. The kernel walks all pages for this."""
    try:
        sizes = _read_sizes(f"/proc/{pid}/smaps_rollup")
        return Memory(sizes.get("Pss_Anon", sizes["Pss"]) + sizes["SwapPss"], sizes.get("Pss_Shmem", 0))
    except (OSError, KeyError):
        return _upper_bound(pid)


def _read_sizes(path: str) -> dict[str, int]:
    sizes = {}
    with open(path, "rb") as file:
        file.readline()  # the process chooses its name
        for line in file:
            if line.endswith(b" kB\n"):
                name, _, size = line.partition(b":")
                sizes[name.decode()] = int(size.split()[0]) * 1024
    return sizes


def _sandbox_file_bytes(pids: Sequence[int]) -> int:
    """Return the size of the files in memory, as the first process inside the sandbox sees them."""
    for pid in pids:
        used_by_device = {}
        for path in _SANDBOX_FILE_SYSTEMS:
            with suppress(OSError):
                inside = f"/proc/{pid}/root{path}"
                device = os.stat(inside).st_dev
                if device != os.stat(path).st_dev:
                    used_by_device[device] = shutil.disk_usage(inside).used
        if used_by_device:
            return sum(used_by_device.values())
    return 0
