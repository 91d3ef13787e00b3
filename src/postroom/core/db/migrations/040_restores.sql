-- When a backup was restored into this database, which may have forgotten what was posted until then.
create table restores (restored_at bigint not null);
