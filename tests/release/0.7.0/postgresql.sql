--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: agent_ids; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.agent_ids (
    id text NOT NULL,
    agent text NOT NULL
);


--
-- Name: agents; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.agents (
    name text NOT NULL,
    token text,
    program text,
    directory text,
    status text,
    status_since bigint,
    adapter text,
    address text,
    endpoint_id text,
    reach text DEFAULT 'any'::text NOT NULL,
    ack_within_ms bigint,
    max_attempts integer,
    attached_at bigint,
    seen_at bigint,
    worked_at bigint,
    inbox_seq bigint DEFAULT 0 NOT NULL,
    look_at bigint,
    held_by text,
    held_until bigint,
    waiting_for text
);


--
-- Name: attempts; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.attempts (
    todo_id text NOT NULL,
    lease_id text NOT NULL,
    owner text NOT NULL,
    claimed_at bigint NOT NULL,
    ended_at bigint NOT NULL,
    outcome text NOT NULL,
    note text NOT NULL,
    CONSTRAINT attempts_outcome_check CHECK ((outcome = ANY (ARRAY['failed'::text, 'released'::text, 'expired'::text])))
);


--
-- Name: clock; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.clock (
    id integer NOT NULL,
    ticked_at bigint NOT NULL,
    gap_ms bigint NOT NULL
);


--
-- Name: deliveries; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.deliveries (
    message_id text NOT NULL,
    agent text NOT NULL,
    endpoint_id text,
    seq bigint NOT NULL,
    priority integer NOT NULL,
    state text DEFAULT 'pending'::text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    max_attempts integer NOT NULL,
    ack_within_ms bigint,
    due_at bigint,
    expires_at bigint,
    reason text,
    last_error text,
    inbox_seq bigint,
    delivered_at bigint,
    acknowledged_at bigint,
    updated_at bigint NOT NULL,
    written_to text,
    in_doubt boolean DEFAULT false NOT NULL,
    CONSTRAINT deliveries_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'sending'::text, 'awaiting_ack'::text, 'delivered'::text, 'acknowledged'::text, 'failed'::text])))
);


--
-- Name: dependencies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.dependencies (
    todo_id text NOT NULL,
    after_id text NOT NULL,
    on_failure text NOT NULL,
    wait_for text NOT NULL,
    CONSTRAINT dependencies_on_failure_check CHECK ((on_failure = ANY (ARRAY['hold'::text, 'cancel'::text, 'run'::text]))),
    CONSTRAINT dependencies_wait_for_check CHECK ((wait_for = ANY (ARRAY['merge'::text, 'done'::text])))
);


--
-- Name: todos; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.todos (
    id text NOT NULL,
    queue text NOT NULL,
    title text NOT NULL,
    kind text NOT NULL,
    source text,
    event_id text,
    payload text,
    priority integer NOT NULL,
    assignee text,
    idempotency_key text,
    state text DEFAULT 'pending'::text NOT NULL,
    available_at bigint,
    attempt integer DEFAULT 0 NOT NULL,
    max_attempts integer NOT NULL,
    owner text,
    lease_id text,
    lease_s integer,
    renewed_at bigint,
    renewed_by text,
    lease_expires_at bigint GENERATED ALWAYS AS ((renewed_at + (1000 * lease_s))) STORED,
    claim_key text,
    follows text,
    result text,
    reason text,
    note text,
    created_by text NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    claimed_at bigint,
    completed_at bigint,
    claim_confirmed boolean DEFAULT false NOT NULL,
    dismissed_at bigint,
    subject text,
    blocked text,
    trusted boolean DEFAULT true NOT NULL,
    approved_by text,
    approved_at bigint,
    linked boolean DEFAULT false NOT NULL,
    merge_state text,
    CONSTRAINT todos_blocked_check CHECK ((blocked = ANY (ARRAY['approval'::text, 'answer'::text, 'dependency'::text, 'subject'::text]))),
    CONSTRAINT todos_reason_check CHECK ((reason = ANY (ARRAY['exhausted'::text, 'refused'::text, 'cancelled'::text]))),
    CONSTRAINT todos_renewed_by_check CHECK ((renewed_by = ANY (ARRAY['heartbeat'::text, 'work'::text, 'reminder'::text]))),
    CONSTRAINT todos_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'claimed'::text, 'done'::text, 'failed'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_analyze_scale_factor='0.02');


--
-- Name: dependency_states; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.dependency_states AS
 SELECT dependencies.todo_id,
    dependencies.after_id,
    dependencies.on_failure,
    dependencies.wait_for,
    ( SELECT
                CASE
                    WHEN (todos.reason IS NOT NULL) THEN 'failed'::text
                    WHEN (todos.state <> 'done'::text) THEN 'unfinished'::text
                    WHEN ((dependencies.wait_for = 'merge'::text) AND (todos.merge_state = 'open'::text)) THEN 'unmerged'::text
                    WHEN ((dependencies.wait_for = 'merge'::text) AND (todos.merge_state = 'closed'::text)) THEN 'failed'::text
                    ELSE 'done'::text
                END AS "case"
           FROM public.todos
          WHERE (todos.id = dependencies.after_id)) AS standing
   FROM public.dependencies;


--
-- Name: dispatchers; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.dispatchers (
    name text NOT NULL,
    adapter text NOT NULL,
    seen_at bigint NOT NULL
);


--
-- Name: endpoint_misses; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.endpoint_misses (
    endpoint_id text NOT NULL,
    dispatcher text NOT NULL,
    conclusive boolean NOT NULL,
    missed_at bigint NOT NULL
);


--
-- Name: event_todos; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.event_todos (
    event_id text NOT NULL,
    todo_id text NOT NULL,
    rule text NOT NULL
);


--
-- Name: events; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.events (
    id text NOT NULL,
    source text NOT NULL,
    key text NOT NULL,
    kind text NOT NULL,
    title text NOT NULL,
    decision text NOT NULL,
    secret text NOT NULL,
    copy_of text,
    deliveries integer DEFAULT 1 NOT NULL,
    received_at bigint NOT NULL,
    digest text NOT NULL,
    headers text NOT NULL,
    body bytea NOT NULL,
    subject text,
    is_sample boolean DEFAULT false NOT NULL,
    is_polled boolean DEFAULT false NOT NULL,
    labels text,
    assignees text
);


--
-- Name: feedback_seen; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.feedback_seen (
    source text NOT NULL,
    repository text NOT NULL,
    number bigint NOT NULL,
    key text NOT NULL
);


--
-- Name: gates; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.gates (
    lease_id text NOT NULL,
    todo_id text NOT NULL,
    subject text NOT NULL,
    kind text NOT NULL,
    number integer NOT NULL,
    text text NOT NULL,
    is_repeated boolean DEFAULT false NOT NULL
);


--
-- Name: invitations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.invitations (
    id text NOT NULL,
    name text NOT NULL,
    role text NOT NULL,
    digest text NOT NULL,
    state text NOT NULL,
    created_by text NOT NULL,
    expires_at bigint NOT NULL,
    CONSTRAINT invitations_state_check CHECK ((state = ANY (ARRAY['open'::text, 'used'::text, 'revoked'::text])))
);


--
-- Name: issue_priorities; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.issue_priorities (
    source text NOT NULL,
    subject text NOT NULL,
    priority integer NOT NULL,
    name text NOT NULL
);


--
-- Name: issues; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.issues (
    source text NOT NULL,
    subject text NOT NULL,
    repository text NOT NULL,
    item text NOT NULL,
    since bigint NOT NULL,
    wakes bigint DEFAULT 0 NOT NULL,
    looked bigint DEFAULT 0 NOT NULL,
    settled_at bigint,
    digest text DEFAULT ''::text NOT NULL,
    verdict text DEFAULT ''::text NOT NULL,
    problem text,
    blockers text DEFAULT ''::text NOT NULL,
    CONSTRAINT issues_blockers_check CHECK ((blockers = ANY (ARRAY[''::text, 'open'::text, 'cycle'::text])))
);


--
-- Name: ledger_issues; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ledger_issues (
    subject text NOT NULL,
    source text NOT NULL,
    repository text NOT NULL,
    name text NOT NULL,
    title text NOT NULL,
    url text DEFAULT ''::text NOT NULL,
    updated_at bigint NOT NULL,
    branch text,
    waiting_id text,
    waits_for text DEFAULT ''::text NOT NULL,
    yielded_at bigint,
    hold text DEFAULT ''::text NOT NULL,
    held_for text DEFAULT ''::text NOT NULL,
    released text DEFAULT ''::text NOT NULL,
    tracker text DEFAULT ''::text NOT NULL,
    wait_cause text
);


--
-- Name: ledger_rounds; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ledger_rounds (
    todo_id text NOT NULL,
    subject text NOT NULL,
    title text NOT NULL,
    state text NOT NULL,
    program text NOT NULL,
    runs integer NOT NULL,
    tokens bigint NOT NULL,
    cost_usd double precision,
    check_command text,
    check_exit_code integer,
    evidence text NOT NULL,
    created_at bigint NOT NULL,
    counted text DEFAULT '{}'::text NOT NULL
);


--
-- Name: ledger_totals; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.ledger_totals (
    repository text NOT NULL,
    program text NOT NULL,
    merged bigint NOT NULL,
    closed bigint NOT NULL,
    merge_ms bigint NOT NULL,
    cost_usd double precision NOT NULL
);


--
-- Name: machines; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.machines (
    daemon text NOT NULL,
    name text NOT NULL,
    version text NOT NULL,
    runners text NOT NULL,
    settings text NOT NULL,
    joined_at bigint NOT NULL,
    seen_at bigint NOT NULL
);


--
-- Name: messages; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.messages (
    seq bigint NOT NULL,
    id text NOT NULL,
    client_id text DEFAULT ''::text NOT NULL,
    idempotency_key text,
    digest text NOT NULL,
    sender text NOT NULL,
    recipient text,
    channel text,
    kind text NOT NULL,
    priority integer NOT NULL,
    reply_to text,
    body text NOT NULL,
    metadata text,
    correlation_id text,
    sender_repo text,
    target_repo text,
    provenance text,
    created_by text NOT NULL,
    created_at bigint NOT NULL
);


--
-- Name: messages_seq_seq; Type: SEQUENCE; Schema: public; Owner: -
--

ALTER TABLE public.messages ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.messages_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: notices; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.notices (
    queue text NOT NULL,
    message_id text,
    agent text,
    tries integer NOT NULL,
    sent_at bigint NOT NULL,
    next_at bigint NOT NULL
);


--
-- Name: other_installations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.other_installations (
    source text NOT NULL,
    repository text NOT NULL,
    url text NOT NULL,
    posted_at bigint NOT NULL
);


--
-- Name: outlets; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.outlets (
    source text NOT NULL,
    daemon text NOT NULL,
    provider text NOT NULL,
    publish boolean NOT NULL,
    replies boolean NOT NULL,
    responds boolean NOT NULL,
    settings text DEFAULT '{}'::text NOT NULL
);


--
-- Name: pause_exemptions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.pause_exemptions (
    holder text NOT NULL,
    subject text NOT NULL
);


--
-- Name: plan_steps; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.plan_steps (
    plan_id text NOT NULL,
    ref text NOT NULL,
    digest text NOT NULL,
    todo_id text NOT NULL,
    outcome text
);


--
-- Name: plans; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.plans (
    id text NOT NULL,
    title text NOT NULL,
    trusted boolean NOT NULL,
    queues text NOT NULL,
    token text NOT NULL,
    key text,
    created_by text NOT NULL,
    created_at bigint NOT NULL,
    notified text,
    changed boolean DEFAULT true NOT NULL,
    origin text
);


--
-- Name: poll_leases; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.poll_leases (
    source text NOT NULL,
    holder text,
    expires_at bigint DEFAULT 0 NOT NULL,
    paused_until bigint DEFAULT 0 NOT NULL
);


--
-- Name: polls; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.polls (
    source text NOT NULL,
    repository text NOT NULL,
    cursor text DEFAULT ''::text NOT NULL,
    polled_at bigint,
    next_at bigint NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    error text,
    fix text,
    quota_remaining bigint,
    quota_limit bigint,
    wakes integer DEFAULT 0 NOT NULL
);


--
-- Name: program_costs; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.program_costs (
    runner text NOT NULL,
    day bigint NOT NULL,
    program text NOT NULL,
    runs integer NOT NULL,
    done integer NOT NULL,
    failed integer NOT NULL,
    input_tokens bigint NOT NULL,
    cached_tokens bigint NOT NULL,
    output_tokens bigint NOT NULL,
    cost_usd double precision
);


--
-- Name: pull_evidence; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.pull_evidence (
    subject text NOT NULL,
    number bigint,
    daemon text NOT NULL,
    runner text NOT NULL,
    has_foreign_code boolean NOT NULL,
    block text NOT NULL,
    links text NOT NULL,
    head text NOT NULL,
    tip text NOT NULL,
    due_at bigint,
    overdue_at bigint
);


--
-- Name: pull_requests; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.pull_requests (
    source text NOT NULL,
    repository text NOT NULL,
    number bigint NOT NULL,
    subject text NOT NULL,
    todo_id text NOT NULL,
    queue text NOT NULL,
    title text NOT NULL,
    url text NOT NULL,
    branch text NOT NULL,
    base text NOT NULL,
    head text NOT NULL,
    daemon text NOT NULL,
    folder text NOT NULL,
    state text DEFAULT 'open'::text NOT NULL,
    rounds integer DEFAULT 0 NOT NULL,
    created_at bigint NOT NULL,
    closed_at bigint,
    stopped_at bigint,
    program text DEFAULT ''::text NOT NULL,
    remaining text DEFAULT ''::text NOT NULL,
    verdict text DEFAULT ''::text NOT NULL,
    conflict_repairs integer DEFAULT 0 NOT NULL,
    paths text DEFAULT '[]'::text NOT NULL,
    turn text DEFAULT ''::text NOT NULL,
    turn_at bigint DEFAULT 0 NOT NULL,
    precedence integer DEFAULT 0 NOT NULL,
    waits_behind text DEFAULT ''::text NOT NULL,
    CONSTRAINT pull_requests_state_check CHECK ((state = ANY (ARRAY['open'::text, 'merged'::text, 'closed'::text])))
);


--
-- Name: pushes; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.pushes (
    source text NOT NULL,
    subject text NOT NULL,
    head text NOT NULL
);


--
-- Name: questions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.questions (
    todo_id text NOT NULL,
    lease_id text NOT NULL,
    question text NOT NULL,
    asked_by text NOT NULL,
    asked_at bigint NOT NULL,
    answer text,
    answered_by text,
    answered_at bigint
);


--
-- Name: queues; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.queues (
    name text NOT NULL,
    paused boolean DEFAULT false NOT NULL,
    max_running integer,
    lease_s integer,
    max_attempts integer DEFAULT 5 NOT NULL,
    removed boolean DEFAULT false NOT NULL,
    backoff_s double precision DEFAULT 30 NOT NULL,
    backoff_cap_s double precision DEFAULT 900 NOT NULL,
    keep_done_s bigint DEFAULT 1209600 NOT NULL,
    keep_dead_s bigint DEFAULT 7776000 NOT NULL
);


--
-- Name: refusals; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.refusals (
    id text NOT NULL,
    source text NOT NULL,
    reason text NOT NULL,
    received_at bigint NOT NULL,
    headers text NOT NULL,
    body text NOT NULL
);


--
-- Name: replies; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.replies (
    source text NOT NULL,
    thread text NOT NULL,
    marker text NOT NULL,
    nonce text NOT NULL,
    id text,
    digest text
);


--
-- Name: request_keys; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.request_keys (
    token text NOT NULL,
    key text NOT NULL,
    digest text NOT NULL,
    ids text NOT NULL,
    finished boolean DEFAULT false NOT NULL,
    created_at bigint NOT NULL
);


