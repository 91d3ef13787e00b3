-- See todos.sql for the marks in braces. Repositories are stored in lower case.

-- name: seen
select key from feedback_seen where source = :source and repository = :repository and number = :number;

-- name: see
insert into feedback_seen (source, repository, number, key)
select :source, :repository, :number, key from {rows: key text}
where true
on conflict do nothing
returning key;

-- name: find_number
select number from feedback_seen where key = :key and source = :source and repository = :repository
order by number desc
limit 1;

-- name: live
-- Newest first: cancelling a todo before its follower would make the follower claimable.
select id, kind, subject <> :subject, lease_id is null, created_at,
       (select max(asked_at) from questions where todo_id = todos.id and answer is null)
from todos
where subject in (:subject, '_outbox:' || :subject) and state <> 'done' and reason is null
order by id desc;

-- name: count_today
select count(*) from todos where subject = :subject and kind = :kind and claimed_at > {now} - 86400000;

-- name: routing
select assignee, priority from todos where id = :id;
