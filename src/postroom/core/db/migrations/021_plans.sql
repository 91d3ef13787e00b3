create table plans (
  id         text    primary key,
  title      text    not null,
  trusted    boolean not null,
  queues     text    not null,
  token      text    not null,
  key        text,
  created_by text    not null,
  created_at bigint  not null,
  -- The state that its creator knows of, or null if the creator wants no message.
  notified   text,
  changed    boolean not null default true,
  unique (token, key)
);

create index idx_plans_changed on plans (id) where changed and notified is not null;

-- A step outlives its todo, so that another import does not create it again.
create table plan_steps (
  plan_id text not null references plans (id) on delete cascade,
  ref     text not null,
  digest  text not null,
  todo_id text not null,
  primary key (plan_id, ref)
);

create index idx_plan_steps_todo on plan_steps (todo_id);

create index idx_plan_steps_digest on plan_steps (digest);

create view step_states as
select id, queue, title, trusted, blocked, owner,
       case when reason = 'cancelled' then reason when reason is not null then 'dead'
            when blocked is not null then coalesce((
              select 'held' from dependency_states
              where todo_id = todos.id and standing = 'failed' and on_failure <> 'run' limit 1
            ), 'blocked')
            when state = 'pending' then 'waiting' when state = 'claimed' then 'running' else state end as status
from todos;
