-- An agent that has only been written to has no token: its name is free. `Agents.resolve` says who may take it.

-- name: get
select * from agents
where name = :name;

-- fragment: last_checked
-- The todo of an agent's last completion that was checked.
todos as done where done.owner = agents.name and done.id = (
  select todo_id from checks where checks.agent = agents.name and checks.kind = 'completion' order by checks.id desc limit 1
);

-- name: list
-- Without names that nobody has used yet, and without a person who only looks. Whose place has closed has gone at once.
-- So has an agent whose program was its only place, which has the address '{}'.
-- A token that belongs to agents with other names is no agent itself, although their checkers call under its name.
select agents.*,
       coalesce(seen_at > {now} - :alive_ms
                and (endpoint_id is not null or (adapter is null and address is distinct from '{}')), false),
       todos.id, case when todos.id is not null and (status = 'is idle' or {checks.is_awaited}) then {holders.awaits} end,
       (select min(command) from {checks.current} where agent_ids.agent = agents.name),
       (select done.work from {agents.last_checked}), todos.queue, (select done.queue from {agents.last_checked})
from agents
left join todos on {holders.is_last_claim}
where endpoint_id is not null
  or (token is not null and name <> 'admin' and name not in (select token from agents where token <> name))
  or name in (select owner from todos where state = 'claimed')
order by name;

-- name: by_ids
select agent_ids.id, agents.* from agent_ids
join agents on agents.name = agent_ids.agent
where agent_ids.id {in ids};

-- name: owner
-- The token to which a name belongs, also if that has not called yet.
select token from agents where name = :name and token is not null
union all
select name from tokens where name = :name
union all
select cast(:name as text) where :name in ('admin', 'postroom');

-- name: mail_from_others
-- The two parts are the mail that waits and the mail that has arrived. Each has an index.
-- Postroom's own notices do not count, or no token could take the name for which a todo already waits.
select 1 from messages
where id in (
  select message_id from deliveries where agent = :name and due_at is not null
  union all
  select message_id from deliveries where agent = :name and inbox_seq is not null
) and body <> '' and created_by <> 'postroom'
  and not exists (select 1 from agents where name = created_by and token = :token)
limit 1;

-- fragment: has_same_owner
-- The admin shares its names with the token that `postroom run` makes for its agents.
(agents.token = excluded.token
 or (excluded.token = 'admin' and substr(agents.token, 1, 4) = 'run-')
 or (agents.token = 'admin' and substr(excluded.token, 1, 4) = 'run-'));

-- name: use
-- The name becomes the caller's, unless another token has used it. A call shows that the agent has outlived its program.
insert into agents (name, token, program, directory, adapter, address, endpoint_id, attached_at, seen_at)
values (:name, :token, :program, :directory, :adapter, :address, :endpoint_id,
        case when cast(:endpoint_id as text) is not null then {now} end,
        case when cast(:token as text) is not null then {now} end)
on conflict (name) do update
set token = coalesce(agents.token, excluded.token), program = coalesce(excluded.program, agents.program),
    directory = coalesce(excluded.directory, agents.directory), seen_at = coalesce(excluded.seen_at, agents.seen_at),
    address = case when agents.endpoint_id is null then nullif(agents.address, '{}') else agents.address end
where agents.token is null or {agents.has_same_owner};

-- name: use_free
-- The same for a name that nobody has asked for: it must not be in use now, and be no token's either.
-- A program had a process, whose id is removed when it has ended, or a place, which has closed. Others are not in use if
-- they were not seen for long.
insert into agents (name, token, program, directory, adapter, address, endpoint_id, attached_at, seen_at)
select :name, :token, :program, :directory, :adapter, :address, :endpoint_id, {now}, {now}
where :name not in ('admin', 'postroom') and not exists (select 1 from tokens where tokens.name = :name)
on conflict (name) do update
set token = excluded.token, program = excluded.program, directory = excluded.directory, adapter = excluded.adapter,
    address = excluded.address, endpoint_id = excluded.endpoint_id, attached_at = excluded.attached_at,
    seen_at = excluded.seen_at
where agents.token is null or (
  {agents.has_same_owner} and agents.endpoint_id is null
  and (agents.parked_endpoint_id is null or agents.adapter is distinct from 'tmux')
  and not exists (select 1 from agent_ids where agent = agents.name and substr(id, 1, 4) = 'pid:')
  and (coalesce(agents.program, agents.adapter) is not null or agents.seen_at < {now} - :alive_ms)
)
returning name;

-- name: add_ids
insert into agent_ids (id, agent)
select id, :name from {rows: id text}
where true
on conflict (id) do nothing
returning id;

-- name: move_ids
insert into agent_ids (id, agent)
select id, :name from {rows: id text}
where true
on conflict (id) do update set agent = excluded.agent;

-- name: move_mail
-- What was sent to a session before anybody knew its name.
update deliveries set agent = :name
where agent {in ids} and agent <> :name and state = 'pending';

-- name: leave_session
-- A session that has a name is no agent of its own any more.
update agents set endpoint_id = null
where name {in ids} and name <> :name;

-- name: session_in
-- The opencode session that is attached in a folder, if there is only one.
select min(name) from agents
where adapter = 'opencode' and endpoint_id is not null and directory = :directory and token = :token
having count(*) = 1;

