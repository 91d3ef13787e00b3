-- name: now
select {now};

-- name: events
-- The event that has made a todo, and those that have brought news for it.
select id, source, key, kind, title, decision, secret, copy_of, deliveries, received_at from events
where id in (select event_id from event_todos where todo_id = :todo_id)
order by received_at;

-- name: notices
-- The agents that were notified of a todo, with the state of each message.
select messages.created_at, messages.id, agent, coalesce(last_error, replace(reason, 'cancelled', 'withdrawn'), case
  when state in ('pending', 'sending') then 'queued' when state = 'awaiting_ack' then 'delivered' else state
end) from messages
join deliveries on message_id = messages.id
where messages.id in (
  select message_id from wakes where todo_id = :todo_id
  union
  select id from messages where correlation_id = :todo_id and kind = 'task.assign'
)
order by messages.seq;
