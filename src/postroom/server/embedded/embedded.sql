-- name: daemon_runs
-- Daemons write the clock every five to six seconds. Embedded clients never do.
select 1 from clock where abs({now} - ticked_at) < 10000;

-- name: add_queues [postgresql]
-- Unlike `queues.add`, this locks no existing queue, since the caller's transaction may be long.
insert into queues (name)
select name from {rows: name text}
on conflict do nothing;

-- name: notify [postgresql]
-- Delivered at the commit, in the format of db/notify.py.
select pg_notify('postroom', payload) from json_array_elements_text(:payloads) as payload;
