alter table todos add column subject text;
alter table todos add column blocked text check (blocked in ('approval', 'answer', 'dependency', 'subject'));
alter table todos add column trusted boolean not null default true;
alter table todos add column approved_by text;
alter table todos add column approved_at bigint;

update todos set blocked = 'dependency' where follows is not null;

-- One todo of a subject is active: claimable, claimed, in backoff, or waiting for an answer. All others are blocked.
create unique index idx_todos_active on todos (subject)
  where subject is not null and state <> 'done' and reason is null and coalesce(blocked, 'answer') = 'answer';

create index idx_todos_subject on todos (subject, id) where subject is not null;

create index idx_todos_next on todos (subject, id) where blocked = 'subject';

create index idx_todos_blocked on todos (blocked, queue, id) where blocked is not null;

create index idx_todos_untrusted on todos (queue) where not trusted and state = 'pending' and available_at is null;

create table questions (
  todo_id     text   not null references todos (id) on delete cascade,
  lease_id    text   not null,
  question    text   not null,
  asked_by    text   not null,
  asked_at    bigint not null,
  answer      text,
  answered_by text,
  answered_at bigint,
  primary key (todo_id, lease_id)
);
