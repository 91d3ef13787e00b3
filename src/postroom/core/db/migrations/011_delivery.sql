-- Whether an attempt with an unknown outcome may have reached the agent.
alter table deliveries add column in_doubt boolean not null default false;

update deliveries set in_doubt = true
where last_error like '%it may have arrived already';

-- Release 0.2 put the URLs of webhook receivers and opencode servers into errors, credentials included.
update deliveries
set last_error = case
  when last_error like '% wants no more messages%' then agent || ' answered 410'
  when last_error like '% answered ___' then agent || substr(last_error, length(last_error) - 12)
  else 'the request for ' || agent || ' failed'
end || case when in_doubt then '; it may have arrived already' else '' end
where last_error like '%://%';

update agents set status = null, status_since = null, waiting_for = null
where adapter in ('webhook', 'opencode') and (status like '%://%' or waiting_for like '%://%');

-- Receivers that have asked for a pause.
create table throttles (
  agent    text    primary key,
  ends_at  bigint  not null
);

-- Which daemons have opencode servers or webhook receivers in their settings.
create table dispatchers (
  name     text    not null,
  adapter  text    not null,
  seen_at  bigint  not null,
  primary key (name, adapter)
);

-- Endpoints that a daemon could not find and leaves to the others. A miss is not conclusive if a server was down.
create table endpoint_misses (
  endpoint_id  text     not null,
  dispatcher   text     not null,
  conclusive   boolean  not null,
  missed_at    bigint   not null,
  primary key (endpoint_id, dispatcher)
);
