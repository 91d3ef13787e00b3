-- What the HTTP and MCP interfaces of release 0.1 need beyond today's services. Callers check authorization.

-- name: forget_keys
delete from request_keys
where created_at < {now} - 86400000;

-- name: reserve_key
insert into request_keys (token, key, digest, ids, created_at) values (:token, :key, :digest, :ids, {now})
on conflict (token, key) do update set key = excluded.key
returning digest, ids, finished;

-- name: finish_key
update request_keys set finished = true, ids = :ids
where token = :token and key = :key and not finished;

-- name: free_key
delete from request_keys
where token = :token and key = :key and not finished;

-- name: todos
select id from todos
where id < coalesce(:cursor, 'te') and queue {in queues} and (assignee = :assignee or cast(:assignee as text) is null)
  and case cast(:state as text)
    when 'parked' then state = 'failed' and reason is null
    when 'dead' then reason <> 'cancelled'
    when 'cancelled' then reason = 'cancelled'
    else state = coalesce(:state, state)
  end
order by id desc
limit :limit;

-- name: assigned
select id from todos
where queue {in queues} and state = 'pending' and available_at is null and assignee = :assignee
union all
select id from todos
where state = 'claimed' and owner = :assignee and claim_key = :claim_key
limit 1;

-- name: ended_leases
select todo_id, lease_id from attempts
where todo_id {in ids} and outcome <> 'expired'
union all
select id, lease_id from todos
where id {in ids} and state = 'done';

-- name: states
select id, state from todos
where id {in ids};

-- name: keep_results
update todos set result = rows.result
from {rows: id text, lease_id text, result json}
where todos.id = rows.id and todos.lease_id = rows.lease_id and state in ('pending', 'claimed') and {todos.is_allowed};

-- name: update_todo
-- Unlike `todos.update`, this can also clear the payload and reschedule. A blocked todo cannot be rescheduled.
update todos
set title = coalesce(:title, title), priority = coalesce(:priority, priority), updated_at = {now},
    assignee = nullif(coalesce(:assignee, assignee), ''), payload = case when :has_payload then :payload else payload end,
    available_at = case when cast(:at as bigint) is null then available_at when :at > {now} then :at end
where id = :id and state = 'pending' and (cast(:at as bigint) is null or blocked is null)
returning id;

-- name: token
select id from tokens
where name = :name;

-- name: names
select name from agents
where token = :token
order by name;

-- name: parties
-- The names of a token that have received, submitted or sent a message, in this order.
select name, 0 from deliveries join agents on name = agent
where message_id = :id and token = :token
union all
select name, case when name = sender then 2 else 1 end from messages join agents on name in (sender, created_by)
where id = :id and token = :token
order by 2;

-- name: agents
select * from agents
where name {in names} or endpoint_id {in names} or name in (select agent from agent_ids where id {in names});

-- name: messages
select id from messages
where seq < :cursor and sender = coalesce(:sender, sender) and kind = coalesce(:kind, kind)
  and client_id = coalesce(:client_id, client_id) and (cast(:to as text) is null or recipient = :to)
  and (cast(:channel as text) is null or channel = :channel) and (cast(:reply_to as text) is null or reply_to = :reply_to)
  and (cast(:target_repo as text) is null or target_repo = :target_repo)
  and (:is_admin or sender {in names} or created_by {in names}
       or exists (select 1 from deliveries where message_id = id and agent {in names}))
  and (coalesce(cast(:state as text), cast(:endpoint_id as text)) is null or exists (
    select 1 from deliveries
    join agents on name = agent
    where message_id = id
      and (cast(:endpoint_id as text) is null or coalesce(deliveries.endpoint_id, agents.endpoint_id) = :endpoint_id)
      and (cast(:state as text) is null or :state in (reason, case
        when state = 'pending' and adapter is null and coalesce(address, '') not like '%channel%' and due_at < 253370764800000
          then case when deliveries.ack_within_ms is null then 'injected' else 'awaiting_ack' end
        when state = 'delivered' then 'injected' when state = 'sending' then 'pending' else state
      end))
  ))
order by seq desc
limit :limit;

-- name: letters
select message_id from deliveries
where agent = :agent and inbox_seq > :after and message_id > :after_id
order by inbox_seq
limit :limit;

-- name: position
select inbox_seq from deliveries
where agent = :agent and message_id = :id and inbox_seq is not null;

-- name: unread
select message_id, inbox_seq from deliveries
where agent = :agent and due_at < 253370764800000 and state = 'pending' and inbox_seq <= :until
order by inbox_seq desc
limit 1000;

-- name: revive_inboxes
-- In 0.1, an attached inbox stayed live without heartbeats.
update agents set seen_at = {now}
where adapter is null and endpoint_id is not null and address like '%inbox%' and address not like '%channel%'
  and name in (select agent from subscriptions where kind = 'repository' and topic = :target_repo);

-- name: subscribers
select topic, name, endpoint_id from subscriptions
join agents on name = agent
where kind = 'channel'
order by topic, name;

-- name: subscribe
insert into subscriptions (kind, topic, agent) values ('channel', :channel, :agent)
on conflict (kind, topic, agent) do nothing;

-- name: unsubscribe
delete from subscriptions
where kind = 'channel' and topic = :channel and agent = :agent;

-- name: events
select id from events
where id < :cursor and source = coalesce(:source, source) and kind = coalesce(:kind, kind)
  and received_at >= :since and received_at < :until and (copy_of is not null) = coalesce(:is_copy, copy_of is not null)
order by id desc
limit :limit;

-- name: event
select digest, length(body), headers from events
where id = :id;

-- name: made_by_event
select id from todos
where id {in ids} and created_at >= :received_at;

-- name: created_from_event
select id from todos
where id {in ids} and event_id = :event_id;

-- name: engine [sqlite]
select 'sqlite';

-- name: engine [postgresql]
select 'postgres';
