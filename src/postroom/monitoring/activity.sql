-- name: ended
select owner, completed_at / 90000, 'done', count(*), min(claimed_at), max(completed_at) from todos
where state = 'done' and completed_at >= :since
group by owner, completed_at / 90000
union all
select owner, ended_at / 90000, 'failed', count(*), min(claimed_at), max(ended_at) from attempts
where ended_at >= :since and outcome <> 'released'
group by owner, ended_at / 90000;

-- name: running
select owner, id, title, claimed_at from todos
where id in (select max(id) from todos where state = 'claimed' group by owner);
