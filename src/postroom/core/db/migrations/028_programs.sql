alter table runs add column protocol text;

-- A pause holds a runner, one of its programs, or an account that several runners share.
alter table runner_pauses rename column runner to holder;

-- Earlier days keep their totals, without a program and without outcomes.
create table program_costs (
  runner        text    not null,
  day           bigint  not null,
  program       text    not null,
  runs          integer not null,
  done          integer not null,
  failed        integer not null,
  input_tokens  bigint  not null,
  cached_tokens bigint  not null,
  output_tokens bigint  not null,
  cost_usd      double precision,
  primary key (runner, day, program)
);

insert into program_costs
select runner, day, '', runs, 0, 0, input_tokens, cached_tokens, output_tokens, cost_usd from runner_costs;

drop table runner_costs;

-- How much of a round's cost is in the totals, as a JSON object by program.
alter table ledger_rounds add column counted text not null default '{}';
