alter table events add column subject text;
alter table events add column is_sample boolean not null default false;

create index idx_events_subject on events (source, subject) where subject is not null;

-- Nobody checked the authors of earlier todos from forges. Dead and cancelled ones are included, since they can be retried.
update todos set trusted = false
where state <> 'done' and exists (
  select 1 from events
  where events.id = todos.event_id
    and (headers like '%"x-github-event"%' or headers like '%"x-gitea-event"%' or headers like '%"x-gitlab-event"%')
);
