-- name: ended
-- Without the outbox, whose attempts belong to daemons.
select owner, completed_at / 90000, 'done', count(*), min(claimed_at), max(completed_at) from todos
where state = 'done' and completed_at >= :since and queue <> '_outbox'
group by owner, completed_at / 90000
union all
select owner, ended_at / 90000, 'failed', count(*), min(claimed_at), max(ended_at) from attempts
where ended_at >= :since and outcome <> 'released' and substr(owner, 1, 7) <> 'daemon:'
group by owner, ended_at / 90000;

-- name: running
select owner, id, title, claimed_at from todos
where id in (select max(id) from todos where state = 'claimed' and queue <> '_outbox' group by owner);
