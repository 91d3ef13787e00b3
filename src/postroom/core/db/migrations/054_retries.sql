-- Each time that somebody has given a failed todo new attempts. The last six columns have what the todo said until then.
create table retries (
  todo_id      text   not null references todos (id) on delete cascade,
  retried_by   text   not null,
  retried_at   bigint not null,
  owner        text,
  claimed_at   bigint,
  reason       text,
  note         text,
  dismissed_at bigint,
  updated_at   bigint not null
);

create index idx_retries_todo on retries (todo_id);
