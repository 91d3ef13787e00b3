-- Estimated costs are kept wherever reported ones are.
alter table program_costs add column unreported_usd double precision;
alter table ledger_rounds add column unreported_usd double precision;
alter table ledger_totals add column unreported_usd double precision not null default 0;

-- How much of a round's estimate is in the totals, as a JSON object by program.
alter table ledger_rounds add column counted_unreported text not null default '{}';

-- Budgets have counted a killed turn on the day on which its run ended. `rtrim` leaves the folder of the program.
insert into program_costs (runner, day, program, runs, done, failed, input_tokens, cached_tokens, output_tokens,
                           unreported_usd)
select runner, coalesce(ended_at, started_at) / 86400000,
       coalesce(substr(program, length(rtrim(program, replace(program, '/', ''))) + 1), ''),
       0, 0, 0, 0, 0, 0, sum(unreported_usd)
from runs
where unreported_usd > 0
group by 1, 2, 3
on conflict (runner, day, program) do update set unreported_usd = excluded.unreported_usd;

-- A round has lacked what its runs reported after the todo's last change.
update ledger_rounds
set (tokens, cost_usd, unreported_usd) = (
  select sum(input_tokens + output_tokens), sum(runs.cost_usd), nullif(sum(runs.unreported_usd), 0) from runs
  where runs.todo_id = ledger_rounds.todo_id
)
where todo_id in (select todo_id from runs);

drop index idx_runs_unreported;
