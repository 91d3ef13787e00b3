-- Todos that wait for others. See todos.sql for the marks in braces and for 253370764800000.

-- name: queues
select id, queue from todos
where id {in ids};

-- name: mark
-- This also locks the todos, so a concurrent completion either comes first or sees the new dependencies.
update todos set linked = true
where id in (select id from todos where id {in ids} order by id {for update})
returning id;

-- name: add
insert into dependencies (todo_id, after_id, on_failure, wait_for, revises)
select todo_id, after_id, on_failure, wait_for, coalesce(revises, false)
from {rows: todo_id text, after_id text, on_failure text, wait_for text, revises boolean};

-- name: block
-- For a todo that has got further predecessors. `unblock` follows in the same transaction.
update todos
set state = 'pending', blocked = 'dependency', available_at = 253370764800000, lease_id = null, updated_at = {now}
where id = :id and state in ('pending', 'failed') and reason is null
returning id, queue, state, owner;

-- name: affected
-- The linked ones among these todos, and their dependents.
select id from todos
where id {in ids} and linked
union
select todo_id from dependencies
where after_id {in ids};

-- name: lock
-- Of two predecessors that finish at once, the second waits here, and its next statement sees both.
select id, case when blocked = 'dependency' and follows is null then 1 end from todos
where id {in ids}
order by id
{for update};

-- name: bridges
-- A todo that goes on without a cancelled predecessor keeps the order: these are the unfinished todos before that one.
select todo_id, id from (
  with recursive earlier (todo_id, id) as (
    select todo_id, after_id from dependencies
    where todo_id {in ids} and on_failure = 'run' and (select reason from todos where id = after_id) = 'cancelled'
    union
    select earlier.todo_id, after_id from earlier
    join dependencies on dependencies.todo_id = earlier.id
    where (select reason from todos where todos.id = earlier.id) = 'cancelled'
  )
  select todo_id, id from earlier
) as found
where (select state <> 'done' and reason is null from todos where todos.id = found.id)
  and not exists (select 1 from dependencies where todo_id = found.todo_id and after_id = found.id);

-- name: unblock
-- A delay goes on. `coalesce` keeps the planner off the index of all blocked todos.
update todos
set blocked = case when subject is not null then 'subject' end, updated_at = {now},
    available_at = case when subject is null then nullif(available_at, 253370764800000) else available_at end
where id {in ids} and coalesce(blocked, '') = 'dependency' and (
  select 1 from dependency_states
  where todo_id = todos.id
    and case standing when 'done' then false when 'failed' then on_failure <> 'run' else true end
  limit 1
) is null
returning id, queue, state, owner, subject;

-- name: doomed
-- The todos whose policy cancels them after these failures, down the whole chain, each with the failure that began it.
select id, min(cause) from (
  with recursive doomed (id, cause) as (
    select todo_id, min(after_id) from dependency_states
    where todo_id {in ids} and on_failure = 'cancel' and standing = 'failed' and (:is_new or after_id {in changed})
    group by todo_id
    union
    select todo_id, cause from doomed
    join dependencies on after_id = doomed.id
    where on_failure = 'cancel' and (select blocked from todos where todos.id = todo_id) = 'dependency'
  )
  select id, cause from doomed
) as found
group by id;

-- name: cancel
update todos
set state = 'failed', blocked = null, available_at = null, reason = 'cancelled', updated_at = {now},
    note = 'cancelled, since ' || rows.cause || ' did not succeed'
from {rows: id text, cause text}
where todos.id = rows.id and coalesce(blocked, '') = 'dependency'
returning todos.id, queue, state, owner, subject;

-- name: set_merge_state
update todos set merge_state = :merge_state
where id {in ids} and coalesce(merge_state, '') not in ('merged', coalesce(:merge_state, ''))
returning id;

-- name: waive
update dependencies set on_failure = 'run', wait_for = 'done'
where todo_id = :id and (select blocked from todos where id = :id) = 'dependency' and after_id in (
  select after_id from dependency_states where todo_id = :id and standing in ('failed', 'unmerged')
)
returning todo_id;

-- name: predecessors
-- Results are included from the smallest up, as far as they fit into :budget.
-- The limit is never reached. It lowers the estimate, without which PostgreSQL reads all todos until it has statistics.
select todo_id, id, queue, title, standing, on_failure, wait_for, trusted, note,
       case when size <= :budget then (select result from todos where todos.id = sized.id) end, size > :budget, work
from (
  select todo_id, id, queue, title, standing, on_failure, wait_for, trusted, note, work,
         sum(coalesce(octet_length(nullif(result, 'null')), 0)) over (
           partition by todo_id order by coalesce(octet_length(nullif(result, 'null')), 0), id
         ) as size
  from (select * from dependency_states where todo_id {in ids} limit (select 1000000000)) as edges
  join todos on id = after_id
) as sized
order by id;
