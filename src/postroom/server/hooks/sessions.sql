-- name: get
select memory from sessions
where agent = :agent;

-- name: save
insert into sessions (agent, inbox, working, memory)
values (:agent, :inbox, :working, :memory)
on conflict (agent) do update
set inbox = excluded.inbox, working = excluded.working, memory = excluded.memory;

-- name: attach
-- A session that has no other place, and was not asked to read its inbox itself, can be written to from now on.
update agents
set adapter = 'session', address = '{}', reach = :reach, endpoint_id = coalesce(endpoint_id, :endpoint_id),
    attached_at = coalesce(attached_at, {now}), look_at = {now}
where name = :agent and (endpoint_id is null or address = '{}')
returning name;

-- name: detach
update agents set adapter = null, address = null, endpoint_id = null
where name = :agent and adapter is not null and address = '{}';

-- name: queues
-- The queues with work for an agent that gets no notices of them.
select name from queues
where not paused and name <> '_outbox' and exists (
    select 1 from todos
    where queue = queues.name and state = 'pending' and available_at is null and (assignee is null or assignee = :agent)
  )
  and not exists (select 1 from subscriptions where kind = 'queue' and topic = queues.name and agent = :agent)
order by name;
