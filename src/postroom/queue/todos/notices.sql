-- News for those who wait. See todos.sql for the marks in braces.
-- Each part selects: the kind of news, its recipient, what tells one occurrence from the next, the id of the todo or
-- message, its queue, its title, the agent concerned, and a note.

-- fragment: unsent
-- The rows of `news` that have no message yet, with the todo's assignee and work, and the queues of the recipient's token.
select kind, recipient, key, id, queue, title, agent, note,
       (select assignee from todos where todos.id = keyed.id), (select work from todos where todos.id = keyed.id),
       (select tokens.queues from agents join tokens on tokens.name = agents.token where agents.name = recipient)
from (select *, substr(kind || ':' || id || ':' || recipient || ':' || occurrence, 1, 256) as key from news) as keyed
where (select 1 from messages where client_id = 'todos' and idempotency_key = key) is null;

-- fragment: is_recent
-- For a range whose ends it cannot see, PostgreSQL takes the index even without statistics, and plans only once.
between (select cast(:since as bigint)) and (select 253370764800000);

-- fragment: changed
todos where (assignee is not null or reason is not null) and updated_at {notices.is_recent} and queue <> '_outbox';

-- fragment: readers
-- The agents that read mail. That of a worker or a script would only pile up.
(select name from agents where name <> 'admin' and (endpoint_id is not null or program is not null));

-- fragment: woken
-- The agents that learn of their todos through queue/waking/, now or when they are started again.
(select name from agents where coalesce(adapter, endpoint_id) <> 'webhook');

-- fragment: lost
-- A todo that was cancelled while it was claimed has no record of that attempt.
select 'cancelled', owner, cast(claimed_at as text), id, queue, title, owner, note
from {notices.changed} and coalesce(reason, '') = 'cancelled' and dismissed_at is null and owner in {notices.readers}
  and not exists (select 1 from attempts where todo_id = todos.id and attempts.claimed_at = todos.claimed_at)
union all
select 'taken_back', attempts.owner, attempts.lease_id, id, queue, title, attempts.owner, attempts.note from attempts
join todos on id = todo_id
where ended_at {notices.is_recent} and cause in ('taken_back', 'others_steps') and attempts.owner in {notices.readers};

-- name: lost_todos
select * from (
  with news (kind, recipient, occurrence, id, queue, title, agent, note) as ({notices.lost})
  {notices.unsent}
) as unsent;

-- name: news
select * from (
  with news (kind, recipient, occurrence, id, queue, title, agent, note) as (
    select 'given', assignee, '', id, queue, title, owner, note
    from {notices.changed} and coalesce(blocked, state) = 'pending' and assignee <> created_by and assignee not in {notices.woken}
    union all
    select 'ended', created_by, cast(claimed_at as text), id, queue, title, owner, case when state <> 'done' then coalesce(note, '') end
    from {notices.changed} and coalesce(reason, state) in ('done', 'exhausted', 'refused') and owner <> created_by and case
      when assignee is null then created_by in {notices.readers}
        and created_by not in (select agent from subscriptions where kind = 'channel' and topic = 'dead-letters')
      when state = 'done' and linked and created_by in {notices.woken} then not exists (  -- its own step gets the result
        select 1 from dependencies
        where after_id = todos.id and todos.created_by = (
          select next.assignee from todos as next where next.id = todo_id and coalesce(next.reason, '') <> 'cancelled'
        )
      )
      else created_by in (select name from agents)
    end
    union all
    select 'dead', agent, cast(claimed_at as text), id, queue, title, owner, note
    from subscriptions cross join {notices.changed} and coalesce(reason, '') in ('exhausted', 'refused')
      and subscriptions.kind = 'channel' and topic = 'dead-letters'
    union all
    {notices.lost}
    union all
    select 'abandoned', created_by, attempts.lease_id, id, queue, title, attempts.owner, attempts.note from attempts
    join todos on id = todo_id
    where ended_at {notices.is_recent} and (cause = 'exit' or (outcome = 'expired' and attempts.owner in {notices.readers}))
      and state <> 'done' and attempts.owner <> created_by and created_by in {notices.readers}
    union all
    select 'prompted', created_by, cast(status_since as text), id, queue, title, owner, null from agents
    join todos on {holders.is_last_claim}
    where endpoint_id is not null and substr(status, 1, 5) = 'asks:' and status_since < {now} - :prompt_ms
      and owner <> created_by and created_by in {notices.readers}
      and not exists (select 1 from stops where {stops.of_agent})
    union all
    select case when needs_person then 'stopped_for_person' else 'stopped' end, created_by, cast(stops.since as text),
           id, queue, title, owner, summary from stops
    join agents on {stops.of_agent}
    join todos on {holders.is_last_claim}
    where cleared_at is null and stops.since < {now} - :stop_ms and owner <> created_by and created_by in {notices.readers}
    union all
    -- Unless other news has woken the holder since, for which a plan takes a tick.
    select 'steps_ended', owner, cast(ended_at as text), id, queue, title, owner, null from (
      select id, queue, title, owner, (select max(step.updated_at) from {holders.steps} and step.blocked is null) as ended_at
      from agents
      join todos on {holders.is_last_claim}
      where endpoint_id is not null and coalesce(status, 'is idle') = 'is idle' and not {holders.awaits_steps}
    ) as holders
    where case when ended_at < {now} - 2000 then not exists (
      select 1 from messages
      where seq > (select max(seq) from messages) - 1000 and recipient = owner and created_at >= ended_at and kind = 'status.update'
    ) end
    union all
    -- The first look after this daemon's start has found that the turn is over.
    select 'outage', owner, lease_id, id, queue, title, owner, null from agents
    join todos on {holders.is_last_claim}
    where case when status = 'is idle' and claimed_at < :started_at and status_since - :started_at between 0 and 30000
          then {holders.awaits} is null end
    union all
    -- Postroom is no reader, so a notice that fails causes no other.
    select 'undelivered', created_by, agent, id, null, null, agent, coalesce(last_error, reason) from deliveries
    join messages on id = message_id
    where state = 'failed' and updated_at {notices.is_recent} and reason <> 'cancelled' and created_by in {notices.readers}
  )
  {notices.unsent}
) as unsent;

-- name: withdraw_given
-- An agent that is woken gets its todos one at a time, instead of what was left for it before it was attached.
update deliveries set state = 'failed', reason = 'cancelled', due_at = null, updated_at = {now}
where due_at is not null and state = 'pending' and agent in {notices.woken} and (
  select client_id = 'todos' and kind = 'task.assign' and created_by = 'postroom' from messages where id = message_id
);

-- name: withdraw_abandoned
-- The worker has been started again before the creator has heard that it had gone, as when a whole team is restored.
update deliveries set state = 'failed', reason = 'cancelled', due_at = null, updated_at = {now}
where due_at is not null and state = 'pending' and agent in {notices.woken} and exists (
  select 1 from messages
  join attempts on attempts.todo_id = messages.correlation_id
  join agents on agents.name = attempts.owner
  where messages.id = deliveries.message_id and messages.client_id = 'todos'
    and messages.idempotency_key = 'abandoned:' || attempts.todo_id || ':' || deliveries.agent || ':' || attempts.lease_id
    and agents.endpoint_id is not null and agents.attached_at > attempts.claimed_at
);

-- name: clock
select {now}, (select news_read_at from clock);

-- name: mark_read
update clock set news_read_at = :read_at;
