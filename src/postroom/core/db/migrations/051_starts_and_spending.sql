-- False while a worker holds the todo in advance. If such a lease runs out, the attempt does not count.
alter table todos add column is_started boolean not null default true;

-- What each run has cost its subject since more spending was last approved. It outlasts the todos and their runs.
create table spending (
  run_id         text   primary key,
  subject        text   not null,
  started_at     bigint not null,
  cost_usd       double precision,
  unreported_usd double precision
);

create index idx_spending_subject on spending (subject, started_at);

insert into spending (run_id, subject, started_at, cost_usd, unreported_usd)
select id, subject, started_at, cost_usd, unreported_usd from runs
where subject is not null and (cost_usd > 0 or unreported_usd > 0);

-- Which events each daemon's [[notify]] targets want, for embedded clients. It has no URL.
create table notify_targets (
  daemon text not null,
  name   text not null,
  events text not null,
  queues text not null,
  primary key (daemon, name)
);
