-- The pull requests that Postroom opened. Rows outlive their todos.
create table pull_requests (
  source     text    not null,
  repository text    not null,
  number     bigint  not null,
  subject    text    not null,
  todo_id    text    not null,
  queue      text    not null,
  title      text    not null,
  url        text    not null,
  branch     text    not null,
  base       text    not null,
  head       text    not null,
  daemon     text    not null,
  folder     text    not null,
  state      text    not null default 'open' check (state in ('open', 'merged', 'closed')),
  rounds     integer not null default 0,
  created_at bigint  not null,
  closed_at  bigint
);

create unique index idx_pull_requests_number on pull_requests (source, lower(repository), number);

create index idx_pull_requests_subject on pull_requests (subject, created_at);

create index idx_pull_requests_open on pull_requests (source, created_at) where state = 'open';

-- Status comments, and other replies while they are being sent. A row without an id may have been posted.
create table replies (
  source text not null,
  thread text not null,
  marker text not null,
  nonce  text not null,
  id     text,
  digest text,
  primary key (source, thread, marker)
);
