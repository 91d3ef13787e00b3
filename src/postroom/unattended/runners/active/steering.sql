-- See todos.sql for the marks in braces.

-- name: lock_working_run
-- This run, or the one that has continued its work.
select id, agent from runs
where ended_at is null and stopped_by is null and (id = :id or (subject = :subject and not is_review))
{for update};

-- name: asking_todo
select id from todos where id = :todo_id and blocked = 'answer'
union all
select id from todos where subject = :subject and blocked = 'answer';

-- name: waiting_follow_ups
select id from todos
where subject = :subject and kind = 'follow-up' and state = 'pending';

-- name: add
insert into steering (id, run_id, author, body, state, created_at)
values (:id, :run_id, :author, :body, 'waiting', {now})
on conflict (id) do nothing
returning id;

-- name: of_run
select author, body, case
         when state = 'waiting' and exists (
           select 1 from deliveries where message_id = steering.id and deliveries.state in ('delivered', 'acknowledged')
         ) then 'delivered' else state
       end, follow_up_id, created_at
from steering
where run_id = :run_id
order by created_at, id;

-- name: left_over
select steering.id, todo_id from steering
join runs on runs.id = run_id
where state = 'waiting' and ended_at is not null
order by created_at, steering.id;

-- name: lock
select author, body from steering where id = :id and state = 'waiting'
{for update};

-- name: was_delivered
select 1 from deliveries
where message_id = :id and state in ('delivered', 'acknowledged')
  and (select work_state from steering join runs on runs.id = run_id where steering.id = :id) <> 'abandoned';

-- name: reopen
-- What an agent has done about a message is lost with its run's work.
update steering set state = 'waiting'
where state = 'delivered' and run_id in (select id from runs where subject = :subject and work_state = 'abandoned');

-- name: settle
update steering set state = :state, follow_up_id = :follow_up_id where id = :id;

-- name: mail_of_runs
-- What these runs' agents have read. Messages about a run, and the daemon's own, are passed on in other ways.
select sender, created_by, body from runs
join deliveries on deliveries.agent = runs.agent and delivered_at between started_at and ended_at
join messages on messages.id = message_id
where runs.id {in ids} and created_by <> 'postroom' and not exists (select 1 from steering where id = message_id)
order by messages.seq;
