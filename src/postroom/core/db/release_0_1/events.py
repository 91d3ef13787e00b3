"""Converts webhook events."""

import json
import re
from collections.abc import Iterator

from postroom.core.db.release_0_1.reader import Reader, Record, pick

BATCH = 10
"""A body may have 25 MiB."""
DIGEST_KEY = re.compile(r"^sha256:([0-9a-f]{64})@")
"""Starts the redelivery key of a request without a delivery id."""


def events(old: Reader) -> Iterator[Record]:
    """The parsed body and the rule trace are no longer stored, but computed on request."""
    if held := old.value("select count(*) from old.events where state = 'held'"):
        old.warnings.append(f"{held:,} events were held and have no todos: see `postroom event list`, and replay them")
    join = "group_concat" if old.side.dialect == "sqlite" else "string_agg"
    query = f"""
        select *, (select {join}(rule, ', ') from old.event_todos where event_id = events.id) as rules,
               case when suspected_replay then (
                 select min(id || '') from old.events as earlier
                 where earlier.source = events.source and earlier.digest = events.digest and earlier.seq < events.seq
               ) end as copy_of
        from old.events
    """
    for row in old.rows(query, BATCH):
        yield {
            **pick(row, "id source kind title copy_of deliveries received_at digest body"),
            "key": DIGEST_KEY.sub(r"\1 ", row["delivery_key"]),
            "decision": row["rules"] or ": ".join(filter(None, (row["state"], row["reason"]))),
            "secret": row["verification"],
            "headers": json.dumps(dict(json.loads(row["headers"]))),
        }
