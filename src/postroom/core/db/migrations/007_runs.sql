-- Each start of an agent program for a todo.
create table runs (
  id          text   primary key,
  runner      text   not null,
  agent       text   not null,
  todo_id     text   not null references todos (id) on delete cascade,
  lease_id    text   not null,
  started_at  bigint not null,
  ended_at    bigint,
  outcome     text,
  note        text   not null default '',
  branch      text,
  session     text
);

create index idx_runs_todo on runs (todo_id);

create index idx_runs_runner on runs (runner, started_at);

create unique index idx_runs_one_for_an_agent on runs (agent) where ended_at is null;

create unique index idx_runs_one_for_a_todo on runs (todo_id) where ended_at is null;
