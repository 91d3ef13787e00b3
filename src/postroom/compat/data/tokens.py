"""Converts tokens. Both releases store the SHA-256 of the secret."""

import json
import re
from collections.abc import Iterator
from fnmatch import fnmatchcase

from postroom.compat.data.differences import QUEUE_PATTERNS
from postroom.compat.data.reader import Reader, Record, pick
from postroom.fields import AGENT_NAME

VALID = "old.tokens where revoked_at is null"


def tokens(old: Reader, queues: list[str]) -> Iterator[Record]:
    """Revoked tokens are left out, since revoking now deletes a token."""
    for row in old.rows(f"select * from {VALID}"):
        allowed = set(json.loads(row["queues"]))
        if "*" not in allowed and (patterns := {each for each in allowed if "*" in each or "?" in each}):
            old.warnings.append(f"token {row['name']}: {QUEUE_PATTERNS}")
            allowed = allowed - patterns | {name for name in queues for each in patterns if fnmatchcase(name, each)}
        if not re.fullmatch(AGENT_NAME, row["name"]):
            old.warnings.append(f"token {row['name']} is not a valid agent name: its users must set POSTROOM_AGENT")
        yield {
            **pick(row, "id name role digest created_at"),
            "queues": None if "*" in allowed else json.dumps(sorted(allowed)),
        }
