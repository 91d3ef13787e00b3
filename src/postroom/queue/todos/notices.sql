-- Messages about todos. See todos.sql for the marks in braces.

-- name: end
-- A notice ends when somebody claims from its queue or attaches for it, when no work is left there, and when the clock was
-- set back.
delete from notices
where sent_at > {now} or exists (select 1 from todos where state = 'claimed' and todos.queue = notices.queue and claimed_at >= sent_at)
  or exists (
    select 1 from subscriptions join agents on name = subscriptions.agent
    where kind = 'queue' and topic = notices.queue and attached_at >= sent_at
  )
  or not exists (
    select 1 from todos
    where todos.queue = notices.queue and state = 'pending' and available_at is null and assignee is null
  )
returning message_id;

-- name: due
-- Queues that give out work, and the subscriber whose turn it is: one that waits for work before others, first the one that
-- was attached last, then one after the other. PostgreSQL would plan a second `exists` as a join with all pending todos.
select queues.name, notices.message_id, (
  select count(*) from (
    select 1 from todos
    where queue = queues.name and state = 'pending' and available_at is null and assignee is null
    limit 100
  ) as few
), (
  select subscriptions.agent from subscriptions join agents on agents.name = subscriptions.agent
  where kind = 'queue' and topic = queues.name and endpoint_id is not null
    and not exists (select 1 from todos where state = 'claimed' and owner = agents.name)
    and not exists (select 1 from todos where state = 'done' and completed_at > {now} - 10000 and owner = agents.name)
  order by coalesce(status, 'is idle') <> 'is idle', case when notices.queue is null then -attached_at end,
           subscriptions.agent > notices.agent desc, agents.name
  limit 1
)
from queues
left join notices on notices.queue = queues.name
where not paused and (next_at is null or next_at <= {now})
  and case when exists (select 1 from subscriptions where kind = 'queue' and topic = queues.name) then (
    select true from todos
    where todos.queue = queues.name and state = 'pending' and available_at is null and assignee is null
    order by priority desc, id
    limit 1
  ) end
  and (max_running is null or max_running > (
    select count(*) from todos where todos.queue = queues.name and state = 'claimed'
  ));

-- name: record
-- Of several daemons, only one gets a row back, and sends. Nobody claimed: again after 1, 5, 20, then each 60 minutes.
insert into notices (queue, message_id, agent, tries, sent_at, next_at)
values (:queue, :message_id, :agent, 1, {now}, {now} + 60000)
on conflict (queue) do update
set message_id = excluded.message_id, agent = excluded.agent, tries = notices.tries + 1, sent_at = excluded.sent_at,
    next_at = excluded.sent_at + 60000 * case notices.tries when 1 then 5 when 2 then 20 else 60 end
where notices.next_at <= excluded.sent_at
returning queue;

-- name: news
-- News of the last ten minutes that has no message yet: work was given to an agent, has ended that an agent gave away, or is
-- a dead letter, for each subscriber, with the queues of its token. The key of its message shows that it was sent.
select news, recipient, allowed, key, id, queue, title, state, owner, note
from (
  select *, news || ':' || id || ':' || recipient || ':' || case news when 'given' then '' else cast(claimed_at as text) end as key
  from (
    select *, case news when 'given' then assignee when 'ended' then created_by else subscriber end as recipient
    from todos
    cross join (
      select 'given' as news, null as subscriber, null as allowed
      union all
      select 'ended', null, null
      union all
      select 'dead', subscriptions.agent, tokens.queues from subscriptions
      join agents on agents.name = subscriptions.agent
      left join tokens on tokens.name = agents.token
      where kind = 'channel' and topic = 'dead-letters'
    ) as listeners
    where (assignee is not null or reason is not null) and updated_at > {now} - 600000 and queue <> '_outbox' and case news
      when 'given' then state = 'pending' and blocked is null and assignee <> created_by
      when 'ended' then (state = 'done' or reason in ('exhausted', 'refused')) and assignee is not null
        and owner <> created_by and exists (select 1 from agents where name = created_by)
      else reason in ('exhausted', 'refused')
    end
  ) as notified
) as keyed
where not exists (select 1 from messages where client_id = 'todos' and idempotency_key = key);
