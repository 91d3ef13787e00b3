create table schedules (
  name         text    primary key,
  -- The request that set it, as JSON.
  definition   text    not null,
  token        text    not null,
  created_by   text    not null,
  -- Null while it is paused.
  next_at      bigint,
  last_at      bigint,
  last_todo_id text,
  skipped_at   bigint,
  skip_reason  text    check (skip_reason in ('overlap', 'missed', 'revoked', 'invalid'))
);

create index idx_schedules_next on schedules (next_at) where next_at is not null;
