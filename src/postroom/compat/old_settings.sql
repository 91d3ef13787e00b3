-- name: rule_sets
select source, version, rules, created_by, created_at from rule_sets
where (source, version) in (select source, max(version) from rule_sets group by source);

-- name: add_rule_set
-- Returns no row if a concurrent edit has taken this version.
insert into rule_sets (source, version, rules, created_by, created_at)
values (:source, :version, :rules, :created_by, {now})
on conflict do nothing
returning version;

-- name: event_todos
select todos.id, queue, rule, todos.event_id from event_todos join todos on todos.id = todo_id
where event_todos.event_id = :id
order by todos.id;

-- name: waiting
select count(*), min(id) from todos
where queue = :queue and state = 'pending' and available_at is null and blocked is null and assignee is null;

-- name: dead_letter
select id, queue, title, reason, attempt, max_attempts, note from todos where id = :id;
