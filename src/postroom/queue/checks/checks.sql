-- Checkers, and what they are asked. See todos/todos.sql for the marks in braces.

-- fragment: current
-- Each checker with its agent's name. The id of a program is removed when that ends, so a later launch inherits none.
checkers join agent_ids on agent_ids.id = checkers.program;

-- fragment: agents
(select agent_ids.agent from {checks.current});

-- fragment: agents_with_dead_checker
(select agent_ids.agent from {checks.current} where is_dead);

-- fragment: peers
-- Each checker, joined with itself and the others that run the same command in the same repository.
{checks.current}
join agents as own on own.name = agent_ids.agent
join checkers as peer on peer.command = checkers.command and not peer.is_dead
join agent_ids as peer_id on peer_id.id = peer.program
join agents as other on other.name = peer_id.agent and (peer.id = checkers.id or other.repository = own.repository);

-- fragment: shared_questions
-- The todos that ask a person why a check gives no verdict, each with the checker that has asked.
(select asking.checker_id, asking.todo_id from todos as waiting
 join questions on questions.todo_id = waiting.id and questions.answer is null
 join checks as asking on asking.todo_id = waiting.id and asking.lease_id = questions.lease_id
 where waiting.blocked = 'answer' and asking.has_shared_cause and asking.answer is not null);

-- fragment: agents_without_verdict
-- Their command is known to give no verdict, so their work could not be done.
(select agent_ids.agent from {checks.peers}
 where peer.problem is not null or peer.id in (select checker_id from {checks.shared_questions} as shared));

-- fragment: question_of_peers
select shared.todo_id from {checks.peers}
join {checks.shared_questions} as shared on shared.checker_id = peer.id
where checkers.id = :id;

-- fragment: is_awaited
-- The holder of `todos` has asked for a check, and has not been told the result.
exists (
  select 1 from checks
  where checks.todo_id = todos.id and checks.lease_id = todos.lease_id and checks.kind <> 'start' and awaited_until is not null
);

-- fragment: is_judged
-- The holder of `todos` has proposed to complete it, and there is no verdict yet.
exists (
  select 1 from checks
  where checks.todo_id = todos.id and checks.lease_id = todos.lease_id and checks.kind = 'completion' and answer is null
);

-- fragment: has_lease
(checks.todo_id is null or exists (
  select 1 from todos where todos.id = checks.todo_id and todos.lease_id = checks.lease_id and state = 'claimed'
));

-- fragment: columns
checks.id, checker_id, checks.agent, checks.kind, checks.todo_id, checks.lease_id, checks.directory, answer;

-- name: add_checker
insert into checkers (id, token, program, process, command, checks_turns, seen_at)
values (:id, :token, :program, :process, :command, :checks_turns, {now})
on conflict do nothing
returning id;

-- name: checkers
select checkers.id, token, program, process, command, agent_ids.agent, is_dead, checks_turns, seen_at < {now} - :silent_ms,
       problem
from checkers
left join agent_ids on agent_ids.id = program
where checkers.id = coalesce(:id, checkers.id) and (cast(:agent as text) is null or agent_ids.agent = :agent)
order by checkers.id desc;

-- name: saw_checker
update checkers set seen_at = {now}, is_dead = false
where id = :id;

-- name: mark_dead
update checkers set is_dead = true
where id = :id;

-- name: set_problem
update checkers set problem = :problem
where id = :id;

-- name: clear_problems
-- The command works, so it does for the repository's other agents too.
update checkers set problem = null
where problem is not null and (id = :id or id in (select peer.id from {checks.peers} where checkers.id = :id));

-- name: is_problem_known
select 1 from {checks.peers}
where checkers.id = :id and peer.problem is not null;

-- name: find_shared_question
{checks.question_of_peers};

-- name: note_shared_cause
update checks set has_shared_cause = true
where id = :id and checker_id = :checker_id and kind = 'completion' and answer is null
returning id;

-- name: remove_checker
delete from checkers
where id = :id;

-- name: leases_of_checker
-- Those that no later checker has taken over.
select todo_id, checks.lease_id, agent from checks
where checker_id = :id and todo_id is not null and {checks.has_lease}
  and not exists (select 1 from checks as later where later.todo_id = checks.todo_id and later.id > checks.id);

-- name: void_leases
-- A process that has outlived its agent could still finish such a todo late, and nobody would check that.
update todos set lease_id = null
where state = 'pending' and (id, lease_id) in (select todo_id, lease_id from checks where checker_id = :id);

-- name: forget_requests
update checks set awaited_until = null
where checker_id = :id and awaited_until is not null and answer is not null;

-- name: state
select turn, is_in_turn, exists (
  select 1 from todos where state = 'claimed' and owner = (select agent from agent_ids where agent_ids.id = program)
), problem is not null
from checkers
where id = :id;

-- name: watch_panes
-- Without hooks, only its screen shows an agent's turns.
update agents set look_at = {now}
where look_at > {now} and name in (select agent from {checks.current} where checks_turns)
  and name not in (select agent from sessions);

-- name: follow_turns
-- A turn that no message has begun is a person's.
update checkers
set is_in_turn = seen.is_working, turn = turn + case when seen.is_working then 1 else 0 end,
    turn_mails = case when seen.is_working and not exists (
      select 1 from messages
      join deliveries on message_id = messages.id
      where messages.seq > (select max(seq) from messages) - 1000 and deliveries.agent = seen.name
        and (state = 'sending' or delivered_at > {now} - 5000)
    ) then 0 else turn_mails end
