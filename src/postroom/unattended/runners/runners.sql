-- name: start
-- Unique indexes allow one unfinished run for each agent, todo and subject.
insert into runs (id, runner, agent, todo_id, lease_id, started_at, subject, program, repository, workspace, base,
                  check_command, protocol, taken_by, has_foreign_code, is_review, daemon, machine, phase)
values (:id, :runner, :agent, :todo_id, :lease_id, {now}, :subject, :program, :repository, :workspace, :base,
        :check_command, :protocol, :taken_by, :has_foreign_code, :is_review, :daemon, :machine, 'prepare')
on conflict do nothing
returning id;

-- name: lock
-- A daemon on another machine may have given the run up meanwhile; its report still counts.
select * from runs
where id = :id and (ended_at is null or outcome = 'expired')
{for update};

-- name: observe
-- A supervisor that replaces a killed one knows neither session nor usage, so these never go back.
update runs
set phase = :phase, session = coalesce(:session, session), summary = :summary, branch = :branch,
    base_commit = :base_commit, head_commit = :commit, changed = :changed, other_branches = :other_branches,
    check_command = coalesce(:check_command, check_command),
    check_exit_code = :check_exit_code, check_output = coalesce(:check_output, check_output), warnings = :warnings,
    rounds = :rounds, input_tokens = :input_tokens, cached_tokens = :cached_tokens, output_tokens = :output_tokens,
    cost_usd = :cost_usd, unreported_usd = :unreported_usd,
    refusals = :refusals, evidence = :evidence, review = coalesce(:review, review)
where id = :id;

-- name: finish
-- The todo's record of this lease wins, since somebody else may have ended the attempt.
update runs
set ended_at = {now}, phase = null,
    outcome = case
      when exists (select 1 from todos where id = todo_id and lease_id = runs.lease_id and state = 'done') then 'done'
      when exists (select 1 from questions where todo_id = runs.todo_id and lease_id = runs.lease_id) then 'asked'
      else coalesce((select outcome from attempts where todo_id = runs.todo_id and lease_id = runs.lease_id), :outcome)
    end,
    note = coalesce((select note from attempts where todo_id = runs.todo_id and lease_id = runs.lease_id), :note)
where id = :id and (ended_at is null or outcome = 'expired')
returning outcome;

-- name: replace_commit
update runs set head_commit = :commit
where id = :id;

-- name: mark_pushed
-- A run's commit includes the earlier work on its branch.
update runs set work_state = 'pushed'
where subject = :subject and (id = :id or work_state = 'local' and daemon = :daemon and started_at < :started_at);

-- name: abandon_elsewhere
update runs set work_state = 'abandoned'
where subject = :subject and work_state = 'local' and daemon <> :daemon and not is_review;

-- name: abandon
update runs set work_state = 'abandoned'
where subject = :subject and work_state = 'local' and coalesce(daemon, :daemon) = :daemon;

-- name: set_evidence
update runs set evidence = :evidence
where id = :id;

-- name: stop
update runs set stopped_by = coalesce(stopped_by, :name)
where id = :id and ended_at is null
returning id;

-- name: forget
-- A run without a job file, say after a restored backup, lasts as long as its claim: it may be on another machine.
-- Only the tick decides that a claim is over, since it knows whether the clock was set.
update runs set ended_at = {now}, outcome = 'expired', phase = null
where id = :id and ended_at is null and not exists (
  select 1 from todos where id = todo_id and lease_id = runs.lease_id and state = 'claimed'
);

-- name: get
-- Of the last 50 a part of the id is enough.
select *, (select title from todos where todos.id = todo_id) from runs
where id = :id
union all
select *, (select title from todos where todos.id = todo_id) from (select * from runs order by id desc limit 50) as latest
where id <> :id and length(:id) >= 6 and id like '%' || replace(:id, 'run_', '');

-- name: page
select *, (select title from todos where todos.id = todo_id) from runs
where id < coalesce(:cursor, 's') and (runner = :runner or cast(:runner as text) is null)
order by id desc
limit :limit;

-- name: page_for_todo
select *, (select title from todos where todos.id = todo_id) from runs
where todo_id = :todo_id and id < coalesce(:cursor, 's') and (runner = :runner or cast(:runner as text) is null)
order by id desc
limit :limit;

-- name: for_subject
select runs.*, title from runs
join todos on todos.id = todo_id
where runs.subject = :subject
order by runs.id;

-- name: unfinished
select * from runs
where ended_at is null;

-- name: active_todo
-- The todo that has a subject's turn. The first one may lack a subject of its own.
select id from todos
where (subject = :subject or id = :todo_id) and state <> 'done' and reason is null
  and coalesce(blocked, 'answer') = 'answer';

-- name: add_token
insert into run_tokens (run_id, digest) values (:id, :digest);

-- name: remove_token
delete from run_tokens
where run_id = :id;

