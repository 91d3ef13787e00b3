alter table events add column is_polled boolean not null default false;

-- An issue's labels and assignees as JSON, in the events that set them. Gitea's webhooks do not say what changed.
alter table events add column labels text;
alter table events add column assignees text;

create table poll_leases (
  source text primary key,
  holder text,
  expires_at bigint not null default 0,
  paused_until bigint not null default 0
);

create table polls (
  source text not null,
  repository text not null,
  cursor text not null default '',
  polled_at bigint,
  next_at bigint not null,
  failures integer not null default 0,
  error text,
  fix text,
  quota_remaining bigint,
  quota_limit bigint,
  wakes integer not null default 0,
  primary key (source, repository)
);