--
-- Name: requests; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.requests (
    source text NOT NULL,
    key text NOT NULL,
    subject text NOT NULL,
    kind text NOT NULL,
    on_pull boolean NOT NULL,
    actor text NOT NULL,
    made_at bigint NOT NULL,
    url text NOT NULL,
    disposition text NOT NULL,
    reason text NOT NULL,
    todo_id text,
    is_pending boolean NOT NULL,
    message_id text,
    decided_at bigint NOT NULL,
    action text DEFAULT ''::text NOT NULL,
    digest text DEFAULT ''::text NOT NULL,
    is_drop_handled boolean DEFAULT false NOT NULL,
    CONSTRAINT requests_disposition_check CHECK ((disposition = ANY (ARRAY['started'::text, 'joined'::text, 'answered'::text, 'declined'::text]))),
    CONSTRAINT requests_kind_check CHECK ((kind = ANY (ARRAY['label'::text, 'comment'::text, 'review'::text])))
);


--
-- Name: reservation_warnings; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reservation_warnings (
    reservation_id text NOT NULL,
    session text NOT NULL,
    path text NOT NULL
);


--
-- Name: reservations; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reservations (
    id text NOT NULL,
    repository text NOT NULL,
    path text NOT NULL,
    agent text NOT NULL,
    reason text NOT NULL,
    todo_id text,
    lease_id text,
    created_at bigint NOT NULL,
    expires_at bigint NOT NULL
);


--
-- Name: restores; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.restores (
    restored_at bigint NOT NULL
);


--
-- Name: restrictions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.restrictions (
    subject text NOT NULL,
    reason text NOT NULL,
    applies boolean NOT NULL
);


--
-- Name: rule_sets; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.rule_sets (
    source text NOT NULL,
    version integer NOT NULL,
    rules text NOT NULL,
    created_by text NOT NULL,
    created_at bigint NOT NULL
);


--
-- Name: run_logs; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.run_logs (
    run_id text NOT NULL,
    part integer NOT NULL,
    content text NOT NULL,
    stored_at bigint NOT NULL
);


--
-- Name: run_tokens; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.run_tokens (
    run_id text NOT NULL,
    digest text NOT NULL,
    proposal text,
    proposals integer DEFAULT 0 NOT NULL
);


--
-- Name: runner_pauses; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.runner_pauses (
    holder text NOT NULL,
    cause text NOT NULL,
    reason text NOT NULL,
    started_at bigint NOT NULL,
    ends_at bigint NOT NULL
);


--
-- Name: runs; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.runs (
    id text NOT NULL,
    runner text NOT NULL,
    agent text NOT NULL,
    todo_id text NOT NULL,
    lease_id text NOT NULL,
    started_at bigint NOT NULL,
    ended_at bigint,
    outcome text,
    note text DEFAULT ''::text NOT NULL,
    branch text,
    session text,
    subject text,
    program text,
    repository text,
    workspace text,
    base text,
    phase text,
    summary text DEFAULT ''::text NOT NULL,
    base_commit text,
    head_commit text,
    changed boolean DEFAULT false NOT NULL,
    other_branches text DEFAULT '[]'::text NOT NULL,
    check_command text,
    check_exit_code integer,
    check_output text,
    rounds integer DEFAULT 0 NOT NULL,
    warnings text DEFAULT '[]'::text NOT NULL,
    input_tokens bigint DEFAULT 0 NOT NULL,
    cached_tokens bigint DEFAULT 0 NOT NULL,
    output_tokens bigint DEFAULT 0 NOT NULL,
    cost_usd double precision,
    stopped_by text,
    refusals text DEFAULT '[]'::text NOT NULL,
    evidence text DEFAULT '[]'::text NOT NULL,
    protocol text,
    taken_by text,
    has_foreign_code boolean DEFAULT false NOT NULL,
    is_review boolean DEFAULT false NOT NULL,
    daemon text,
    machine text,
    work_state text DEFAULT 'local'::text NOT NULL,
    budget_usd double precision,
    unreported_usd double precision
);


--
-- Name: schedules; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.schedules (
    name text NOT NULL,
    definition text NOT NULL,
    token text NOT NULL,
    created_by text NOT NULL,
    next_at bigint,
    last_at bigint,
    last_todo_id text,
    skipped_at bigint,
    skip_reason text,
    backlog text,
    CONSTRAINT schedules_skip_reason_check CHECK ((skip_reason = ANY (ARRAY['overlap'::text, 'missed'::text, 'revoked'::text, 'invalid'::text])))
);


--
-- Name: schema_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.schema_version (
    version integer NOT NULL
);


--
-- Name: seen_problems; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.seen_problems (
    key text NOT NULL,
    first_seen_at bigint NOT NULL,
    last_seen_at bigint NOT NULL,
    notified boolean DEFAULT false NOT NULL
);


--
-- Name: series; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.series (
    todo_id text NOT NULL,
    name text NOT NULL
);


--
-- Name: sessions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.sessions (
    agent text NOT NULL,
    inbox text,
    working integer NOT NULL,
    memory text NOT NULL
);


--
-- Name: steering; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.steering (
    id text NOT NULL,
    run_id text NOT NULL,
    author text NOT NULL,
    body text NOT NULL,
    state text NOT NULL,
    follow_up_id text,
    created_at bigint NOT NULL,
    CONSTRAINT steering_state_check CHECK ((state = ANY (ARRAY['waiting'::text, 'delivered'::text, 'answered'::text, 'followed_up'::text, 'dropped'::text])))
);


--
-- Name: step_states; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.step_states AS
 SELECT todos.id,
    todos.queue,
    todos.title,
    todos.trusted,
    todos.blocked,
    todos.owner,
        CASE
            WHEN (todos.reason = 'cancelled'::text) THEN todos.reason
            WHEN (todos.reason IS NOT NULL) THEN 'dead'::text
            WHEN (todos.blocked IS NOT NULL) THEN COALESCE(( SELECT 'held'::text
               FROM public.dependency_states
              WHERE ((dependency_states.todo_id = todos.id) AND (dependency_states.standing = 'failed'::text) AND (dependency_states.on_failure <> 'run'::text))
             LIMIT 1), 'blocked'::text)
            WHEN (todos.state = 'pending'::text) THEN 'waiting'::text
            WHEN (todos.state = 'claimed'::text) THEN 'running'::text
            ELSE todos.state
        END AS status
   FROM public.todos;


--
-- Name: subject_ancestors; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.subject_ancestors (
    subject text NOT NULL,
    ancestor text NOT NULL
);


--
-- Name: subscriptions; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.subscriptions (
    kind text NOT NULL,
    topic text NOT NULL,
    agent text NOT NULL,
    CONSTRAINT subscriptions_kind_check CHECK ((kind = ANY (ARRAY['channel'::text, 'repository'::text, 'queue'::text])))
);


--
-- Name: swarm_messages; Type: VIEW; Schema: public; Owner: -
--

CREATE VIEW public.swarm_messages AS
 SELECT messages.id AS msg_id,
    messages.sender AS from_session,
    COALESCE(messages.recipient,
        CASE
            WHEN (messages.channel IS NULL) THEN deliveries.agent
            ELSE NULL::text
        END) AS to_session,
    messages.channel,
    messages.kind,
        CASE messages.priority
            WHEN 0 THEN 'urgent'::text
            WHEN 1 THEN 'normal'::text
            ELSE 'low'::text
        END AS priority,
    messages.reply_to,
    messages.body AS payload,
        CASE
            WHEN (deliveries.state = 'failed'::text) THEN 'failed'::text
            WHEN (deliveries.delivered_at IS NULL) THEN 'queued'::text
            ELSE 'handed_off'::text
        END AS state,
    COALESCE(deliveries.attempts, 0) AS attempts,
        CASE
            WHEN (deliveries.state = 'pending'::text) THEN deliveries.due_at
            ELSE NULL::bigint
        END AS next_retry_at,
    messages.created_at,
    COALESCE(deliveries.updated_at, messages.created_at) AS updated_at,
    deliveries.delivered_at AS handed_off_at
   FROM (public.messages
     LEFT JOIN public.deliveries ON (((deliveries.message_id = messages.id) AND (deliveries.agent = ( SELECT each_one.agent
           FROM public.deliveries each_one
          WHERE (each_one.message_id = messages.id)
          ORDER BY (each_one.delivered_at IS NOT NULL), (each_one.state = 'failed'::text), each_one.agent
         LIMIT 1)))));


--
-- Name: throttles; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.throttles (
    agent text NOT NULL,
    ends_at bigint NOT NULL
);


--
-- Name: tokens; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.tokens (
    id text NOT NULL,
    name text NOT NULL,
    role text NOT NULL,
    queues text,
    digest text NOT NULL,
    created_at bigint NOT NULL,
    CONSTRAINT tokens_role_check1 CHECK ((role = ANY (ARRAY['admin'::text, 'agent'::text, 'reader'::text])))
);


