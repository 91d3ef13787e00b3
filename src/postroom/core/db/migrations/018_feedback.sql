alter table pull_requests add column stopped_at bigint;

-- The reviews, comments, failed checks, conflicts and head commits of our pull requests that were already handled.
create table feedback_seen (
  source     text   not null,
  repository text   not null,
  number     bigint not null,
  key        text   not null,
  primary key (source, repository, number, key)
);

create index idx_feedback_seen_key on feedback_seen (key);