-- name: processes
select id, agent, coalesce(seen_at, 0) < {now} - 3600000 from agent_ids
join agents on name = agent
where substr(id, 1, 4) = 'pid:';

-- name: remove_ids
delete from agent_ids
where id {in ids};

-- name: attach
insert into agents (name, token, program, directory, adapter, address, endpoint_id, reach, ack_within_ms, max_attempts,
                    attached_at, seen_at, look_at, has_tools, repository)
values (:name, :token, :program, :directory, :adapter, :address, :endpoint_id, :reach, :ack_within_ms, :max_attempts,
        {now}, {now}, {now}, :has_tools, :repository)
on conflict (name) do update
set token = coalesce(agents.token, excluded.token), program = coalesce(excluded.program, agents.program),
    directory = coalesce(excluded.directory, agents.directory), adapter = excluded.adapter, address = excluded.address,
    parked_endpoint_id = null,
    endpoint_id = excluded.endpoint_id, reach = excluded.reach, ack_within_ms = excluded.ack_within_ms,
    max_attempts = excluded.max_attempts, attached_at = excluded.attached_at, seen_at = excluded.seen_at,
    look_at = excluded.look_at, has_tools = excluded.has_tools, repository = excluded.repository,
    status = null, status_since = null, waiting_for = null
where agents.endpoint_id is null or agents.address = excluded.address or agents.seen_at < {now} - :alive_ms or :replace
returning *;

-- name: leave_place
-- One place has one agent: the one that was attached last.
update agents set endpoint_id = null, parked_endpoint_id = null, status = null, status_since = null, waiting_for = null
where adapter = :adapter and address = :address and name <> :name
  and coalesce(endpoint_id, parked_endpoint_id) is not null;

-- name: in_panes
select * from agents
where adapter = 'tmux' and coalesce(endpoint_id, parked_endpoint_id) is not null and reach = :reach;

-- name: detach
update agents set endpoint_id = null, parked_endpoint_id = null, status = null, status_since = null, waiting_for = null
where name = :name and coalesce(endpoint_id, parked_endpoint_id) = coalesce(:endpoint_id, endpoint_id, parked_endpoint_id)
returning name;

-- name: end_program
-- An inbox, a webhook or a session of opencode's server needs no process, and stays attached.
update agents
set parked_endpoint_id = case when adapter = 'tmux' then endpoint_id end, endpoint_id = null,
    status = null, status_since = null, waiting_for = null, has_tools = null
where name = :name and endpoint_id = coalesce(:endpoint_id, endpoint_id) and (adapter = 'tmux' or address = '{}')
  and not exists (select 1 from agent_ids where agent = :name and substr(id, 1, 4) = 'pid:')
returning name;

-- name: forget_session
delete from sessions
where agent = :name;

-- name: resume
update agents
set endpoint_id = parked_endpoint_id, parked_endpoint_id = null, attached_at = {now}, seen_at = {now}, look_at = {now}
where name = :name and adapter = 'tmux' and parked_endpoint_id is not null
returning name;

-- name: detach_revoked
-- With a token ends all that was done with it. Its names are free again.
update agents set token = null, endpoint_id = null,
    parked_endpoint_id = null, status = null, status_since = null, waiting_for = null
where token <> 'admin' and not exists (select 1 from tokens where tokens.name = agents.token)
returning name;

-- name: remove
-- As if nobody had ever used the name: mail for it waits.
update agents
set token = null, program = null, directory = null, status = null, status_since = null, adapter = null, address = null,
    attached_at = null, seen_at = null, worked_at = null, waiting_for = null
where name = :name and endpoint_id is null and (adapter is not null or seen_at < {now} - :alive_ms)
returning name;

-- name: remove_all_ids
delete from agent_ids
where agent = :name;

-- name: unsubscribe
delete from subscriptions
where agent = :name;

-- name: subscribe
insert into subscriptions (kind, topic, agent)
select kind, topic, :name from {rows: kind text, topic text}
where true
on conflict (kind, topic, agent) do nothing;

-- name: set_gita_directory
update agents set gita_directory = :directory
where name = :name;

-- name: gita_directories
select name, gita_directory, topic from agents
left join subscriptions on agent = name and kind = 'repository'
where gita_directory is not null and endpoint_id is not null and reach in ('any', :reach);

-- name: lock_gita_directory
select name from agents
where name = :name and gita_directory = :directory
{for update};

-- name: leave_repositories
delete from subscriptions
where agent = :name and kind = 'repository';

-- name: subscriptions
select agent, kind, topic from subscriptions
order by agent, kind, topic;

-- name: reply_waits
select created_by, agent, id, messages.seq from deliveries
join messages on id = message_id
where awaited_until > {now} and state <> 'failed'
  and not exists (select 1 from messages as reply where reply.reply_to = message_id);

-- name: saw
update agents
set seen_at = {now}, worked_at = case when rows.working then {now} else worked_at end
from {rows: name text, working boolean}
where agents.name = rows.name;

-- name: check_progress
select kind, todo_id, (select queue from todos where todos.id = todo_id), progress from checks
where agent = :agent and awaited_until is not null and answer is null and progress is not null and {checks.has_lease}
order by id;
