-- See todos.sql for the marks in braces.

-- name: lock [postgresql]
-- No unique index can express that two plans have the same steps, so one token's creates take turns.
select pg_advisory_xact_lock(7375, hashtext(:token));

-- name: lock [sqlite]
select :token;

-- name: by_key
select id from plans
where token = :token and key = :key;

-- name: by_title
-- A file's name alone identifies nothing, and neither does stdin. Plans from before release 0.4 have no origin.
select id from plans
where token = :token and title = :title and coalesce(:origin, '') <> '-'
  and coalesce(origin, :origin, '') = coalesce(:origin, origin, '')
order by key is not null, id desc
limit 20;

-- name: by_steps
-- The plan of which the most steps, and at least half, are among these.
select plan_id from plan_steps as same
where digest {in digests} and (select token from plans where id = plan_id) = :token
group by plan_id
having 2 * count(*) >= (select count(*) from plan_steps where plan_id = same.plan_id)
order by count(*) desc, plan_id desc
limit 1;

-- name: contents
-- What a step may say about each of these todos, with a row for each predecessor.
select id, reason, requirements, queue, title, kind, payload, priority, assignee, subject, after_id, on_failure, wait_for
from todos
left join dependencies on todo_id = id
where id {in ids};

-- name: remove_steps
delete from plan_steps
where plan_id = :id and ref {in refs};

-- name: by_todo
select plan_id from plan_steps
where todo_id = :id;

-- name: by_short_id
select id from plans
where substr(id, length(id) - length(cast(:ending as text)) + 1) = :ending;

-- name: save
insert into plans (id, title, trusted, queues, token, key, created_by, created_at, notified, origin, checkout, task, start)
values (:id, :title, :trusted, :queues, :token, :key, :created_by, {now}, :notified, :origin, :checkout, :task, :start)
on conflict (id) do update
set queues = excluded.queues, notified = coalesce(plans.notified, excluded.notified), changed = true;

-- name: lock_plan
select id from plans
where id = :id
{for update};

-- name: grow
update plans
set queues = :queues, start = coalesce(:start, start), feedback = coalesce(:feedback, feedback), changed = true
where id = :id;

-- name: set_start
update plans set start = :start
where id = :id and coalesce(start, '') = '';

-- name: move_plans
update plans set start = replace(start, :old, :new), checkout = replace(checkout, :old, :new)
where start <> replace(start, :old, :new) or checkout <> replace(checkout, :old, :new);

-- name: move_work
update todos set work = replace(work, :old, :new)
where work <> replace(work, :old, :new);

-- name: move_checks
update checks set answer = replace(answer, :old, :new)
where answer <> replace(answer, :old, :new);

-- name: set_pull_request
update plans set pull_request = :pull_request
where id = :id;

-- name: set_requirements
update plans set requirements = :requirements
where id = :id;

-- name: shares
select id, requirements from plan_steps
join todos on id = todo_id
where plan_id = :id and state <> 'done';

-- name: of_teams
-- For those of some todos that are steps of a plan with a start, that plan.
select todo_id, plan_id from plan_steps
where todo_id {in ids} and (select start from plans where id = plan_id) <> '';

-- name: assignee
select assignee from plan_steps
join todos on id = todo_id
where plan_id = :id and ref = :ref and assignee is not null;

-- name: spans
select attempts.owner, directory, null, attempts.claimed_at, ended_at from plan_steps
join attempts on attempts.todo_id = plan_steps.todo_id
where plan_id = :id
union all
select owner, null, work, claimed_at, completed_at from plan_steps
join todos on id = todo_id
where plan_id = :id and state = 'done' and claimed_at is not null
order by 4;

-- name: rejections
select todo_id, agent, rejected_at, rejections.reason from rejections
join todos on id = todo_id
where todo_id {in ids} and (trusted or not :trusted_only)
order by rejected_at, number;

-- name: add_steps
insert into plan_steps (plan_id, ref, digest, todo_id)
select :id, ref, digest, todo_id from {rows: ref text, digest text, todo_id text};

-- name: get
select id, title, trusted, queues, created_by, created_at, checkout, task, start, pull_request, feedback, requirements
from plans
where id = :id;

-- name: list
select id, title, trusted, queues, created_by, created_at, checkout, task, start, pull_request, feedback, requirements
from plans
where id < coalesce(:cursor, 'pm')
order by id desc
limit :limit;

-- name: members
select ref, digest, todo_id, case when outcome is not null and (select 1 from todos where id = todo_id) is null then outcome end
from plan_steps
where plan_id = :id;

-- name: counts
select coalesce((select status from step_states where id = todo_id), outcome), count(*) from plan_steps
where plan_id = :id
group by 1;

-- name: works
select todo_id, work from plan_steps
join todos on id = todo_id
where plan_id = :id and work is not null and trusted
order by todo_id desc;

-- name: connected
select id from (
  with recursive reached (id) as (
    select cast(:id as text)
    union
    select case when todo_id = id then after_id else todo_id end from reached
    join dependencies on todo_id = id or after_id = id
  )
  select id from reached limit :limit
) as found;

-- name: dependents
select todo_id from dependencies
where after_id = :id
order by todo_id
limit :limit;

-- name: steps
select id, queue, title, trusted, blocked, owner, (select assignee from todos where todos.id = step_states.id),
       (select work from todos where todos.id = step_states.id),
       (select merge_state from todos where todos.id = step_states.id), status
from step_states
where id {in ids}
order by id;

-- name: edges
select todo_id, after_id, case when standing <> 'done' and (standing <> 'failed' or on_failure <> 'run') then standing end
from dependency_states
where todo_id {in ids}
order by after_id;

-- name: mark_changed
-- `distinct` keeps PostgreSQL from reading all steps of each plan.
update plans set changed = true
where notified is not null and id in (select distinct plan_id from plan_steps where todo_id {in ids});

-- name: changed
select id from plans
where changed and notified is not null
limit 100;

-- name: take_change
update plans set changed = false
where id = :id and changed
returning notified;

-- name: restore_change
update plans set changed = true
where id = :id;

-- name: set_notified
update plans set notified = :state
where id = :id;

-- name: save_outcomes
update plan_steps set outcome = (select status from step_states where id = todo_id)
where todo_id {in ids} and (select 1 from todos where id = todo_id) = 1;

-- name: delete_empty
delete from plans
where (
  select 1 from plan_steps where plan_id = plans.id and (select 1 from todos where todos.id = todo_id) = 1 limit 1
) is null;
