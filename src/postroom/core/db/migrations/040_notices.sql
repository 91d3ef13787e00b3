-- When a backup was restored into this database, which may have forgotten what was posted until then.
create table restores (restored_at bigint not null);

-- Whether the cancellation of a request's todo has been dealt with. Earlier ones get no late notice.
alter table requests add column is_drop_handled boolean not null default false;

update requests set is_drop_handled = true where todo_id in (select id from todos where reason = 'cancelled');
