-- Blocked todos: subjects, approval and questions. See todos.sql for the marks in braces and for 253370764800000.

-- name: idle_subjects [postgresql]
-- Subjects with blocked todos and no active one. The recursion reads one index entry a subject, however many todos wait.
select subject from (
  with recursive waiting (subject) as (
    select min(subject) from todos where blocked = 'subject'
    union all
    select (select min(subject) from todos where blocked = 'subject' and subject > waiting.subject) from waiting
    where subject is not null
  )
  select subject from waiting
) as found
where subject is not null and not exists (
  select 1 from todos as active
  where active.subject = found.subject and active.state <> 'done' and active.reason is null
    and coalesce(active.blocked, 'answer') = 'answer'
);

-- name: idle_subjects [sqlite]
-- Left to itself, SQLite picks idx_todos_blocked and reads all waiting todos for each subject.
select subject from (
  with recursive waiting (subject) as (
    select min(subject) from todos indexed by idx_todos_next where blocked = 'subject'
    union all
    select (select min(subject) from todos indexed by idx_todos_next where blocked = 'subject' and subject > waiting.subject)
    from waiting
    where subject is not null
  )
  select subject from waiting
) as found
where subject is not null and not exists (
  select 1 from todos as active
  where active.subject = found.subject and active.state <> 'done' and active.reason is null
    and coalesce(active.blocked, 'answer') = 'answer'
);

-- name: advance
-- The oldest todo of each idle subject becomes its active one. A delayed todo does not hold up the others.
-- PostgreSQL would plan `not exists` as a join that reads the active todos of all subjects.
update todos set blocked = null, available_at = null
where id in ({batch by payload: from todos where id in (
  select (
    select id from todos
    where blocked = 'subject' and subject = rows.name and available_at + 0 = 253370764800000
    order by subject, id
    limit 1
  )
  from {rows: name text}
  where (
    select 1 from todos as active
    where active.subject = rows.name and active.state <> 'done' and active.reason is null
      and coalesce(active.blocked, 'answer') = 'answer'
  ) is null
)}) and coalesce(blocked, '') = 'subject'
returning id, queue, state, owner;

-- name: join_follow_ups
-- Before a retry, a todo without a subject takes that of its follow-ups, or it could run beside one on the same branch.
update todos set subject = 'todo:' || id
where id {in ids} and subject is null and reason is not null
  and exists (select 1 from todos as later where later.subject = 'todo:' || todos.id);

-- name: needs_approval
select 1 from todos
where not trusted and state = 'pending' and available_at is null and queue {in queues}
limit 1;

-- name: require_approval
update todos set blocked = 'approval', available_at = 253370764800000, lease_id = null, updated_at = {now}
where id in (
  {batch by payload: from todos where not trusted and state = 'pending' and available_at is null and queue {in queues}}
) and not trusted and state = 'pending' and available_at is null
returning id, queue, state, owner;

-- name: awaits_approval
select 1 from todos
where id = :id and blocked = 'approval'
{for update};

-- name: approve
update todos
set trusted = true, approved_by = :name, approved_at = {now}, updated_at = {now},
    available_at = case when blocked = 'approval' and subject is null then null else available_at end,
    blocked = case when blocked = 'approval' then case when subject is not null then 'subject' end else blocked end
where id = :id and not trusted and (event_id = :event_id or cast(:event_id as text) is null)
  and updated_at = coalesce(:updated_at, updated_at)
returning id, queue;

-- name: approve_work
-- A follow-up may just have replaced the commit.
update todos set work = :work, updated_at = {now}
where id = :id and work like '%"commit": "' || :commit || '"%';

-- name: next_unapproved
select id, queue from todos
where id in (
  select (
    select id from todos
    where blocked = 'approval' and queue = name and (assignee is null or assignee = :owner) and not exists (
      select 1 from todos as active
      where active.subject = todos.subject and active.state <> 'done' and active.reason is null
        and coalesce(active.blocked, 'answer') = 'answer'
    )
    order by blocked, queue, id
    limit 1
  )
  from queues
  where name {in queues} and not paused
)
order by id;

-- name: ask
-- Follows `todos.release` in its transaction.
update todos set blocked = 'answer', available_at = 253370764800000
where id {in ids};

-- name: add_questions
insert into questions (todo_id, lease_id, question, asked_by, asked_at)
select todos.id, rows.lease_id, rows.note, owner, {now}
from {rows: id text, lease_id text, note text}
join todos on todos.id = rows.id;

-- name: resume
-- Questions are numbered from 1, and the open one is the last.
update todos set blocked = null, available_at = null, updated_at = {now}
where id = :id and blocked = 'answer'
  and (cast(:question as integer) is null or :question = (select count(*) from questions where todo_id = :id))
returning id, queue;

-- name: answer
update questions set answer = :answer, answered_by = :name, answered_at = {now}
where todo_id = :id and lease_id = (
  select lease_id from questions where todo_id = :id and answer is null order by asked_at desc limit 1
);

-- name: questions
select todo_id, question, asked_by, asked_at, answer, answered_by, answered_at,
       coalesce((select kind from gates where lease_id = questions.lease_id and kind <> 'planning'), 'question')
from questions
where todo_id {in ids}
order by asked_at;

-- name: copy_questions
insert into questions (todo_id, lease_id, question, asked_by, asked_at, answer, answered_by, answered_at)
select :successor_id, lease_id, question, asked_by, asked_at, answer, answered_by, answered_at from questions
where todo_id = :id;

-- name: copy_asking_attempts
insert into attempts (todo_id, lease_id, owner, claimed_at, ended_at, outcome, note)
select :successor_id, lease_id, owner, claimed_at, ended_at, outcome, note from attempts
where todo_id = :id and lease_id in (select lease_id from questions where todo_id = :id);

-- name: yield_turn
update todos set blocked = 'subject', available_at = 253370764800000, lease_id = null
where subject = :subject and id > :successor_id and state = 'pending' and available_at is null
returning id;
