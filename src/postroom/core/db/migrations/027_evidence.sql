-- What Postroom has observed about a run's commit, as a JSON list.
alter table runs add column evidence text not null default '[]';

alter table pull_requests add column program text not null default '';

-- The issues that have had work. These rows and those below outlive their todos.
create table ledger_issues (
  subject    text primary key,
  source     text   not null,
  repository text   not null,
  name       text   not null,
  title      text   not null,
  url        text   not null default '',
  updated_at bigint not null,
  branch     text,
  waiting_id text,
  waits_for  text   not null default '',
  yielded_at bigint,
  hold       text   not null default '',
  held_for   text   not null default '',
  released   text   not null default ''
);

create index idx_ledger_issues_updated on ledger_issues (updated_at, subject);

create index idx_ledger_issues_repository on ledger_issues (lower(repository), updated_at, subject);

create index idx_ledger_issues_name on ledger_issues (lower(name));

create index idx_ledger_issues_waiting on ledger_issues (lower(repository)) where waiting_id is not null;

create index idx_ledger_issues_held on ledger_issues (subject) where hold <> '';

create table ledger_rounds (
  todo_id         text primary key,
  subject         text    not null,
  title           text    not null,
  state           text    not null,
  program         text    not null,
  runs            integer not null,
  tokens          bigint  not null,
  cost_usd        double precision,
  check_command   text,
  check_exit_code integer,
  evidence        text    not null,
  created_at      bigint  not null
);

create index idx_ledger_rounds_subject on ledger_rounds (subject, created_at);

create table ledger_totals (
  repository text   not null,
  program    text   not null,
  merged     bigint not null,
  closed     bigint not null,
  merge_ms   bigint not null,
  cost_usd   double precision not null,
  primary key (repository, program)
);

-- Earlier pull requests are listed and counted, without their program and cost.
insert into ledger_issues (subject, source, repository, name, title, updated_at)
select subject, min(source), min(repository),
       case when subject like 'gitea:%' then substr(subject, 7) when subject like 'git%' then substr(subject, 8) else subject end,
       min(title), max(coalesce(closed_at, created_at))
from pull_requests
group by subject;

insert into ledger_totals (repository, program, merged, closed, merge_ms, cost_usd)
select lower(repository), '', count(*) filter (where state = 'merged'), count(*) filter (where state = 'closed'),
       coalesce(sum(closed_at - created_at) filter (where state = 'merged'), 0), 0
from pull_requests
where state <> 'open'
group by lower(repository);