--
-- Data for Name: agent_ids; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: agents; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.agents VALUES ('designer', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798867984442, 1798867984442, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('anna', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798867997206, 1798867997206, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('bob', 'admin', NULL, NULL, NULL, NULL, NULL, '{"place":"inbox"}', 'ep_01a2d4e3-4e48-7195-946d-58a5d90d9f8c', 'any', NULL, NULL, 1798867996233, 1798867997206, 1798867997206, 4, 1798867996233, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('admin', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798867998247, 1798867998247, 0, NULL, NULL, NULL, NULL);


--
-- Data for Name: attempts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.attempts VALUES ('td_01a2d4e3-0ede-7770-b0a7-c647948f26d5', 'ls_01a2d4e3-0fe2-706a-9a3e-fa077532e310', 'helper', 1798867980259, 1798867980475, 'released', 'it waits for #2, by which it is blocked');
INSERT INTO public.attempts VALUES ('td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', 'ls_01a2d4e3-113d-74b2-9802-0c01f15187e6', 'helper', 1798867980606, 1798867981718, 'released', 'help

This is plan 1. To approve it, reply with just `approve`. Until then, no code is published. Any other reply asks the agent for a revised plan.');
INSERT INTO public.attempts VALUES ('td_01a2d4e3-4cc7-73cb-9bbc-2fd21adebb9a', 'ls_01a2d4e3-4d1a-72bc-b7b2-88c2f8e0ec01', 'anna', 1798867995932, 1798867995957, 'released', 'Grüße, 日本語 🎉 it''s "100%" \ <b>');
INSERT INTO public.attempts VALUES ('td_01a2d4e3-4ccb-72bf-840d-1f8a2d89cbca', 'ls_01a2d4e3-4d47-7751-8d64-f03421fc24c2', 'anna', 1798867995978, 1798867996005, 'failed', 'flaky');
INSERT INTO public.attempts VALUES ('td_01a2d4e3-4cb4-725f-850f-5ebf707f34a7', 'ls_01a2d4e3-4d7a-771e-9b1c-d489cbda18e8', 'anna', 1798867996027, 1798867996040, 'failed', 'broken');
INSERT INTO public.attempts VALUES ('td_01a2d4e3-4cd2-740c-b85d-3a25ddb91216', 'ls_01a2d4e3-4d9d-7772-a064-4e7e60cc91ac', 'anna', 1798867996063, 1798867996075, 'failed', 'impossible');


--
-- Data for Name: clock; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.clock VALUES (1, 1798867994960, 6316);


--
-- Data for Name: deliveries; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.deliveries VALUES ('msg_01a2d4e3-4dc5-734f-bf71-f22e03d598b2', 'bob', NULL, 1, 1, 'delivered', 1, 5, NULL, NULL, NULL, NULL, NULL, 1, 1798867996292, NULL, 1798867996292, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2d4e3-4e6c-775c-bb9c-b3b285bdcaf4', 'bob', NULL, 4, 1, 'delivered', 1, 5, NULL, NULL, NULL, NULL, NULL, 3, 1798867996292, NULL, 1798867996292, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2d4e3-4e56-71b2-a6ad-d6a81cca7719', 'bob', NULL, 3, 1, 'acknowledged', 1, 5, NULL, NULL, NULL, NULL, NULL, 2, 1798867996292, 1798867996314, 1798867996314, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2d4e3-4ea5-764e-9ee4-a737a5fdcb81', 'anna', NULL, 5, 1, 'pending', 0, 5, NULL, 1798867996333, NULL, NULL, NULL, NULL, NULL, NULL, 1798867996333, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2d4e3-4eb3-717f-a7cc-511466eaf94b', 'bob', NULL, 6, 1, 'failed', 0, 5, NULL, NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, 1798867996360, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2d4e3-4ecd-7777-829b-ae55153599e6', 'bob', NULL, 7, 0, 'pending', 0, 5, NULL, 1798867996368, NULL, NULL, NULL, NULL, NULL, NULL, 1798867996368, NULL, false);


--
-- Data for Name: dependencies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.dependencies VALUES ('td_01a2d4e3-55ef-71c7-8501-564d53c62f7c', 'td_01a2d4e3-4cd2-740c-b85d-3a25ddb91216', 'hold', 'merge');
INSERT INTO public.dependencies VALUES ('td_01a2d4e3-55ef-71c7-8501-564d53c62f7c', 'td_01a2d4e3-4cdc-7368-a059-c15ca111707c', 'hold', 'merge');
INSERT INTO public.dependencies VALUES ('td_01a2d4e3-55ef-71c7-8501-564e73c85de2', 'td_01a2d4e3-55ef-71c7-8501-564d53c62f7c', 'run', 'done');


--
-- Data for Name: dispatchers; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: endpoint_misses; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: event_todos; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-0d5e-75b2-9b94-8f5ad600ae98', 'td_01a2d4e3-0da6-74c7-814e-992514c16bca', 'issue-created');
INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-0d65-7416-a838-a996ddd61419', 'td_01a2d4e3-0da6-74c7-814e-992514c16bca', 'issue-labelled');
INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-0e60-74a8-a065-2158caa1a3b6', 'td_01a2d4e3-0ede-7770-b0a7-c647948f26d5', 'issue-opened');
INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-0e70-7602-805c-8a4d547b57a2', 'td_01a2d4e3-0ede-7770-b0a7-c647948f26d5', 'issue-labelled');
INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-0e79-7414-b18e-b463a9b30381', 'td_01a2d4e3-0ede-7770-b0a7-c647948f26d5', 'issue-labelled');
INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-0e83-779e-a918-16b0f83f99fb', 'td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', 'issue-opened');
INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-0e8e-74a3-b872-b9b05ea53cba', 'td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', 'issue-labelled');
INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-0e96-7328-a55d-7de43b89aad4', 'td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', 'issue-labelled');
INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-0eab-70de-8a57-3b85d11ee514', 'td_01a2d4e3-109a-755e-b187-cf758cee6904', 'feedback');
INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-0eb6-70d8-9724-c92d84cd4b5b', 'td_01a2d4e3-11b8-74a2-8705-c9eadfcefc60', 'review');
INSERT INTO public.event_todos VALUES ('ev_01a2d4e3-4eeb-72bd-aa85-d72cc26d3fd1', 'td_01a2d4e3-4ef2-71e3-bf08-fcf9a8106b0e', 'issue-opened');


--
-- Data for Name: events; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.events VALUES ('ev_01a2d4e3-0d5e-75b2-9b94-8f5ad600ae98', 'tracker', 'shop#1:opened:0', 'Issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-created', '', NULL, 1, 1798867979647, 'c29671d43598d7eabc0d2d7fa1041a443ac23703f423c81638a206019d079ba5', '{}', '\x7b226b696e64223a20224973737565222c2022616374696f6e223a2022637265617465222c20227265706f7369746f7279223a202253484f50222c20226e756d626572223a20222d31222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a33353639352f62726f7773652f53484f502d31222c2022617574686f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c202277726974657273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d225d2c20227072696f72697479223a20224d656469756d222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830327d7d', 'jira:SHOP-1', false, true, '["postroom"]', '[]');
INSERT INTO public.events VALUES ('ev_01a2d4e3-0d65-7416-a838-a996ddd61419', 'tracker', 'shop#1:labelled:10002:postroom', 'Issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-labelled', '', NULL, 1, 1798867979647, '090d5d1fe9b824cf43740e13f65be36458b37d60650a60067a37636158b0b357', '{}', '\x7b226b696e64223a20224973737565222c2022616374696f6e223a2022757064617465222c20227265706f7369746f7279223a202253484f50222c20226e756d626572223a20222d31222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a33353639352f62726f7773652f53484f502d31222c2022617574686f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b226c6162656c73225d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c202277726974657273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b22706f7374726f6f6d225d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226c6162656c6c6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d225d2c20227072696f72697479223a20224d656469756d222c202261737369676e656573223a205b5d2c20226164646564223a205b22706f7374726f6f6d225d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830337d7d', 'jira:SHOP-1', false, true, '["postroom"]', NULL);
INSERT INTO public.events VALUES ('ev_01a2d4e3-0e60-74a8-a065-2158caa1a3b6', 'forge', 'owner/team/shop-1#1:opened:0', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-opened', '', NULL, 1, 1798867979970, '99e807203c472626a49a81db2631f705cbfa216ba911090e1f4b91c403925eeb', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222331222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d222c2022757267656e74225d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d222c2022757267656e74225d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830337d7d', 'gitlab:owner/team/shop-1#1', false, true, '["postroom", "urgent"]', '[]');
INSERT INTO public.events VALUES ('ev_01a2d4e3-0e67-7638-a1f2-a9c958ef78c0', 'forge', 'owner/team/shop-1#2:opened:0', 'issue', 'Blocker', 'the label postroom is required', '', NULL, 1, 1798867979970, '684a8c0bf4ef9291c4acf4157d70358f6c80296c751e1b2a1126ed0060c96995', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222332222c20227469746c65223a2022426c6f636b6572222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f32222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222332222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830337d7d', 'gitlab:owner/team/shop-1#2', false, true, '[]', '[]');
INSERT INTO public.events VALUES ('ev_01a2d4e3-0e70-7602-805c-8a4d547b57a2', 'forge', 'owner/team/shop-1#1:labelled:1016000', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-labelled', '', NULL, 1, 1798867979970, '33b8feacbd21a3805025da0f7d51fe3eafd7ba743a9c982b5a744a7acd0258bb', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a2022757064617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222331222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22757267656e74225d2c202274617267657473223a205b5d2c20226368616e676564223a205b226c6162656c73225d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226c6162656c6c6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d222c2022757267656e74225d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b22757267656e74225d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830337d7d', 'gitlab:owner/team/shop-1#1', false, true, '["postroom", "urgent"]', NULL);
INSERT INTO public.events VALUES ('ev_01a2d4e3-0e79-7414-b18e-b463a9b30381', 'forge', 'owner/team/shop-1#1:labelled:1017000', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-labelled', '', NULL, 1, 1798867979970, '5a25ecd4ae78e232341839023d5ad15ad0c2fb82bc09ee2857287cf7fd2e962c', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a2022757064617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222331222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b226c6162656c73225d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b22706f7374726f6f6d225d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226c6162656c6c6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d222c2022757267656e74225d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b22706f7374726f6f6d225d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830337d7d', 'gitlab:owner/team/shop-1#1', false, true, '["postroom", "urgent"]', NULL);
INSERT INTO public.events VALUES ('ev_01a2d4e3-0e83-779e-a918-16b0f83f99fb', 'forge', 'owner/team/shop-1#3:opened:0', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-opened', '', NULL, 1, 1798867979970, '3e8337505f008c36cc909bd628d3c2bf36f467d5b90a4b7717c1caa0dda3e8ef', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222333222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f33222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222333222c20226c6162656c73223a205b22706f7374726f6f6d222c2022706f7374726f6f6d2d706c616e225d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d222c2022706f7374726f6f6d2d706c616e225d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830337d7d', 'gitlab:owner/team/shop-1#3', false, true, '["postroom", "postroom-plan"]', '[]');
INSERT INTO public.events VALUES ('ev_01a2d4e3-0e8e-74a3-b872-b9b05ea53cba', 'forge', 'owner/team/shop-1#3:labelled:1018000', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-labelled', '', NULL, 1, 1798867979970, '98a2a263c3e57f9242518f00647ebd69b562400e0a5f1c29e8d47da2dad49b67', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a2022757064617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222333222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f33222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222333222c20226c6162656c73223a205b22706f7374726f6f6d2d706c616e225d2c202274617267657473223a205b5d2c20226368616e676564223a205b226c6162656c73225d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226c6162656c6c6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d222c2022706f7374726f6f6d2d706c616e225d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b22706f7374726f6f6d2d706c616e225d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830337d7d', 'gitlab:owner/team/shop-1#3', false, true, '["postroom", "postroom-plan"]', NULL);
INSERT INTO public.events VALUES ('ev_01a2d4e3-0e96-7328-a55d-7de43b89aad4', 'forge', 'owner/team/shop-1#3:labelled:1019000', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-labelled', '', NULL, 1, 1798867979970, '15e46cc5c5d625b193b4e1252bb9dc3752439994218d7ea4f9a9c9ef55ede1fc', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a2022757064617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222333222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f33222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222333222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b226c6162656c73225d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b22706f7374726f6f6d225d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226c6162656c6c6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d222c2022706f7374726f6f6d2d706c616e225d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b22706f7374726f6f6d225d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830337d7d', 'gitlab:owner/team/shop-1#3', false, true, '["postroom", "postroom-plan"]', NULL);
INSERT INTO public.events VALUES ('ev_01a2d4e3-0ea4-7236-9102-eeb38514f24c', 'forge', 'owner/team/shop-1!1:opened:0', 'merge_request', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'no rule matches', '', NULL, 1, 1798867979970, 'b258e4267f4e070498e552b98f3a29826806c6fc2938a190dd75d499aa95cb05', '{}', '\x7b226b696e64223a20226d657267655f72657175657374222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222131222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f6d657267655f72657175657374732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a20226d61696e222c2022726566223a202233333364363835396135646537663138373865666439353435353163633463633163373031373533222c20226f7574636f6d65223a2022222c20226974656d223a20222131222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830377d7d', 'gitlab:owner/team/shop-1!1', false, true, '[]', '[]');
INSERT INTO public.events VALUES ('ev_01a2d4e3-0eab-70de-8a57-3b85d11ee514', 'forge', 'owner/team/shop-1!1:comment:1020000', 'note', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'handled as part of the conversation', '', NULL, 1, 1798867979970, '67738a560bfbd7406fcf6697be5d1a6b896a9750c10181e54e9f7686e3e12e96', '{}', '\x7b226b696e64223a20226e6f7465222c2022616374696f6e223a2022637265617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222131222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a202240626f742047725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f6d657267655f72657175657374732f31236e6f74655f31303230303030222c2022617574686f72223a20226f776e6572222c20226272616e6368223a20226d61696e222c2022726566223a202233333364363835396135646537663138373865666439353435353163633463633163373031373533222c20226f7574636f6d65223a2022222c20226974656d223a202231303230303030222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a202240626f742047725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b22636f6d6d656e74225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373937393830377d7d', 'gitlab:owner/team/shop-1!1', false, true, NULL, NULL);
INSERT INTO public.events VALUES ('ev_01a2d4e3-0eae-7523-a88f-a6d9e66e9db8', 'forge', 'owner/team/shop-1!2:opened:0', 'merge_request', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'no rule matches', '', NULL, 1, 1798867979970, '63cdb1b1a9b167b64d32f800423502380c721c28af1704cb0ef2d1639ffca064', '{}', '\x7b226b696e64223a20226d657267655f72657175657374222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222132222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f6d657267655f72657175657374732f32222c2022617574686f72223a20226f776e6572222c20226272616e6368223a20226d61696e222c2022726566223a202264363632613737366164323830356364653339656334323736393637393136353237306331326265222c20226f7574636f6d65223a2022222c20226974656d223a20222132222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373939303831307d7d', 'gitlab:owner/team/shop-1!2', false, true, '[]', '[]');
INSERT INTO public.events VALUES ('ev_01a2d4e3-0eb6-70d8-9724-c92d84cd4b5b', 'forge', 'owner/team/shop-1!2:comment:1021000', 'note', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'handled as part of the conversation', '', NULL, 1, 1798867979970, '1be123f5d8d7c811ad1dba6c6e217ba6b5ea0b40b25adbcd1c9535e69b004e2e', '{}', '\x7b226b696e64223a20226e6f7465222c2022616374696f6e223a2022637265617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222132222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a202240626f7420726576696577222c202275726c223a2022687474703a2f2f3132372e302e302e313a34333534332f6f776e65722f7465616d2f73686f702d312f2d2f6d657267655f72657175657374732f32236e6f74655f31303231303030222c2022617574686f72223a20226f776e6572222c20226272616e6368223a20226d61696e222c2022726566223a202264363632613737366164323830356364653339656334323736393637393136353237306331326265222c20226f7574636f6d65223a2022222c20226974656d223a202231303231303030222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a202240626f7420726576696577222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b22636f6d6d656e74225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383836373939303831307d7d', 'gitlab:owner/team/shop-1!2', false, true, NULL, NULL);
INSERT INTO public.events VALUES ('ev_01a2d4e3-4eeb-72bd-aa85-d72cc26d3fd1', 'github', 'd7b65b713b584b3eb74ed846a2e12ccc', 'issues', 'The cart is empty', 'issue-opened', 'b3c53c', NULL, 1, 1798867996402, '84f5eb24d2b3c4b518d83039989199c11cc7c84eff41df2c687e75409e2aee8c', '{"x-github-delivery":"d7b65b713b584b3eb74ed846a2e12ccc","":"1798867996","x-github-event":"issues","x-hub-signature-256":"[redacted]"}', '\x7b22616374696f6e223a20226f70656e6564222c20226973737565223a207b226964223a2034322c20226e756d626572223a20372c20227469746c65223a2022546865206361727420697320656d707479222c2022626f6479223a20224f70656e202f636865636b6f75742e222c202268746d6c5f75726c223a202268747470733a2f2f6769746875622e636f6d2f61636d652f73686f702f6973737565732f37222c20226c6162656c73223a205b7b226e616d65223a2022627567227d5d7d2c20227265706f7369746f7279223a207b2266756c6c5f6e616d65223a202261636d652f73686f70222c202268746d6c5f75726c223a202268747470733a2f2f6769746875622e636f6d2f61636d652f73686f70227d2c202273656e646572223a207b226c6f67696e223a2022616e6e227d7d', 'github:acme/shop#7', true, false, '["bug"]', '[]');


--
-- Data for Name: feedback_seen; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.feedback_seen VALUES ('forge', 'owner/team/shop-1', 3, '0d7886087dd1e5747a2e8788ba19a40d8f87bb3d');
INSERT INTO public.feedback_seen VALUES ('forge', 'owner/team/shop-1', 4, '813ffc973faad344a343f45c33e0fb90b1cb35b7');


--
-- Data for Name: gates; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.gates VALUES ('ls_01a2d4e3-113d-74b2-9802-0c01f15187e6', 'td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', 'gitlab:owner/team/shop-1#3', 'plan', 1, 'help', false);


--
-- Data for Name: invitations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.invitations VALUES ('inv_01a2d4e3-55da-745c-aa4a-b9f6845382f8', 'guest', 'reader', 'dcbb7a6958c14965eb65a33e1d75074c85788d0afd6adcb5b52bc0335f8becf7', 'open', 'admin', 1799472798171);


--
-- Data for Name: issue_priorities; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.issue_priorities VALUES ('tracker', 'jira:SHOP-1', 0, 'Medium');
INSERT INTO public.issue_priorities VALUES ('forge', 'gitlab:owner/team/shop-1#1', 20, '');


--
-- Data for Name: issues; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.issues VALUES ('forge', 'gitlab:owner/team/shop-1!2', 'owner/team/shop-1', '!2', 1798867989810, 1, 1, NULL, '8f329fcd200a1127', '', NULL, '');
INSERT INTO public.issues VALUES ('forge', 'gitlab:owner/team/shop-1#1', 'owner/team/shop-1', '#1', 1798867978803, 1, 1, NULL, '8f329fcd200a1127', '', NULL, 'open');
INSERT INTO public.issues VALUES ('forge', 'gitlab:owner/team/shop-1#3', 'owner/team/shop-1', '#3', 1798867978803, 1, 1, NULL, '8f329fcd200a1127', '', NULL, '');
INSERT INTO public.issues VALUES ('forge', 'todo:td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'owner/team/shop-1', '', 1798867978000, 1, 1, NULL, '111c50f82e0b96b8', '', NULL, '');
INSERT INTO public.issues VALUES ('forge', 'gitlab:owner/team/shop-1!1', 'owner/team/shop-1', '!1', 1798867978807, 2, 2, NULL, '8f329fcd200a1127', '', NULL, '');
INSERT INTO public.issues VALUES ('tracker', 'jira:SHOP-1', 'SHOP', '-1', 1798867978802, 2, 2, NULL, '', '', NULL, '');
INSERT INTO public.issues VALUES ('forge', 'jira:SHOP-1', 'owner/team/shop-1', '', 1798867980000, 1, 1, NULL, '385c43db6045ef47', '', NULL, '');


--
-- Data for Name: ledger_issues; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ledger_issues VALUES ('todo:td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'forge', 'owner/team/shop-1', 'td_02d410', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', '', 1798867979990, '', NULL, '', NULL, '', '', '', '', NULL);
INSERT INTO public.ledger_issues VALUES ('gitlab:owner/team/shop-1#1', 'forge', 'owner/team/shop-1', 'owner/team/shop-1#1', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:43543/owner/team/shop-1/-/work_items/1', 1798867980482, NULL, 'td_01a2d4e3-0ede-7770-b0a7-c647948f26d5', '#2, by which it is blocked', NULL, '', '', '', '', 'blockers');
INSERT INTO public.ledger_issues VALUES ('gitlab:owner/team/shop-1#3', 'forge', 'owner/team/shop-1', 'owner/team/shop-1#3', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:43543/owner/team/shop-1/-/work_items/3', 1798867981723, '', NULL, '', NULL, '', '', '', '', NULL);
INSERT INTO public.ledger_issues VALUES ('gitlab:owner/team/shop-1!1', 'forge', 'owner/team/shop-1', 'owner/team/shop-1!1', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/1', 1798867982566, '', NULL, '', NULL, '', '', '', '', NULL);
INSERT INTO public.ledger_issues VALUES ('gitlab:owner/team/shop-1!2', 'forge', 'owner/team/shop-1', 'owner/team/shop-1!2', 'Review owner/team/shop-1!2', 'http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/2', 1798867984071, '', NULL, '', NULL, '', '', '', '', NULL);
INSERT INTO public.ledger_issues VALUES ('jira:SHOP-1', 'forge', 'owner/team/shop-1', 'SHOP-1', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:35695/browse/SHOP-1', 1798867984526, '', NULL, '', NULL, '', '', '', 'tracker', NULL);


--
-- Data for Name: ledger_rounds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ledger_rounds VALUES ('td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'todo:td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'done', 'sh', 1, 0, NULL, NULL, NULL, '[]', 1798867978830, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2d4e3-0ede-7770-b0a7-c647948f26d5', 'gitlab:owner/team/shop-1#1', 'owner/team/shop-1#1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'waiting', '', 0, 0, NULL, NULL, NULL, '[]', 1798867980007, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', 'gitlab:owner/team/shop-1#3', 'owner/team/shop-1#3: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'waiting', 'sh', 1, 0, NULL, NULL, NULL, '[]', 1798867980114, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2d4e3-109a-755e-b187-cf758cee6904', 'gitlab:owner/team/shop-1!1', 'Respond to the request on owner/team/shop-1!1', 'done', 'sh', 1, 0, NULL, NULL, NULL, '[]', 1798867980444, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2d4e3-11b8-74a2-8705-c9eadfcefc60', 'gitlab:owner/team/shop-1!2', 'Review owner/team/shop-1!2', 'done', 'sh', 1, 0, NULL, NULL, NULL, '[{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"new_files","paths":["proposal"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false}]', 1798867980730, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2d4e3-0da6-74c7-814e-992514c16bca', 'jira:SHOP-1', 'SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'done', 'sh', 1, 0, NULL, 'sh check.sh /dev/null', 0, '[{"kind":"merged","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"35f8cb140f9127ea5ac42fb14132b0e2e4d334f5","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"clean_checkout","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"check_passes","paths":[],"count":0,"output":"","reason":"","tests":[],"number":1,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"base_fails","paths":[],"count":0,"output":"shop.color\nnot blue","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"mended_tests","paths":[],"count":1,"output":"","reason":"","tests":["shop.color"],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"uncovered","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"lines_not_measured","paths":["color.js","shop.css"],"count":2,"output":"color.js: no check measures it\nshop.css: no check measures it","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"new_files","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"review_reproduced","paths":["color.js"],"count":1,"output":"red.test.js > red.stays red\nnot red","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","line":1,"test_file":"red.test.js","test_source":"const fs = require(\"fs\")\nconst isRed = require(\"./color.js\") === \"red\"\nconst failure = isRed ? \"\" : ''<failure message=\"not red\"/>''\nconst test = `<testcase file=\"red.test.js\" classname=\"red\" name=\"stays red\">${failure}</testcase>`\nfs.writeFileSync(process.argv[2], `<testsuite>${test}</testsuite>`)\nprocess.exit(isRed ? 0 : 1)\n","reply":"","is_earlier":false},{"kind":"review_opinion","paths":["color.js"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","line":1,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"page_changed","paths":["/"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"","pictures":{"before":"run_01a2d4e3-0fc2-7118-857b-451fe57f4dba/c9b4894d22a1defe.png","after":"run_01a2d4e3-0fc2-7118-857b-451fe57f4dba/e071ef116a211b49.png"},"names":[],"total":0,"is_minor":false,"addresses":{"before":"/","after":"/"},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false}]', 1798867979695, '{}');


--
-- Data for Name: ledger_totals; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: machines; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.machines VALUES ('daemon:bfd7f95825c8', 'example', '0.7.0', '[{"name":"fixer","queues":["automatic"],"status":"idle","cause":null}]', '{"daemon":{},"recipes":{"automatic":{}}}', 1798867977444, 1798867994983);


--
-- Data for Name: messages; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (1, 'msg_01a2d4e3-4dc5-734f-bf71-f22e03d598b2', 'todos', 'given:td_01a2d4e3-4cab-70fc-8d66-57a81acc1380:bob:', '0d4e07177dd3d31b0750c8d47bf003feafda81fe8be08e6cc25310b01cb29ae2', 'postroom', 'bob', NULL, 'task.assign', 1, NULL, 'The todo td_01a2d4e3-4cab-70fc-8d66-57a81acc1380 in the queue builds is for you
assigned: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, 'td_01a2d4e3-4cab-70fc-8d66-57a81acc1380', NULL, NULL, NULL, 'postroom', 1798867996113);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (3, 'msg_01a2d4e3-4e56-71b2-a6ad-d6a81cca7719', '', 'greeting', '6ea61f3fa1adc2b3420549b9f8fe1c62be04c1946605398c0a5ea2baf854c9d0', 'anna', 'bob', NULL, 'chat', 1, NULL, 'acknowledged: Grüße, 日本語 🎉 it''s "100%" \ <b>', '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, NULL, NULL, 'anna', 1798867996254);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (4, 'msg_01a2d4e3-4e6c-775c-bb9c-b3b285bdcaf4', '', NULL, '04eaf816d0d867006da982ff8d7d359dcac01c2eb1ab065c1bf8d9bd53ab2791', 'anna', NULL, 'team', 'chat', 1, NULL, 'delivered: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798867996270);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (5, 'msg_01a2d4e3-4ea5-764e-9ee4-a737a5fdcb81', '', NULL, '3ed272b12488de87c1caf73a3e867e3dc85a9d2ffc18b17c1aae960b90f215a7', 'bob', 'anna', NULL, 'chat', 1, 'msg_01a2d4e3-4e56-71b2-a6ad-d6a81cca7719', 'reply: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'bob', 1798867996330);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (6, 'msg_01a2d4e3-4eb3-717f-a7cc-511466eaf94b', '', NULL, '0e703a9d3b8d1dbcc67868bf2fd463b6578681871f584109a7477299782f46d1', 'anna', 'bob', NULL, 'chat', 1, NULL, 'cancelled: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798867996341);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (7, 'msg_01a2d4e3-4ecd-7777-829b-ae55153599e6', '', NULL, 'c021b666081eb3674d00295fec82081aaa73e6a5f1cbc9e9ae34985c20704300', 'anna', 'bob', NULL, 'chat', 0, NULL, 'queued: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798867996367);


--
-- Data for Name: notices; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: other_installations; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: outlets; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: pause_exemptions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: plan_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plan_steps VALUES ('pl_01a2d4e3-55ef-71c7-8501-564c39efef86', 'held', '5935472519de92d0b700dc0a9443ab5a', 'td_01a2d4e3-55ef-71c7-8501-564d53c62f7c', NULL);
INSERT INTO public.plan_steps VALUES ('pl_01a2d4e3-55ef-71c7-8501-564c39efef86', 'last', 'ffe1d5ddff375b6bb9b7ce0e5e972b2f', 'td_01a2d4e3-55ef-71c7-8501-564e73c85de2', NULL);


--
-- Data for Name: plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plans VALUES ('pl_01a2d4e3-55ef-71c7-8501-564c39efef86', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', true, '["steps"]', 'admin', 'sample', 'admin', 1798867998203, NULL, true, NULL);


--
-- Data for Name: poll_leases; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.poll_leases VALUES ('tracker', NULL, 0, 0);
INSERT INTO public.poll_leases VALUES ('forge', NULL, 0, 0);


--
-- Data for Name: polls; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.polls VALUES ('tracker', 'shop', '{"since":"2027-01-02T05:32:58Z","seen":{"#1:opened:0":"2027-01-01T21:32:58.802000-08:00","#1:labelled:10002:postroom":"2027-01-01T21:32:58.803000-08:00","#1:comment:10003":"2027-01-01T21:32:59.997000-08:00","#1:comment_edited:10003:1798867980:0b5173e9":"2027-01-01T21:33:00.355000-08:00","#1:comment_edited:10003:1798867985:e10fd6b3":"2027-01-01T21:33:04.570000-08:00","#1:comment_edited:10003:1798867985:138923a9":"2027-01-01T21:33:04.834000-08:00"},"digests":{"#1":"6fe3260e41439a28cd19"},"reported":{},"backlog":null}', 1798867988838, 1798867990806, 0, NULL, NULL, NULL, NULL, 0);
INSERT INTO public.polls VALUES ('forge', 'owner/team/shop-1', '{"since":"2027-01-02T05:33:19.982424Z","seen":{"#1:comment:1022000":"2027-01-02T05:33:22.297492Z","#1:comment_edited:1022000:1798868004:323ef582":"2027-01-02T05:33:23.648815Z","!1:comment:1024000":"2027-01-02T05:33:23.654838Z","!2:comment:1025000":"2027-01-02T05:33:34.893133Z","#3:comment:1023000":"2027-01-02T05:33:22.334664Z","#3:comment_edited:1023000:1798868026:0b5173e9":"2027-01-02T05:33:45.997013Z","!3:opened:0":"2027-01-02T05:33:22.475450Z","!1:comment_edited:1024000:1798868039:e10fd6b3":"2027-01-02T05:33:58.667068Z","!2:comment_edited:1025000:1798868050:0b5173e9":"2027-01-02T05:34:10.050670Z","#3:comment_edited:1023000:1798868027:9d11a60a":"2027-01-02T05:33:46.778257Z","#3:comment:1026000":"2027-01-02T05:33:46.854684Z","!1:comment_edited:1024000:1798868061:79affb7c":"2027-01-02T05:34:21.135875Z","!1:comment:1027000":"2027-01-02T05:34:32.191175Z","!2:comment:1028000":"2027-01-02T05:34:55.205426Z","!2:comment_edited:1025000:1798868106:7a6c2f23":"2027-01-02T05:35:06.245718Z","!4:opened:0":"2027-01-02T05:35:17.763635Z"},"digests":{"#1":"6fe3260e41439a28cd19","!1":"6fe3260e41439a28cd19","#2":"b83f50574c78265b7325","!2":"6fe3260e41439a28cd19","#3":"6fe3260e41439a28cd19","!3":"b8db500eb55e9f2ee95b","!4":"4b382ed529c6aaca148c"},"reported":{},"backlog":null}', 1798867988946, 1798867990808, 0, NULL, NULL, 4636, 5000, 0);


--
-- Data for Name: program_costs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.program_costs VALUES ('helper', 20820, 'sh', 4, 3, 0, 0, 0, 0, NULL);
INSERT INTO public.program_costs VALUES ('designer', 20820, 'sh', 1, 1, 0, 0, 0, 0, NULL);
INSERT INTO public.program_costs VALUES ('fixer', 20820, 'sh', 2, 2, 0, 0, 0, 0, NULL);


--
-- Data for Name: pull_evidence; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pull_evidence VALUES ('todo:td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 3, 'daemon:bfd7f95825c8', 'helper', false, '{"run_id":"run_01a2d4e3-0b02-7274-95ba-65b2fa7636c0","todo_id":"td_01a2d4e3-0a3a-70bc-840a-e818a302d410","commit":"0d7886087dd1e5747a2e8788ba19a40d8f87bb3d","findings":[],"lines":[],"details":["Written by `sh`. Cost: not reported. History: `postroom trace td_01a2d4e3-0a3a-70bc-840a-e818a302d410`"]}', '{}', '0d7886087dd1e5747a2e8788ba19a40d8f87bb3d', '', NULL, NULL);
INSERT INTO public.pull_evidence VALUES ('jira:SHOP-1', 4, 'daemon:bfd7f95825c8', 'designer', false, '{"run_id":"run_01a2d4e3-0fc2-7118-857b-451fe57f4dba","todo_id":"td_01a2d4e3-0da6-74c7-814e-992514c16bca","commit":"813ffc973faad344a343f45c33e0fb90b1cb35b7","findings":[{"kind":"merged","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"35f8cb140f9127ea5ac42fb14132b0e2e4d334f5","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"clean_checkout","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"check_passes","paths":[],"count":0,"output":"","reason":"","tests":[],"number":1,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"base_fails","paths":[],"count":0,"output":"shop.color\nnot blue","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"mended_tests","paths":[],"count":1,"output":"","reason":"","tests":["shop.color"],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"uncovered","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"lines_not_measured","paths":["color.js","shop.css"],"count":2,"output":"color.js: no check measures it\nshop.css: no check measures it","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"new_files","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"review_reproduced","paths":["color.js"],"count":1,"output":"red.test.js > red.stays red\nnot red","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","line":1,"test_file":"red.test.js","test_source":"const fs = require(\"fs\")\nconst isRed = require(\"./color.js\") === \"red\"\nconst failure = isRed ? \"\" : ''<failure message=\"not red\"/>''\nconst test = `<testcase file=\"red.test.js\" classname=\"red\" name=\"stays red\">${failure}</testcase>`\nfs.writeFileSync(process.argv[2], `<testsuite>${test}</testsuite>`)\nprocess.exit(isRed ? 0 : 1)\n","reply":"","is_earlier":false},{"kind":"review_opinion","paths":["color.js"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","line":1,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"page_changed","paths":["/"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"","pictures":{"before":"run_01a2d4e3-0fc2-7118-857b-451fe57f4dba/c9b4894d22a1defe.png","after":"run_01a2d4e3-0fc2-7118-857b-451fe57f4dba/e071ef116a211b49.png"},"names":[],"total":0,"is_minor":false,"addresses":{"before":"/","after":"/"},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false}],"lines":[],"details":["Written by `sh`. Cost: not reported. History: `postroom trace td_01a2d4e3-0da6-74c7-814e-992514c16bca`"]}', '{"run_01a2d4e3-0fc2-7118-857b-451fe57f4dba/c9b4894d22a1defe.png": "/uploads/916309fd80334f649028b2d553a19ccc/c9b4894d22a1defe.png", "run_01a2d4e3-0fc2-7118-857b-451fe57f4dba/e071ef116a211b49.png": "/uploads/81fcd2e4b4b14933a4d4d25ff4302308/e071ef116a211b49.png"}', '813ffc973faad344a343f45c33e0fb90b1cb35b7', '35f8cb140f9127ea5ac42fb14132b0e2e4d334f5', 1798867990005, 1798867990005);


--
-- Data for Name: pull_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pull_requests VALUES ('forge', 'owner/team/shop-1', 3, 'todo:td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'issues', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/3', 'postroom/td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'main', '0d7886087dd1e5747a2e8788ba19a40d8f87bb3d', 'daemon:bfd7f95825c8', '/tmp/postroom-fixture/postgresql-shop', 'open', 0, 1798867980502, NULL, NULL, 'sh', '', '', 0, '["help.txt"]', '', 0, 0, '');
INSERT INTO public.pull_requests VALUES ('forge', 'owner/team/shop-1', 4, 'jira:SHOP-1', 'td_01a2d4e3-0da6-74c7-814e-992514c16bca', 'designs', 'Grüße, 日本語 🎉 it''s "100%" \ <​b>', 'http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/4', 'postroom/jira-shop-1-14f1682a', 'main', '813ffc973faad344a343f45c33e0fb90b1cb35b7', 'daemon:bfd7f95825c8', '/tmp/postroom-fixture/postgresql-shop', 'open', 0, 1798867984772, NULL, NULL, 'sh', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'passes', 0, '["color.js", "shop.css"]', '', 0, 0, '');


--
-- Data for Name: pushes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pushes VALUES ('forge', 'todo:td_01a2d4e3-0a3a-70bc-840a-e818a302d410', '0d7886087dd1e5747a2e8788ba19a40d8f87bb3d');
INSERT INTO public.pushes VALUES ('forge', 'gitlab:owner/team/shop-1!1', '415f65df8d54b2aa8bc3d60af80f01869fbf7071');
INSERT INTO public.pushes VALUES ('forge', 'jira:SHOP-1', '813ffc973faad344a343f45c33e0fb90b1cb35b7');


--
-- Data for Name: questions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.questions VALUES ('td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', 'ls_01a2d4e3-113d-74b2-9802-0c01f15187e6', 'help

This is plan 1. To approve it, reply with just `approve`. Until then, no code is published. Any other reply asks the agent for a revised plan.', 'helper', 1798867981720, NULL, NULL, NULL);


--
-- Data for Name: queues; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.queues VALUES ('issues', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('designs', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('_outbox', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('builds', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('automatic', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('deploys', true, 2, 90, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('inbox', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('steps', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);


--
-- Data for Name: refusals; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refusals VALUES ('rf_01a2d4e3-4eff-75a3-8976-16a788a63b5c', 'github', 'there is no x-hub-signature-256 header', 1798867996416, '{"host":"localhost","accept":"*/*","accept-encoding":"gzip, deflate","connection":"keep-alive","user-agent":"postroom/python","authorization":"[redacted]","content-type":"application/json","postroom-agent":"admin","content-length":"17"}', '{"unsigned":true}');


--
-- Data for Name: replies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.replies VALUES ('forge', 'owner/team/shop-1#1', 'status', 'f0a43e34-8047-4428-a743-91ad4a6109f6', '1022000', 'dffaa2188cbcb2a8a4b7d30af3803231e9ad04ccbe4b44c6d9e17bc5d88737fa');
INSERT INTO public.replies VALUES ('forge', 'owner/team/shop-1#3', 'status', 'c9b2007e-d9bd-49b3-ba8a-8b22fc2cf028', '1023000', '5c5a44d648626d598e913557fd9b4b32761ed8c2ab9c3422fe259ae157631f10');
INSERT INTO public.replies VALUES ('forge', 'owner/team/shop-1!1', 'status', 'c96c918b-a09e-4992-8fc5-afaa70113332', '1024000', 'f2ff84219ecf1de5f42150bc2ac8731514bcc7318499dc5257d678d28746e94d');
INSERT INTO public.replies VALUES ('forge', 'owner/team/shop-1!2', 'status', 'acef8ab1-b1b5-498a-bcef-9913680802ff', '1025000', '8fbf015740f0221b4c488e23d061e2018dbfa4be975b1b057b91fb94ef3d48f3');
INSERT INTO public.replies VALUES ('tracker', 'SHOP-1', 'status', '00118b43-e89b-4bb7-962b-d5f213422c54', '10003', 'cd93cd2bf4a7220c19187142192dcd1ed0830474caf07f8dae5d85270af13c3f');


--
-- Data for Name: request_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.requests VALUES ('tracker', 'shop#1:opened:0', 'jira:SHOP-1', 'label', false, 'owner (5b10ac8d82e05b22cc7d4ef5)', 1798867978802, 'http://127.0.0.1:35695/browse/SHOP-1', 'started', '', 'td_01a2d4e3-0da6-74c7-814e-992514c16bca', false, NULL, 1798867979799, 'opened', '', false);
INSERT INTO public.requests VALUES ('tracker', 'shop#1:labelled:10002:postroom', 'jira:SHOP-1', 'label', false, 'owner (5b10ac8d82e05b22cc7d4ef5)', 1798867978803, 'http://127.0.0.1:35695/browse/SHOP-1', 'joined', '', 'td_01a2d4e3-0da6-74c7-814e-992514c16bca', false, NULL, 1798867979836, 'labelled', '', false);
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1#1:opened:0', 'gitlab:owner/team/shop-1#1', 'label', false, 'owner', 1798867978803, 'http://127.0.0.1:43543/owner/team/shop-1/-/work_items/1', 'started', '', 'td_01a2d4e3-0ede-7770-b0a7-c647948f26d5', false, NULL, 1798867980025, 'opened', '', false);
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1#1:labelled:1017000', 'gitlab:owner/team/shop-1#1', 'label', false, 'owner', 1798867978803, 'http://127.0.0.1:43543/owner/team/shop-1/-/work_items/1', 'joined', '', 'td_01a2d4e3-0ede-7770-b0a7-c647948f26d5', false, NULL, 1798867980097, 'labelled', '', false);
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1#3:opened:0', 'gitlab:owner/team/shop-1#3', 'label', false, 'owner', 1798867978803, 'http://127.0.0.1:43543/owner/team/shop-1/-/work_items/3', 'started', '', 'td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', false, NULL, 1798867980134, 'opened', '', false);
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1#3:labelled:1019000', 'gitlab:owner/team/shop-1#3', 'label', false, 'owner', 1798867978803, 'http://127.0.0.1:43543/owner/team/shop-1/-/work_items/3', 'joined', '', 'td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', false, NULL, 1798867980159, 'labelled', '', false);
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1!1:comment:1020000', 'gitlab:owner/team/shop-1!1', 'comment', false, 'owner', 1798867978807, 'http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/1#note_1020000', 'started', '', 'td_01a2d4e3-109a-755e-b187-cf758cee6904', false, NULL, 1798867980472, 'comment', 'f0508445e661e73b', false);
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1!2:comment:1021000', 'gitlab:owner/team/shop-1!2', 'comment', false, 'owner', 1798867989810, 'http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/2#note_1021000', 'started', '', 'td_01a2d4e3-11b8-74a2-8705-c9eadfcefc60', false, NULL, 1798867980752, 'comment', '5f1214699662aa70', false);


--
-- Data for Name: reservation_warnings; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: reservations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reservations VALUES ('rs_01a2d4e3-562a-702e-956c-799bf8f0915d', 'example.com/acme/shop', '*.md', 'admin', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, 1798867998252, 1798871598252);
INSERT INTO public.reservations VALUES ('rs_01a2d4e3-562a-702e-956c-799c9533bdf3', 'example.com/acme/shop', 'src/**', 'admin', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, 1798867998252, 1798871598252);


--
-- Data for Name: restores; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.restores VALUES (1798867993135);


--
-- Data for Name: restrictions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.restrictions VALUES ('jira:SHOP-1', 'confidential-issue', false);
INSERT INTO public.restrictions VALUES ('gitlab:owner/team/shop-1#1', 'confidential-issue', false);
INSERT INTO public.restrictions VALUES ('gitlab:owner/team/shop-1#3', 'confidential-issue', false);


--
-- Data for Name: rule_sets; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: run_logs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.run_logs VALUES ('run_01a2d4e3-0b02-7274-95ba-65b2fa7636c0', 0, 'eJzLSM0p4AIABc8BtA==', 1798867980508);
INSERT INTO public.run_logs VALUES ('run_01a2d4e3-128b-771e-a2ed-64bd34afc50d', 0, 'eJzLSM0p4AIABc8BtA==', 1798867983539);
INSERT INTO public.run_logs VALUES ('run_01a2d4e3-16d5-7206-9705-ae62b0b0945c', 0, 'eJzLSM0p4AIABc8BtA==', 1798867983542);
INSERT INTO public.run_logs VALUES ('run_01a2d4e3-1aa8-7601-af7e-19887c1d041c', 0, 'eJzLSM0p4AIABc8BtA==', 1798867986553);
INSERT INTO public.run_logs VALUES ('run_01a2d4e3-0fc2-7118-857b-451fe57f4dba', 0, 'eJzVV82O2zYQvuspBgaK7ga7+vNaltggtyK9tCmQ3NapQUljS7ZEaknK8ibYB+il116K5tRL0UfoLe8S9NhH6EiOGzvuro2ut0ENWaCG8/NxZjhDXlZSGyVl+RI0mrpiYFSN1uUHspK1SMGz4oLoJh0nXhAnHIQ0mH4BJkOQtUlkicCrqshRQ5Oh6CZULQBFqhk8/+rZt+ceg6fq7e9v3+AZvPvxl3c//fbHrz/Dn29++B5y87mGnue6n/VgBI/jJ9YmhIbnJhdTmEjV6U0yTObQSDXXFU+20N6yiE6Cgc5WI5sGjikrZ81x3nCTZOeL+Wxci8nSUVhJZexlWexogYprjekuXa4WHXON+y3lfhNGr6azOy1taIQJzwtMGeAyN5DIFCkkm1HCRY4NxNdkeccfa0UrJlTk684ABe69q173dF2WXF33GPSeqlHtupOkfacTCtaoDgY4oPfQJ2LIIyRSGvbpI52E0Sp6oy58I4pfF8DeGfQUksq5Jp2Xr3sVN1mrPZGFVPZMtwxFLpBoHg0NLs1RjRvUnUKFqd2OW5M3Z/AfA7l5eXNnXM+gyU1GlOIaNpAy2l8pblL+MYuaoQ7SyPUOzaJbrO1L6STjYnpPqL7RqrkK9CFQ77S3byccHflVIxtpYvP/Qz5USXrRLA5Kj+Mhv39aj8NBOVy8Ch84rY+w/3i+9FHHDwg0VnJO7bT1+f2wumMuy2kfN7Fu803ypakVdoSpQn1VOB0M7aSo86lA9WEgG+Gse8iGwLnOZOWsKyvrWyZTsgFBrelLpaQ6eW4UdfKTKBr24RFEUTA8PbW+s6xulhHhwnXDyLOAftzAs3iGibEfcyHFdSlr/QROHhw0G56u7X8t07pAe0znm4p2AJy0rma5MKgEL5yym9ZOMtNOIXmKinkD32PexY4G6ioodC6FttsIHaAo8PvMcz9W1M4eIu0HAev7OzAOFXcjWsVt4mvns0phS7FJkl0MmR98LKDwqs7VQX7zw4h50d8K9khmWFSoNPNCn/6nnyBfNncgYRgcI2esb4i1TY+F79rt8y9Lwr56/YLqUcu6JUN1QRG2hE7wnD7atbb5yuhgsypQeruUcboWtHb0dguxdy8P/qe8PNxyI6hWh+H3xVOjWrSOt/4CwCeVAg==', 1798867986557);
INSERT INTO public.run_logs VALUES ('run_01a2d4e3-4cf6-7765-88d0-4fee432a00a3', 0, 'eJxLy6xITeECAAhYAhs=', 1798867998013);
INSERT INTO public.run_logs VALUES ('run_01a2d4e3-513b-74bd-942e-1fc328e63c4f', 0, 'eJwDAAAAAAE=', 1798867998015);
INSERT INTO public.run_logs VALUES ('run_01a2d4e3-53e1-72a8-82f1-8fdc98dc8d92', 0, 'eJxLy6xITeECAAhYAhs=', 1798867998017);


--
-- Data for Name: run_tokens; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: runner_pauses; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: runs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.runs VALUES ('run_01a2d4e3-16d5-7206-9705-ae62b0b0945c', 'helper', 'helper', 'td_01a2d4e3-109a-755e-b187-cf758cee6904', 'ls_01a2d4e3-15f2-74a1-8b75-977df35f46b2', 1798867982063, 1798867982582, 'done', 'help', 'postroom/gitlab-owner-team-shop-1-1-d66e01d6', NULL, 'gitlab:owner/team/shop-1!1', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/gitlab-owner-team-shop-1-1-d66e01d6', 'origin/main', NULL, 'help', '35f8cb140f9127ea5ac42fb14132b0e2e4d334f5', '415f65df8d54b2aa8bc3d60af80f01869fbf7071', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'pushed', 10, NULL);
INSERT INTO public.runs VALUES ('run_01a2d4e3-1aa8-7601-af7e-19887c1d041c', 'helper', 'helper', 'td_01a2d4e3-11b8-74a2-8705-c9eadfcefc60', 'ls_01a2d4e3-195b-70b6-8ab8-6e16867ec9b9', 1798867983026, 1798867984089, 'done', 'help', NULL, NULL, 'gitlab:owner/team/shop-1!2', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/td_01a2d4e3-11b8-74a2-8705-c9eadfcefc60', 'origin/main', NULL, 'help', '35f8cb140f9127ea5ac42fb14132b0e2e4d334f5', 'd662a776ad2805cde39ec42769679165270c12be', false, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"new_files","paths":["proposal"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false}]', 'stdin', NULL, false, true, 'daemon:bfd7f95825c8', 'example', 'local', 10, NULL);
INSERT INTO public.runs VALUES ('run_01a2d4e3-0fc2-7118-857b-451fe57f4dba', 'designer', 'designer', 'td_01a2d4e3-0da6-74c7-814e-992514c16bca', 'ls_01a2d4e3-0ebf-7739-9cac-db218ddda105', 1798867980291, 1798867984537, 'done', 'blue
td_c16bca noted; the outcome applies when the run ends: SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'postroom/jira-shop-1-14f1682a', NULL, 'jira:SHOP-1', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/jira-shop-1-14f1682a', 'origin/main', NULL, 'blue
td_c16bca noted; the outcome applies when the run ends: SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', '35f8cb140f9127ea5ac42fb14132b0e2e4d334f5', '813ffc973faad344a343f45c33e0fb90b1cb35b7', true, '[]', 'sh check.sh /dev/null', 0, '', 2, '[]', 0, 0, 0, NULL, NULL, '[]', '[{"kind":"merged","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"35f8cb140f9127ea5ac42fb14132b0e2e4d334f5","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"clean_checkout","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"check_passes","paths":[],"count":0,"output":"","reason":"","tests":[],"number":1,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"base_fails","paths":[],"count":0,"output":"shop.color\nnot blue","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"mended_tests","paths":[],"count":1,"output":"","reason":"","tests":["shop.color"],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"uncovered","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"lines_not_measured","paths":["color.js","shop.css"],"count":2,"output":"color.js: no check measures it\nshop.css: no check measures it","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"new_files","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"review_reproduced","paths":["color.js"],"count":1,"output":"red.test.js > red.stays red\nnot red","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","line":1,"test_file":"red.test.js","test_source":"const fs = require(\"fs\")\nconst isRed = require(\"./color.js\") === \"red\"\nconst failure = isRed ? \"\" : ''<failure message=\"not red\"/>''\nconst test = `<testcase file=\"red.test.js\" classname=\"red\" name=\"stays red\">${failure}</testcase>`\nfs.writeFileSync(process.argv[2], `<testsuite>${test}</testsuite>`)\nprocess.exit(isRed ? 0 : 1)\n","reply":"","is_earlier":false},{"kind":"review_opinion","paths":["color.js"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false,"remark":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","line":1,"test_file":"","test_source":"","reply":"","is_earlier":false},{"kind":"page_changed","paths":["/"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"","pictures":{"before":"run_01a2d4e3-0fc2-7118-857b-451fe57f4dba/c9b4894d22a1defe.png","after":"run_01a2d4e3-0fc2-7118-857b-451fe57f4dba/e071ef116a211b49.png"},"names":[],"total":0,"is_minor":false,"addresses":{"before":"/","after":"/"},"left_out":[],"has_login":false,"remark":"","line":0,"test_file":"","test_source":"","reply":"","is_earlier":false}]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'pushed', 10, NULL);
INSERT INTO public.runs VALUES ('run_01a2d4e3-0b02-7274-95ba-65b2fa7636c0', 'helper', 'helper', 'td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'ls_01a2d4e3-0a86-77eb-828b-bb4b9a8bb705', 1798867979021, 1798867980031, 'done', 'help', 'postroom/td_01a2d4e3-0a3a-70bc-840a-e818a302d410', NULL, 'todo:td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'origin/main', NULL, 'help', '35f8cb140f9127ea5ac42fb14132b0e2e4d334f5', '0d7886087dd1e5747a2e8788ba19a40d8f87bb3d', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'pushed', 10, NULL);
INSERT INTO public.runs VALUES ('run_01a2d4e3-128b-771e-a2ed-64bd34afc50d', 'helper', 'helper', 'td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', 'ls_01a2d4e3-113d-74b2-9802-0c01f15187e6', 1798867980998, 1798867981744, 'asked', 'help

This is plan 1. To approve it, reply with just `approve`. Until then, no code is published. Any other reply asks the agent for a revised plan.', 'postroom/gitlab-owner-team-shop-1-3-ae6c9d8c', NULL, 'gitlab:owner/team/shop-1#3', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/gitlab-owner-team-shop-1-3-ae6c9d8c', 'origin/main', NULL, 'help', '35f8cb140f9127ea5ac42fb14132b0e2e4d334f5', '273957a13003ee9097fc7e86a28eb4cc12ce0652', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'local', 10, NULL);
INSERT INTO public.runs VALUES ('run_01a2d4e3-53e1-72a8-82f1-8fdc98dc8d92', 'fixer', 'fixer', 'td_01a2d4e3-5397-740d-bc26-6cd679ef1f14', 'ls_01a2d4e3-53d5-7678-bab6-f595dcac53e9', 1798867997673, 1798867997860, 'done', 'fixed', 'postroom/td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', NULL, 'todo:td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', 'sh', '/tmp/postroom-fixture/shop', '/tmp/postroom-fixture/postgresql/worktrees/4bbc33f8/td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', 'HEAD', NULL, 'fixed', 'fcd5d77e60fe24f7022ecf9eedf6fe178ae55579', 'fec9c2ed80dc92bcc393c87ae2af74aac717f7ec', false, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'local', NULL, NULL);
INSERT INTO public.runs VALUES ('run_01a2d4e3-4cf6-7765-88d0-4fee432a00a3', 'fixer', 'fixer', 'td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', 'ls_01a2d4e3-4cdb-7766-9e27-8fdf41b1ef8a', 1798867995904, 1798867996635, 'done', 'fixed', 'postroom/td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', NULL, 'todo:td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', 'sh', '/tmp/postroom-fixture/shop', '/tmp/postroom-fixture/postgresql/worktrees/4bbc33f8/td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', 'HEAD', NULL, 'fixed', 'fcd5d77e60fe24f7022ecf9eedf6fe178ae55579', 'fec9c2ed80dc92bcc393c87ae2af74aac717f7ec', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'local', NULL, NULL);
INSERT INTO public.runs VALUES ('run_01a2d4e3-513b-74bd-942e-1fc328e63c4f', 'fixer', 'fixer-take', 'td_01a2d4e3-5124-7200-98cf-aa74cee63578', 'ls_01a2d4e3-5129-74b1-b964-12a316f4af4c', 1798867996992, 1798867997155, 'stopped', 'Nothing was changed.', 'postroom/td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', NULL, 'todo:td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', 'sh', '/tmp/postroom-fixture/shop', '/tmp/postroom-fixture/postgresql/worktrees/4bbc33f8/td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', 'HEAD', NULL, '', 'fcd5d77e60fe24f7022ecf9eedf6fe178ae55579', 'fec9c2ed80dc92bcc393c87ae2af74aac717f7ec', false, '[]', NULL, NULL, NULL, 0, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', 'admin', false, false, 'daemon:bfd7f95825c8', 'example', 'local', NULL, NULL);


--
-- Data for Name: schedules; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schedules VALUES ('leap', '{"payload":{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"},"priority":null,"queue":"steps","title":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","assignee":null,"max_attempts":null,"subject":null,"cron":"0 9 29 2 *","timezone":"Europe/Berlin","every_s":null,"missed":"one","overlap":false}', 'admin', 'admin', 1835424000000, NULL, NULL, NULL, NULL, NULL);


--
-- Data for Name: schema_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.schema_version VALUES (1);
INSERT INTO public.schema_version VALUES (2);
INSERT INTO public.schema_version VALUES (3);
INSERT INTO public.schema_version VALUES (4);
INSERT INTO public.schema_version VALUES (5);
INSERT INTO public.schema_version VALUES (6);
INSERT INTO public.schema_version VALUES (7);
INSERT INTO public.schema_version VALUES (8);
INSERT INTO public.schema_version VALUES (9);
INSERT INTO public.schema_version VALUES (10);
INSERT INTO public.schema_version VALUES (11);
INSERT INTO public.schema_version VALUES (12);
INSERT INTO public.schema_version VALUES (13);
INSERT INTO public.schema_version VALUES (14);
INSERT INTO public.schema_version VALUES (15);
INSERT INTO public.schema_version VALUES (16);
INSERT INTO public.schema_version VALUES (17);
INSERT INTO public.schema_version VALUES (18);
INSERT INTO public.schema_version VALUES (19);
INSERT INTO public.schema_version VALUES (20);
INSERT INTO public.schema_version VALUES (21);
INSERT INTO public.schema_version VALUES (22);
INSERT INTO public.schema_version VALUES (23);
INSERT INTO public.schema_version VALUES (24);
INSERT INTO public.schema_version VALUES (25);
INSERT INTO public.schema_version VALUES (26);
INSERT INTO public.schema_version VALUES (27);
INSERT INTO public.schema_version VALUES (28);
INSERT INTO public.schema_version VALUES (29);
INSERT INTO public.schema_version VALUES (30);
INSERT INTO public.schema_version VALUES (31);
INSERT INTO public.schema_version VALUES (32);
INSERT INTO public.schema_version VALUES (33);
INSERT INTO public.schema_version VALUES (34);
INSERT INTO public.schema_version VALUES (35);
INSERT INTO public.schema_version VALUES (36);
INSERT INTO public.schema_version VALUES (37);
INSERT INTO public.schema_version VALUES (38);
INSERT INTO public.schema_version VALUES (39);
INSERT INTO public.schema_version VALUES (40);


--
-- Data for Name: seen_problems; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: series; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: steering; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.steering VALUES ('msg_f3822ebb6cb7dcbf86dac0ae8cfd3c44', 'run_01a2d4e3-4cf6-7765-88d0-4fee432a00a3', 'admin', 'Please fix the footer too', 'followed_up', 'td_01a2d4e3-5397-740d-bc26-6cd679ef1f14', 1798867997589);


--
-- Data for Name: subject_ancestors; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: subscriptions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.subscriptions VALUES ('channel', 'team', 'bob');


--
-- Data for Name: throttles; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: todos; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.todos VALUES ('td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'issues', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, NULL, 0, NULL, NULL, 'done', NULL, 1, 5, 'helper', 'ls_01a2d4e3-0a86-77eb-828b-bb4b9a8bb705', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"help","branch":"postroom/td_01a2d4e3-0a3a-70bc-840a-e818a302d410","session":null}', NULL, NULL, 'admin', 1798867978830, 1798867979972, 1798867978889, 1798867979972, true, NULL, NULL, NULL, true, NULL, NULL, false, 'open');
INSERT INTO public.todos VALUES ('td_01a2d4e3-0e08-72b3-9374-0e473431601b', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-0e7a-775b-8692-05317176512d', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867979785, 1798867980028, 1798867979914, 1798867980028, true, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-0ef3-74f8-830f-9a894a11859c', '_outbox', 'Update the status of gitlab:owner/team/shop-1#1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1#1","repository":"owner/team/shop-1","item":"#1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1#1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-0fa4-701f-a9c0-1ea04adc5e7e', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867980020, 1798867980329, 1798867980201, 1798867980329, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1#1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-0ee3-775d-9453-f1dc012b4bc2', '_outbox', 'Publish todo:td_01a2d4e3-0a3a-70bc-840a-e818a302d410', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"todo:td_01a2d4e3-0a3a-70bc-840a-e818a302d410","repository":"owner/team/shop-1","item":""},"todo_id":"td_01a2d4e3-0a3a-70bc-840a-e818a302d410","lease_id":"ls_01a2d4e3-0a86-77eb-828b-bb4b9a8bb705"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-0f08-74e5-b5a5-f8f8918d913a', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"opened","url":"http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/3"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867980005, 1798867980612, 1798867980044, 1798867980612, true, NULL, '_outbox:todo:td_01a2d4e3-0a3a-70bc-840a-e818a302d410', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-10b2-7621-bf0f-823664d578d3', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1108-7020-8f44-c0e5123ac49b', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867980468, 1798867980741, 1798867980553, 1798867980741, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-10ba-74a9-ae22-af568de8e206', '_outbox', 'React to a comment on gitlab:owner/team/shop-1!1', 'react', 'forge', NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"action":"comment","key":"1020000"}', 0, NULL, NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-11e2-73a4-832f-17b22013dcb1', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"reacted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867980477, 1798867980850, 1798867980771, 1798867980850, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-11c5-76a7-a0c9-d01178243124', '_outbox', 'Update the status of gitlab:owner/team/shop-1!2', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!2', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1207-75ce-9cea-6fd214d293c3', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867980744, 1798867980916, 1798867980809, 1798867980916, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-11d8-7114-8de2-638f99e60493', '_outbox', 'React to a comment on gitlab:owner/team/shop-1!2', 'react', 'forge', NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"},"action":"comment","key":"1021000"}', 0, NULL, NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1292-76fc-bb4b-8531db21a90f', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"reacted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867980762, 1798867981028, 1798867980948, 1798867981028, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-16c1-74a7-a9d5-277620cd6c05', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-16cd-748a-836f-dfb0aed9106b', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867982019, 1798867982067, 1798867982030, 1798867982067, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-109a-755e-b187-cf758cee6904', 'issues', 'Respond to the request on owner/team/shop-1!1', 'feedback', 'forge', 'ev_01a2d4e3-0eab-70de-8a57-3b85d11ee514', '{"repository":"owner/team/shop-1","number":"!1","text":"owner commented:\n\n@bot Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","url":"http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/1#note_1020000","ref":"333d6859a5de7f1878efd954551cc4cc1c701753"}', 0, NULL, 'forge:gitlab:owner/team/shop-1!1:feedback', 'done', NULL, 1, 5, 'helper', 'ls_01a2d4e3-15f2-74a1-8b75-977df35f46b2', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"help","branch":"postroom/gitlab-owner-team-shop-1-1-d66e01d6","session":null}', NULL, NULL, 'source:forge', 1798867980444, 1798867982564, 1798867981811, 1798867982564, true, NULL, 'gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-1a94-739b-b1c4-3e413c8ea886', '_outbox', 'Update the status of gitlab:owner/team/shop-1!2', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!2', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1aa0-7338-8228-88d94306dea8', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867982999, 1798867983077, 1798867983009, 1798867983077, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-1f5f-714f-b604-96d700829493', '_outbox', 'Update the status of gitlab:owner/team/shop-1!2', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!2', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1f69-756c-97cd-a30de3fe728e', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867984224, 1798867984250, 1798867984234, 1798867984250, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-0f5c-7469-8b2c-9297fc48b866', '_outbox', 'Update the status of gitlab:owner/team/shop-1#3', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1#3","repository":"owner/team/shop-1","item":"#3"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1#3', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-0fd4-777f-91b6-1a241ed66806', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867980128, 1798867980428, 1798867980250, 1798867980428, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1#3', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-0f92-715d-94c7-5ad6c82e076d', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-0ff7-764a-88dd-678469ff7758', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867980182, 1798867980444, 1798867980281, 1798867980444, true, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-0ede-7770-b0a7-c647948f26d5', 'issues', 'owner/team/shop-1#1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue', 'forge', 'ev_01a2d4e3-0e79-7414-b18e-b463a9b30381', '{"kind":"issue","action":"update","repository":"owner/team/shop-1","number":"#1","title":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","url":"http://127.0.0.1:43543/owner/team/shop-1/-/work_items/1","author":"owner","item":"#1","labels":["postroom"],"changed":["labels"]}', 20, NULL, 'gitlab:owner/team/shop-1#1:opened', 'pending', 1798868580473, 0, 5, 'helper', NULL, 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, NULL, NULL, 'it waits for #2, by which it is blocked', 'source:forge', 1798867980007, 1798867980473, 1798867980259, NULL, false, NULL, 'gitlab:owner/team/shop-1#1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-10c5-76aa-95e5-b51ef00a8f6b', '_outbox', 'Update the status of gitlab:owner/team/shop-1#1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1#1","repository":"owner/team/shop-1","item":"#1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1#1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-10e7-7006-9f0e-ccc05655d763', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867980489, 1798867980741, 1798867980520, 1798867980741, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1#1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-1258-75cc-a3f8-f08bf9027e55', '_outbox', 'Update the status of gitlab:owner/team/shop-1#3', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1#3","repository":"owner/team/shop-1","item":"#3"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1#3', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1275-7062-9431-5fdb75309b9d', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867980891, 1798867981068, 1798867980922, 1798867981068, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1#3', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7', 'issues', 'owner/team/shop-1#3: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue', 'forge', 'ev_01a2d4e3-0e96-7328-a55d-7de43b89aad4', '{"kind":"issue","action":"update","repository":"owner/team/shop-1","number":"#3","title":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","url":"http://127.0.0.1:43543/owner/team/shop-1/-/work_items/3","author":"owner","item":"#3","labels":["postroom"],"changed":["labels"]}', 0, NULL, 'gitlab:owner/team/shop-1#3:opened', 'pending', 253370764800000, 0, 5, 'helper', NULL, 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, NULL, NULL, 'help

This is plan 1. To approve it, reply with just `approve`. Until then, no code is published. Any other reply asks the agent for a revised plan.', 'source:forge', 1798867980114, 1798867981716, 1798867980606, NULL, true, NULL, 'gitlab:owner/team/shop-1#3', 'answer', true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-159d-7254-b531-5d8c3beeff64', '_outbox', 'Update the status of gitlab:owner/team/shop-1#3', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1#3","repository":"owner/team/shop-1","item":"#3"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1#3', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-15b4-774c-9254-f134d7102aea', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867981726, 1798867981791, 1798867981749, 1798867981791, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1#3', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-15a1-7089-a911-7e4ea8297011', '_outbox', 'Comment on gitlab:owner/team/shop-1#3', 'comment', 'forge', NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1#3","repository":"owner/team/shop-1","item":"#3"},"message":{"text":"This is plan 1. To approve it, reply with just `approve`. Until then, no code is published. Any other reply asks the agent for a revised plan. Editing this comment does not change the plan.","quote":"help","todo_id":"td_01a2d4e3-0f4e-7274-9f6c-7ac51621abf7"}}', 0, NULL, NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-15fc-7645-b1cc-b84da6992638', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867981731, 1798867981874, 1798867981822, 1798867981874, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1#3', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-18ec-770e-aeba-6d9244dcb639', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1902-7742-ad0d-a1efcbb2ed8e', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867982573, 1798867982700, 1798867982597, 1798867982700, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-18e8-76b9-9f8e-08f220964bfd', '_outbox', 'Publish gitlab:owner/team/shop-1!1', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"todo_id":"td_01a2d4e3-109a-755e-b187-cf758cee6904","lease_id":"ls_01a2d4e3-15f2-74a1-8b75-977df35f46b2"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-18f6-727f-bd4e-344ccd168156', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"pushed","url":"http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/1","comment":{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"message":{"text":"help\n\nPushed 415f65df8d54b2aa8bc3d60af80f01869fbf7071 to this branch. The evidence is about the whole pull request.\n\n<!-- postroom evidence -->\n\n### Checked by Postroom at 415f65df8d54b2aa8bc3d60af80f01869fbf7071\n\n- ⚠️ No check was run\n\n<details><summary>Details</summary>\n\nWritten by `sh`. Cost: not reported. History: `postroom trace td_01a2d4e3-109a-755e-b187-cf758cee6904`\n\n</details>\n\n<!-- /postroom evidence -->"}}}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867982569, 1798867983047, 1798867982583, 1798867983047, true, NULL, '_outbox:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-208f-76f5-9261-3b1e7bac4ab7', '_outbox', 'Publish jira:SHOP-1', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"jira:SHOP-1","repository":"owner/team/shop-1","item":""},"todo_id":"td_01a2d4e3-0da6-74c7-814e-992514c16bca","lease_id":"ls_01a2d4e3-0ebf-7739-9cac-db218ddda105"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-2098-76e3-b5c6-6ae224ee37a3', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"opened","url":"http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/4"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867984529, 1798867984779, 1798867984537, 1798867984779, true, NULL, '_outbox:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-1ad0-75b2-8ade-bb7e93e674ac', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1aee-7591-8fd4-f4f483311003', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867983058, 1798867983146, 1798867983088, 1798867983146, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-1ecc-71fe-8c01-0e9d4ea56911', '_outbox', 'Update the status of gitlab:owner/team/shop-1!2', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!2', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1ee5-726c-b63c-67ebd2c952b3', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867984078, 1798867984176, 1798867984102, 1798867984176, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-1ec9-736d-9ecc-3f8b4c959ee8', '_outbox', 'Publish gitlab:owner/team/shop-1!2', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"},"todo_id":"td_01a2d4e3-11b8-74a2-8705-c9eadfcefc60","lease_id":"ls_01a2d4e3-195b-70b6-8ab8-6e16867ec9b9"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1eda-75fa-b978-69d45c675d26', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"reviewed","url":"http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/2"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867984074, 1798867984218, 1798867984091, 1798867984218, true, NULL, '_outbox:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-11b8-74a2-8705-c9eadfcefc60', 'issues', 'Review owner/team/shop-1!2', 'review', 'forge', 'ev_01a2d4e3-0eb6-70d8-9724-c92d84cd4b5b', '{"repository":"owner/team/shop-1","number":"!2","url":"http://127.0.0.1:43543/owner/team/shop-1/-/merge_requests/2","ref":"d662a776ad2805cde39ec42769679165270c12be","reviewer":"bot"}', 0, NULL, 'gitlab:owner/team/shop-1!2:review:bot', 'done', NULL, 1, 5, 'helper', 'ls_01a2d4e3-195b-70b6-8ab8-6e16867ec9b9', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"help","branch":null,"session":null}', NULL, NULL, 'source:forge', 1798867980730, 1798867984069, 1798867982684, 1798867984069, true, NULL, 'gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-1ad3-721c-a443-e74a053bfcef', '_outbox', 'Comment on gitlab:owner/team/shop-1!1', 'comment', 'forge', NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"message":{"text":"help\n\nPushed 415f65df8d54b2aa8bc3d60af80f01869fbf7071 to this branch. The evidence is about the whole pull request.\n\n<!-- postroom evidence -->\n\n### Checked by Postroom at 415f65df8d54b2aa8bc3d60af80f01869fbf7071\n\n- ⚠️ No check was run\n\n<details><summary>Details</summary>\n\nWritten by `sh`. Cost: not reported. History: `postroom trace td_01a2d4e3-109a-755e-b187-cf758cee6904`\n\n</details>\n\n<!-- /postroom evidence -->"}}', 0, NULL, NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-1b34-76e9-b19e-ac43b3ea11ed', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867983060, 1798867983212, 1798867983157, 1798867983212, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-0da6-74c7-814e-992514c16bca', 'designs', 'SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue', 'tracker', 'ev_01a2d4e3-0d65-7416-a838-a996ddd61419', '{"kind":"Issue","action":"update","repository":"SHOP","number":"-1","title":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","url":"http://127.0.0.1:35695/browse/SHOP-1","author":"owner (5b10ac8d82e05b22cc7d4ef5)","item":"#1","labels":["postroom"],"changed":["labels"]}', 0, NULL, 'jira:SHOP-1:issue', 'done', NULL, 1, 5, 'designer', 'ls_01a2d4e3-0ebf-7739-9cac-db218ddda105', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","description":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","remaining":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, 'source:tracker', 1798867979695, 1798867984523, 1798867979968, 1798867984523, true, NULL, 'jira:SHOP-1', NULL, true, NULL, NULL, false, 'open');
INSERT INTO public.todos VALUES ('td_01a2d4e3-2093-7000-a525-13317c8bf9af', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-209c-75fa-a840-23b7ec13cb7a', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867984532, 1798867984582, 1798867984541, 1798867984582, true, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-218e-7352-bc68-f899177d287b', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-2199-75bf-8cf6-ff63fce0cb66', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867984783, 1798867984857, 1798867984794, 1798867984857, true, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-35fc-7701-b305-16e196191e17', '_outbox', 'Update the evidence of jira:SHOP-1', 'refresh', NULL, NULL, '{"source":"forge","subject":"jira:SHOP-1","repository":"owner/team/shop-1","item":""}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2d4e3-3607-74f7-a615-b5769bf951ed', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited","verdict":"passes"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798867990015, 1798867990095, 1798867990025, 1798867990095, true, NULL, '_outbox:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4c95-7037-9407-632ad04f8e47', 'builds', 'pending: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 5, NULL, 'nightly', 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798867995817, 1798867995817, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4cab-70fc-8d66-57a81acc1380', 'builds', 'assigned: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, 'bob', NULL, 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798867995823, 1798867995823, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4cb0-7517-bde1-b2240f3a68e1', 'builds', 'delayed: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', 1798954395827, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798867995827, 1798867995827, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4cb7-763e-af66-1da425f3faec', 'deploys', 'paused: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798867995836, 1798867995836, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4cc3-7057-90af-0ab3c5434b1e', 'builds', 'claimed: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'claimed', NULL, 1, 5, 'anna', 'ls_01a2d4e3-4d02-7021-9475-15a2f2fa0bf7', 3600, 1798867995907, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798867995846, 1798867995907, 1798867995907, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4d06-75a9-a99f-a315fe67d402', 'builds', 'following: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, 'td_01a2d4e3-4cc3-7057-90af-0ab3c5434b1e', NULL, NULL, NULL, 'admin', 1798867995918, 1798867995918, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4cc7-73cb-9bbc-2fd21adebb9a', 'builds', 'released: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', NULL, 0, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'admin', 1798867995850, 1798867995954, 1798867995932, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4ccb-72bf-840d-1f8a2d89cbca', 'builds', 'retrying: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', 1798871596004, 1, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'flaky', 'admin', 1798867995856, 1798867996004, 1798867995978, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4cb4-725f-850f-5ebf707f34a7', 'builds', 'exhausted: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 1, 1, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, 'exhausted', 'broken', 'admin', 1798867995830, 1798867996038, 1798867996027, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4cd8-707b-9986-9d577814427f', 'builds', 'cancelled: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, 'cancelled', 'cancelled by admin: obsolete', 'admin', 1798867995866, 1798867996198, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', 'automatic', 'run: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'done', NULL, 1, 5, 'fixer', 'ls_01a2d4e3-4cdb-7766-9e27-8fdf41b1ef8a', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"fixed","branch":"postroom/td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3","session":null}', NULL, NULL, 'admin', 1798867995842, 1798867996632, 1798867995869, 1798867996632, true, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-55ef-71c7-8501-564d53c62f7c', 'steps', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, NULL, 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798867998193, 1798867998193, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-55ef-71c7-8501-564e73c85de2', 'steps', 'last', '', NULL, NULL, NULL, 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798867998193, 1798867998193, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4cd2-740c-b85d-3a25ddb91216', 'builds', 'refused: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 1, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, 'refused', 'impossible', 'admin', 1798867995861, 1798867996072, 1798867996063, NULL, false, NULL, NULL, NULL, true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4ef2-71e3-bf08-fcf9a8106b0e', 'inbox', 'acme/shop#7: The cart is empty', 'issue', 'github', 'ev_01a2d4e3-4eeb-72bd-aa85-d72cc26d3fd1', '{"kind":"issues","action":"opened","repository":"acme/shop","number":"#7","title":"The cart is empty","text":"Open /checkout.","url":"https://github.com/acme/shop/issues/7","author":"ann","item":"42","labels":["bug"],"sample":true}', 0, NULL, 'github:acme/shop#7:opened', 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'source:github', 1798867996404, 1798867996404, NULL, NULL, false, NULL, 'github:acme/shop#7', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-5124-7200-98cf-aa74cee63578', 'automatic', 'Edit by hand', 'take', NULL, NULL, '{"text":"Edit by hand\n\nA person has taken this work over, and may have edited the branch.","follow_up_of":"td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3"}', 0, NULL, NULL, 'failed', NULL, 1, 5, 'fixer-take', NULL, 300, NULL, 'heartbeat', DEFAULT, 'take', NULL, NULL, 'cancelled', 'cancelled by fixer-take: Nothing was changed.', 'admin', 1798867996966, 1798867997150, 1798867996970, NULL, true, NULL, 'todo:td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-5397-740d-bc26-6cd679ef1f14', 'automatic', 'Please fix the footer too', 'follow-up', NULL, NULL, '{"text":"Please fix the footer too","follow_up_of":"td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3"}', 0, NULL, NULL, 'done', NULL, 1, 5, 'fixer', 'ls_01a2d4e3-53d5-7678-bab6-f595dcac53e9', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"fixed","branch":"postroom/td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3","session":null}', NULL, NULL, 'admin', 1798867997593, 1798867997856, 1798867997654, 1798867997856, true, NULL, 'todo:td_01a2d4e3-4cbd-71e4-bc86-ee9ef9346ac3', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2d4e3-4cdc-7368-a059-c15ca111707c', 'builds', 'done: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'done', NULL, 1, 5, 'anna', 'ls_01a2d4e3-4dda-7437-905c-fe8314f0d364', 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, 'admin', 1798867995872, 1798867996148, 1798867996124, 1798867996148, false, NULL, NULL, NULL, true, NULL, NULL, true, NULL);


--
-- Data for Name: tokens; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.tokens VALUES ('tk_01a2d4e3-4ed9-7744-8906-0b28bfbf44ed', 'builder', 'agent', '["builds"]', '51b1fd9702c5e82f5fbb40c6670afa0ebf94412d346039cca74ffa21e4331cfe', 1798867996378);
INSERT INTO public.tokens VALUES ('tk_01a2d4e3-55d2-7092-9ac1-5b45702256ea', 'viewer', 'reader', NULL, 'reader:64e3f4d5b45fd9337cab09bb5327acca5e2a310206eba7d8fc683028db034f5c', 1798867998163);


--
-- Name: messages_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.messages_seq_seq', 7, true);


--
-- Name: agent_ids agent_ids_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agent_ids
    ADD CONSTRAINT agent_ids_pkey PRIMARY KEY (id);


--
-- Name: agents agents_endpoint_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_endpoint_id_key UNIQUE (endpoint_id);


--
-- Name: agents agents_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_pkey PRIMARY KEY (name);


--
-- Name: attempts attempts_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.attempts
    ADD CONSTRAINT attempts_pkey PRIMARY KEY (todo_id, lease_id);


--
-- Name: clock clock_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.clock
    ADD CONSTRAINT clock_pkey PRIMARY KEY (id);


--
-- Name: deliveries deliveries_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deliveries
    ADD CONSTRAINT deliveries_pkey PRIMARY KEY (message_id, agent);


--
-- Name: dependencies dependencies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.dependencies
    ADD CONSTRAINT dependencies_pkey PRIMARY KEY (todo_id, after_id);


--
-- Name: dispatchers dispatchers_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.dispatchers
    ADD CONSTRAINT dispatchers_pkey PRIMARY KEY (name, adapter);


--
-- Name: endpoint_misses endpoint_misses_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.endpoint_misses
    ADD CONSTRAINT endpoint_misses_pkey PRIMARY KEY (endpoint_id, dispatcher);


--
-- Name: event_todos event_todos_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.event_todos
    ADD CONSTRAINT event_todos_pkey PRIMARY KEY (event_id, todo_id, rule);


--
-- Name: events events_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (id);


--
-- Name: events events_source_key_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_source_key_key UNIQUE (source, key);


--
-- Name: feedback_seen feedback_seen_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.feedback_seen
    ADD CONSTRAINT feedback_seen_pkey PRIMARY KEY (source, repository, number, key);


--
-- Name: gates gates_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.gates
    ADD CONSTRAINT gates_pkey PRIMARY KEY (lease_id);


--
-- Name: invitations invitations_digest_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_digest_key UNIQUE (digest);


--
-- Name: invitations invitations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.invitations
    ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);


--
-- Name: issue_priorities issue_priorities_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.issue_priorities
    ADD CONSTRAINT issue_priorities_pkey PRIMARY KEY (source, subject);


--
-- Name: issues issues_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.issues
    ADD CONSTRAINT issues_pkey PRIMARY KEY (source, subject);


--
-- Name: ledger_issues ledger_issues_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ledger_issues
    ADD CONSTRAINT ledger_issues_pkey PRIMARY KEY (subject);


--
-- Name: ledger_rounds ledger_rounds_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ledger_rounds
    ADD CONSTRAINT ledger_rounds_pkey PRIMARY KEY (todo_id);


--
-- Name: ledger_totals ledger_totals_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.ledger_totals
    ADD CONSTRAINT ledger_totals_pkey PRIMARY KEY (repository, program);


--
-- Name: machines machines_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.machines
    ADD CONSTRAINT machines_pkey PRIMARY KEY (daemon);


--
-- Name: messages messages_client_id_idempotency_key_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.messages
    ADD CONSTRAINT messages_client_id_idempotency_key_key UNIQUE (client_id, idempotency_key);


--
-- Name: messages messages_id_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.messages
    ADD CONSTRAINT messages_id_key UNIQUE (id);


--
-- Name: messages messages_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.messages
    ADD CONSTRAINT messages_pkey PRIMARY KEY (seq);


--
-- Name: notices notices_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.notices
    ADD CONSTRAINT notices_pkey PRIMARY KEY (queue);


--
-- Name: other_installations other_installations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.other_installations
    ADD CONSTRAINT other_installations_pkey PRIMARY KEY (source, repository);


--
-- Name: outlets outlets_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.outlets
    ADD CONSTRAINT outlets_pkey PRIMARY KEY (source, daemon);


--
-- Name: pause_exemptions pause_exemptions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.pause_exemptions
    ADD CONSTRAINT pause_exemptions_pkey PRIMARY KEY (holder, subject);


--
-- Name: plan_steps plan_steps_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plan_steps
    ADD CONSTRAINT plan_steps_pkey PRIMARY KEY (plan_id, ref);


--
-- Name: plans plans_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plans
    ADD CONSTRAINT plans_pkey PRIMARY KEY (id);


--
-- Name: plans plans_token_key_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plans
    ADD CONSTRAINT plans_token_key_key UNIQUE (token, key);


--
-- Name: poll_leases poll_leases_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.poll_leases
    ADD CONSTRAINT poll_leases_pkey PRIMARY KEY (source);


--
-- Name: polls polls_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.polls
    ADD CONSTRAINT polls_pkey PRIMARY KEY (source, repository);


--
-- Name: program_costs program_costs_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.program_costs
    ADD CONSTRAINT program_costs_pkey PRIMARY KEY (runner, day, program);


--
-- Name: pull_evidence pull_evidence_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.pull_evidence
    ADD CONSTRAINT pull_evidence_pkey PRIMARY KEY (subject);


--
-- Name: pushes pushes_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.pushes
    ADD CONSTRAINT pushes_pkey PRIMARY KEY (source, subject, head);


--
-- Name: questions questions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.questions
    ADD CONSTRAINT questions_pkey PRIMARY KEY (todo_id, lease_id);


--
-- Name: queues queues_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.queues
    ADD CONSTRAINT queues_pkey PRIMARY KEY (name);


--
-- Name: refusals refusals_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.refusals
    ADD CONSTRAINT refusals_pkey PRIMARY KEY (id);


--
-- Name: replies replies_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.replies
    ADD CONSTRAINT replies_pkey PRIMARY KEY (source, thread, marker);


--
-- Name: request_keys request_keys_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.request_keys
    ADD CONSTRAINT request_keys_pkey PRIMARY KEY (token, key);


--
-- Name: requests requests_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.requests
    ADD CONSTRAINT requests_pkey PRIMARY KEY (source, key);


--
-- Name: reservation_warnings reservation_warnings_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reservation_warnings
    ADD CONSTRAINT reservation_warnings_pkey PRIMARY KEY (reservation_id, session, path);


--
-- Name: reservations reservations_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reservations
    ADD CONSTRAINT reservations_pkey PRIMARY KEY (id);


--
-- Name: reservations reservations_repository_agent_path_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reservations
    ADD CONSTRAINT reservations_repository_agent_path_key UNIQUE (repository, agent, path);


--
-- Name: restrictions restrictions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.restrictions
    ADD CONSTRAINT restrictions_pkey PRIMARY KEY (subject, reason);


--
-- Name: rule_sets rule_sets_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rule_sets
    ADD CONSTRAINT rule_sets_pkey PRIMARY KEY (source, version);


--
-- Name: run_logs run_logs_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.run_logs
    ADD CONSTRAINT run_logs_pkey PRIMARY KEY (run_id, part);


--
-- Name: run_tokens run_tokens_digest_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.run_tokens
    ADD CONSTRAINT run_tokens_digest_key UNIQUE (digest);


--
-- Name: run_tokens run_tokens_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.run_tokens
    ADD CONSTRAINT run_tokens_pkey PRIMARY KEY (run_id);


--
-- Name: runner_pauses runner_pauses_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.runner_pauses
    ADD CONSTRAINT runner_pauses_pkey PRIMARY KEY (holder);


--
-- Name: runs runs_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.runs
    ADD CONSTRAINT runs_pkey PRIMARY KEY (id);


--
-- Name: schedules schedules_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.schedules
    ADD CONSTRAINT schedules_pkey PRIMARY KEY (name);


--
-- Name: seen_problems seen_problems_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.seen_problems
    ADD CONSTRAINT seen_problems_pkey PRIMARY KEY (key);


--
-- Name: series series_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.series
    ADD CONSTRAINT series_pkey PRIMARY KEY (todo_id);


--
-- Name: sessions sessions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (agent);


--
-- Name: steering steering_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.steering
    ADD CONSTRAINT steering_pkey PRIMARY KEY (id);


--
-- Name: subject_ancestors subject_ancestors_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.subject_ancestors
    ADD CONSTRAINT subject_ancestors_pkey PRIMARY KEY (subject, ancestor);


--
-- Name: subscriptions subscriptions_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.subscriptions
    ADD CONSTRAINT subscriptions_pkey PRIMARY KEY (kind, topic, agent);


--
-- Name: throttles throttles_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.throttles
    ADD CONSTRAINT throttles_pkey PRIMARY KEY (agent);


--
-- Name: todos todos_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.todos
    ADD CONSTRAINT todos_pkey PRIMARY KEY (id);


--
-- Name: tokens tokens_digest_key1; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_digest_key1 UNIQUE (digest);


--
-- Name: tokens tokens_name_key1; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_name_key1 UNIQUE (name);


--
-- Name: tokens tokens_pkey1; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_pkey1 PRIMARY KEY (id);


--
-- Name: idx_agent_ids_agent; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_agent_ids_agent ON public.agent_ids USING btree (agent);


--
-- Name: idx_agents_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_agents_due ON public.agents USING btree (look_at) WHERE (look_at IS NOT NULL);


--
-- Name: idx_agents_held; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_agents_held ON public.agents USING btree (held_until) WHERE (held_until IS NOT NULL);


--
-- Name: idx_attempts_ended; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_attempts_ended ON public.attempts USING btree (ended_at);


--
-- Name: idx_deliveries_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_deliveries_due ON public.deliveries USING btree (agent, due_at) WHERE (due_at IS NOT NULL);


--
-- Name: idx_deliveries_expires; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_deliveries_expires ON public.deliveries USING btree (expires_at) WHERE ((state = 'pending'::text) AND (expires_at IS NOT NULL));


--
-- Name: idx_deliveries_failed; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_deliveries_failed ON public.deliveries USING btree (updated_at) WHERE (state = 'failed'::text);


--
-- Name: idx_deliveries_inbox; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX idx_deliveries_inbox ON public.deliveries USING btree (agent, inbox_seq) WHERE (inbox_seq IS NOT NULL);


--
-- Name: idx_deliveries_one_in_flight; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX idx_deliveries_one_in_flight ON public.deliveries USING btree (agent) WHERE (state = 'sending'::text);


--
-- Name: idx_deliveries_unacknowledged; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_deliveries_unacknowledged ON public.deliveries USING btree (due_at) WHERE (state = 'awaiting_ack'::text);


--
-- Name: idx_dependencies_after; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_dependencies_after ON public.dependencies USING btree (after_id, todo_id);


--
-- Name: idx_event_todos_todo; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_event_todos_todo ON public.event_todos USING btree (todo_id);


--
-- Name: idx_events_digest; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_events_digest ON public.events USING btree (source, digest, id);


--
-- Name: idx_events_newest; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_events_newest ON public.events USING btree (source, id);


--
-- Name: idx_events_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_events_subject ON public.events USING btree (source, subject) WHERE (subject IS NOT NULL);


--
-- Name: idx_feedback_seen_key; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_feedback_seen_key ON public.feedback_seen USING btree (key);


--
-- Name: idx_gates_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_gates_subject ON public.gates USING btree (subject);


--
-- Name: idx_gates_todo; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_gates_todo ON public.gates USING btree (todo_id);


--
-- Name: idx_issues_blocked; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_issues_blocked ON public.issues USING btree (source) WHERE (blockers <> ''::text);


--
-- Name: idx_issues_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_issues_due ON public.issues USING btree (source) WHERE (wakes > looked);


--
-- Name: idx_issues_item; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_issues_item ON public.issues USING btree (source, lower(repository), item);


--
-- Name: idx_issues_problem; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_issues_problem ON public.issues USING btree (source) WHERE (problem IS NOT NULL);


--
-- Name: idx_issues_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_issues_subject ON public.issues USING btree (subject);


--
-- Name: idx_ledger_issues_held; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_ledger_issues_held ON public.ledger_issues USING btree (subject) WHERE (hold <> ''::text);


--
-- Name: idx_ledger_issues_name; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_ledger_issues_name ON public.ledger_issues USING btree (lower(name));


--
-- Name: idx_ledger_issues_repository; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_ledger_issues_repository ON public.ledger_issues USING btree (lower(repository), updated_at, subject);


--
-- Name: idx_ledger_issues_updated; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_ledger_issues_updated ON public.ledger_issues USING btree (updated_at, subject);


--
-- Name: idx_ledger_issues_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_ledger_issues_waiting ON public.ledger_issues USING btree (lower(repository)) WHERE (waiting_id IS NOT NULL);


--
-- Name: idx_ledger_rounds_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_ledger_rounds_subject ON public.ledger_rounds USING btree (subject, created_at);


--
-- Name: idx_messages_correlation_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_messages_correlation_id ON public.messages USING btree (correlation_id) WHERE (correlation_id IS NOT NULL);


--
-- Name: idx_messages_reply_to; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_messages_reply_to ON public.messages USING btree (reply_to) WHERE (reply_to IS NOT NULL);


--
-- Name: idx_plan_steps_digest; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_plan_steps_digest ON public.plan_steps USING btree (digest);


--
-- Name: idx_plan_steps_todo; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_plan_steps_todo ON public.plan_steps USING btree (todo_id);


--
-- Name: idx_plans_changed; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_plans_changed ON public.plans USING btree (id) WHERE (changed AND (notified IS NOT NULL));


--
-- Name: idx_pull_evidence_due; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_pull_evidence_due ON public.pull_evidence USING btree (daemon, due_at) WHERE (due_at IS NOT NULL);


--
-- Name: idx_pull_requests_number; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX idx_pull_requests_number ON public.pull_requests USING btree (source, lower(repository), number);


--
-- Name: idx_pull_requests_open; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_pull_requests_open ON public.pull_requests USING btree (source, created_at) WHERE (state = 'open'::text);


--
-- Name: idx_pull_requests_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_pull_requests_subject ON public.pull_requests USING btree (subject, created_at);


--
-- Name: idx_replies_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_replies_id ON public.replies USING btree (id);


--
-- Name: idx_request_keys_created_at; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_request_keys_created_at ON public.request_keys USING btree (created_at);


--
-- Name: idx_requests_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_requests_subject ON public.requests USING btree (subject, decided_at);


--
-- Name: idx_requests_todo; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_requests_todo ON public.requests USING btree (todo_id) WHERE (todo_id IS NOT NULL);


--
-- Name: idx_run_logs_stored; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_run_logs_stored ON public.run_logs USING btree (stored_at);


--
-- Name: idx_runs_daemon; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_runs_daemon ON public.runs USING btree (daemon, ended_at);


--
-- Name: idx_runs_one_for_a_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX idx_runs_one_for_a_subject ON public.runs USING btree (subject) WHERE (ended_at IS NULL);


--
-- Name: idx_runs_one_for_a_todo; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX idx_runs_one_for_a_todo ON public.runs USING btree (todo_id) WHERE (ended_at IS NULL);


--
-- Name: idx_runs_one_for_an_agent; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX idx_runs_one_for_an_agent ON public.runs USING btree (agent) WHERE (ended_at IS NULL);


--
-- Name: idx_runs_runner; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_runs_runner ON public.runs USING btree (runner, started_at);


--
-- Name: idx_runs_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_runs_subject ON public.runs USING btree (subject, id);


--
-- Name: idx_runs_todo; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_runs_todo ON public.runs USING btree (todo_id);


--
-- Name: idx_runs_unreported; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_runs_unreported ON public.runs USING btree (ended_at) WHERE (unreported_usd > (0)::double precision);


--
-- Name: idx_schedules_backlog; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_schedules_backlog ON public.schedules USING btree (last_at) WHERE (backlog IS NOT NULL);


--
-- Name: idx_schedules_next; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_schedules_next ON public.schedules USING btree (next_at) WHERE (next_at IS NOT NULL);


--
-- Name: idx_series_name; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_series_name ON public.series USING btree (name, todo_id);


--
-- Name: idx_steering_run; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_steering_run ON public.steering USING btree (run_id);


--
-- Name: idx_steering_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_steering_waiting ON public.steering USING btree (created_at) WHERE (state = 'waiting'::text);


--
-- Name: idx_todos_active; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX idx_todos_active ON public.todos USING btree (subject) WHERE ((subject IS NOT NULL) AND (state <> 'done'::text) AND (reason IS NULL) AND (COALESCE(blocked, 'answer'::text) = 'answer'::text));


--
-- Name: idx_todos_blocked; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_blocked ON public.todos USING btree (blocked, queue, id) WHERE (blocked IS NOT NULL);


--
-- Name: idx_todos_claimed; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_claimed ON public.todos USING btree (owner) WHERE (state = 'claimed'::text);


--
-- Name: idx_todos_dead; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_dead ON public.todos USING btree (id, queue, reason) WHERE (reason IS NOT NULL);


--
-- Name: idx_todos_dedupe; Type: INDEX; Schema: public; Owner: -
--

CREATE UNIQUE INDEX idx_todos_dedupe ON public.todos USING btree (queue, idempotency_key) WHERE ((idempotency_key IS NOT NULL) AND (state <> 'done'::text) AND (reason IS NULL));


--
-- Name: idx_todos_done; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_done ON public.todos USING btree (completed_at) WHERE (state = 'done'::text);


--
-- Name: idx_todos_follows; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_follows ON public.todos USING btree (follows) WHERE (follows IS NOT NULL);


--
-- Name: idx_todos_news; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_news ON public.todos USING btree (updated_at) WHERE ((assignee IS NOT NULL) OR (reason IS NOT NULL));


--
-- Name: idx_todos_next; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_next ON public.todos USING btree (subject, id) WHERE (blocked = 'subject'::text);


--
-- Name: idx_todos_noted; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_noted ON public.todos USING btree (id) WHERE ((state = 'pending'::text) AND (available_at IS NULL) AND (note IS NOT NULL));


--
-- Name: idx_todos_pending; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_pending ON public.todos USING btree (queue, priority DESC, id, assignee, title) WHERE ((state = 'pending'::text) AND (available_at IS NULL));


--
-- Name: idx_todos_subject; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_subject ON public.todos USING btree (subject, id) WHERE (subject IS NOT NULL);


--
-- Name: idx_todos_unmerged; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_unmerged ON public.todos USING btree (id) WHERE (merge_state = ANY (ARRAY['open'::text, 'closed'::text]));


--
-- Name: idx_todos_untrusted; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_untrusted ON public.todos USING btree (queue) WHERE ((NOT trusted) AND (state = 'pending'::text) AND (available_at IS NULL));


--
-- Name: idx_todos_waiting; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_waiting ON public.todos USING btree (available_at, queue, state, id) WHERE (available_at IS NOT NULL);


--
-- Name: agent_ids agent_ids_agent_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.agent_ids
    ADD CONSTRAINT agent_ids_agent_fkey FOREIGN KEY (agent) REFERENCES public.agents(name) ON DELETE CASCADE;


--
-- Name: attempts attempts_todo_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.attempts
    ADD CONSTRAINT attempts_todo_id_fkey FOREIGN KEY (todo_id) REFERENCES public.todos(id) ON DELETE CASCADE;


--
-- Name: deliveries deliveries_agent_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deliveries
    ADD CONSTRAINT deliveries_agent_fkey FOREIGN KEY (agent) REFERENCES public.agents(name) ON DELETE CASCADE;


--
-- Name: deliveries deliveries_message_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.deliveries
    ADD CONSTRAINT deliveries_message_id_fkey FOREIGN KEY (message_id) REFERENCES public.messages(id) ON DELETE CASCADE;


--
-- Name: dependencies dependencies_todo_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.dependencies
    ADD CONSTRAINT dependencies_todo_id_fkey FOREIGN KEY (todo_id) REFERENCES public.todos(id) ON DELETE CASCADE;


--
-- Name: event_todos event_todos_event_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.event_todos
    ADD CONSTRAINT event_todos_event_id_fkey FOREIGN KEY (event_id) REFERENCES public.events(id) ON DELETE CASCADE;


--
-- Name: gates gates_todo_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.gates
    ADD CONSTRAINT gates_todo_id_fkey FOREIGN KEY (todo_id) REFERENCES public.todos(id) ON DELETE CASCADE;


--
-- Name: pause_exemptions pause_exemptions_holder_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.pause_exemptions
    ADD CONSTRAINT pause_exemptions_holder_fkey FOREIGN KEY (holder) REFERENCES public.runner_pauses(holder) ON DELETE CASCADE;


--
-- Name: plan_steps plan_steps_plan_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.plan_steps
    ADD CONSTRAINT plan_steps_plan_id_fkey FOREIGN KEY (plan_id) REFERENCES public.plans(id) ON DELETE CASCADE;


--
-- Name: questions questions_todo_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.questions
    ADD CONSTRAINT questions_todo_id_fkey FOREIGN KEY (todo_id) REFERENCES public.todos(id) ON DELETE CASCADE;


--
-- Name: reservation_warnings reservation_warnings_reservation_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.reservation_warnings
    ADD CONSTRAINT reservation_warnings_reservation_id_fkey FOREIGN KEY (reservation_id) REFERENCES public.reservations(id) ON DELETE CASCADE;


--
-- Name: run_logs run_logs_run_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.run_logs
    ADD CONSTRAINT run_logs_run_id_fkey FOREIGN KEY (run_id) REFERENCES public.runs(id) ON DELETE CASCADE;


--
-- Name: run_tokens run_tokens_run_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.run_tokens
    ADD CONSTRAINT run_tokens_run_id_fkey FOREIGN KEY (run_id) REFERENCES public.runs(id) ON DELETE CASCADE;


--
-- Name: runs runs_todo_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.runs
    ADD CONSTRAINT runs_todo_id_fkey FOREIGN KEY (todo_id) REFERENCES public.todos(id) ON DELETE CASCADE;


--
-- Name: sessions sessions_agent_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_agent_fkey FOREIGN KEY (agent) REFERENCES public.agents(name) ON DELETE CASCADE;


--
-- Name: steering steering_run_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.steering
    ADD CONSTRAINT steering_run_id_fkey FOREIGN KEY (run_id) REFERENCES public.runs(id) ON DELETE CASCADE;


--
-- Name: subscriptions subscriptions_agent_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.subscriptions
    ADD CONSTRAINT subscriptions_agent_fkey FOREIGN KEY (agent) REFERENCES public.agents(name) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


