"""What 0.1's HTTP API offered and today's cannot."""

from postroom.compat.differences import Difference

HELD_EVENTS = Difference(
    old="`POST /v1/events/ID/release` and `…/discard`",
    now="Events are never held. Approve or cancel the untrusted todo, or replay the event.",
)
SPILL = Difference(
    old="An endpoint with `spill`",
    now="Omit it. A pane gets the first 16,000 characters, and the command that shows the rest.",
)

DIFFERENCES = (
    Difference(
        old="Responses to requests that are also valid today",
        now="Today's response wins, with 0.1's todo and message fields added up to 256 KiB. Batches and the lists of "
        "queues, tokens and events are bare arrays, and a plain `GET /v1/inbox` marks mail as read. "
        "For 0.1's responses throughout, use the base URL `http://127.0.0.1:7373/v0.1`.",
    ),
    Difference(
        old="An installed 0.1 `postroom` command with today's daemon",
        now="Upgrade the command too, since the daemon cannot recognize it. An installed 0.1 `Client` keeps working.",
    ),
    Difference(
        old="No token on the Unix socket",
        now="Send the token in the data folder's `admin-token`. Only `/swarm/…` needs none.",
    ),
    Difference(
        old="Owners named `TOKEN/WORKER`; `speaks_as`",
        now="The owner is the agent `WORKER`, or `TOKEN.WORKER` if another token has that name. A token may use any "
        "free name, which is then its own. `speaks_as` reserves names but does not restrict the token.",
    ),
    Difference(
        old="A claim without `ttl_s` lasted for the queue's lease or five minutes",
        now="If the claim is also valid today, any call by its owner renews the "
        "[lease](../queue/todos.md#leases), which "
        "otherwise lasts up to an hour. The same goes for commands, Python and MCP. Pass `ttl_s` or `--ttl`.",
    ),
    Difference(
        old="Titles with line breaks, tabs or other control characters",
        now="New ones are refused, also in commands, Python and MCP. Put such text into the payload.",
    ),
    Difference(
        old="Mail for an inbox with `ack_mode` `acknowledged` was offered once",
        now="It is unread again if no acknowledgement comes within 30 seconds.",
    ),
    Difference(
        old="Names with `/` or `@` in messages; several endpoints with one name",
        now="Use letters, digits and `._-`. A name has one endpoint, and the newest attachment wins.",
    ),
    Difference(
        old="`/swarm/inbox` and `unread`",
        now="A message is unread until it is fetched or written to its agent. `/swarm/inbox` lists it from then on.",
    ),
    Difference(
        old="Details of refusals",
        now="Today's checks and wording apply. An oversized field is `invalid` (400), and `reply_to` or an "
        "acknowledgement of another agent's message is `not_found` (404).",
    ),
    Difference(
        old="An `Idempotency-Key` reused for a different request, in a form that is also valid today",
        now="The request is served. Under `/v0.1` it is still a conflict.",
    ),
    Difference(
        old="An event's `title`; the `delivery_key` of a delivery without an id",
        now="Both have today's form. The import rewrites stored keys, so redeliveries are still recognized.",
    ),
    HELD_EVENTS,
    SPILL,
    Difference(
        old="Ended endpoints, revoked tokens, reasons for cancelling mail, an endpoint's `note`, internal counters",
        now="These are not stored. Lists omit them, and fields such as `seen_at` of a delivery are null. "
        "`/metrics` replaces the counters of `/v1/status`. A todo created by MCP has the `source` `api`.",
    ),
    Difference(
        old="The events of `/stream`",
        now="Over ten todos at once are one `queue.changed`. Retries of mail are `message.admitted`, failed delivery "
        "attempts are not reported, and every webhook or replay is `event.received`. `/v1/trace/ID` has the details.",
    ),
)
