-- See todos.sql for the marks in braces. Forges ignore case in repository names.

-- name: touch
insert into ledger_issues (subject, source, repository, name, title, url, updated_at)
values (:subject, :source, :repository, :name, :title, :url, {now})
on conflict (subject) do update
set updated_at = {now}, source = :source, repository = :repository,
    title = case when :url <> '' then :title else ledger_issues.title end,
    url = case when :url <> '' then :url else ledger_issues.url end;

-- name: set_tracker
update ledger_issues set tracker = :tracker where subject = :subject;

-- name: routed
-- The entries of those todos that a runner has started for a pull request.
select todo_id, source, repository from ledger_rounds
join ledger_issues on ledger_issues.subject = ledger_rounds.subject
where todo_id {in ids};

-- name: describe
update ledger_issues set title = :title, url = :url where subject = :subject;

-- name: get
select * from ledger_issues where subject = :subject;

-- name: named
select * from ledger_issues where lower(name) = lower(:name)
union
select * from ledger_issues where subject = :name
order by updated_at desc
limit 1;

-- name: of_pull
-- GitLab numbers its merge requests apart from its issues.
select * from ledger_issues
where subject in (
  select subject from pull_requests
  where lower(repository) = lower(:repository) and number = :number
    and (replace(url, '/merge_requests/', '') <> url) = :is_merge_request
)
order by updated_at desc
limit 1;

-- name: page
select * from ledger_issues
where (updated_at, subject) < (:updated_at, :subject)
order by updated_at desc, subject desc
limit :limit;

-- name: page_of_repository
select * from ledger_issues
where lower(repository) = lower(:repository) and (updated_at, subject) < (:updated_at, :subject)
order by updated_at desc, subject desc
limit :limit;

-- name: local_runs
-- The last run of each subject that has no entry, newest first.
select * from runs
where id < :cursor and subject is not null and not exists (select 1 from ledger_issues where subject = runs.subject)
  and not exists (select 1 from runs as later where later.subject = runs.subject and later.id > runs.id)
order by id desc
limit :limit;

-- name: name_branch
-- Work that has begun keeps its branch.
update ledger_issues
set branch = coalesce(branch, case when exists (select 1 from runs where subject = :subject) then '' else :branch end)
where subject = :subject
returning branch;

-- name: set_branch
update ledger_issues set branch = :branch where subject = :subject;

-- name: wait
update ledger_issues
set waiting_id = :todo_id, waits_for = :reason, wait_cause = :cause,
    yielded_at = case when :yields then coalesce(yielded_at, {now}) else yielded_at end
where subject = :subject;

-- name: waiting
select waiting_id from ledger_issues where lower(repository) = lower(:repository) and waiting_id is not null;

-- name: waiting_for_people
-- For each repository and cause, how many issues wait for what only a person can change, since when, and one of them.
select count(*), min(todos.created_at), min(ledger_issues.subject) from ledger_issues
join todos on todos.id = waiting_id and state <> 'done' and reason is null
where waiting_id is not null and wait_cause {in causes}
group by lower(ledger_issues.repository), wait_cause
order by 2;

-- name: front
-- The first todos of each repository that wait in a queue for a runner, or for fewer open pull requests.
with available as (
  select id from todos
  where queue = :queue and state = 'pending' and available_at is null
  order by priority desc, id
  limit 5000
), line as (
  select id, row_number() over (partition by todos.source, lower(ledger_issues.repository) order by priority desc, id) as place
  from todos
  left join ledger_issues on ledger_issues.subject = todos.subject
  where id in (select id from available union select waiting_id from ledger_issues where waiting_id is not null)
    and queue = :queue and state in ('pending', 'claimed') and trusted and todos.subject is not null
    and (coalesce(waiting_id, '') <> id or wait_cause = 'open_pull_requests')
)
select {todos.columns} from todos where id in (select id from line where place <= :limit);

-- name: has_work_ahead
select 1
where exists (select 1 from todos where state = 'claimed' and queue = :queue and id <> :id) or :id <> (
  select id from todos
  where queue = :queue and state = 'pending' and available_at is null
  order by priority desc, id
  limit 1
);

