-- See todos.sql for the marks in braces.

-- name: see
insert into seen_problems (key, first_seen_at, last_seen_at)
select key, {now}, {now} from {rows: key text}
where true
on conflict (key) do update set last_seen_at = excluded.last_seen_at
where abs(excluded.last_seen_at - seen_problems.last_seen_at) > 30000;

-- name: take_due
-- Of several daemons, only one gets the row back.
update seen_problems set notified = true
from {rows: key text, after_ms bigint}
where seen_problems.key = rows.key and not notified and first_seen_at <= {now} - rows.after_ms
returning seen_problems.key;

-- name: forget
delete from seen_problems
where last_seen_at < {now} - :notified_after_ms or (not notified and last_seen_at < {now} - :after_ms);

-- name: targets
select name, events, queues from notify_targets
order by name, daemon;

-- name: forget_targets
delete from notify_targets
where daemon = :daemon;

-- name: add_targets
insert into notify_targets (daemon, name, events, queues)
select :daemon, name, events, queues from {rows: name text, events text, queues text};
