-- The status problems that a daemon has seen lately, so that each is notified once across daemons and restarts.
create table seen_problems (
  key           text    primary key,
  first_seen_at bigint  not null,
  last_seen_at  bigint  not null,
  notified      boolean not null default false
);
