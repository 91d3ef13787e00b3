"""What Postroom knows of each agent program. Every file here but `record.py` describes one program, as `PROGRAM`.

Every command loads these files, so they hold only data, and import nothing slow.
"""

import os
from importlib import import_module

from postroom.known_programs.record import KnownProgram


def _load() -> dict[str, KnownProgram]:
    records: dict[str, KnownProgram] = {}
    for file in os.listdir(os.path.dirname(__file__)):  # pkgutil would import `inspect`, which is slow
        name, suffix = os.path.splitext(file)
        if suffix == ".py" and name.isidentifier() and name not in ("__init__", "record"):
            records[name] = import_module(f"{__name__}.{name}").PROGRAM
    names = sorted(records, key=lambda name: (records[name].rank, name))
    return {name: records[name] for name in names}


BY_NAME = _load()
"""The records in the order of their ranks, by their file's name, which is also their name in `postroom setup`."""
KNOWN_PROGRAMS = tuple(BY_NAME.values())


def find_record(executable: str) -> KnownProgram | None:
    """Return the record of the program with this command or path, if there is one."""
    command = os.path.basename(executable)
    return next((program for program in KNOWN_PROGRAMS if program.command == command), None)
