-- The file of a plan that has no title of its own.
alter table plans add column origin text;

-- Planned times whose todos are still to be created, as a JSON list.
alter table schedules add column backlog text;

create index idx_schedules_backlog on schedules (last_at) where backlog is not null;

-- The todos of one series run one at a time. A schedule without overlap is one.
create table series (
  todo_id text primary key,
  name    text not null
);

create index idx_series_name on series (name, todo_id);

-- A schedule's todo has the key schedule:NAME:2026-01-01T00:00:00.000Z.
insert into series (todo_id, name)
select id, name from todos
join schedules on name = substr(idempotency_key, 10, case when length(idempotency_key) > 34 then length(idempotency_key) - 34 else 0 end)
where state <> 'done' and idempotency_key like 'schedule:%' and definition like '%"overlap":false}';
