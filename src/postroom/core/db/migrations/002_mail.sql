create table agents (
  name          text    primary key,
  token         text,
  program       text,
  directory     text,
  status        text,
  status_since  bigint,
  adapter       text,
  address       text,
  endpoint_id   text    unique,
  reach         text    not null default 'any',
  ack_within_ms bigint,
  max_attempts  integer,
  attached_at   bigint,
  seen_at       bigint,
  worked_at     bigint,
  inbox_seq     bigint  not null default 0,
  look_at       bigint,
  held_by       text,
  held_until    bigint,
  waiting_for   text
);

create index idx_agents_due on agents (look_at) where look_at is not null;

create index idx_agents_held on agents (held_until) where held_until is not null;

create table agent_ids (
  id     text primary key,
  agent  text not null references agents (name) on delete cascade
);

create index idx_agent_ids_agent on agent_ids (agent);

create table subscriptions (
  kind   text not null check (kind in ('channel', 'repository', 'queue')),
  topic  text not null,
  agent  text not null references agents (name) on delete cascade,
  primary key (kind, topic, agent)
);

create table messages (
  seq              {serial},
  id               text    not null unique,
  client_id        text    not null default '',
  idempotency_key  text,
  digest           text    not null,
  sender           text    not null,
  recipient        text,
  channel          text,
  kind             text    not null,
  priority         integer not null,
  reply_to         text,
  body             text    not null,
  metadata         text,
  correlation_id   text,
  sender_repo      text,
  target_repo      text,
  provenance       text,
  created_by       text    not null,
  created_at       bigint  not null,
  unique (client_id, idempotency_key)
);

create index idx_messages_reply_to on messages (reply_to) where reply_to is not null;

create index idx_messages_correlation_id on messages (correlation_id) where correlation_id is not null;

create table deliveries (
  message_id       text    not null references messages (id) on delete cascade,
  agent            text    not null references agents (name) on delete cascade,
  endpoint_id      text,
  seq              bigint  not null,
  priority         integer not null,
  state            text    not null default 'pending'
                   check (state in ('pending', 'sending', 'awaiting_ack', 'delivered', 'acknowledged', 'failed')),
  attempts         integer not null default 0,
  max_attempts     integer not null,
  ack_within_ms    bigint,
  due_at           bigint,
  expires_at       bigint,
  reason           text,
  last_error       text,
  inbox_seq        bigint,
  delivered_at     bigint,
  acknowledged_at  bigint,
  updated_at       bigint  not null,
  primary key (message_id, agent)
);

create index idx_deliveries_due on deliveries (agent, due_at) where due_at is not null;

create unique index idx_deliveries_inbox on deliveries (agent, inbox_seq) where inbox_seq is not null;

create index idx_deliveries_expires on deliveries (expires_at) where state = 'pending' and expires_at is not null;

create index idx_deliveries_unacknowledged on deliveries (due_at) where state = 'awaiting_ack';

create index idx_deliveries_failed on deliveries (updated_at) where state = 'failed';

create unique index idx_deliveries_one_in_flight on deliveries (agent) where state = 'sending';

create table notices (
  queue       text    primary key,
  message_id  text,
  agent       text,
  tries       integer not null,
  sent_at     bigint  not null,
  next_at     bigint  not null
);

-- For readers of the swarm's first daemon. A channel's message shows the delivery that has come least far.
create view swarm_messages as
select messages.id as msg_id, sender as from_session, coalesce(recipient, case when channel is null then agent end) as to_session,
       channel, kind, case messages.priority when 0 then 'urgent' when 1 then 'normal' else 'low' end as priority, reply_to,
       body as payload,
       case when state = 'failed' then 'failed' when delivered_at is null then 'queued' else 'handed_off' end as state,
       coalesce(attempts, 0) as attempts, case when state = 'pending' then due_at end as next_retry_at, created_at,
       coalesce(updated_at, created_at) as updated_at, delivered_at as handed_off_at
from messages
left join deliveries on message_id = messages.id and agent = (
  select agent from deliveries as each_one
  where message_id = messages.id
  order by delivered_at is not null, state = 'failed', agent
  limit 1
);
