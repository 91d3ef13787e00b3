"""Stored data of 0.1 that changes its meaning, or stays only in the old data."""

from postroom.compat.differences import Difference

DIFFERENCES = (
    Difference(
        old="A stored token's `speaks_as`",
        now="An imported name belongs to one token that could use it, or to admin. Any token may take a new name.",
    ),
    Difference(
        old="Repeating a request from before the upgrade with its `Idempotency-Key`",
        now="It gets 409, and has no second effect. The `idempotency_key` of todos and messages still works.",
    ),
    Difference(
        old="Endpoints of MCP channels, and panes on other machines", now="Attach them again. Their mail waits."
    ),
    Difference(
        old="Several live panes or sessions with one name",
        now="The last one seen keeps the name. The others are named by their endpoint ids.",
    ),
    Difference(
        old="Unread inbox mail, and writes that were interrupted",
        now="Both are queued. An interrupted write is marked `in_doubt`, and may arrive twice.",
    ),
    Difference(
        old="Inboxes with `--ack acknowledged`, and their unread mail",
        now="They no longer wait for an acknowledgement, though `ack` still works. Attach again to require one.",
    ),
    Difference(
        old="Notices about assigned, finished and dead todos",
        now="Those of the last ten minutes are sent again. Older unsent ones are dropped.",
    ),
    Difference(
        old="Revoked tokens, ended endpoints, `spill`, stored rule traces, and trace steps of edits and retries",
        now="They are only in the old data.",
    ),
)
