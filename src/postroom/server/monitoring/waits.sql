-- name: unread
-- For each conversation with the person: its unread messages, the oldest one's time, whether an agent wrote, and the newest.
select channel, sender, number, oldest_at, is_from_agent, body from (
  select count(*) as number, min(created_at) as oldest_at, max(messages.seq) as newest,
         max(case when (kind, created_by) = ('status.update', 'postroom') then 0 else 1 end) as is_from_agent
  from deliveries
  join messages on id = message_id
  where agent = :name and due_at < 253370764800000 and state = 'pending' and kind not in ('notice', 'issue.comment')
  group by coalesce(channel, sender)
) as unread
join messages on seq = newest
order by oldest_at;

-- name: finished_plans
-- The plans of teams whose steps are all done, each with the step that was finished last.
select plans.id, plans.title, start, pull_request, todos.id, queue, work, completed_at from plans
join todos on todos.id = (
  select todo_id from plan_steps
  where plan_id = plans.id
  order by coalesce((select completed_at from todos where id = todo_id), 0) desc
  limit 1
)
where start <> '' and not exists (
  select 1 from plan_steps where plan_id = plans.id and (select state from todos where id = todo_id) <> 'done'
)
order by completed_at desc;
