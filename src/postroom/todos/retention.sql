-- See todos.sql for the marks in braces.

-- name: expired
-- The shortest retention of all queues bounds the index scan. A predecessor stays while a dependent can still run.
select id, updated_at from (
  select id, updated_at from todos
  where state = 'done' and completed_at < {now} - 1000 * (select min(keep_done_s) from queues)
    and completed_at + 1000 * (select keep_done_s from queues where name = queue) < {now}
    and (not linked or (
      select 1 from dependencies
      where after_id = todos.id and (select state from todos as later where later.id = todo_id) <> 'done' limit 1
    ) is null)
  order by completed_at
  limit :limit
) as done
union all
select id, updated_at from (
  select id, updated_at from todos
  where reason is not null and updated_at < {now} - 1000 * (select min(keep_dead_s) from queues)
    and updated_at + 1000 * (select keep_dead_s from queues where name = queue) < {now}
    and (not linked or (
      select 1 from dependencies
      where after_id = todos.id and (select state from todos as later where later.id = todo_id) <> 'done' limit 1
    ) is null)
  limit :limit
) as dead;

-- name: delete
-- Since it was found, a todo may have been retried or become a predecessor. `dependencies.lock` comes first.
delete from todos
where id {in ids} and updated_at <= :updated_at
  and (not linked or (
    select 1 from dependencies
    where after_id = todos.id and (select state from todos as later where later.id = todo_id) <> 'done' limit 1
  ) is null);
