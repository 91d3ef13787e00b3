-- name: put
insert into gates (lease_id, todo_id, subject, kind, number, text, is_repeated)
values (:lease_id, :todo_id, :subject, :kind, :number, :text, :is_repeated)
on conflict (lease_id) do update set kind = excluded.kind, number = excluded.number, text = excluded.text;

-- name: of_subject
select kind, number, text, is_repeated, gates.todo_id, gates.lease_id, asked_at, answer, answered_at from gates
left join questions on questions.todo_id = gates.todo_id and questions.lease_id = gates.lease_id
where subject = :subject
order by coalesce(asked_at, 0);

-- name: runs
select * from runs
where subject = :subject
order by id;

-- name: of_last_question
select kind, number, text, is_repeated from gates
where kind <> 'planning'
  and lease_id = (select lease_id from questions where todo_id = :todo_id order by asked_at desc limit 1);

-- name: of_lease
select kind from gates
where lease_id = :lease_id;

-- name: note_spending
insert into spending (run_id, subject, started_at, cost_usd, unreported_usd)
select id, subject, started_at, cost_usd, unreported_usd from runs
where id = :id and subject is not null
on conflict (run_id) do update set cost_usd = excluded.cost_usd, unreported_usd = excluded.unreported_usd;

-- name: spent
select sum(cost_usd), sum(unreported_usd) from spending
where subject = :subject and started_at >= :since;

-- name: forget_spending
-- The approval is deleted with its todo, and what it has settled must not count again then.
delete from spending
where subject = :subject and started_at < :before;
