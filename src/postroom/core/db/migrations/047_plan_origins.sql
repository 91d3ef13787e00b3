-- The creator's folder and its commit when the plan was made, as JSON. core/work.py has the fields.
alter table plans add column checkout text;
