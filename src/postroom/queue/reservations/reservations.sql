-- name: lock [postgresql]
-- No unique index can express that globs overlap, so the writers of a repository take turns.
select pg_advisory_xact_lock(7374, hashtext(:name));

-- name: lock [sqlite]
-- A transaction is the only writer already.
select :name;

-- name: live
-- The end of an attempt is derived here, so finishing a todo costs nothing extra.
select reservations.id, repository, path, agent, reservations.reason, todo_id, reservations.created_at,
       reservations.expires_at, {now}, todos.queue, todos.trusted
from reservations
left join (select id, state, lease_id, queue, trusted from todos) as todos
  on todos.id = todo_id and todos.state = 'claimed' and todos.lease_id = reservations.lease_id
where {repository ilike ending} and reservations.expires_at > {now}
  and (todo_id is null or todos.id is not null)
order by repository, agent, path;

-- name: delete_ended
-- Also what is left of repositories that nobody has used for a day.
delete from reservations
where (repository = :repository and not (id {in live})) or expires_at < {now} - 86400000;

-- name: upsert
insert into reservations (id, repository, path, agent, reason, todo_id, lease_id, created_at, expires_at)
select id, :repository, path, :agent, :reason, :todo_id, :lease_id, {now}, {now} + :ttl_ms
from {rows: id text, path text}
where true
on conflict (repository, agent, path) do update
set reason = excluded.reason, todo_id = excluded.todo_id, lease_id = excluded.lease_id, expires_at = excluded.expires_at
returning id, repository, path, agent, reason, todo_id, created_at, expires_at, expires_at - :ttl_ms;

-- name: delete
delete from reservations
where id {in ids};

-- name: delete_of_agents
delete from reservations
where agent {in agents};

-- name: add_warnings
insert into reservation_warnings (reservation_id, session, path)
select rows.id, :session, rows.path from {rows: id text, path text}
where rows.id in (select id from reservations where id {in ids} {for update})
on conflict (reservation_id, session, path) do nothing
returning reservation_id, path;

-- name: delete_warnings
delete from reservation_warnings
where session = :session and reservation_id {in ids};
