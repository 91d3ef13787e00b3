create table events (
  id           text    primary key,
  source       text    not null,
  key          text    not null,
  kind         text    not null,
  title        text    not null,
  decision     text    not null,
  secret       text    not null,
  copy_of      text,
  deliveries   integer not null default 1,
  received_at  bigint  not null,
  digest       text    not null,
  headers      text    not null,
  body         bytea   not null,
  unique (source, key)
);

create index idx_events_digest on events (source, digest, id);

create index idx_events_newest on events (source, id);

create table event_todos (
  event_id  text not null references events (id) on delete cascade,
  todo_id   text not null,
  rule      text not null,
  primary key (event_id, todo_id, rule)
);

create index idx_event_todos_todo on event_todos (todo_id);

create table refusals (
  id           text   primary key,
  source       text   not null,
  reason       text   not null,
  received_at  bigint not null,
  headers      text   not null,
  body         text   not null
);
