-- Waking agents. See todos/todos.sql for the marks in braces.

-- fragment: launch
-- Changes each time an agent is attached, or its program is started again in its pane. Null if it has gone.
(agents.endpoint_id || ':' || coalesce(agents.attached_at, 0));

-- name: agents
-- An agent whose checker has died or gives no verdict could finish nothing, and a stopped one begin nothing.
select agents.name, {wakes.launch}, agents.repository, has_tools, coalesce(attached_at, 0),
       coalesce(status, 'is idle') = 'is idle', todos.id is not null, {holders.awaits_steps},
       agents.name in {checks.agents}, tokens.queues,
       (select true from wakes where launch = {wakes.launch} and is_unproductive limit 1), {now}
from agents
left join tokens on tokens.name = agents.token
left join todos on {holders.is_last_claim}
where endpoint_id is not null and agents.name not in {checks.agents_with_dead_checker}
  and agents.name not in {checks.agents_without_verdict}
  and not exists (select 1 from stops where {stops.of_agent});

-- name: subscriptions
select agent, topic from subscriptions
where kind = 'queue' and agent {in agents};

-- name: current
-- With an inner join, SQLite would read all deliveries.
select wakes.message_id, wakes.agent, launch, todo_id, todo_claimed_at, sent_at, wakes.state, deliveries.state,
       delivered_at, not is_unproductive
from wakes
left join deliveries on deliveries.message_id = wakes.message_id
where wakes.state in ('open', 'overdue');

-- name: room
-- The queues that would give out a todo. PostgreSQL would plan `exists` as a join with all pending todos.
select name, case when max_running is not null then max_running - {todos.running} end from queues
where name <> '_outbox' and {todos.has_room} and (
  select true from todos where queue = queues.name and {todos.claimable} order by priority desc, id limit 1
);

-- fragment: next_assigned
select id from todos
where assignee = rows.agent and queue = rows.queue and {todos.claimable} and (trusted or not rows.trusted_only)
order by priority desc, id
limit (select :limit);

-- fragment: next_unassigned
select id from todos
where rows.agent is null and assignee is null and queue = rows.queue and {todos.claimable} and (trusted or not rows.trusted_only)
order by priority desc, id
limit (select :limit);

-- name: next [sqlite]
-- The first todos of each queue that are assigned to this agent or, without an agent, to nobody.
select next.id from {rows: queue text, agent text, trusted_only boolean} join todos as next on next.id in ({wakes.next_assigned})
union all
select next.id from {rows: queue text, agent text, trusted_only boolean} join todos as next on next.id in ({wakes.next_unassigned});

-- name: next [postgresql]
select id from {rows: queue text, agent text, trusted_only boolean}
cross join lateral (({wakes.next_assigned}) union all ({wakes.next_unassigned})) as next;

-- name: candidates
-- A follow-up of a todo without a subject has the subject `todo:ID`. The `case` keeps the planner on the primary key.
select id, queue, assignee, repository, created_by, claimed_at, coalesce(owner, case when subject is not null then coalesce(
  (select owner from todos as earlier where earlier.subject = todos.subject and earlier.id < todos.id and owner is not null
   order by earlier.subject desc, earlier.id desc limit 1),
  (select owner from todos as earlier where earlier.id = substr(todos.subject, 6))
) end), trusted
from todos
where id {in ids} and case when {todos.claimable} then true end
order by priority desc, id;

-- fragment: was_given_up
-- The attempt ended without an outcome, by the choice of its owner or a person.
(outcome = 'released' and coalesce(cause, 'taken_back') = 'taken_back' and not exists (
  select 1 from questions where questions.todo_id = attempts.todo_id and questions.lease_id = attempts.lease_id
));

-- name: misses_of_todos
-- How often each agent was told of a todo in vain, or has given it up. Starting the agent again forgets both.
select todo_id, name, max(number), max(last_at) from (
  select todo_id, name, count(*) as number, max(sent_at) as last_at from wakes
  join agents on name = agent and launch = {wakes.launch}
  where todo_id {in ids} and case state
    when 'closed' then is_unproductive
    when 'ignored' then todo_claimed_at is not distinct from (select claimed_at from todos where id = todo_id)
  end
  group by todo_id, name
  union all
  select todo_id, name, count(*), max(ended_at) from attempts
  join agents on name = owner and ended_at >= attached_at
  where todo_id {in ids} and {wakes.was_given_up}
  group by todo_id, name
) as misses
group by todo_id, name;

-- name: misses_of_agents
-- An agent's own backoff begins with the third todo in a row that it does not work on. A web service claims under
-- another name, so only the todos that still wait count against it.
select name, is_assigned, count(*) - 2, max(sent_at) from agents
join wakes on launch = {wakes.launch} and is_unproductive
where name {in agents} and state in ('ignored', 'closed')
  and (coalesce(adapter, '') <> 'webhook' or (select {todos.claimable} from todos where id = todo_id))
group by name, is_assigned
having count(distinct todo_id) > 2;

-- name: credit_work
-- Ends the backoff of the agents that have ended an attempt lately, other than by giving it up.
update wakes set is_unproductive = false
from (
  select owner, max(at) as at from (
    select owner, completed_at as at from todos where state = 'done' and completed_at {notices.is_recent}
    union all
    select owner, updated_at from todos where (assignee is not null or reason is not null) and updated_at {notices.is_recent}
      and coalesce(reason, '') = 'cancelled'
    union all
    select owner, ended_at from attempts where ended_at {notices.is_recent} and not {wakes.was_given_up}
  ) as endings
  group by owner
) as work
where is_unproductive and launch {in launches} and agent = work.owner and sent_at < work.at;

-- name: forgive
update wakes set is_unproductive = false, state = 'closed'
where is_unproductive and state in ('ignored', 'closed') and launch = (select {wakes.launch} from agents where name = :agent);

-- name: change
-- A notice does not count against its agent if it never arrived, or if its todo went elsewhere. It does if the agent has
-- claimed something, until that attempt ends.
update wakes set state = :state, is_unproductive = is_unproductive and (:state <> 'closed' or (:has_arrived and (
  exists (select 1 from todos where state = 'claimed' and owner = agent and claimed_at >= sent_at)
  or exists (select 1 from attempts where attempts.todo_id = wakes.todo_id and owner = agent and claimed_at >= sent_at)
)))
where message_id = :message_id and state = :old_state
returning message_id;

-- name: add
-- No row comes back if the todo has changed since the decision, or if another daemon has told somebody of it.
insert into wakes (message_id, agent, launch, todo_id, todo_claimed_at, is_assigned, sent_at)
select :message_id, :agent, :launch, id, claimed_at, assignee is not null, {now} from todos
where id = :todo_id and case when {todos.claimable} then claimed_at is not distinct from :claimed_at end
on conflict do nothing
returning message_id;
