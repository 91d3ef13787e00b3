-- See todos.sql for the marks in braces.

-- name: add
insert into queues (name)
select name from {rows: name text}
where true
on conflict (name) do update set removed = false where queues.removed;

-- name: list
-- A queue counts as removed only while it has no unfinished todo or dead letter. Each subquery has a partial index.
select name, paused, max_running, lease_s, max_attempts, backoff_s, backoff_cap_s, keep_done_s, keep_dead_s,
       case when removed then not (
  exists (select 1 from todos where queue = name and state = 'pending' and available_at is null)
  or exists (select 1 from todos where queue = name and available_at is not null)
  or exists (select 1 from todos where queue = name and state = 'claimed')
  or exists (select 1 from todos where queue = name and reason is not null and reason <> 'cancelled')
) end
from queues
where name <> '_outbox'
order by name;

-- name: update
update queues
set paused = coalesce(:paused, paused), max_running = nullif(coalesce(:max_running, max_running), 0),
    lease_s = nullif(coalesce(:lease_s, lease_s), 0), max_attempts = coalesce(:max_attempts, max_attempts),
    backoff_s = coalesce(:backoff_s, backoff_s), backoff_cap_s = coalesce(:backoff_cap_s, backoff_cap_s),
    keep_done_s = coalesce(:keep_done_s, keep_done_s), keep_dead_s = coalesce(:keep_dead_s, keep_dead_s)
where name = :name;

-- name: remove
-- The retention stays, since the finished todos do.
update queues
set removed = true, paused = false, max_running = null, lease_s = null, max_attempts = 5, backoff_s = 30,
    backoff_cap_s = 900
where name = :name
returning name;
