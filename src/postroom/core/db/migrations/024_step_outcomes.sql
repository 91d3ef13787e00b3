-- The step's status when retention deleted its todo. It means nothing while the todo exists.
alter table plan_steps add column outcome text;
