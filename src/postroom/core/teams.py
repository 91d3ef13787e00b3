"""What commands and the daemon know of the teams on this machine. `terminal/team/record.py` keeps their records."""

import re
from pathlib import Path
from typing import NamedTuple

from postroom.core.repository import find_common_dir

TEAM_PREFIX = "team"
"""Begins the name of each team's queue and token."""
_ID_FILE = "postroom/team"
"""In the clone's git directory, so that it moves with the clone."""


class Roster(NamedTuple):
    """Who is in a team."""

    id: str
    queue: str
    """Also the name of its token."""
    members: list[str]
    is_stopped: bool

    def find_member(self, name: str) -> str | None:
        """Return the member that a name means in this team, as `ann` means `ann-2`."""
        return next((member for member in self.members if name in (member, plain_name(member))), None)


def plain_name(member: str) -> str:
    """Return a name without the number that it has got because it was taken."""
    return re.sub(r"-\d+$", "", member)


def read_team_id(checkout: Path) -> str:
    """Return the id of the team of a clone or of one of its worktrees, or ""."""
    try:
        id = find_id_file(checkout).read_text(errors="replace").strip()
    except OSError:  # it has no team, or is another user's
        return ""
    return id if re.fullmatch("[0-9a-f]{16}", id) else ""


def find_id_file(checkout: Path) -> Path:
    return find_common_dir(checkout) / _ID_FILE
