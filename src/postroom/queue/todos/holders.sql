-- What the holder of a todo waits for. In these fragments, `todos` is the claimed todo.

-- fragment: is_last_claim
-- Joins `agents` with the todo that it works on. The state keeps PostgreSQL from reading all todos for a hash join.
todos.state = 'claimed' and todos.id = (
  select id from todos as held where held.state = 'claimed' and held.owner = agents.name order by claimed_at desc, id desc limit 1
);

-- fragment: steps
-- The todos that the holder has created since its claim. Those of agent programs always have a repository.
todos as step where step.repository is not null and step.created_by = todos.owner and step.created_at > todos.claimed_at;

-- fragment: awaits_steps
-- A step that waits for another todo does not count, since that may be the holder's own.
exists (
  select 1 from {holders.steps} and step.state <> 'done' and step.reason is null
    and coalesce(step.blocked, '') not in ('dependency', 'subject')
);

-- fragment: awaits
-- In words, or null. Not every message gets a reply, so one is awaited for half an hour, among the last 1,000 messages.
case when {checks.is_awaited} then 'its check' when {holders.awaits_steps} then 'its steps' else (
  select 'a reply from ' || sent.recipient from messages as sent
  where sent.seq > (select max(seq) from messages) - 1000 and sent.sender = todos.owner and sent.recipient is not null
    and sent.reply_to is null and sent.created_at >= todos.claimed_at and sent.created_at > {now} - 1800000
    and exists (select 1 from deliveries where message_id = sent.id and deliveries.state <> 'failed')
    and not exists (
      select 1 from messages as reply
      where reply.seq > sent.seq and (reply.reply_to = sent.id or (reply.sender = sent.recipient and reply.recipient = sent.sender))
    )
  order by sent.seq desc
  limit 1
) end;

-- name: keep_waiting
-- An attached agent that has a reason to be idle keeps its todo, and gets no reminder. No lease ends during a check.
update todos set renewed_at = {now}
where state = 'claimed' and lease_expires_at <= {now} + 2000 and case
  when renewed_by <> 'heartbeat'
    and owner in (select name from agents where endpoint_id is not null and coalesce(adapter, '') <> 'webhook')
  then {holders.awaits} is not null
  else {checks.is_awaited}
end;

-- name: awaiting_steps_or_check
select id from todos
where state = 'claimed' and owner = :owner and ({holders.awaits_steps} or {checks.is_awaited});
