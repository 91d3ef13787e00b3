-- Each change of a delivery's state is one guarded update. If no row comes back, somebody else was first.
-- A place in an inbox is given while the agent's row is locked, so that places become visible in their order.
-- A message keeps its place when it is delivered again. Else a reader with `since` would get it twice, or skip others.

-- name: insert
insert into messages (id, client_id, idempotency_key, digest, sender, recipient, channel, kind, priority, reply_to, body,
                      metadata, correlation_id, sender_repo, target_repo, provenance, created_by, created_at)
select rows.*, {now}
from {rows: id text, client_id text, idempotency_key text, digest text, sender text, recipient text, channel text,
            kind text, priority integer, reply_to text, body text, metadata json, correlation_id text, sender_repo text,
            target_repo text, provenance text, created_by text}
where true
on conflict do nothing
returning *;

-- name: existing
-- The message that has this id or key.
select * from messages
where id = :id or client_id = :client_id and idempotency_key = :idempotency_key
order by seq
limit 1;

-- name: deliver
-- What is held waits until the year 9999, or until `resume`.
with new as (
  select * from {rows: id text, seq bigint, priority integer, recipient text, channel text, endpoint_id text,
                       sender text, created_by text, ttl_s float, held boolean, ack_within_s integer}
)
insert into deliveries (message_id, agent, endpoint_id, seq, priority, max_attempts, ack_within_ms, due_at, last_error,
                        expires_at, updated_at)
select id, name, due.endpoint_id, seq, priority,
       coalesce(max_attempts, case adapter when 'opencode' then 10 when 'webhook' then 8 else 5 end),
       nullif(coalesce(1000 * ack_within_s, ack_within_ms), 0),
       case when held then 253370764800000 else {now} end, case when held then 'until a person writes to one of them' end,
       {now} + cast(1000 * ttl_s as bigint), {now}
from (
  select new.*, recipient as to_agent from new
  union all
  select new.*, agent from new
  join subscriptions on subscriptions.kind = 'channel' and topic = channel and agent not in (sender, created_by)
  union all
  select new.*, name from new
  join agents on agents.endpoint_id = new.endpoint_id
) as due
join agents on name = to_agent
returning message_id, agent;

-- name: wake
-- A dispatcher looks at these agents now.
update agents set look_at = {now}
where name {in names} and adapter is not null and endpoint_id is not null;

-- name: rebind
-- A message for an attachment that has gone moves to the one in its place. Between two that live nothing moves.
update deliveries
set endpoint_id = :endpoint_id, agent = place.name, updated_at = {now},
    inbox_seq = case when agent = place.name then deliveries.inbox_seq end,
    max_attempts = coalesce(place.max_attempts, deliveries.max_attempts), ack_within_ms = place.ack_within_ms,
    state = case when state = 'failed' then state else 'pending' end, due_at = case when state <> 'failed' then {now} end
from agents as place
where message_id = :id and place.endpoint_id = :endpoint_id and state in ('pending', 'awaiting_ack', 'failed')
  and deliveries.endpoint_id <> :endpoint_id and not exists (
    select 1 from agents where agents.endpoint_id = deliveries.endpoint_id and agents.seen_at > {now} - :alive_ms
  )
returning agent;

-- name: other_endpoint
-- The living attachment for which a message was meant, if it is another one.
select deliveries.endpoint_id from deliveries
join agents on agents.endpoint_id = deliveries.endpoint_id
where message_id = :id and deliveries.endpoint_id <> :endpoint_id and seen_at > {now} - :alive_ms;

-- name: get
select * from messages
where id = :id;

-- name: get_short
select * from messages
where id in (
  select id from (select id from messages order by seq desc limit 10000) as newest where id like '%' || replace(:id, '_', '_%') || '%'
)
limit 5;

-- name: deliveries
select * from deliveries
where message_id {in ids}
order by message_id, agent;

-- name: answers
select * from messages
where reply_to = :id
order by seq;

-- name: await_reply
update deliveries set awaited_until = {now} + cast(:wait_ms as bigint)
where message_id = :id;

-- name: find
select * from messages
where seq < coalesce(:cursor, 9223372036854775807) and (
  cast(:agent as text) is null or sender = :agent or recipient = :agent
  or exists (select 1 from deliveries where message_id = id and agent = :agent)
)
order by seq desc
limit :limit;

-- name: conversation
-- A null name matches anybody. The same name twice is a channel, or an agent's messages to itself.
select * from messages
where seq < coalesce(:cursor, 9223372036854775807) and kind <> 'notice' and (
  cast(:name as text) is null
  or (channel = :name and channel = coalesce(:peer, channel))
  or (channel is null and exists (
    select 1 from deliveries
    where message_id = id
      and ((sender = :name and agent = coalesce(:peer, agent)) or (agent = :name and sender = coalesce(:peer, sender)))
  ))
)
order by seq desc
limit :limit;

