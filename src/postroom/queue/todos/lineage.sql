-- What comes before a todo. See todos.sql for the marks in braces.

-- fragment: ancestors
with recursive ancestors (id) as (
  select after_id from dependencies where todo_id = :todo_id
  union
  select after_id from ancestors join dependencies on todo_id = ancestors.id
)
select id from ancestors;

-- name: follow_ups
-- The todos outside of any plan that come after these, directly or through others of their kind.
with recursive later (id) as (
  select todo_id from dependencies
  where after_id {in ids} and not exists (select 1 from plan_steps where plan_steps.todo_id = dependencies.todo_id)
  union
  select todo_id from later join dependencies on after_id = later.id
  where not exists (select 1 from plan_steps where plan_steps.todo_id = dependencies.todo_id)
)
select id from later;

-- name: ancestors
{lineage.ancestors};

-- name: revised
select after_id from dependencies
where todo_id = :todo_id and revises;

-- name: edges
select todo_id, after_id from dependencies
where todo_id {in ids};

-- name: handovers
select id, trusted, work, (select min(ref) from plan_steps where todo_id = todos.id),
       coalesce(merge_state, '') = 'merged', (select min(plan_id) from plan_steps where todo_id = todos.id)
from todos
where id {in ids} and state = 'done' and work is not null
order by id;

-- name: after_strangers
-- Those of some todos that come after the work of a stranger or on a fork, directly or not.
with recursive earlier (todo_id, id) as (
  select todo_id, after_id from dependencies where todo_id {in ids}
  union
  select earlier.todo_id, after_id from earlier join dependencies on dependencies.todo_id = earlier.id
)
select distinct todo_id from earlier
where (
  select work is not null and (not trusted or exists (select 1 from runs where runs.todo_id = todos.id and has_foreign_code))
  from todos where todos.id = earlier.id
);

-- name: plan
-- The todo's ref, its plan, and whether the todo comes after all other steps.
select ref, plans.id, case when trusted then title else '' end, checkout, start, not exists (
  select 1 from plan_steps as other
  where other.plan_id = plans.id and other.todo_id <> :todo_id and other.todo_id not in ({lineage.ancestors})
    and coalesce((select reason from todos where id = other.todo_id), '') <> 'cancelled'
)
from plan_steps
join plans on plans.id = plan_id
where todo_id = :todo_id
order by plans.id
limit 1;
