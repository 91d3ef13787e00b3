-- name: record
-- A request that is known already is only counted, when the first one is stored.
-- The rows must differ in key and in digest. JSON cannot carry bytes, so `bodies` is all bodies, concatenated.
-- `between` with `order by` selects the index. With `=` and no statistics, PostgreSQL reads all events of the source.
insert into events (id, source, key, kind, title, decision, secret, copy_of, received_at, digest, headers, body,
                    subject, is_sample, is_polled, labels, assignees)
select id, source, key, kind, title, decision, secret,
       (select id from events
        where may_be_copied and source = rows.source and digest between rows.digest and rows.digest and key <> rows.key
        order by digest, id limit 1),
       {now}, digest, headers, case when size = length(:bodies) then :bodies else substr(:bodies, start + 1, size) end,
       subject, is_sample, is_polled, labels, assignees
from {rows: id text, source text, key text, kind text, title text, decision text, secret text, may_be_copied boolean,
            digest text, headers text, start integer, size integer, subject text, is_sample boolean, is_polled boolean,
            labels text, assignees text}
where true
on conflict (source, key) do update set deliveries = events.deliveries + 1
returning source, key, id;

-- name: same_body
-- See `record` for `between`.
select id, key, {now} - received_at, not exists (
  select 1 from event_todos
  join todos on todos.id = todo_id
  where event_todos.event_id = events.id and state <> 'done' and reason is null
)
from events
where source = :source and digest between :digest and :digest
order by digest desc, id desc
limit 1;

-- name: decide_again
update events set kind = :kind, title = :title, decision = :decision
where id = :id;

-- name: link
insert into event_todos (event_id, todo_id, rule)
select event_id, id, rule from {rows: event_id text, id text, rule text}
where true
on conflict do nothing;

-- name: todos
select event_todos.event_id, todo_id, rule, queue, todos.title from event_todos
left join todos on todos.id = todo_id
where event_todos.event_id {in ids}
order by todo_id;

-- name: trusted_by_key
select todos.queue, idempotency_key, payload from {rows: queue text, key text}
join todos on todos.queue = rows.queue and idempotency_key = rows.key
where state <> 'done' and reason is null and trusted;

-- name: unapproved
select distinct todos.id, todos.event_id, payload, trusted, todos.title from events
join event_todos on event_todos.event_id = events.id
join todos on todos.id = todo_id and todos.event_id = events.id
where events.source = :source and events.subject = :subject and not trusted and state <> 'done' and reason is null
order by todos.id;

-- name: with_history
-- The subjects for which `issues.work` may find something. See `record` for `between`.
select subject from {rows: id text, source text, subject text}
where coalesce(
  (select id from events where source = rows.source and subject between rows.subject and rows.subject and id <> rows.id
   order by subject limit 1),
  (select id from todos where subject between rows.subject and rows.subject order by subject limit 1)
) is not null;

-- name: previous_lists
-- `id || ''` keeps the planner from reading all events in the order of their ids.
select
  (select labels from events where source = :source and subject = :subject and labels is not null order by id || '' desc limit 1),
  (select assignees from events where source = :source and subject = :subject and assignees is not null order by id || '' desc limit 1);

-- name: is_trusted
select 1 from event_todos
join todos on todos.id = todo_id and todos.event_id = event_todos.event_id
where event_todos.event_id = :id and trusted;

-- name: waiting
select id, event_id, payload, trusted, title from todos
where queue = :queue and idempotency_key = :key and state <> 'done' and reason is null and lease_id is null
{for update};

-- name: unfinished_before
-- Newest first: cancelling a todo before its follower would make the follower claimable.
select todos.id, payload from events
join event_todos on event_todos.event_id = events.id
join todos on todos.id = todo_id and todos.event_id = events.id
where events.source = :source and events.kind = :kind and events.id < :id and state <> 'done' and reason is null
order by todos.id desc;

-- name: get
select id, source, key, kind, title, decision, secret, copy_of, deliveries, received_at from events
where id = :id;

-- name: get_short
select id, source, key, kind, title, decision, secret, copy_of, deliveries, received_at from events
where id in (
  select id from (select id from events order by id desc limit 10000) as newest where id like '%' || replace(:id, '_', '_%') || '%'
)
limit 5;

-- name: request
select headers, body, is_sample, is_polled from events
where id = :id;

-- name: find
select id, source, key, kind, title, decision, secret, copy_of, deliveries, received_at from events
where id < coalesce(:cursor, 'ew')
order by id desc
limit :limit;

-- name: find_by_source
select id, source, key, kind, title, decision, secret, copy_of, deliveries, received_at from events
where source = :source and id < coalesce(:cursor, 'ew')
order by id desc
limit :limit;

-- name: count
-- The events of a source after this id, and how many of them made no todo.
select count(*), count(case when not exists (select 1 from event_todos where event_id = id) then 1 end) from events
where source = :source and id > :since;

-- name: delete_old
-- The events of todos that are kept are kept too.
delete from events
where id in ({batch by body: from events where id in (
  select id from (select id, received_at from events order by id limit 1000) as oldest
  where received_at < {now} - :keep_ms
    and not exists (select 1 from event_todos join todos on todos.id = todo_id where event_todos.event_id = oldest.id)
)});

-- name: refuse
insert into refusals (id, source, reason, received_at, headers, body)
values (:id, :source, :reason, {now}, :headers, :body);

-- name: delete_refusals
delete from refusals
where id <= (select id from refusals order by id desc limit 1 offset :keep);

-- name: refusals
select id, source, reason, received_at, headers, body from refusals
order by id desc;
