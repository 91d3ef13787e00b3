-- The text that `postroom team start` was given.
alter table plans add column task text;

-- These three are JSON, and core/plans.py has their fields. A start is null until it is fixed. It is empty for a plan
-- that may have begun without one, and whose steps therefore stay where they are.
alter table plans add column start text;
alter table plans add column pull_request text;
alter table plans add column feedback text;

update plans set start = '';

-- The dependent is meant to change what its predecessor has done.
alter table dependencies add column revises boolean not null default false;
