-- See todos.sql for the marks in braces.

-- name: ancestors
select subject, ancestor from subject_ancestors where subject {in subjects};

-- name: add_ancestors
insert into subject_ancestors (subject, ancestor)
select :subject, name from {rows: name text}
where true
on conflict do nothing;

-- name: restrictions
-- The holds that an older release has stored are only in the ledger.
select subject, reason, applies from restrictions where subject {in subjects}
union all
select subject, hold, true from ledger_issues where subject {in subjects} and hold <> '';

-- name: restrict
insert into restrictions (subject, reason, applies) values (:subject, :reason, :applies)
on conflict (subject, reason) do update set applies = excluded.applies
where restrictions.applies <> excluded.applies;

-- name: lift
delete from restrictions where subject = :subject and reason {in reasons};
