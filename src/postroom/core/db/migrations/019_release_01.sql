alter table queues add column backoff_s double precision not null default 30;
alter table queues add column backoff_cap_s double precision not null default 900;
alter table queues add column keep_done_s bigint not null default 1209600;
alter table queues add column keep_dead_s bigint not null default 7776000;

-- Only `compat/` uses these two: rules that were edited through the API, and the keys of repeatable requests.
create table rule_sets (
  source     text    not null,
  version    integer not null,
  rules      text    not null,
  created_by text    not null,
  created_at bigint  not null,
  primary key (source, version)
);

create table request_keys (
  token      text    not null,
  key        text    not null,
  digest     text    not null,
  ids        text    not null,
  finished   boolean not null default false,
  created_at bigint  not null,
  primary key (token, key)
);

create index idx_request_keys_created_at on request_keys (created_at);
