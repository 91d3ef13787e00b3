"""Converts messages, their idempotency keys and their deliveries."""

import hashlib
from collections.abc import Iterator
from itertools import count

from pydantic_core import to_json

from postroom.core.db.release_0_1.agents import DELIVERIES, Directory, ack_within_ms
from postroom.core.db.release_0_1.reader import END_OF_TIME, Reader, Record, pick

PRIORITIES = ("urgent", "normal", "low")
"""The schema of the import stores the position in this list."""
PURGED = """(
    select message_id as id, max(client_id) as client_id, min(created_at) as created_at,
           max(case when client_id <> '' then key end) as idempotency_key
    from old.admissions where not exists (select 1 from old.messages where messages.id = message_id)
    group by message_id
) as purged"""
"""Messages of which retention has left only the id and the idempotency key."""


def messages(old: Reader) -> Iterator[Record]:
    """The digest is computed again, so that a repeated send is still recognized."""
    for row in old.rows("select * from old.messages"):
        sender = row["sender_repo"] or row["sender"]
        content = to_json([sender, row["addressed"], row["channel"], row["target_repo"], row["payload"]])
        yield {
            **pick(row, "seq id idempotency_key sender channel kind reply_to metadata correlation_id"),
            **pick(row, "sender_repo target_repo provenance created_by created_at"),
            "client_id": row["client_id"] or "",
            "digest": hashlib.sha256(content).hexdigest(),
            "recipient": row["addressed"],
            "priority": PRIORITIES.index(row["priority"]),
            "body": row["payload"],
        }


def purged_messages(old: Reader) -> Iterator[Record]:
    """Each becomes a message without a body, as today's retention leaves it."""
    blank = {"digest": "", "sender": "postroom", "created_by": "postroom", "kind": "notice", "priority": 1, "body": ""}
    for row, seq in zip(old.rows(f"select * from {PURGED} order by created_at"), _unused_seqs(old), strict=False):
        yield {**row, **blank, "seq": seq}


def _unused_seqs(old: Reader) -> Iterator[int]:
    last = 0
    for row in old.rows("select seq from old.messages order by seq"):
        yield from range(last + 1, row["seq"])
        last = row["seq"]
    yield from count(last + 1)


def deliveries(old: Reader, directory: Directory) -> Iterator[Record]:
    """0.1 called inbox mail delivered on arrival. Now it is pending until it is read."""
    for row in old.rows(f"""
        select deliveries.*, messages.seq as message_seq, target_repo,
               carrier = 'inbox' and state in ('injected', 'awaiting_ack')
                 and deliveries.handoff_seq > read_seq as is_unread
        from {DELIVERIES}
        join old.messages on messages.id = message_id
        left join old.mailboxes on name = mailbox
    """):
        state = "pending" if row["is_unread"] else row["state"].replace("injected", "delivered")
        agent = directory.ids.get(row["endpoint_id"], row["mailbox"]) if state == "pending" else row["mailbox"]
        agent = row["endpoint_id"] if row["is_extra"] else agent
        due_at = {
            "pending": row["next_attempt_at"] or row["created_at"],
            "awaiting_ack": row["ack_deadline"] or END_OF_TIME,
        }
        yield {
            **pick(row, "message_id max_attempts delivered_at acknowledged_at updated_at"),
            "agent": agent,
            "endpoint_id": row["endpoint_id"] if row["target_repo"] else None,
            "seq": row["message_seq"],
            "priority": row["rank"],
            "state": state,
            "attempts": row["attempt_count"],
            "ack_within_ms": ack_within_ms(row),
            "due_at": due_at.get(state),
            "expires_at": None if row["is_unread"] else row["expires_at"],
            "reason": "rejected" if row["reason"] == "no_such_target" else row["reason"],
            "last_error": row["last_failure_reason"],
            "inbox_seq": row["handoff_seq"] if agent == row["mailbox"] else None,
            "in_doubt": bool(row["doubtful"] or row["lease_id"]),
        }
