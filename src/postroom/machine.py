"""The machine id: tells the machines that share a database apart, and survives a change of host name.

The id is the host name at the daemon's first start. Daemons with separate data folders on one machine therefore agree
on it, and rows that release 0.2 stored under the host name stay valid.
"""

import os
import re
from pathlib import Path

from postroom.daemon import data_folder

FILE = "machine-id"

_id = ""


def machine_id() -> str:
    """Return this machine's id. A machine that never ran a daemon goes by its host name."""
    global _id
    _id = _id or _read(data_folder())
    return _id


def store_machine_id(data: Path) -> None:
    """Use the id in the daemon's data folder from now on, and write it there on the first start."""
    global _id
    _id = _read(data)
    data.mkdir(mode=0o700, parents=True, exist_ok=True)
    if not (data / FILE).exists() or not (data / FILE).read_bytes().strip():
        (data / FILE).write_text(f"{_id}\n")


def _read(data: Path) -> str:
    try:
        stored = (data / FILE).read_text(encoding="utf-8-sig", errors="replace").strip()
    except OSError:
        stored = ""
    return re.sub(r"[^\w.-]", "-", stored or os.uname().nodename)
