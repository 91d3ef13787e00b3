-- See todos.sql for the marks in braces.

-- name: now
select {now};

-- name: any_due
select 1 where exists (select 1 from schedules where next_at <= {now}) or exists (select 1 from schedules where backlog is not null);

-- name: lock_due
-- The row lock makes one daemon fire a run. Its todo and the next time are stored in the same transaction.
select name, octet_length(definition) from schedules
where next_at <= {now}
order by next_at
limit :limit
{skip locked};

-- name: lock_behind
-- Backlogs take turns.
select name, octet_length(definition) from schedules
where backlog is not null and next_at > {now}
order by last_at
limit :limit
{skip locked};

-- name: prune_series
-- What remains stays locked, so that a retry comes wholly before or after the firing.
delete from series
where todo_id in (select todo_id from series where name {in names} order by todo_id {for update})
  and coalesce((select state from todos where id = todo_id), 'done') = 'done';

-- name: unmerged
-- The subjects of these todos, if they have an open pull request. A schedule's next todo continues that.
select id, coalesce(subject, 'todo:' || id) from todos as last
where id {in ids} and (
  merge_state = 'open'
  or exists (select 1 from todos where subject = last.subject and merge_state = 'open')
  or exists (select 1 from todos where id = substr(last.subject, 6) and merge_state = 'open')
);

-- name: extend_series
insert into series (todo_id, name)
select todo_id, name from {rows: todo_id text, name text}
where true
on conflict do nothing;

-- name: end_series
delete from series
where name = :name;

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
select name, definition, token, created_by, next_at,
       last_at, last_todo_id, skipped_at, skip_reason, coalesce((
         select todo_id from series
         where series.name = schedules.name and (select state <> 'done' and reason is null from todos where id = todo_id)
         order by todo_id desc
         limit 1
       ), (select id from todos where id = last_todo_id and state <> 'done' and reason is null)),
       token <> 'admin' and not exists (select 1 from tokens where tokens.name = token),
       backlog, octet_length(definition), (select queues from tokens where tokens.name = token)
from schedules
where name {in names}
order by name;

-- name: add
insert into schedules (name, definition, token, created_by, next_at)
values (:name, :definition, :token, :created_by, :next_at)
on conflict (name) do nothing
returning name;

-- name: redefine
update schedules set definition = :definition, token = :token, created_by = :created_by
where name = :name;

-- name: save_progress
update schedules
set next_at = rows.next_at, last_at = rows.last_at, last_todo_id = rows.last_todo_id, skipped_at = rows.skipped_at,
    skip_reason = rows.skip_reason, backlog = nullif(cast(rows.backlog as text), '[]')
from {rows: name text, next_at bigint, last_at bigint, last_todo_id text, skipped_at bigint, skip_reason text,
            backlog json}
where schedules.name = rows.name;

-- name: remove
delete from schedules
where name = :name;
