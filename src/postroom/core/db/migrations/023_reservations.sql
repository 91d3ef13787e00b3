-- `todo_id` and `lease_id` name the attempt that a reservation ends with. They have no foreign key, so that changes to
-- todos never touch this table.
create table reservations (
  id         text   primary key,
  repository text   not null,
  path       text   not null,
  agent      text   not null,
  reason     text   not null,
  todo_id    text,
  lease_id   text,
  created_at bigint not null,
  expires_at bigint not null,
  unique (repository, agent, path)
);

-- The sessions that the edit hook has already stopped once at a reserved file.
create table reservation_warnings (
  reservation_id text not null references reservations (id) on delete cascade,
  session        text not null,
  path           text not null,
  primary key (reservation_id, session, path)
);
