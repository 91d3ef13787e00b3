-- See todos.sql for the marks in braces.

-- name: now
select {now};

-- name: any_due
select name from schedules
where next_at <= {now}
order by next_at
limit 1;

-- name: lock_due [postgresql]
-- The row lock makes one daemon fire a run. Its todo and the next time are stored in the same transaction.
select name from schedules
where next_at <= {now}
order by next_at
limit :limit
for update skip locked;

-- name: lock_due [sqlite]
select name from schedules
where next_at <= {now}
order by next_at
limit :limit;

-- name: lock
select name from schedules
where name = :name
{for update};

-- name: list
select name from schedules
where name > coalesce(:cursor, '')
order by name
limit :limit;

-- name: load
select *, coalesce((select state <> 'done' and reason is null from todos where id = last_todo_id), false),
       token <> 'admin' and not exists (select 1 from tokens where tokens.name = token),
       (select queues from tokens where tokens.name = token)
from schedules
where name {in names}
order by name;

-- name: add
insert into schedules (name, definition, token, created_by, next_at)
values (:name, :definition, :token, :created_by, :next_at)
on conflict (name) do nothing;

-- name: redefine
update schedules set definition = :definition, token = :token, created_by = :created_by
where name = :name;

-- name: save_progress
update schedules
set next_at = rows.next_at, last_at = rows.last_at, last_todo_id = rows.last_todo_id, skipped_at = rows.skipped_at,
    skip_reason = rows.skip_reason
from {rows: name text, next_at bigint, last_at bigint, last_todo_id text, skipped_at bigint, skip_reason text}
where schedules.name = rows.name;

-- name: remove
delete from schedules
where name = :name;