-- name: by_token
select runs.* from run_tokens
join runs on id = run_id
where digest = :digest and ended_at is null;

-- name: is_under_way
select 1 from runs
where id = :id and ended_at is null and stopped_by is null
{for update};

-- name: add_cost
insert into program_costs (runner, day, program, runs, done, failed, input_tokens, cached_tokens, output_tokens, cost_usd)
values (:runner, {now} / 86400000, :program, :runs, :done, :failed, :input_tokens, :cached_tokens, :output_tokens, :cost_usd)
on conflict (runner, day, program) do update
set runs = program_costs.runs + excluded.runs, done = program_costs.done + excluded.done,
    failed = program_costs.failed + excluded.failed, input_tokens = program_costs.input_tokens + excluded.input_tokens,
    cached_tokens = program_costs.cached_tokens + excluded.cached_tokens,
    output_tokens = program_costs.output_tokens + excluded.output_tokens,
    cost_usd = coalesce(program_costs.cost_usd + excluded.cost_usd, program_costs.cost_usd, excluded.cost_usd);

-- name: add_estimate
-- It counts for the day on which its run began, so that a report after midnight takes it back from the same day.
update program_costs
set unreported_usd = nullif(round(cast(coalesce(unreported_usd, 0) + :unreported_usd as numeric), 6), 0)
where runner = :runner and day = :day and program = :program;

-- name: today
select {now} / 86400000;

-- name: costs
select * from program_costs
where day > {now} / 86400000 - :days
order by day desc, runner, program;

-- name: lock_budget [postgresql]
select pg_advisory_xact_lock(7376, 0);

-- name: lock_budget [sqlite]
select 1;

-- name: reserve
update runs set budget_usd = :budget_usd
where id = :id;

-- fragment: total_usd
(coalesce(cost_usd, 0) + coalesce(unreported_usd, 0));

-- name: balance
-- What is spent today, what unfinished runs may still spend, and the end of the day.
select (select coalesce(sum({runners.total_usd}), 0) from program_costs
        where runner {in runners} and day = {now} / 86400000),
       (select coalesce(sum(case when runner {in runners} then budget_usd - {runners.total_usd} end), 0) from runs
        where ended_at is null and budget_usd > {runners.total_usd}),
       ({now} / 86400000 + 1) * 86400000;

-- name: total_costs
select runner, cast(sum(runs) as bigint), cast(sum(input_tokens) as bigint), cast(sum(cached_tokens) as bigint),
       cast(sum(output_tokens) as bigint), coalesce(sum(cost_usd), 0), coalesce(sum(unreported_usd), 0)
from program_costs
group by runner;

-- name: pause
-- A reset time in the past or over 32 days away is ignored. A longer pause stays. If the same trouble
-- comes back within five minutes, the pause keeps its start.
insert into runner_pauses (holder, cause, reason, started_at, ends_at)
values (:holder, :cause, :reason, {now}, case
  when cast(:ends_at as bigint) between {now} and {now} + 2764800000 then cast(:ends_at as bigint) else {now} + :default_ms
end)
on conflict (holder) do update
set cause = excluded.cause, reason = excluded.reason, ends_at = excluded.ends_at,
    started_at = case when runner_pauses.cause = excluded.cause and runner_pauses.ends_at > {now} - 300000
                 then runner_pauses.started_at else excluded.started_at end
where excluded.ends_at > runner_pauses.ends_at;

-- name: resume
delete from runner_pauses
where holder {in holders} and cause <> :kept;

-- name: renew_pause
update runner_pauses set reason = :reason, ends_at = {now} + :length_ms
where holder = :holder;

-- name: exempt
insert into pause_exemptions (holder, subject)
select holder, :subject from runner_pauses
where holder {in holders} and ends_at > {now}
on conflict (holder, subject) do update set subject = excluded.subject
returning holder;

-- name: exemptions
select subject from pause_exemptions
where holder = :holder;

-- name: last_outcomes
select outcome, subject from runs
where runner = :runner and ended_at is not null and taken_by is null
order by started_at desc
limit :limit;

-- name: pauses
-- Stored pauses, and those that follow from each runner's limits. The one that ends last comes last.
select holder, cause, reason, started_at, ends_at from runner_pauses
where ends_at > {now}
union all
select runner, 'rate_limit', 'it had all its runs for this hour (runs_an_hour = ' || runs_an_hour || ')', max(started_at), min(started_at) + 3600000
from {rows: name text, runs_an_hour bigint}
join runs on runner = name and started_at > {now} - 3600000 and taken_by is null
group by runner, runs_an_hour
having count(*) >= runs_an_hour
union all
select runner, 'budget',
       'its daily budget is used up (daily_budget_'
         || case when sum({runners.total_usd}) >= daily_budget_usd then 'usd' else 'tokens' end || ')',
       null, (day + 1) * 86400000
