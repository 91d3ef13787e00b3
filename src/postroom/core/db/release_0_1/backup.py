"""Extends backup, restore and move to databases of release 0.1. A source is converted on the way, and not changed."""

from pathlib import Path

from postroom.core.db import copy as core
from postroom.core.db.copy import Side, open_side
from postroom.core.db.release_0_1.convert import convert
from postroom.core.db.release_0_1.in_place import convert_in_place
from postroom.core.db.release_0_1.reader import Reader, is_old
from postroom.errors import Conflict


def copy(source: Side, target: Side, replace: bool = False) -> dict[str, int]:
    """Like `db.copy.copy`, for a source of any release."""
    if not is_old(source):
        return core.copy(source, target, replace)
    core.clear(target, replace)
    return convert(Reader(source), target)


def prepare_target(url: str, *, replace: bool) -> None:
    """Archive the data of 0.1 in a database that is about to be overwritten. Raise Conflict without `replace`."""
    if url.startswith("sqlite:///") and not Path(url.removeprefix("sqlite:///")).exists():
        return
    with open_side(url, shared=True) as target:
        if not is_old(target):
            return
    if not replace:
        raise Conflict("the database has data of Postroom 0.1 already", hint="add --replace to set it aside")
    convert_in_place(url)
