-- What screens count and search is in the indexes that hold only live todos, so that no row has to be read for it.
drop index idx_todos_pending;
create index idx_todos_pending on todos (queue, priority desc, id, assignee, title)
  where state = 'pending' and available_at is null;

drop index idx_todos_waiting;
create index idx_todos_waiting on todos (available_at, queue, state, id) where available_at is not null;

drop index idx_todos_dead;
create index idx_todos_dead on todos (id, queue, reason) where reason is not null;

create index idx_todos_noted on todos (id) where state = 'pending' and available_at is null and note is not null;

create index idx_attempts_ended on attempts (ended_at);

-- All unfinished todos and the last 5,000 finished ones, with their state as screens show it. Lists are sorted by `place`:
-- what is unfinished comes first. A waiting todo that was tried before is there a second time, for its note.
create view known_todos as
select id, queue, title, '' as note, assignee as agent, 'waiting' as shown, id as place from todos
where state = 'pending' and available_at is null
union all
select id, queue, '', note, assignee, 'waiting', id from todos
where state = 'pending' and available_at is null and note is not null
union all
select id, queue, title, note, coalesce(assignee, owner), case state when 'pending' then 'waiting' else 'failed' end, id
from todos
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
) as finished;
