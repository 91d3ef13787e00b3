-- Lists and searches for the web pages. See todos.sql for the marks in braces.

-- name: shown_waiting_new
-- Those that wait are mostly among the newest 5,000 of all.
select id from (
  select id, state, queue from todos
  where id < coalesce(:cursor, 'te')
  order by id desc
  limit 5000
) as newest
where state = 'pending' and queue <> '_outbox'
limit :limit;

-- name: shown_waiting
-- In an expression, the id lets SQLite read only what waits, and not all todos from the newest on.
select id from (
  select id from todos
  where state = 'pending' and available_at is null and queue <> '_outbox'
  union all
  select id from todos
  where state = 'pending' and available_at is not null and queue <> '_outbox'
) as waiting
where coalesce(id, '') < coalesce(:cursor, 'te')
order by coalesce(id, '') desc
limit :limit;

-- name: shown_running
select id from todos
where state = 'claimed' and queue <> '_outbox' and coalesce(id, '') < coalesce(:cursor, 'te')
order by coalesce(id, '') desc
limit :limit;

-- name: shown_failed
select id from todos
where state = 'failed' and available_at is not null and queue <> '_outbox' and coalesce(id, '') < coalesce(:cursor, 'te')
order by coalesce(id, '') desc
limit :limit;

-- name: shown_dead
select id from todos
where reason is not null and reason <> 'cancelled' and queue <> '_outbox' and id < coalesce(:cursor, 'te')
order by id desc
limit :limit;

-- name: shown_cancelled
select id from todos
where reason is not null and reason = 'cancelled' and queue <> '_outbox' and id < coalesce(:cursor, 'te')
order by id desc
limit :limit;

-- name: shown_done
-- The last finished first.
select id from todos
where state = 'done' and queue <> '_outbox' and (completed_at, id) < (
  coalesce((select completed_at from todos where id = :cursor), 9999999999999), coalesce(:cursor, 'te')
)
order by completed_at desc, id desc
limit :limit;

-- name: search
-- Returns one page of rows (id, place, null), and for each state a row (state, null, count). So titles are read only once.
-- Each part of `known` has an index. The first one's index holds no notes: the second part finds what matches only by its note.
-- `place` is the sort key: the id, with the time in front if the todo is done, so that unfinished todos come first.
select * from (
  with found as materialized (
    select shown, place from (
      select id, queue, title, '' as note, assignee as agent, 'waiting' as shown, id as place from todos
      where state = 'pending' and available_at is null
      union all
      select id, queue, title, note, assignee, 'waiting', id from todos
      where state = 'pending' and available_at is null and note is not null
        and not {title ilike text} and (id like :id) is not true
      union all
      select id, queue, title, note, coalesce(assignee, owner), replace(state, 'pending', 'waiting'), id from todos
      where available_at is not null
      union all
      select id, queue, title, note, owner, 'running', id from todos
      where state = 'claimed'
      union all
      select id, queue, title, note, owner, case reason when 'cancelled' then reason else 'dead' end, id from todos
      where reason is not null
      union all
      select id, queue, title, '', owner, 'done', completed_at || id from (
        select id, queue, title, owner, completed_at from todos
        where state = 'done'
        order by completed_at desc
        limit 5000
      ) as finished
    ) as known
    where queue <> '_outbox'
      and (queue = :queue or cast(:queue as text) is null) and (agent = :agent or cast(:agent as text) is null)
      and (cast(:text as text) is null or {title ilike text} or (note <> '' and {note ilike text}) or id like :id)
  ), page as (
    select place from found
    where (shown = :state or cast(:state as text) is null) and place < coalesce(:cursor, 'te')
    order by place desc
    limit :limit
  )
  select ltrim(place, '0123456789'), place, null from page
  union all
  select shown, null, count(*) from found group by shown
) as answer
order by place desc;

-- name: count_ended
-- Each up to 1,000.
select 'done', count(*) from (select 1 from todos where state = 'done' and queue <> '_outbox' limit 1000) as done
union all
select 'cancelled', count(*) from (
  select 1 from todos where reason is not null and reason = 'cancelled' and queue <> '_outbox' and id > '' limit 1000
) as cancelled;

-- name: count_alike
select count(*) from todos
where reason is not null and reason <> 'cancelled' and queue <> '_outbox' and id <> :id and note = :note;
