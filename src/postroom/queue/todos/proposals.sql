-- Outcomes that take effect only after a check: those of a run's agent, and of an agent with a checker.

-- name: add
insert into proposals (todo_id, lease_id, outcome, number)
select id, lease_id, :outcome, 1 from todos
where id = :todo_id and lease_id = :lease_id
on conflict (todo_id, lease_id) do update set outcome = excluded.outcome, number = proposals.number + 1
returning number;

-- name: latest
-- Ids of leases sort by time.
select number, outcome from proposals
where todo_id = :todo_id and lease_id = coalesce(:lease_id, lease_id)
order by lease_id desc
limit 1;

-- name: discard
delete from proposals
where todo_id = :todo_id and lease_id = coalesce(:lease_id, lease_id);
