-- Where the todo's work is, and its verdict, as JSON. core/work.py has the fields.
alter table todos add column work text;

-- The last outcome that was proposed under a lease, and how many there were.
create table proposals (
  todo_id  text    not null references todos (id) on delete cascade,
  lease_id text    not null,
  outcome  text    not null,
  number   integer not null,
  primary key (todo_id, lease_id)
);

insert into proposals (todo_id, lease_id, outcome, number)
select todo_id, runs.lease_id, proposal, run_tokens.proposals from run_tokens
join runs on runs.id = run_id
where proposal is not null
on conflict do nothing;

alter table run_tokens drop column proposal;

alter table run_tokens drop column proposals;

-- The processes that `postroom run --check` has left beside agent programs.
create table checkers (
  id           text    primary key,
  token        text    not null,
  -- The ids of two processes: the agent program, and the checker.
  program      text    not null unique,
  process      text    not null,
  -- Only for showing. The checker never takes a command from here.
  command      text    not null,
  checks_turns boolean not null,
  seen_at      bigint  not null,
  is_dead      boolean not null default false,
  turn         integer not null default 0,
  is_in_turn   boolean not null default false,
  -- How many failures of turns were mailed since a person spoke.
  turn_mails   integer not null default 0
);

-- What checkers were asked, and their answers. core/check_requests.py explains the kinds.
create table checks (
  id            text primary key,
  checker_id    text not null,
  agent         text not null,
  kind          text not null check (kind in ('start', 'completion', 'verify')),
  todo_id       text references todos (id) on delete cascade,
  lease_id      text,
  repository    text,
  directory     text,
  -- Until when a call waits for the answer, which is mailed afterwards. Null once the agent has been told.
  awaited_until bigint,
  verdict       text,
  answer        text,
  report        text
);

create index idx_checks_todo on checks (todo_id, id);

create index idx_checks_agent on checks (agent, id);

create index idx_checks_awaited on checks (awaited_until) where awaited_until is not null;
