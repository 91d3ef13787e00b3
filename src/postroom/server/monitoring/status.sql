-- name: queues
-- Each part reads an index that holds only todos of this kind: it costs nothing that millions are done. Without its last
-- condition, which is always true, SQLite would take a larger index.
select todos.queue, 'waiting', number, created_at from (
  select queue, count(*) as number, min(id) as oldest from todos
  where state = 'pending' and available_at is null
  group by queue
) as waiting
join todos on id = oldest
union all
select queue, case when available_at = 253370764800000 then 'blocked' when state = 'pending' then 'delayed' else 'failed' end,
       count(*), null
from todos
where available_at is not null
group by 1, 2
union all
select queue, 'running', count(*), null from todos
where state = 'claimed'
group by queue
union all
select queue, 'dead', count(*), null from todos
where reason is not null and reason <> 'cancelled' and id > ''
group by queue;

-- name: first_stuck
-- A todo that was unblocked or answered a moment ago is not stuck, however old it is. One that is released again and again is.
select id from todos
where queue = :queue and {todos.claimable} and (updated_at < {now} - :stuck_ms or exists (
  select 1 from attempts where todo_id = todos.id and attempts.claimed_at = todos.claimed_at and {wakes.was_given_up}
))
order by priority desc, id
limit 1;

-- name: dead
-- For each queue its dead letters of the last day: how many, since when, and the note of the newest.
select queue, number, oldest_at, (
  select note from todos
  where reason is not null and reason <> 'cancelled' and updated_at = newest_at and queue = dead.queue
  limit 1
) from (
  select queue, count(*) as number, min(updated_at) as oldest_at, max(updated_at) as newest_at from todos
  where reason is not null and reason <> 'cancelled' and updated_at > {now} - 86400000
  group by queue
) as dead
order by queue;

-- name: blocked
-- How many todos wait for a person, by reason and queue.
select blocked, queue, count(*) from todos
where blocked is not null and blocked in ('approval', 'answer')
group by blocked, queue
order by 1, 2;

-- name: blocked_in
-- The oldest of those, each with what its open question asks to approve.
select id, title, note, (
  select (select kind from gates where lease_id = questions.lease_id) from questions
  where todo_id = todos.id
  order by asked_at desc
  limit 1
), updated_at from todos
where blocked is not null and blocked = :blocked and queue = :queue
order by blocked, queue, id
limit :limit;

-- name: holding
-- The todos that hold up dependents and will not finish by themselves. It starts from the few that have failed or whose
-- pull request was closed, not from all that are blocked.
select id, queue, title, reason, updated_at, number, first from (
  select after_id, count(*) as number, min(todo_id) as first from dependency_states
  where after_id in (
    select id from todos where reason is not null and id > ''
    union all
    select id from todos where merge_state in ('open', 'closed')
  ) and standing = 'failed' and on_failure <> 'run' and (select blocked from todos where id = todo_id) = 'dependency'
  group by after_id
) as holding
join todos on id = after_id
order by id;

-- name: dead_in
select id from todos
where reason is not null and reason <> 'cancelled' and updated_at > {now} - 86400000 and queue = :queue
order by updated_at desc;

-- name: mail
-- A comment for a running agent is not stuck: if it does not arrive, it becomes a follow-up. Nor is unread news for the person.
select agent, 'queued', count(*), min(deliveries.updated_at),
       case when adapter is not null and agents.endpoint_id is null then 'is away' else coalesce(waiting_for, last_error) end
from deliveries
join agents on name = agent
where due_at < 253370764800000 and (
  select kind <> 'issue.comment' and (kind, created_by, agent) <> ('status.update', 'postroom', 'admin')
  from messages where id = message_id
)
group by 1, 5
union all
select agent, 'failed', count(*), min(updated_at), coalesce(last_error, reason) from deliveries
where state = 'failed' and reason <> 'cancelled' and updated_at > {now} - 86400000
group by agent, coalesce(last_error, reason)
order by 1, 2;

-- name: unheard
-- The queues that no agent listens to, and who could: best an agent that can be written to and does nothing.
select name, (
  select agents.name from agents
  where endpoint_id is not null
  order by exists (select 1 from todos where state = 'claimed' and owner = agents.name), agents.name
  limit 1
) from queues
where not exists (select 1 from subscriptions where kind = 'queue' and topic = name);

-- name: stuck
-- What a person has to see to: whom it concerns, what it is, why, since when, and a command that helps.
select 'agent', name, name || ' waits for your answer', substr(status, 7), status_since, 'postroom agents' from agents
where endpoint_id is not null and substr(status, 1, 5) = 'asks:'
union all
select 'agent', name, name || ' ' || summary,
       case when needs_person then 'it needs you at its terminal: ' else 'it will go on without you: ' end || error,
       since, 'postroom agents'
from stops
join agents on {stops.of_agent}
where cleared_at is null
union all
select 'talk', agent, sender || ' and ' || agent || ' have answered each other 20 times', 'what they write now waits for a word of yours',
       min(deliveries.updated_at), 'postroom send ' || agent || ' "Go on."'
from deliveries
join messages on id = message_id
where due_at = 253370764800000
group by sender, agent
union all
select 'source', source, 'webhooks from ' || source || ' are refused', reason, received_at, 'postroom event list --refused' from refusals
where id in (select max(id) from refusals group by source)
  and received_at > coalesce((
    select events.received_at from events where events.source = refusals.source order by events.id desc limit 1
  ), 0);