-- name: count_open
-- The other subjects of a repository whose pull request is open, or in the making.
-- Unfinished publications are found in three parts, each of which has an index.
select count(*) from (
  select subject from pull_requests where state = 'open' and source = :source and lower(repository) = lower(:repository)
  union
  select subject from ledger_issues
  where lower(repository) = lower(:repository) and subject in (
    select subject from runs where ended_at is null
    union all
    select substr(subject, 9) from todos
    where queue = '_outbox' and kind = 'publish' and state = 'pending' and available_at is null
    union all
    select substr(subject, 9) from todos where queue = '_outbox' and kind = 'publish' and state = 'claimed'
    union all
    select substr(subject, 9) from todos
    where queue = '_outbox' and kind = 'publish' and available_at is not null and reason is null
  )
) as busy
where subject <> :subject;

-- name: hold
update ledger_issues set hold = :hold, held_for = :reason where subject = :subject;

-- name: held
select max(id), name, held_for, ledger_issues.updated_at from ledger_issues
join todos on todos.subject = '_outbox:' || ledger_issues.subject and kind = 'publish' and reason in ('exhausted', 'refused')
where hold <> ''
group by ledger_issues.subject;

-- name: held_submission
select id, payload from ledger_issues
join todos on todos.subject = '_outbox:' || ledger_issues.subject and kind = 'publish' and reason in ('exhausted', 'refused')
where ledger_issues.subject = :subject and hold <> ''
order by id desc
limit 1;

-- name: release
update ledger_issues set released = released || ' ' || hold, hold = '', held_for = ''
where subject = :subject and hold = :hold and hold <> ''
returning subject;

-- name: runs
select program, check_command, check_exit_code, evidence from runs
where todo_id = :todo_id
order by id;

-- name: save_round
insert into ledger_rounds (todo_id, subject, title, state, program, runs, tokens, check_command, check_exit_code,
                           evidence, created_at)
values (:todo_id, :subject, :title, :state, :program, :runs, 0, :check_command, :check_exit_code, :evidence, :created_at)
on conflict (todo_id) do update
set title = :title, state = :state, program = :program, runs = :runs,
    check_command = :check_command, check_exit_code = :check_exit_code, evidence = :evidence;

-- name: lock_round
select (select repository from ledger_issues where subject = ledger_rounds.subject), counted, counted_unreported
from ledger_rounds
where todo_id = :todo_id
{for update};

-- name: usage
select program, input_tokens, output_tokens, cost_usd, unreported_usd from runs
where todo_id = :todo_id;

-- name: set_usage
update ledger_rounds
set tokens = :tokens, cost_usd = :cost_usd, unreported_usd = :unreported_usd, counted = :counted,
    counted_unreported = :counted_unreported
where todo_id = :todo_id;

-- name: set_evidence
update ledger_rounds set evidence = :evidence, check_exit_code = coalesce(:check_exit_code, check_exit_code)
where todo_id {in ids};

-- name: add_totals
insert into ledger_totals (repository, program, merged, closed, merge_ms, cost_usd, unreported_usd)
values (lower(:repository), :program, :merged, :closed, :merge_ms, :cost_usd, :unreported_usd)
on conflict (repository, program) do update
set merged = ledger_totals.merged + excluded.merged, closed = ledger_totals.closed + excluded.closed,
    merge_ms = ledger_totals.merge_ms + excluded.merge_ms, cost_usd = ledger_totals.cost_usd + excluded.cost_usd,
    unreported_usd = round(cast(ledger_totals.unreported_usd + excluded.unreported_usd as numeric), 6);

-- name: totals
select * from ledger_totals order by repository, program;

-- name: rounds
select todo_id, subject, title, state, program, runs, tokens, cost_usd, check_command, check_exit_code, evidence, created_at,
       unreported_usd
from ledger_rounds where subject {in subjects}
order by created_at, todo_id;

-- name: pulls
select * from pull_requests where subject {in subjects}
order by created_at, number;

-- name: todos
-- The work on some subjects, and its publications. A todo without a source counts once it is meant for a pull request.
select {todos.columns} from todos
where subject {in subjects} and case when queue = '_outbox' then kind = 'publish' else source is not null end
union all
select {todos.columns} from todos where id in (select todo_id from ledger_rounds where subject {in subjects})
  and (source is null or subject is null);
