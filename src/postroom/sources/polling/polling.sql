-- Repositories are stored in lower case. See todos.sql for the marks in braces.

-- name: add_source
insert into poll_leases (source) values (:source)
on conflict do nothing;

-- name: make_due
insert into polls (source, repository, next_at)
select :source, name, {now} from {rows: name text}
where true
on conflict (source, repository) do update set next_at = {now}, wakes = polls.wakes + 1;

-- name: wake
-- Unlike `make_due`, this respects a backoff, and joins a burst of requests into one poll.
insert into polls (source, repository, next_at) values (:source, :repository, {now})
on conflict (source, repository) do update
set wakes = polls.wakes + 1,
    next_at = case when polls.polled_at + :gap_ms < polls.next_at then polls.polled_at + :gap_ms else polls.next_at end
where polls.failures = 0;

-- name: waits
-- Milliseconds until each repository may be polled by this holder.
select polls.source, repository, next_at - {now}, paused_until - {now},
       case when holder = :holder then 0 else expires_at - {now} end
from polls
join poll_leases on poll_leases.source = polls.source
order by next_at, repository;

-- name: acquire
update poll_leases set holder = :holder, expires_at = {now} + :lease_ms
where source = :source and (holder = :holder or expires_at <= {now}) and paused_until <= {now}
returning source;

-- name: release
update poll_leases set holder = null, expires_at = 0
where source = :source and holder = :holder;

-- name: pause
update poll_leases set paused_until = {now} + :wait_ms
where source = :source;

-- name: position
select cursor, failures, wakes, error is not null from polls
where source = :source and repository = :repository;

-- name: advance
-- The holder and the old cursor fence off a daemon that lost its lease during a poll.
update polls
set cursor = :cursor, polled_at = case when :more then polled_at else {now} end,
    next_at = {now} + case when wakes > :wakes then cast(:gap_ms as bigint) else cast(:wait_ms as bigint) end,
    wakes = 0, failures = 0, error = :error, fix = :fix,
    quota_remaining = :quota_remaining, quota_limit = :quota_limit
where source = :source and repository = :repository and cursor = :old_cursor
  and exists (select 1 from poll_leases where source = :source and holder = :holder)
returning source;

-- name: fail
update polls
set next_at = {now} + :wait_ms, failures = failures + 1, error = :error, fix = :fix,
    quota_remaining = :quota_remaining, quota_limit = :quota_limit
where source = :source and repository = :repository;

-- name: states
select polls.source, repository, polled_at, case when paused_until > next_at then paused_until else next_at end,
       failures, error, fix, quota_remaining, quota_limit
from polls
join poll_leases on poll_leases.source = polls.source
order by polls.source, repository;
