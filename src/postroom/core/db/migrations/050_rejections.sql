-- Each time that a check has sent a completion back. The number counts within one attempt.
create table rejections (
  todo_id     text    not null references todos (id) on delete cascade,
  lease_id    text    not null,
  number      integer not null,
  agent       text    not null,
  rejected_at bigint  not null,
  reason      text    not null,
  primary key (todo_id, lease_id, number)
);

-- The check gave no verdict, for a cause that the other todos of its repository share.
alter table checks add column has_shared_cause boolean not null default false;

-- It had the keys of requests for a day. A todo or a message now has its own key.
drop table request_keys;
