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
update agents set adapter = null, address = null, endpoint_id = null, status = null, status_since = null
where name = :agent and adapter is not null and address = '{}';

-- name: set_status
-- Hooks come with the plugin that has the tools. A message that has waited for the end of the turn is due now.
update agents
set status = :status, status_since = case when status = :status then status_since else {now} end, has_tools = true,
    look_at = case when waiting_for is not null then {now} else look_at end
where name = :agent and adapter is not null and endpoint_id is not null;

-- name: queues
-- The queues with work for an agent that gets no notices of them.
select name from queues
where {todos.has_room} and name <> '_outbox' and exists (
    select 1 from todos
    where queue = queues.name and {todos.claimable} and (assignee is null or assignee = :agent)
      and (trusted or :agent not in {checks.agents})
  )
  and not exists (select 1 from subscriptions where kind = 'queue' and topic = queues.name and agent = :agent)
order by name;
