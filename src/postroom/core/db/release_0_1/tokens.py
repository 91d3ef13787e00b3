"""Converts tokens. Both releases store the SHA-256 of the secret."""

import json
import re
from collections.abc import Iterator

from postroom.core.db.release_0_1.reader import Reader, Record, pick
from postroom.core.fields import AGENT_NAME

VALID = "old.tokens where revoked_at is null"


def tokens(old: Reader) -> Iterator[Record]:
    """Revoked tokens are left out, since revoking now deletes a token."""
    for row in old.rows(f"select * from {VALID}"):
        if not re.fullmatch(AGENT_NAME, row["name"]):
            old.warnings.append(f"token {row['name']} is not a valid agent name: its users must set POSTROOM_AGENT")
        yield {
            **pick(row, "id name role digest created_at"),
            "queues": None if "*" in json.loads(row["queues"]) else row["queues"],
        }
