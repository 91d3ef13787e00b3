-- name: start
-- Nothing is started while another run for this todo has not ended: both would work in one folder.
insert into runs (id, runner, agent, todo_id, lease_id, started_at)
values (:id, :runner, :agent, :todo_id, :lease_id, {now})
on conflict do nothing
returning id;

-- name: finish
-- What the agent has said itself by `complete`, `fail` or `release` counts more than how its program ended.
-- A daemon on another machine may have given the run up meanwhile.
update runs
set ended_at = {now}, branch = :branch, session = :session,
    outcome = case when exists (select 1 from todos where id = todo_id and lease_id = runs.lease_id and state = 'done') then 'done'
              else coalesce((select outcome from attempts where todo_id = runs.todo_id and lease_id = runs.lease_id), :outcome) end,
    note = coalesce((select note from attempts where todo_id = runs.todo_id and lease_id = runs.lease_id), :note)
where id = :id and (ended_at is null or outcome = 'expired');

-- name: pause
-- Why an agent starts nothing now, and its run that has not ended. After three failures in a row there is one try in 15 minutes.
select case
  when exists (select 1 from runs where agent = :agent and ended_at is null) then 'is at work'
  when :most <= (select count(*) from runs where runner = :runner and started_at > {now} - 3600000)
    then 'waits, since it had all its runs for this hour'
  when (
    select count(*) = 3 and max(ended_at) > {now} - 900000
    from (
      select outcome, ended_at from runs
      where runner = :runner and ended_at is not null
      order by started_at desc
      limit 3
    ) as latest
    where outcome = 'failed'
  ) then 'waits 15 minutes, since its last three runs failed'
end, (select id from runs where agent = :agent and ended_at is null);

-- name: forget
-- A run without a job file, say after a restored backup, lasts as long as its claim: it may be on another machine.
-- Only the tick decides that a claim is over, since it knows whether the clock was set.
update runs set ended_at = {now}, outcome = 'expired'
where id = :id and ended_at is null and not exists (
  select 1 from todos where id = todo_id and lease_id = runs.lease_id and state = 'claimed'
);

-- name: get
-- Of the last 50 a part of the id is enough.
select * from runs
where id = :id
union all
select * from (select * from runs order by id desc limit 50) as latest
where id <> :id and length(:id) >= 6 and id like '%' || replace(:id, 'run_', '');

-- name: latest
select * from runs
order by id desc
limit 50;

-- name: for_todo
select * from runs
where todo_id = :todo_id
order by id desc;
