alter table runs add column subject text;
alter table runs add column program text;
alter table runs add column repository text;
alter table runs add column workspace text;
alter table runs add column base text;
alter table runs add column phase text;
alter table runs add column summary text not null default '';
alter table runs add column base_commit text;
alter table runs add column head_commit text;
alter table runs add column changed boolean not null default false;
alter table runs add column other_branches text not null default '[]';
alter table runs add column check_command text;
alter table runs add column check_exit_code integer;
alter table runs add column check_output text;
alter table runs add column rounds integer not null default 0;
alter table runs add column warnings text not null default '[]';
alter table runs add column input_tokens bigint not null default 0;
alter table runs add column cached_tokens bigint not null default 0;
alter table runs add column output_tokens bigint not null default 0;
alter table runs add column cost_usd double precision;
alter table runs add column stopped_by text;

update runs set subject = 'todo:' || todo_id, changed = branch is not null;

create index idx_runs_subject on runs (subject, id);

-- The runs of a subject share a branch and a workspace.
create unique index idx_runs_one_for_a_subject on runs (subject) where ended_at is null;

-- A run's token, and the last outcome proposed with it. The row is deleted when the run ends.
create table run_tokens (
  run_id    text    primary key references runs (id) on delete cascade,
  digest    text    not null unique,
  proposal  text,
  proposals integer not null default 0
);

create table runner_pauses (
  runner     text   primary key,
  cause      text   not null,
  reason     text   not null,
  started_at bigint not null,
  ends_at    bigint not null
);

-- Totals outlive runs, which are deleted with their todos. `day` counts UTC days since 1970.
create table runner_costs (
  runner        text    not null,
  day           bigint  not null,
  runs          integer not null,
  input_tokens  bigint  not null,
  cached_tokens bigint  not null,
  output_tokens bigint  not null,
  cost_usd      double precision,
  primary key (runner, day)
);
