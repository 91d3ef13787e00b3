-- See todos.sql for the marks in braces.

-- name: expired
-- The shortest retention of all queues bounds the index scan.
select id, updated_at from (
  select id, updated_at from todos
  where state = 'done' and completed_at < {now} - 1000 * (select min(keep_done_s) from queues)
    and completed_at + 1000 * (select keep_done_s from queues where name = queue) < {now}
  order by completed_at
  limit :limit
) as done
union all
select id, updated_at from (
  select id, updated_at from todos
  where reason is not null and updated_at < {now} - 1000 * (select min(keep_dead_s) from queues)
    and updated_at + 1000 * (select keep_dead_s from queues where name = queue) < {now}
  limit :limit
) as dead;

-- name: delete
-- A dead letter may have been retried since it was found.
delete from todos
where id {in ids} and updated_at <= :updated_at;
