-- The repository in which a todo was created, and the one in which an agent works.
alter table todos add column repository text;

alter table agents add column repository text;

create index idx_todos_creator on todos (created_by, created_at) where repository is not null;

create index idx_todos_assigned on todos (assignee, queue, priority desc, id)
  where assignee is not null and state = 'pending' and available_at is null;

-- The folder in which the attempt's owner worked.
alter table attempts add column directory text;

-- Why a todo was released, if its owner did not do that: exit, taken_back or undone.
alter table attempts add column cause text;

-- Until when changes have been searched for news.
alter table clock add column news_read_at bigint;

-- Each notice that told an agent to claim a todo. queue/waking/model.py explains the states.
create table wakes (
  message_id      text    primary key references messages (id) on delete cascade,
  agent           text    not null,
  launch          text    not null,
  todo_id         text    not null,
  todo_claimed_at bigint,
  is_assigned     boolean not null,
  sent_at         bigint  not null,
  state           text    not null default 'open',
  -- True until the agent gets work done, or the notice is withdrawn. Such notices lengthen the agent's backoff.
  is_unproductive boolean not null default true
);

create unique index idx_wakes_one_per_agent on wakes (agent) where state in ('open', 'overdue');

create unique index idx_wakes_one_per_todo on wakes (todo_id) where state = 'open';

create index idx_wakes_todo on wakes (todo_id);

create index idx_wakes_unproductive on wakes (launch) where is_unproductive;

update deliveries set state = 'failed', reason = 'cancelled', due_at = null
where state = 'pending' and message_id in (select message_id from notices);

drop table notices;
