"""Converts queues, todos and attempts."""

import math
from collections.abc import Iterator

from postroom.core.db.release_0_1.agents import Directory
from postroom.core.db.release_0_1.reader import END_OF_TIME, Reader, Record, pick

FORGES = ("github", "gitlab", "gitea", "forgejo")
"""0.1 did not check the authors of their events."""
QUEUE_NAMES = "(select name from old.queues union select queue from old.todos) as names"
ATTEMPTS = "old.attempts where claimed_at is not null"
"""The other rows record the cancellation of an unclaimed todo, which has the same note."""


def queues(old: Reader) -> Iterator[Record]:
    """0.1 stored only the queues that had settings."""
    for row in old.rows(f"select * from {QUEUE_NAMES} left join old.queues using (name)"):
        yield {
            "name": row["name"],
            "paused": bool(row["paused"]),
            "max_running": row["max_in_flight"],
            "lease_s": row["lease_ms"] and math.ceil(row["lease_ms"] / 1000),
            "max_attempts": row["max_attempts"] or 5,
            "backoff_s": _seconds(row["backoff_ms"], default=30),
            "backoff_cap_s": _seconds(row["backoff_cap_ms"], default=900),
            "keep_done_s": math.ceil(_seconds(row["keep_done_ms"], default=14 * 86_400)),
            "keep_dead_s": math.ceil(_seconds(row["keep_dead_ms"], default=90 * 86_400)),
        }


def _seconds(milliseconds: int | None, *, default: float) -> float:
    return default if milliseconds is None else milliseconds / 1000


def todos(old: Reader, directory: Directory) -> Iterator[Record]:
    """Both releases use UUIDv7 ids, so imported todos keep their place in the claim order."""
    # 0.1 cleared the owner and the claim time after an attempt. Notices and traces now rely on both.
    last_attempt = f"from {ATTEMPTS} and todo_id = todos.id order by ended_at desc limit 1"
    for row in old.rows(f"""
        select *, coalesce(owner, (select owner {last_attempt})) as last_owner,
               coalesce(claimed_at, (select claimed_at {last_attempt})) as last_claimed_at,
               (select provider from old.events where events.id = event_id) as provider
        from old.todos
    """):
        available_at = row["available_at"] or row["next_retry_at"]
        yield {
            **pick(row, "id queue title kind source event_id payload priority idempotency_key state attempt"),
            **pick(row, "max_attempts claim_key result reason created_at updated_at"),
            **_lease(row),
            "assignee": directory.agent_of(row["assignee"]),
            "owner": directory.agent_of(row["last_owner"]),
            "created_by": directory.agent_of(row["created_by"]),
            "available_at": available_at and min(available_at, END_OF_TIME - 1),
            "note": row["error"],
            "trusted": row["state"] == "done" or row["provider"] not in FORGES,
            "claimed_at": row["last_claimed_at"],
            "completed_at": row["completed_at"] if row["state"] == "done" else None,
        }


def _lease(row: Record) -> Record:
    """The expiry is now computed from the last renewal and a length in whole seconds."""
    expires_at = row["lease_expires_at"]
    lease_s = expires_at and max(1, math.ceil((expires_at - row["updated_at"]) / 1000))
    return {
        "lease_id": row["lease_id"] if row["state"] in ("claimed", "done") else None,
        "lease_s": lease_s,
        "renewed_at": expires_at and expires_at - 1000 * lease_s,
        "renewed_by": expires_at and "heartbeat",
        "claim_confirmed": bool(expires_at),
    }


def attempts(old: Reader, directory: Directory) -> Iterator[Record]:
    """An attempt that its owner did not end counts as expired."""
    for row in old.rows(f"select * from {ATTEMPTS}"):
        notes = {"lapsed": "the lease ran out", "cancelled": f"cancelled: {row['note'] or 'no reason given'}"}
        yield {
            **pick(row, "todo_id lease_id claimed_at ended_at"),
            "owner": directory.agent_of(row["owner"]),
            "outcome": "expired" if row["outcome"] in notes else row["outcome"],
            "note": notes.get(row["outcome"], row["note"] or ""),
        }