from (
  select agent_ids.id as program, name,
         coalesce(sessions.working = 1, status = 'is working' or substr(status, 1, 5) = 'asks:', false)
           or exists (select 1 from stops where {stops.of_agent} and cleared_at is null) as is_working
  from agent_ids
  join agents on name = agent_ids.agent
  left join sessions on sessions.agent = name
) as seen
where checks_turns and checkers.program = seen.program and is_in_turn <> seen.is_working
returning checkers.id;

-- name: restart_turn
update checkers set turn_mails = 0, turn = turn + case when is_in_turn then 1 else 0 end
where checks_turns and program in (select id from agent_ids where agent = :agent)
returning id;

-- name: count_turn_mail
update checkers set turn_mails = turn_mails + 1
where id = :id and turn = :turn and not is_in_turn and turn_mails < :most
returning id;

-- name: lock_lease
select owner, trusted from todos
where id = :id and lease_id = :lease_id and state in ('pending', 'claimed')
{for update};

-- name: last_claim
select todos.id, lease_id, trusted from agents
join todos on {holders.is_last_claim}
where name = :agent;

-- name: add
insert into checks (id, checker_id, agent, kind, todo_id, lease_id, directory, awaited_until)
values (:id, :checker_id, :agent, :kind, :todo_id, :lease_id, :directory, {now} + :wait_ms);

-- name: supersede
-- A request for a check replaces the agent's report, and a completion the earlier one of its todo. If the files are the
-- same, the checker keeps its run.
delete from checks
where agent = :agent and awaited_until is not null
  and ((kind = 'verify' and :kind <> 'start') or (kind = :kind and todo_id = :todo_id and answer is null));

-- name: get
select {checks.columns} from checks
where id = :id;

-- name: open
-- A completion that has had no verdict is left out while another todo asks about that.
select {checks.columns} from checks
where checker_id = :id and awaited_until is not null and answer is null and {checks.has_lease}
  and not (has_shared_cause and exists ({checks.question_of_peers}))
order by id;

-- name: set_progress
update checks set progress = :progress
where id = :id and checker_id = :checker_id and answer is null;

-- name: last_completion
select {checks.columns} from checks
where todo_id = :todo_id and kind = 'completion'
order by id desc
limit 1;

-- name: last_report
select report from checks
where todo_id = :todo_id and kind = 'completion'
order by id desc
limit 1;

-- name: about_todo
select title, linked, repository, requirements, exists (
  select 1 from plan_steps join plans on plans.id = plan_id where todo_id = todos.id and plans.requirements is not null
)
from todos
where id = :todo_id;

-- name: held
select id, (select min(plan_id) from plan_steps where todo_id = todos.id) from todos
where state = 'claimed' and owner = :agent and id <> :todo_id;

-- name: sent_back_once
select answer from checks
where todo_id = :todo_id and kind = 'completion' and answer is not null;

-- name: starts
select answer from checks
where todo_id = :todo_id and lease_id = coalesce(:lease_id, lease_id) and kind = 'start' and answer is not null
order by id;

-- name: plan_starts
select answer from checks
where id in (
  select min(id) from checks
  where kind = 'start' and answer is not null and todo_id in (
    select id from ({lineage.ancestors}) as earlier
    union
    select todo_id from plan_steps where plan_id in (select plan_id from plan_steps where todo_id = :todo_id)
  )
  group by repository
);

-- name: answer_start
-- Once the claim has returned, the files may have the agent's edits.
update checks set answer = :answer, repository = :repository, awaited_until = null
where id = :id and checker_id = :checker_id and kind = 'start' and awaited_until > {now}
returning id;

-- name: answer
update checks set verdict = :verdict, answer = :answer, report = :report
where id = :id and checker_id = :checker_id and kind <> 'start' and answer is null and {checks.has_lease}
returning {checks.columns};

-- name: refusals
select count(*) filter (where verdict in ('failed', 'incomplete')), count(*) filter (where verdict = 'unchecked')
from checks
where todo_id = :todo_id and lease_id = :lease_id and kind = 'completion';

-- name: await
update checks set awaited_until = {now} + :wait_ms
where id = :id and awaited_until is not null;

-- name: mark_told
update checks set awaited_until = null
where id = :id and awaited_until is not null and answer is not null
returning id;

-- name: untold
select {checks.columns}, {checks.has_lease} from checks
where awaited_until < {now} and answer is not null
order by id;

-- name: withdraw
-- The requests whose lease or checker has gone, and the starts that no claim waits for any more.
delete from checks
where awaited_until is not null and answer is null and (
  not {checks.has_lease} or checker_id not in (select id from checkers) or (kind = 'start' and awaited_until < {now})
)
returning kind, todo_id;

-- name: delete_report
delete from checks
where id = :id and kind = 'verify';

-- name: set_work
update todos set work = :work, updated_at = {now}
where id = :id and lease_id = :lease_id and state = 'claimed'
returning id, queue, state, owner;

-- name: clear_work
update todos set work = null
where id {in ids} and state <> 'done' and not {checks.is_judged}
returning id, queue, state, owner;

-- name: accept
update todos
set state = 'done', result = :result, work = :work, reason = null, note = null, blocked = null, available_at = null,
    renewed_at = null, updated_at = {now}, completed_at = {now}
where id = :id and state <> 'done' and work is not null and coalesce(reason, '') <> 'cancelled'
  and coalesce(blocked, 'answer') = 'answer'
returning id, queue, state, owner;