from {rows: name text, daily_budget_usd float, daily_budget_tokens bigint, unpriced_tokens bigint}
join program_costs on runner = name and day = {now} / 86400000
group by runner, day, daily_budget_usd, daily_budget_tokens, unpriced_tokens
having sum({runners.total_usd}) >= daily_budget_usd or sum(input_tokens + output_tokens) >= daily_budget_tokens
  or sum(case when {runners.total_usd} = 0 then input_tokens + output_tokens end) >= unpriced_tokens
order by 5;

-- name: queues_with_work
select name from queues
where name {in queues} and not paused
  and exists (select 1 from todos where queue = name and state = 'pending' and available_at is null);

-- name: unstarted
-- What this daemon has claimed without starting a run, say because it was killed in between.
select owner, id from todos
where state = 'claimed' and owner {in agents} and claim_key = :claim_key
  and not exists (select 1 from runs where todo_id = todos.id and lease_id = todos.lease_id);

-- fragment: payload_repository [sqlite]
coalesce(payload -> 'repository' ->> 'full_name', cast(payload ->> 'repository' as text), '');

-- fragment: payload_repository [postgresql]
coalesce(cast(payload as json) -> 'repository' ->> 'full_name', cast(cast(payload as json) ->> 'repository' as text), '');

-- name: next
-- The next todo for an agent, apart from those about other repositories or with a run that is still saving.
-- A subject with unpushed work is left to the daemon that has it, if that is among the other daemons.
select priority, id, repository from (
  select priority, id, subject, assignee,
         {runners.payload_repository} as repository
  from todos
  where queue = :queue and state = 'pending' and available_at is null and trusted and (assignee is null or assignee = :agent)
) as waiting
where not (repository {in skipped}) and (:takes_all or coalesce(subject, 'todo:' || id) {in exempt})
  and not exists (select 1 from runs where ended_at is null and subject = coalesce(waiting.subject, 'todo:' || waiting.id))
  and not (coalesce(subject, '') {in reserved}) and (assignee is not null or not exists (
    select 1 from runs
    where subject = coalesce(waiting.subject, 'todo:' || waiting.id) and changed and work_state = 'local'
      and daemon {in other_daemons}
  ))
order by priority desc, id
limit 1;

-- name: waiting_repositories
-- Among the next 1,000 todos of a queue. Those that no runner takes gather at its head.
select repository, count(*), min(created_at) from (
  select {runners.payload_repository} as repository,
         created_at
  from todos
  where queue = :queue and state = 'pending' and available_at is null and (assignee is null or assignee {in agents})
  order by priority desc, id
  limit 1000
) as waiting
group by repository;

-- name: inherited
-- The predecessors of some todos, each with the last successful run on its branch, and whether a run has done the todo itself.
select todos.id, coalesce(merge_state, '') = 'merged', runs.repository, runs.branch, runs.head_commit, runs.base_commit,
       runs.has_foreign_code,
       (select 1 from runs as own where own.todo_id = todos.id and own.lease_id = todos.lease_id limit 1)
from todos
left join runs on todos.state = 'done' and runs.id = (
  select max(id || '') from runs as own
  where own.subject = coalesce(todos.subject, 'todo:' || todos.id) and own.head_commit is not null
    and (own.outcome = 'done' or own.lease_id = todos.lease_id)
)
where todos.id in (select after_id from dependencies where todo_id {in ids})
order by todos.id;

-- name: steps_of_subject
-- The todos with predecessors or dependents that have had runs about a subject, the latest first.
select todos.id, state = 'done', coalesce(merge_state, '') = 'merged' from runs
join todos on todos.id = todo_id
where runs.subject = :subject and linked and not is_review
group by todos.id
order by max(runs.id) desc;

-- fragment: lacking_work
-- The linked todos that a run has done without leaving `work`, each with the last successful run on its branch.
select todos.id, runs.* from runs as own
join todos on todos.id = own.todo_id and todos.lease_id = own.lease_id
join runs on runs.id = (
  select max(id || '') from runs as later
  where later.subject = own.subject and not later.is_review and (later.outcome = 'done' or later.id = own.id)
)
where linked and state = 'done' and work is null and not own.is_review and runs.repository is not null
  and coalesce(runs.daemon, :daemon) = :daemon;

-- name: all_without_work
{runners.lacking_work};

-- name: without_work
{runners.lacking_work} and own.todo_id in (
  select id from todos where id {in ids} union select after_id from dependencies where todo_id {in ids}
);

-- name: add_work
update todos set work = :work
where id = :id and state = 'done' and work is null;

-- name: replace_work
update todos set work = :work
where id = :id and state = 'done';

-- name: replace_handed_over
-- The published form of a commit has the same files.
update todos set work = replace(work, '"commit": "' || :old, '"commit": "' || :commit)
where id in (select todo_id from runs where subject = :subject) and work is not null;
