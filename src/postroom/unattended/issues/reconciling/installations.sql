-- Other installations of Postroom in our repositories. See todos.sql for the marks in braces.

-- name: note
-- While we are posting our own status comment, its id is not known yet.
insert into other_installations (source, repository, url, posted_at)
select :source, lower(:repository), :url, :posted_at
where not exists (select 1 from replies where id = :id)
  and not exists (select 1 from replies where lower(thread) = lower(:thread) and marker = 'status' and id is null)
on conflict (source, repository) do update set url = excluded.url, posted_at = excluded.posted_at
where excluded.posted_at > other_installations.posted_at;

-- name: recent
-- A machine that has joined this database since may have been that other installation.
select source, repository, url, posted_at from other_installations
where source {in sources} and posted_at > {now} - :within_ms
  and not exists (
    select 1 from machines where joined_at > posted_at and joined_at > (select min(joined_at) from machines)
  )
order by source, repository;