-- name: give_places
-- Returns the last place that was given out before.
update agents set inbox_seq = inbox_seq + :places
where name = :agent
returning inbox_seq - :places;

-- name: waiting
select message_id from deliveries
where agent = :agent and due_at < 253370764800000 and state = 'pending' and (expires_at is null or expires_at > {now})
  and (endpoint_id is null or endpoint_id = (select endpoint_id from agents where name = :agent))
  and (cast(:skip_client as text) is null or (select client_id from messages where id = message_id) <> :skip_client)
order by priority, seq
limit :limit;

-- name: fetch
update deliveries
set state = case when ack_within_ms is null then 'delivered' else 'awaiting_ack' end, due_at = {now} + ack_within_ms,
    attempts = attempts + 1, inbox_seq = coalesce(inbox_seq, rows.place), delivered_at = {now}, updated_at = {now}
from {rows: id text, place bigint}
where message_id = rows.id and agent = :agent and state = 'pending'
returning message_id;

-- name: fetched
select * from messages
where id {in ids}
order by priority, seq;

-- name: give_back
update deliveries
set state = 'pending', due_at = {now}, attempts = attempts - 1, delivered_at = null, updated_at = {now}
where message_id {in ids} and agent = :agent and state in ('delivered', 'awaiting_ack')
returning message_id;

-- name: arrived
select messages.* from deliveries
join messages on messages.id = message_id
where agent = :agent and inbox_seq > :since and message_id > :since_id
order by inbox_seq
limit :limit;

-- name: place
select inbox_seq from deliveries
where agent = :agent and message_id = :id;

-- name: ack
update deliveries
set state = 'acknowledged', due_at = null, reason = null, inbox_seq = coalesce(inbox_seq, :place),
    delivered_at = coalesce(delivered_at, {now}), acknowledged_at = {now}, updated_at = {now}
where message_id = :id and agent = :agent and state <> 'acknowledged'
returning agent;

-- name: retry
update deliveries
set state = 'pending', attempts = 0, due_at = {now}, reason = null, updated_at = {now}
where message_id = :id and agent = coalesce(:agent, agent) and state = 'failed' and reason <> 'expired'
  and exists (select 1 from messages where id = :id and body <> '')
returning agent;

-- name: cancel
-- A write in progress cannot be cancelled. A stalled write can, but its text may be in the agent's prompt.
update deliveries
set state = 'failed', reason = 'cancelled', due_at = null, in_doubt = (in_doubt or state = 'sending'),
    last_error = case when state = 'sending' then :stalled_note else last_error end, updated_at = {now}
where message_id = :id and agent = coalesce(:agent, agent)
  and (state in ('pending', 'awaiting_ack') or (state = 'sending' and abs({now} - updated_at) > :stalled_ms))
returning agent;

-- name: resume
-- What an agent and others have sent each other goes on.
update deliveries set due_at = {now}, last_error = null, updated_at = {now}
where due_at = 253370764800000 and state = 'pending' and (
  agent = :agent or exists (select 1 from messages where id = message_id and sender = :agent)
)
returning message_id, agent;

-- name: expire
update deliveries
set state = 'failed', reason = 'expired', due_at = null, updated_at = {now}
where state = 'pending' and expires_at <= {now}
returning message_id, agent;

-- name: fail_unclaimed
-- Mail for a name that is not in use. Each second covers another hundred messages, so the cost is constant.
update deliveries
set state = 'failed', reason = 'unclaimed', due_at = null, updated_at = {now}
where message_id in (
  select id from messages
  join (select {now} / 1000 % (max(seq) / 100 + 1) * 100 as first from messages) as turn on seq between first and first + 99
) and state = 'pending' and expires_at is null and updated_at < {now} - :unclaimed_ms
  and exists (
    select 1 from agents
    where name = agent and coalesce(seen_at, 0) < {now} - :unclaimed_ms
  )
returning message_id, agent;

-- name: empty_old
-- What still waits for somebody is kept. Each second has its turn with another hundred messages.
-- Unclaimed mail is kept for another period, in which its sender can retry it.
update messages set body = ''
from (select {now} / 1000 % (max(seq) / 100 + 1) * 100 as first from messages) as turn
where seq between first and first + 99 and body <> '' and created_at < {now} - :keep_body_ms
  and not exists (
    select 1 from deliveries
    where message_id = id and (due_at is not null or (reason = 'unclaimed' and updated_at > {now} - :keep_body_ms))
  );

-- name: delete_old
delete from messages
where seq in (
  select seq from messages as old
  join (select {now} / 1000 % (max(seq) / 100 + 1) * 100 as first from messages) as turn on seq between first and first + 99
  where created_at < {now} - :keep_ms and body = ''
    and not exists (select 1 from deliveries where message_id = old.id and due_at is not null)
);
