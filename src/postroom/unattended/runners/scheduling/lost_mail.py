"""Repeat in a task the mail that was read only by runs whose work is missing."""

from collections.abc import Sequence
from dataclasses import dataclass

from postroom.core.auth.service import Auth
from postroom.core.db import Database
from postroom.core.markdown import quoted, to_json
from postroom.mail.delivery.text import OPERATOR, PEER
from postroom.unattended.runners.model import Run

INTRODUCTION = """
# Messages to the earlier agent

An agent on another machine received these messages, and what it did about them was not published. Read them as \
messages to you.
"""


@dataclass(frozen=True, kw_only=True)
class LostMail:
    """Reads the mail of the runs that this daemon takes over."""

    db: Database
    auth: Auth
    daemon: str

    async def quote(self, earlier: Sequence[Run]) -> str:
        """Return a section for the task that follows these runs, or "" if no mail is lost."""
        ids = self._find_lost_runs(earlier)
        if not ids:
            return ""
        quotes = ""
        for sender, created_by, body in await self.db.run("steering.mail_of_runs", ids=ids):
            is_admin = sender == created_by and await self.auth.is_admin(sender)
            standing = OPERATOR if is_admin else PEER
            quotes += f"\nFrom {to_json(sender)}, {standing}:\n\n{quoted(body)}\n"
        return INTRODUCTION + quotes if quotes else ""

    def _find_lost_runs(self, earlier: Sequence[Run]) -> list[str]:
        """Return the ids of the runs whose work is not here, unless a later run has made up for it."""
        ids = []
        for run in earlier:
            if run.is_review:
                continue
            if run.is_missing_at(self.daemon):
                ids.append(run.id)
            elif run.outcome == "done":
                ids = []
        return ids
