"""The machine id: tells the machines that share a database apart, and survives a change of host name.

The id is the host name at the daemon's first start. Daemons with separate data folders on one machine therefore agree
on it, and rows that release 0.2 stored under the host name stay valid.
"""

import os
import re
from pathlib import Path

from postroom.core.data_folder import data_folder
from postroom.core.files import EncodingError, read_text
from postroom.errors import Invalid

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
        stored = read_text(data / FILE).strip()
    except OSError:
        stored = ""
    except EncodingError as error:
        raise Invalid(f"{data / FILE}: {error}") from None
    return re.sub(r"[^\w.-]", "-", stored or os.uname().nodename)


def local_timezone() -> str:
    """Return the IANA name of this machine's time zone, or UTC if it has none."""
    name = os.environ.get("TZ", "").removeprefix(":") or "/etc/localtime"
    if name.startswith("/"):
        return os.path.realpath(name).partition("zoneinfo")[2].partition("/")[2] or "UTC"
    return name
