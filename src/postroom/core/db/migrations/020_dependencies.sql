-- Whether the todo has predecessors or dependents, or is a step of a plan. Other todos never read the table below.
alter table todos add column linked boolean not null default false;

-- What became of the todo's pull request, if it has one: 'open', 'merged' or 'closed'.
alter table todos add column merge_state text;

update todos set merge_state = 'open'
where state = 'done' and subject in (select subject from pull_requests where state = 'open');

create table dependencies (
  todo_id    text not null references todos (id) on delete cascade,
  after_id   text not null,
  on_failure text not null check (on_failure in ('hold', 'cancel', 'run')),
  wait_for   text not null check (wait_for in ('merge', 'done')),
  primary key (todo_id, after_id)
);

create index idx_dependencies_after on dependencies (after_id, todo_id);

-- `standing` is the predecessor's state as its dependent sees it.
create view dependency_states as
select todo_id, after_id, on_failure, wait_for, (
  select case when reason is not null then 'failed'
              when state <> 'done' then 'unfinished'
              when wait_for = 'merge' and merge_state = 'open' then 'unmerged'
              when wait_for = 'merge' and merge_state = 'closed' then 'failed'
              else 'done' end
  from todos where id = after_id
) as standing
from dependencies;

create index idx_todos_unmerged on todos (id) where merge_state in ('open', 'closed');
