-- See todos.sql for the marks in braces.

-- fragment: is_needless
-- A predecessor stays while a dependent can still run. Work whose publication is held, has failed or is under way
-- stays until it is published or dismissed, and so does that publication.
(not linked or (
  select 1 from dependencies
  where after_id = todos.id and (select state from todos as later where later.id = todo_id) <> 'done' limit 1
) is null)
and ((merge_state is null and (queue <> '_outbox' or kind <> 'publish')) or (
  select 1 from todos as effect
  where effect.subject = case when todos.queue = '_outbox' then todos.subject
                         else '_outbox:' || coalesce(todos.subject, 'todo:' || todos.id) end
    and effect.kind = 'publish' and effect.state <> 'done' and coalesce(effect.reason, '') <> 'cancelled'
  limit 1
) is null);

-- name: expired
-- The shortest retention of all queues bounds the index scan.
select id, updated_at from (
  select id, updated_at from todos
  where state = 'done' and completed_at < {now} - 1000 * (select min(keep_done_s) from queues)
    and completed_at + 1000 * (select keep_done_s from queues where name = queue) < {now}
    and {retention.is_needless}
  order by completed_at
  limit :limit
) as done
union all
select id, updated_at from (
  select id, updated_at from todos
  where reason is not null and updated_at < {now} - 1000 * (select min(keep_dead_s) from queues)
    and updated_at + 1000 * (select keep_dead_s from queues where name = queue) < {now}
    and {retention.is_needless}
  limit :limit
) as dead;

-- name: first
{batch by payload, result: from todos where id {in ids}};

-- name: any_inherited
-- `inherited` may read all dependencies, even if it finds nothing.
select 1 from runs
where branch is not null and (select 1 from dependencies where after_id = runs.todo_id limit 1) = 1
limit 1;

-- name: inherited
-- The todos that lead from a run's branch to a dependent that can still run, and those with the branch's last run.
-- A runner follows this path, through any steps that people have done, to find the commits to start from.
select id from (
  with recursive downstream (id) as (
    select todo_id from runs where branch is not null
    union
    select todo_id from downstream
    join dependencies on after_id = downstream.id
  ), upstream (id) as (
    select after_id from downstream
    join dependencies on todo_id = downstream.id
    where (select state from todos where todos.id = downstream.id) <> 'done'
    union
    select after_id from upstream
    join dependencies on todo_id = upstream.id
  ), path (id) as (
    select id from upstream
    intersect
    select id from downstream
  )
  select id from path
  union
  select (
    select todo_id from runs
    where subject = (select coalesce(subject, 'todo:' || id) from todos where todos.id = path.id) and outcome = 'done'
    order by subject desc, id desc
    limit 1
  ) from path
) as found
where id is not null;

-- name: delete
-- Since it was found, a todo may have been retried or become a predecessor. `dependencies.lock` comes first.
delete from todos
where id {in ids} and updated_at <= :updated_at
  and {retention.is_needless};
