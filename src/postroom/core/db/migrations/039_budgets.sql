-- What a run may spend, and what it may have spent without reporting it.
alter table runs add column budget_usd double precision;
alter table runs add column unreported_usd double precision;

create index idx_runs_unreported on runs (ended_at) where unreported_usd > 0;

-- A gate is asked again after a reply that neither passes it nor calls for a revision.
alter table gates add column is_repeated boolean not null default false;

-- A run that is to write a plan has a row of this kind until there is one.
update gates set kind = 'planning' where kind = 'plan' and number = 0;
