-- name: now
select {now};

-- name: events
-- The event that has made a todo, and those that have brought news for it.
select id, source, key, kind, title, decision, secret, copy_of, deliveries, received_at from events
where id in (select event_id from event_todos where todo_id = :todo_id)
order by received_at;

-- name: notices
-- The agents that were notified of a todo or its queue, with the state of each message.
select messages.created_at, messages.id, agent, coalesce(last_error, reason, case
  when state in ('pending', 'sending') then 'queued' when state = 'awaiting_ack' then 'delivered' else state
end) from messages
join deliveries on message_id = messages.id
where correlation_id in (:todo_id, :queue)
order by messages.seq;

-- name: listeners
-- The agents that may be notified next, and why they were not yet.
select name, case
  when exists (select 1 from todos where state = 'claimed' and owner = name) then 'works on another todo'
  when endpoint_id is null then 'is away'
  else coalesce(waiting_for, status, 'is idle')
end
from subscriptions
join agents on name = agent
where kind = 'queue' and topic = :queue
order by name;
