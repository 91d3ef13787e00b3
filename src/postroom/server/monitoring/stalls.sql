-- name: takers
select takers.name, token is not null, endpoint_id is not null, tokens.queues, coalesce(waiting_for, status), todos.id is not null,
       case when todos.id is not null then {holders.awaits} end,
       exists (
         select 1 from attempts
         where todo_id = :id and attempts.owner = agents.name and ended_at >= attached_at and {wakes.was_given_up}
       ),
       (select count(*) from wakes where launch = {wakes.launch} and is_unproductive and wakes.state <> 'open'),
       takers.name in {checks.agents_with_dead_checker}, takers.name in {checks.agents_without_verdict},
       takers.name in {checks.agents} and not (select trusted from todos where id = :id)
from (
  select assignee as name from todos where id = :id and assignee is not null
  union all
  select agent from subscriptions
  where kind = 'queue' and topic = (select queue from todos where id = :id and assignee is null)
) as takers
left join agents on agents.name = takers.name
left join tokens on tokens.name = agents.token
left join todos on {holders.is_last_claim}
order by takers.name;

-- name: agents
-- Who, what, why, since when, and what helps. The last column leads up to the command that restores an agent's team.
select name, name || case when name {in stopped} then ' is stopped' else ' has gone' end || ', and work waits for it', title, seen_at,
       'start ' || name || ' again with the same command, so that it keeps its folder and its check', ''
from (
  select *, (select title from todos where assignee = name and {todos.claimable} order by assignee, queue limit 1) as title
  from agents
  where endpoint_id is null and adapter <> 'webhook'
) as gone
where title is not null
union all
select name, name || ' was told of a todo, and has not taken it', min(title), min(sent_at), 'postroom trace ' || min(id), null
from agents
join wakes on launch = {wakes.launch} and is_unproductive and wakes.state in ('ignored', 'closed')
join (select id, title, queue, {todos.claimable} as is_claimable from todos) as told on id = todo_id
where is_claimable and sent_at < {now} - :idle_ms
  and not exists (select 1 from todos where todos.state = 'claimed' and owner = name)
  and exists (select 1 from queues where queues.name = told.queue and {todos.has_room})
group by name
union all
select name, name || ' is idle, and has not finished its todo', title, status_since, 'postroom send ' || name || ' "Go on."', null
from agents
join todos on {holders.is_last_claim}
where endpoint_id is not null and status = 'is idle' and status_since < {now} - :idle_ms and claimed_at < {now} - :idle_ms
  and {holders.awaits} is null
union all
select agent, 'the checker of ' || agent || ' has died',
       'it is not woken for todos until it is started again' || coalesce('. The checker''s last problem: ' || problem, ''), seen_at,
       'quit ' || agent || ', and start it again with the same command', 'quit ' || agent || ', and then: '
from {checks.current}
where is_dead
union all
select agent, 'the check of ' || agent || ' gives no verdict, so todos wait', problem, null,
       'make `' || command || '` work in the folder of ' || agent || ', or stop it (a team: postroom team stop) and start it with another --check', null
from {checks.current}
where problem is not null and not is_dead
order by 1;
