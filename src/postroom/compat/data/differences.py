"""Stored data of 0.1 that changes its meaning, or stays only in the old data."""

from postroom.compat.differences import Difference

QUEUE_SETTINGS = Difference(
    old="A queue's stored backoff and retention",
    now="The defaults apply: backoff from 30 s to 15 min; done todos are kept for 14 days, dead letters for 90.",
)
QUEUE_PATTERNS = Difference(
    old="A stored token's queue patterns, such as `team/*`",
    now="The token gets the matching queues that exist at the import. Create a new token for later ones.",
)
DIFFERENCES = (
    QUEUE_SETTINGS,
    QUEUE_PATTERNS,
    Difference(
        old="A stored token's `speaks_as`",
        now="An imported name belongs to one token that could use it, or to admin. Any token may take a new name.",
    ),
    Difference(
        old="Owners and assignees stored as `token/worker`",
        now="The agent is `worker`, or `token` if another token has that name.",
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
        old="Notices about assigned, finished and dead todos",
        now="Those of the last ten minutes are sent again. Older unsent ones are dropped.",
    ),
    Difference(
        old="Revoked tokens, ended endpoints, earlier rule versions, stored rule traces, trace steps of edits and "
        "retries, and responses cached for `Idempotency-Key`",
        now="They are only in the old data. Idempotency keys of todos and messages are imported.",
    ),
)
