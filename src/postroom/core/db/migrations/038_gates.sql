-- The questions that only an explicit approval passes. Each has the lease of its row in `questions`.
-- A plan's row exists from the start of the run that writes it, and gets its number and text at the end.
create table gates (
  lease_id text    primary key,
  todo_id  text    not null references todos (id) on delete cascade,
  subject  text    not null,
  kind     text    not null,
  number   integer not null,
  text     text    not null
);

create index idx_gates_subject on gates (subject);
create index idx_gates_todo on gates (todo_id);
