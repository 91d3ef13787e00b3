-- The subjects that Postroom looks at on a forge. One is due while `wakes` is greater than `looked`.
create table issues (
  source     text   not null,
  subject    text   not null,
  repository text   not null,
  item       text   not null,
  since      bigint not null,
  wakes      bigint not null default 0,
  looked     bigint not null default 0,
  settled_at bigint,
  digest     text   not null default '',
  verdict    text   not null default '',
  problem    text,
  primary key (source, subject)
);

create index idx_issues_item on issues (source, lower(repository), item);

create index idx_issues_due on issues (source) where wakes > looked;

create index idx_issues_problem on issues (source) where problem is not null;

-- What became of each label, comment and review. Rows outlive their events and todos.
create table requests (
  source      text    not null,
  key         text    not null,
  subject     text    not null,
  kind        text    not null check (kind in ('label', 'comment', 'review')),
  on_pull     boolean not null,
  actor       text    not null,
  made_at     bigint  not null,
  url         text    not null,
  disposition text    not null check (disposition in ('started', 'joined', 'answered', 'declined')),
  reason      text    not null,
  todo_id     text,
  is_pending  boolean not null,
  message_id  text,
  decided_at  bigint  not null,
  primary key (source, key)
);

create index idx_requests_subject on requests (subject, decided_at);

create index idx_requests_todo on requests (todo_id) where todo_id is not null;

-- The commits that Postroom has pushed for a subject, also before a pull request has them.
create table pushes (
  source  text not null,
  subject text not null,
  head    text not null,
  primary key (source, subject, head)
);

-- The sources that each daemon writes back to, for the processes that do not have them in their settings.
create table outlets (
  source   text    not null,
  daemon   text    not null,
  provider text    not null,
  publish  boolean not null,
  replies  boolean not null,
  responds boolean not null,
  primary key (source, daemon)
);

-- Polling also follows the pull requests of repositories that only send webhooks.
insert into polls (source, repository, next_at)
select distinct source, lower(repository), 0 from pull_requests where state = 'open'
on conflict do nothing;
