-- The tool calls and hosts that a run was refused, as a JSON list.
alter table runs add column refusals text not null default '[]';
