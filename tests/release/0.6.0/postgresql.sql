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
    work_state text DEFAULT 'local'::text NOT NULL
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

INSERT INTO public.agents VALUES ('designer', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798704369421, 1798704369421, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('bob', 'admin', NULL, NULL, NULL, NULL, NULL, '{"place":"inbox"}', 'ep_01a2cb23-284d-7226-8b14-fe75e7926bbb', 'any', NULL, NULL, 1798704408657, 1798704409580, 1798704409580, 4, 1798704408657, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('anna', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798704419872, 1798704419872, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('admin', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798704419872, 1798704419872, 0, NULL, NULL, NULL, NULL);


--
-- Data for Name: attempts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.attempts VALUES ('td_01a2cb22-6f15-7559-af38-7085fd771a31', 'ls_01a2cb22-77fc-770b-b982-5a37c23dd72a', 'helper', 1798704363517, 1798704364479, 'released', 'it waits for #2, by which it is blocked');
INSERT INTO public.attempts VALUES ('td_01a2cb23-21dd-75de-a520-d63898218c80', 'ls_01a2cb23-2383-722e-aebc-8c8e2d11cb0a', 'anna', 1798704407436, 1798704407554, 'released', 'Grüße, 日本語 🎉 it''s "100%" \ <b>');
INSERT INTO public.attempts VALUES ('td_01a2cb23-21f9-70a9-8dc4-72ac5f079954', 'ls_01a2cb23-2479-73d3-bbd7-1b0123413145', 'anna', 1798704407674, 1798704407798, 'failed', 'flaky');
INSERT INTO public.attempts VALUES ('td_01a2cb23-2150-7746-bf9b-5f00bdc0c03a', 'ls_01a2cb23-254c-76de-96bc-4c2d5cb29773', 'anna', 1798704407888, 1798704407933, 'failed', 'broken');
INSERT INTO public.attempts VALUES ('td_01a2cb23-2214-75d7-8e81-aa24a0d5a891', 'ls_01a2cb23-25ba-779f-af37-3e3afd9baaa0', 'anna', 1798704407996, 1798704408053, 'failed', 'impossible');
INSERT INTO public.attempts VALUES ('td_01a2cb22-f1a0-77af-aa56-7f60de004e66', 'ls_01a2cb22-f2ec-744f-89d0-ad64d4105e08', 'daemon:bfd7f95825c8', 1798704394994, 1798704411078, 'expired', 'the lease ran out');
INSERT INTO public.attempts VALUES ('td_01a2cb22-f1a0-77af-aa56-7f60de004e66', 'ls_01a2cb23-31e8-764d-a68c-cccc05abb736', 'daemon:bfd7f95825c8', 1798704411114, 1798704411209, 'failed', 'there is no source forge');


--
-- Data for Name: clock; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.clock VALUES (1, 1798704418616, 5161);


--
-- Data for Name: deliveries; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.deliveries VALUES ('msg_01a2cb23-2172-7120-b034-e4f42a5c9bd1', 'bob', NULL, 1, 1, 'delivered', 1, 5, NULL, NULL, NULL, NULL, NULL, 1, 1798704408913, NULL, 1798704408913, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2cb23-28e5-701a-81fb-e8d10a3b829a', 'bob', NULL, 3, 1, 'delivered', 1, 5, NULL, NULL, NULL, NULL, NULL, 3, 1798704408913, NULL, 1798704408913, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2cb23-2896-72cf-8f9f-04dff0ce653c', 'bob', NULL, 2, 1, 'acknowledged', 1, 5, NULL, NULL, NULL, NULL, NULL, 2, 1798704408913, 1798704409012, 1798704409012, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2cb23-29f9-7422-a4ef-875fd2584e45', 'anna', NULL, 4, 1, 'pending', 0, 5, NULL, 1798704409123, NULL, NULL, NULL, NULL, NULL, NULL, 1798704409123, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2cb23-2a48-72e0-b0af-0805f21f4e65', 'bob', NULL, 5, 1, 'failed', 0, 5, NULL, NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, 1798704409248, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2cb23-2ab9-7132-89cb-173d5bf36696', 'bob', NULL, 6, 0, 'pending', 0, 5, NULL, 1798704409298, NULL, NULL, NULL, NULL, NULL, NULL, 1798704409298, NULL, false);


--
-- Data for Name: dependencies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.dependencies VALUES ('td_01a2cb23-4ca2-76a0-8f6e-5f33d9133a0b', 'td_01a2cb23-226c-7331-a006-d2452a73a453', 'hold', 'merge');
INSERT INTO public.dependencies VALUES ('td_01a2cb23-4ca2-76a0-8f6e-5f33d9133a0b', 'td_01a2cb23-2214-75d7-8e81-aa24a0d5a891', 'hold', 'merge');
INSERT INTO public.dependencies VALUES ('td_01a2cb23-4ca2-76a0-8f6e-5f3499f8d6a3', 'td_01a2cb23-4ca2-76a0-8f6e-5f33d9133a0b', 'run', 'done');


--
-- Data for Name: dispatchers; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: endpoint_misses; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: event_todos; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.event_todos VALUES ('ev_01a2cb22-6c22-70b2-93d2-29ea2c06daac', 'td_01a2cb22-6ce8-7372-ac80-cb02cb00161b', 'issue-created');
INSERT INTO public.event_todos VALUES ('ev_01a2cb22-6c31-7025-97d6-d7b63ac12550', 'td_01a2cb22-6ce8-7372-ac80-cb02cb00161b', 'issue-labelled');
INSERT INTO public.event_todos VALUES ('ev_01a2cb22-6e27-7679-b7bd-ebd86c7cc293', 'td_01a2cb22-6f15-7559-af38-7085fd771a31', 'issue-opened');
INSERT INTO public.event_todos VALUES ('ev_01a2cb22-6e37-71e4-a785-3814a920f017', 'td_01a2cb22-6f15-7559-af38-7085fd771a31', 'issue-labelled');
INSERT INTO public.event_todos VALUES ('ev_01a2cb22-6e40-71d4-a43b-26544401b768', 'td_01a2cb22-6f15-7559-af38-7085fd771a31', 'issue-labelled');
INSERT INTO public.event_todos VALUES ('ev_01a2cb22-6e5e-72da-af3d-a5b85a8f1987', 'td_01a2cb22-74f0-73f2-bc4e-f4ad4ff90284', 'feedback');
INSERT INTO public.event_todos VALUES ('ev_01a2cb22-6eb5-778f-acb3-d1d6f92765e2', 'td_01a2cb22-7925-75c3-b521-6c3b3e499def', 'review');
INSERT INTO public.event_todos VALUES ('ev_01a2cb23-2b56-76e0-a662-90e9ccb6b421', 'td_01a2cb23-2b7f-77b6-835b-0f7c7315beae', 'issue-opened');


--
-- Data for Name: events; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.events VALUES ('ev_01a2cb22-6c22-70b2-93d2-29ea2c06daac', 'tracker', 'shop#1:opened:0', 'Issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-created', '', NULL, 1, 1798704360625, 'f90978bbd2559bcefef36512195534eeeb4b119c392290f22910d847d689fb4a', '{}', '\x7b226b696e64223a20224973737565222c2022616374696f6e223a2022637265617465222c20227265706f7369746f7279223a202253484f50222c20226e756d626572223a20222d31222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34313831392f62726f7773652f53484f502d31222c2022617574686f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c202277726974657273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d225d2c20227072696f72697479223a20224d656469756d222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383730343335393733367d7d', 'jira:SHOP-1', false, true, '["postroom"]', '[]');
INSERT INTO public.events VALUES ('ev_01a2cb22-6c31-7025-97d6-d7b63ac12550', 'tracker', 'shop#1:labelled:10002:postroom', 'Issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-labelled', '', NULL, 1, 1798704360625, '8b215802e948b38a3bf549eae103fb6e97c316e33dc961cb6d28d911144aba7c', '{}', '\x7b226b696e64223a20224973737565222c2022616374696f6e223a2022757064617465222c20227265706f7369746f7279223a202253484f50222c20226e756d626572223a20222d31222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34313831392f62726f7773652f53484f502d31222c2022617574686f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b226c6162656c73225d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c202277726974657273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b22706f7374726f6f6d225d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226c6162656c6c6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d225d2c20227072696f72697479223a20224d656469756d222c202261737369676e656573223a205b5d2c20226164646564223a205b22706f7374726f6f6d225d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383730343335393733377d7d', 'jira:SHOP-1', false, true, '["postroom"]', NULL);
INSERT INTO public.events VALUES ('ev_01a2cb22-6e27-7679-b7bd-ebd86c7cc293', 'forge', 'owner/team/shop-1#1:opened:0', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-opened', '', NULL, 1, 1798704361192, '798366c407918f4025944d2409453aff9d98d2e56158349751b05ca355aadb3b', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222331222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a33393437332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d222c2022757267656e74225d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d222c2022757267656e74225d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383730343335393733367d7d', 'gitlab:owner/team/shop-1#1', false, true, '["postroom", "urgent"]', '[]');
INSERT INTO public.events VALUES ('ev_01a2cb22-6e2f-73b2-b157-728cd9eb7076', 'forge', 'owner/team/shop-1#2:opened:0', 'issue', 'Blocker', 'the label postroom is required', '', NULL, 1, 1798704361192, '33641e32ac9b0a6f6d7fcc406482cd0e65ba6b1428eef49d4f7015ce189bf480', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222332222c20227469746c65223a2022426c6f636b6572222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a33393437332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f32222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222332222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383730343335393733367d7d', 'gitlab:owner/team/shop-1#2', false, true, '[]', '[]');
INSERT INTO public.events VALUES ('ev_01a2cb22-6e37-71e4-a785-3814a920f017', 'forge', 'owner/team/shop-1#1:labelled:1012000', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-labelled', '', NULL, 1, 1798704361192, 'e5717608b4566847820bc25b33b8ad6d0b402b729a2f52dd20548a12bc9a6239', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a2022757064617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222331222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a33393437332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22757267656e74225d2c202274617267657473223a205b5d2c20226368616e676564223a205b226c6162656c73225d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226c6162656c6c6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d222c2022757267656e74225d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b22757267656e74225d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383730343335393733367d7d', 'gitlab:owner/team/shop-1#1', false, true, '["postroom", "urgent"]', NULL);
INSERT INTO public.events VALUES ('ev_01a2cb22-6e40-71d4-a43b-26544401b768', 'forge', 'owner/team/shop-1#1:labelled:1013000', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-labelled', '', NULL, 1, 1798704361192, 'c6e1d5ed6fd39725d93643a0143dfe0adbca38a36761a061f4c51c89fdafe1fc', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a2022757064617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222331222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a33393437332f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b226c6162656c73225d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b22706f7374726f6f6d225d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226c6162656c6c6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d222c2022757267656e74225d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b22706f7374726f6f6d225d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383730343335393733367d7d', 'gitlab:owner/team/shop-1#1', false, true, '["postroom", "urgent"]', NULL);
INSERT INTO public.events VALUES ('ev_01a2cb22-6e52-739f-ba26-0f54ef9026cc', 'forge', 'owner/team/shop-1!1:opened:0', 'merge_request', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'no rule matches', '', NULL, 1, 1798704361192, 'e9deadb49e0c7c8aaf9902da5b63d260f061fbb4b135cc60aa6677613856c369', '{}', '\x7b226b696e64223a20226d657267655f72657175657374222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222131222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a33393437332f6f776e65722f7465616d2f73686f702d312f2d2f6d657267655f72657175657374732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a20226d61696e222c2022726566223a202237303235633963623765363935323162333836643336326161653463616538383734343837303638222c20226f7574636f6d65223a2022222c20226974656d223a20222131222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383730343335393736317d7d', 'gitlab:owner/team/shop-1!1', false, true, '[]', '[]');
INSERT INTO public.events VALUES ('ev_01a2cb22-6e5e-72da-af3d-a5b85a8f1987', 'forge', 'owner/team/shop-1!1:comment:1014000', 'note', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'handled as part of the conversation', '', NULL, 1, 1798704361192, '524e8bc603581fb8151e6945efa259a5bc6c77c333cd207cc92b6a90495dd022', '{}', '\x7b226b696e64223a20226e6f7465222c2022616374696f6e223a2022637265617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222131222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a202240626f742047725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202275726c223a2022687474703a2f2f3132372e302e302e313a33393437332f6f776e65722f7465616d2f73686f702d312f2d2f6d657267655f72657175657374732f31236e6f74655f31303134303030222c2022617574686f72223a20226f776e6572222c20226272616e6368223a20226d61696e222c2022726566223a202237303235633963623765363935323162333836643336326161653463616538383734343837303638222c20226f7574636f6d65223a2022222c20226974656d223a202231303134303030222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a202240626f742047725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b22636f6d6d656e74225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383730343335393736317d7d', 'gitlab:owner/team/shop-1!1', false, true, NULL, NULL);
INSERT INTO public.events VALUES ('ev_01a2cb22-6e78-7576-a779-2a4459965a51', 'forge', 'owner/team/shop-1!2:opened:0', 'merge_request', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'no rule matches', '', NULL, 1, 1798704361192, 'b600ce5696966af2808654550ed77e6ab6fd5c97b849f7405cf28f0d81da6e0b', '{}', '\x7b226b696e64223a20226d657267655f72657175657374222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222132222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a33393437332f6f776e65722f7465616d2f73686f702d312f2d2f6d657267655f72657175657374732f32222c2022617574686f72223a20226f776e6572222c20226272616e6368223a20226d61696e222c2022726566223a202265343465316336386637363266353338316434646339636334306438316136623930363863346233222c20226f7574636f6d65223a2022222c20226974656d223a20222132222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383730343337303737367d7d', 'gitlab:owner/team/shop-1!2', false, true, '[]', '[]');
INSERT INTO public.events VALUES ('ev_01a2cb22-6eb5-778f-acb3-d1d6f92765e2', 'forge', 'owner/team/shop-1!2:comment:1015000', 'note', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'handled as part of the conversation', '', NULL, 1, 1798704361192, 'f20641e4f4e22e0b847d1040dd2aa6b3743af9482b1f4cbf89a5443a7288b46f', '{}', '\x7b226b696e64223a20226e6f7465222c2022616374696f6e223a2022637265617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222132222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a202240626f7420726576696577222c202275726c223a2022687474703a2f2f3132372e302e302e313a33393437332f6f776e65722f7465616d2f73686f702d312f2d2f6d657267655f72657175657374732f32236e6f74655f31303135303030222c2022617574686f72223a20226f776e6572222c20226272616e6368223a20226d61696e222c2022726566223a202265343465316336386637363266353338316434646339636334306438316136623930363863346233222c20226f7574636f6d65223a2022222c20226974656d223a202231303135303030222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a202240626f7420726576696577222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d2c202269735f666f725f777269746572223a2066616c73657d2c20226973737565223a207b22616374696f6e73223a205b22636f6d6d656e74225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c20227072696f72697479223a2022222c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383730343337303737367d7d', 'gitlab:owner/team/shop-1!2', false, true, NULL, NULL);
INSERT INTO public.events VALUES ('ev_01a2cb23-2b56-76e0-a662-90e9ccb6b421', 'github', '6aefb8d015934dc99f808c5b301fdcc3', 'issues', 'The cart is empty', 'issue-opened', 'b3c53c', NULL, 1, 1798704409471, '84f5eb24d2b3c4b518d83039989199c11cc7c84eff41df2c687e75409e2aee8c', '{"x-github-delivery":"6aefb8d015934dc99f808c5b301fdcc3","":"1798704409","x-github-event":"issues","x-hub-signature-256":"[redacted]"}', '\x7b22616374696f6e223a20226f70656e6564222c20226973737565223a207b226964223a2034322c20226e756d626572223a20372c20227469746c65223a2022546865206361727420697320656d707479222c2022626f6479223a20224f70656e202f636865636b6f75742e222c202268746d6c5f75726c223a202268747470733a2f2f6769746875622e636f6d2f61636d652f73686f702f6973737565732f37222c20226c6162656c73223a205b7b226e616d65223a2022627567227d5d7d2c20227265706f7369746f7279223a207b2266756c6c5f6e616d65223a202261636d652f73686f70222c202268746d6c5f75726c223a202268747470733a2f2f6769746875622e636f6d2f61636d652f73686f70227d2c202273656e646572223a207b226c6f67696e223a2022616e6e227d7d', 'github:acme/shop#7', true, false, '["bug"]', '[]');


--
-- Data for Name: feedback_seen; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.feedback_seen VALUES ('forge', 'owner/team/shop-1', 3, '0531731c8961779829c73292ccc0f72ce0d5f438');
INSERT INTO public.feedback_seen VALUES ('forge', 'owner/team/shop-1', 4, '769f292ed643c4df3e6b61648f3449e7b445048c');


--
-- Data for Name: invitations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.invitations VALUES ('inv_01a2cb23-4c20-7093-87ee-dc44684710af', 'guest', 'reader', '6619883461ed257deee7df2b609585e535e6682872d8612d10c22b833df1c820', 'open', 'admin', 1799309217826);


--
-- Data for Name: issue_priorities; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.issue_priorities VALUES ('tracker', 'jira:SHOP-1', 0, 'Medium');
INSERT INTO public.issue_priorities VALUES ('forge', 'gitlab:owner/team/shop-1#1', 20, '');


--
-- Data for Name: issues; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.issues VALUES ('forge', 'gitlab:owner/team/shop-1!2', 'owner/team/shop-1', '!2', 1798704369776, 1, 1, NULL, '8f329fcd200a1127', '', NULL, '');
INSERT INTO public.issues VALUES ('forge', 'gitlab:owner/team/shop-1#1', 'owner/team/shop-1', '#1', 1798704358736, 1, 1, NULL, '8f329fcd200a1127', '', NULL, 'open');
INSERT INTO public.issues VALUES ('forge', 'todo:td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'owner/team/shop-1', '', 1798704359000, 1, 1, NULL, '92444648b2a0ef1b', '', NULL, '');
INSERT INTO public.issues VALUES ('tracker', 'jira:SHOP-1', 'SHOP', '-1', 1798704358736, 2, 2, NULL, '', '', NULL, '');
INSERT INTO public.issues VALUES ('forge', 'jira:SHOP-1', 'owner/team/shop-1', '', 1798704361000, 1, 1, NULL, '9618691f35572acc', '', NULL, '');
INSERT INTO public.issues VALUES ('forge', 'gitlab:owner/team/shop-1!1', 'owner/team/shop-1', '!1', 1798704358761, 2, 2, NULL, '8f329fcd200a1127', '', NULL, '');


--
-- Data for Name: ledger_issues; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ledger_issues VALUES ('todo:td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'forge', 'owner/team/shop-1', 'td_fa5bfe', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', '', 1798704362767, '', NULL, '', NULL, '', '', '', '', NULL);
INSERT INTO public.ledger_issues VALUES ('gitlab:owner/team/shop-1#1', 'forge', 'owner/team/shop-1', 'owner/team/shop-1#1', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:39473/owner/team/shop-1/-/work_items/1', 1798704364618, NULL, 'td_01a2cb22-6f15-7559-af38-7085fd771a31', '#2, by which it is blocked', NULL, '', '', '', '', 'blockers');
INSERT INTO public.ledger_issues VALUES ('jira:SHOP-1', 'forge', 'owner/team/shop-1', 'SHOP-1', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:41819/browse/SHOP-1', 1798704371092, '', NULL, '', NULL, '', '', '', 'tracker', NULL);
INSERT INTO public.ledger_issues VALUES ('gitlab:owner/team/shop-1!1', 'forge', 'owner/team/shop-1', 'owner/team/shop-1!1', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/1', 1798704372820, '', NULL, '', NULL, '', '', '', '', NULL);
INSERT INTO public.ledger_issues VALUES ('gitlab:owner/team/shop-1!2', 'forge', 'owner/team/shop-1', 'owner/team/shop-1!2', 'Review owner/team/shop-1!2', 'http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/2', 1798704380578, '', NULL, '', NULL, '', '', '', '', NULL);


--
-- Data for Name: ledger_rounds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ledger_rounds VALUES ('td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'todo:td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'done', 'sh', 1, 0, NULL, NULL, NULL, '[]', 1798704358875, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2cb22-6f15-7559-af38-7085fd771a31', 'gitlab:owner/team/shop-1#1', 'owner/team/shop-1#1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'waiting', '', 0, 0, NULL, NULL, NULL, '[]', 1798704361239, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2cb22-74f0-73f2-bc4e-f4ad4ff90284', 'gitlab:owner/team/shop-1!1', 'Respond to the request on owner/team/shop-1!1', 'done', 'sh', 1, 0, NULL, NULL, NULL, '[]', 1798704362745, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2cb22-7925-75c3-b521-6c3b3e499def', 'gitlab:owner/team/shop-1!2', 'Review owner/team/shop-1!2', 'done', 'sh', 1, 0, NULL, NULL, NULL, '[{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"new_files","paths":["proposal"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false}]', 1798704363822, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2cb22-6ce8-7372-ac80-cb02cb00161b', 'jira:SHOP-1', 'SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'done', 'sh', 1, 0, NULL, 'sh check.sh /dev/null', 0, '[{"kind":"merged","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"cbaf0967bcf78290218d3bf7211db2ba69d40290","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"clean_checkout","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"check_passes","paths":[],"count":0,"output":"","reason":"","tests":[],"number":1,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"base_fails","paths":[],"count":0,"output":"shop.color\nnot blue","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"mended_tests","paths":[],"count":1,"output":"","reason":"","tests":["shop.color"],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"uncovered","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"lines_not_measured","paths":["color","shop.css"],"count":2,"output":"color: no coverage command is set\nshop.css: no coverage command is set","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"new_files","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"page_changed","paths":["/"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"","pictures":{"before":"run_01a2cb22-74cd-7579-b7a7-a76a47b72491/c9b4894d22a1defe.png","after":"run_01a2cb22-74cd-7579-b7a7-a76a47b72491/e071ef116a211b49.png"},"names":[],"total":0,"is_minor":false,"addresses":{"before":"/","after":"/"},"left_out":[],"has_login":false}]', 1798704360682, '{}');


--
-- Data for Name: ledger_totals; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: machines; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.machines VALUES ('daemon:bfd7f95825c8', 'example', '0.6.0', '[{"name":"fixer","queues":["automatic"],"status":"idle","cause":null}]', '{"daemon":{},"recipes":{"automatic":{}}}', 1798704352762, 1798704418707);


--
-- Data for Name: messages; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (1, 'msg_01a2cb23-2172-7120-b034-e4f42a5c9bd1', 'todos', 'given:td_01a2cb23-2101-73a2-9182-f22203ba4cda:bob:', '0cc8703ef42b1d722ccdbe107318dc1e22b08f6e639488ccb8706f6c9d39086c', 'postroom', 'bob', NULL, 'task.assign', 1, NULL, 'The todo td_01a2cb23-2101-73a2-9182-f22203ba4cda in the queue builds is for you
assigned: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, 'td_01a2cb23-2101-73a2-9182-f22203ba4cda', NULL, NULL, NULL, 'postroom', 1798704406911);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (2, 'msg_01a2cb23-2896-72cf-8f9f-04dff0ce653c', '', 'greeting', '6ea61f3fa1adc2b3420549b9f8fe1c62be04c1946605398c0a5ea2baf854c9d0', 'anna', 'bob', NULL, 'chat', 1, NULL, 'acknowledged: Grüße, 日本語 🎉 it''s "100%" \ <b>', '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, NULL, NULL, 'anna', 1798704408749);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (3, 'msg_01a2cb23-28e5-701a-81fb-e8d10a3b829a', '', NULL, '04eaf816d0d867006da982ff8d7d359dcac01c2eb1ab065c1bf8d9bd53ab2791', 'anna', NULL, 'team', 'chat', 1, NULL, 'delivered: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798704408815);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (4, 'msg_01a2cb23-29f9-7422-a4ef-875fd2584e45', '', NULL, '3ed272b12488de87c1caf73a3e867e3dc85a9d2ffc18b17c1aae960b90f215a7', 'bob', 'anna', NULL, 'chat', 1, 'msg_01a2cb23-2896-72cf-8f9f-04dff0ce653c', 'reply: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'bob', 1798704409106);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (5, 'msg_01a2cb23-2a48-72e0-b0af-0805f21f4e65', '', NULL, '0e703a9d3b8d1dbcc67868bf2fd463b6578681871f584109a7477299782f46d1', 'anna', 'bob', NULL, 'chat', 1, NULL, 'cancelled: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798704409164);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (6, 'msg_01a2cb23-2ab9-7132-89cb-173d5bf36696', '', NULL, 'c021b666081eb3674d00295fec82081aaa73e6a5f1cbc9e9ae34985c20704300', 'anna', 'bob', NULL, 'chat', 0, NULL, 'queued: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798704409284);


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

INSERT INTO public.plan_steps VALUES ('pl_01a2cb23-4ca0-7184-a742-156e63be1540', 'held', '59216aeb82a792eacc9866b954c9e3cf', 'td_01a2cb23-4ca2-76a0-8f6e-5f33d9133a0b', NULL);
INSERT INTO public.plan_steps VALUES ('pl_01a2cb23-4ca0-7184-a742-156e63be1540', 'last', 'ffe1d5ddff375b6bb9b7ce0e5e972b2f', 'td_01a2cb23-4ca2-76a0-8f6e-5f3499f8d6a3', NULL);


--
-- Data for Name: plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plans VALUES ('pl_01a2cb23-4ca0-7184-a742-156e63be1540', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', true, '["steps"]', 'admin', 'sample', 'admin', 1798704418074, NULL, true, NULL);


--
-- Data for Name: poll_leases; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.poll_leases VALUES ('forge', NULL, 0, 0);
INSERT INTO public.poll_leases VALUES ('tracker', NULL, 0, 0);


--
-- Data for Name: polls; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.polls VALUES ('tracker', 'shop', '{"since":"2026-12-31T08:05:54Z","seen":{"#1:opened:0":"2026-12-31T00:05:58.736000-08:00","#1:labelled:10002:postroom":"2026-12-31T00:05:58.737000-08:00","#1:comment:10003":"2026-12-31T00:06:01.460000-08:00","#1:comment_edited:10003:1798704363:0b5173e9":"2026-12-31T00:06:02.965000-08:00","#1:comment_edited:10003:1798704372:e10fd6b3":"2026-12-31T00:06:11.771000-08:00","#1:comment_edited:10003:1798704375:bcf7e819":"2026-12-31T00:06:15.352000-08:00"},"digests":{"#1":"6fe3260e41439a28cd19"},"reported":{},"backlog":null}', 1798704395658, 1798704397229, 0, NULL, NULL, NULL, NULL, 0);
INSERT INTO public.polls VALUES ('forge', 'owner/team/shop-1', '{"since":"2026-12-31T08:06:54.907835Z","seen":{"!1:comment_edited:1017000:1798704429:e10fd6b3":"2026-12-31T08:07:08.641992Z","!2:comment_edited:1018000:1798704440:61c89f4d":"2026-12-31T08:07:19.798286Z","!4:opened:0":"2026-12-31T08:07:19.709190Z","!1:comment_edited:1017000:1798704465:79affb7c":"2026-12-31T08:07:45.132766Z","!1:comment:1019000":"2026-12-31T08:07:56.319893Z","!2:comment_edited:1018000:1798704454:0b5173e9":"2026-12-31T08:07:34.007313Z","!2:comment:1020000":"2026-12-31T08:08:22.229860Z","!2:comment_edited:1018000:1798704513:7a6c2f23":"2026-12-31T08:08:33.456289Z"},"digests":{"#1":"6fe3260e41439a28cd19","!1":"6fe3260e41439a28cd19","#2":"b83f50574c78265b7325","!2":"6fe3260e41439a28cd19","!3":"c0798cf66d1145cdf0ca","!4":"fa2dbd9c3c4a5583020c"},"reported":{},"backlog":null}', 1798704395020, 1798704396020, 0, NULL, NULL, 1706, 2000, 0);


--
-- Data for Name: program_costs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.program_costs VALUES ('designer', 20818, 'sh', 1, 1, 0, 0, 0, 0, NULL);
INSERT INTO public.program_costs VALUES ('helper', 20818, 'sh', 3, 3, 0, 0, 0, 0, NULL);
INSERT INTO public.program_costs VALUES ('fixer', 20818, 'sh', 2, 2, 0, 0, 0, 0, NULL);


--
-- Data for Name: pull_evidence; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pull_evidence VALUES ('todo:td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 3, 'daemon:bfd7f95825c8', 'helper', false, '{"run_id":"run_01a2cb22-679c-7421-ac09-9d73600671d0","todo_id":"td_01a2cb22-6579-7643-9a58-41796cfa5bfe","commit":"0531731c8961779829c73292ccc0f72ce0d5f438","findings":[],"lines":[],"details":["Written by `sh`. Cost: not reported. History: `postroom trace td_01a2cb22-6579-7643-9a58-41796cfa5bfe`"]}', '{}', '0531731c8961779829c73292ccc0f72ce0d5f438', '', NULL, NULL);
INSERT INTO public.pull_evidence VALUES ('jira:SHOP-1', 4, 'daemon:bfd7f95825c8', 'designer', false, '{"run_id":"run_01a2cb22-74cd-7579-b7a7-a76a47b72491","todo_id":"td_01a2cb22-6ce8-7372-ac80-cb02cb00161b","commit":"769f292ed643c4df3e6b61648f3449e7b445048c","findings":[{"kind":"merged","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"cbaf0967bcf78290218d3bf7211db2ba69d40290","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"clean_checkout","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"check_passes","paths":[],"count":0,"output":"","reason":"","tests":[],"number":1,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"base_fails","paths":[],"count":0,"output":"shop.color\nnot blue","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"mended_tests","paths":[],"count":1,"output":"","reason":"","tests":["shop.color"],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"uncovered","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"lines_not_measured","paths":["color","shop.css"],"count":2,"output":"color: no coverage command is set\nshop.css: no coverage command is set","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"new_files","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"page_changed","paths":["/"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"","pictures":{"before":"run_01a2cb22-74cd-7579-b7a7-a76a47b72491/c9b4894d22a1defe.png","after":"run_01a2cb22-74cd-7579-b7a7-a76a47b72491/e071ef116a211b49.png"},"names":[],"total":0,"is_minor":false,"addresses":{"before":"/","after":"/"},"left_out":[],"has_login":false}],"lines":[],"details":["Written by `sh`. Cost: not reported. History: `postroom trace td_01a2cb22-6ce8-7372-ac80-cb02cb00161b`"]}', '{"run_01a2cb22-74cd-7579-b7a7-a76a47b72491/c9b4894d22a1defe.png": "/uploads/0cca8d50ff3245b388d53811932c7fbd/c9b4894d22a1defe.png", "run_01a2cb22-74cd-7579-b7a7-a76a47b72491/e071ef116a211b49.png": "/uploads/05019b50cff240c495461d20dd3d7abb/e071ef116a211b49.png"}', '769f292ed643c4df3e6b61648f3449e7b445048c', 'cbaf0967bcf78290218d3bf7211db2ba69d40290', NULL, NULL);


--
-- Data for Name: pull_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pull_requests VALUES ('forge', 'owner/team/shop-1', 3, 'todo:td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'issues', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/3', 'postroom/td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'main', '0531731c8961779829c73292ccc0f72ce0d5f438', 'daemon:bfd7f95825c8', '/tmp/postroom-fixture/postgresql-shop', 'open', 0, 1798704365315, NULL, NULL, 'sh', '', '', 0, '["help.txt"]', '', 0, 0, '');
INSERT INTO public.pull_requests VALUES ('forge', 'owner/team/shop-1', 4, 'jira:SHOP-1', 'td_01a2cb22-6ce8-7372-ac80-cb02cb00161b', 'designs', 'Grüße, 日本語 🎉 it''s "100%" \ <​b>', 'http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/4', 'postroom/jira-shop-1-14f1682a', 'main', '769f292ed643c4df3e6b61648f3449e7b445048c', 'daemon:bfd7f95825c8', '/tmp/postroom-fixture/postgresql-shop', 'open', 0, 1798704373782, NULL, NULL, 'sh', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'passes', 0, '["color", "shop.css"]', '', 0, 0, '');


--
-- Data for Name: pushes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pushes VALUES ('forge', 'todo:td_01a2cb22-6579-7643-9a58-41796cfa5bfe', '0531731c8961779829c73292ccc0f72ce0d5f438');
INSERT INTO public.pushes VALUES ('forge', 'jira:SHOP-1', '769f292ed643c4df3e6b61648f3449e7b445048c');
INSERT INTO public.pushes VALUES ('forge', 'gitlab:owner/team/shop-1!1', '3ce9d56cbfeba1bfc5bc2f84058522a8c0e0488b');


--
-- Data for Name: questions; Type: TABLE DATA; Schema: public; Owner: -
--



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

INSERT INTO public.refusals VALUES ('rf_01a2cb23-2bda-72dc-8658-3afc4f19360e', 'github', 'there is no x-hub-signature-256 header', 1798704409570, '{"host":"localhost","accept":"*/*","accept-encoding":"gzip, deflate","connection":"keep-alive","user-agent":"postroom/python","authorization":"[redacted]","content-type":"application/json","postroom-agent":"admin","content-length":"17"}', '{"unsigned":true}');


--
-- Data for Name: replies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.replies VALUES ('forge', 'owner/team/shop-1#1', 'status', '5f5d6502-d165-4379-aca3-baa34e1888de', '1016000', 'dffaa2188cbcb2a8a4b7d30af3803231e9ad04ccbe4b44c6d9e17bc5d88737fa');
INSERT INTO public.replies VALUES ('tracker', 'SHOP-1', 'status', '8cbafb9d-23bf-4aa9-9798-bc6eacc6a17a', '10003', 'c4ac492b67309f0ddb59332bef75526582d86873657c2a25dfc427f760cf5abe');
INSERT INTO public.replies VALUES ('forge', 'owner/team/shop-1!1', 'status', '08d86a1f-3b5a-4a39-89a2-fa4e8da5e3cf', '1017000', 'f2ff84219ecf1de5f42150bc2ac8731514bcc7318499dc5257d678d28746e94d');
INSERT INTO public.replies VALUES ('forge', 'owner/team/shop-1!2', 'status', 'b626761e-e90b-493c-9540-c17a8b85fe9f', '1018000', '8fbf015740f0221b4c488e23d061e2018dbfa4be975b1b057b91fb94ef3d48f3');


--
-- Data for Name: request_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.requests VALUES ('tracker', 'shop#1:opened:0', 'jira:SHOP-1', 'label', false, 'owner (5b10ac8d82e05b22cc7d4ef5)', 1798704358736, 'http://127.0.0.1:41819/browse/SHOP-1', 'started', '', 'td_01a2cb22-6ce8-7372-ac80-cb02cb00161b', false, NULL, 1798704360838, 'opened', '');
INSERT INTO public.requests VALUES ('tracker', 'shop#1:labelled:10002:postroom', 'jira:SHOP-1', 'label', false, 'owner (5b10ac8d82e05b22cc7d4ef5)', 1798704358737, 'http://127.0.0.1:41819/browse/SHOP-1', 'joined', '', 'td_01a2cb22-6ce8-7372-ac80-cb02cb00161b', false, NULL, 1798704360985, 'labelled', '');
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1#1:opened:0', 'gitlab:owner/team/shop-1#1', 'label', false, 'owner', 1798704358736, 'http://127.0.0.1:39473/owner/team/shop-1/-/work_items/1', 'started', '', 'td_01a2cb22-6f15-7559-af38-7085fd771a31', false, NULL, 1798704361281, 'opened', '');
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1#1:labelled:1013000', 'gitlab:owner/team/shop-1#1', 'label', false, 'owner', 1798704358736, 'http://127.0.0.1:39473/owner/team/shop-1/-/work_items/1', 'joined', '', 'td_01a2cb22-6f15-7559-af38-7085fd771a31', false, NULL, 1798704361566, 'labelled', '');
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1!1:comment:1014000', 'gitlab:owner/team/shop-1!1', 'comment', false, 'owner', 1798704358761, 'http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/1#note_1014000', 'started', '', 'td_01a2cb22-74f0-73f2-bc4e-f4ad4ff90284', false, NULL, 1798704362846, 'comment', 'f0508445e661e73b');
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1!2:comment:1015000', 'gitlab:owner/team/shop-1!2', 'comment', false, 'owner', 1798704369776, 'http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/2#note_1015000', 'started', '', 'td_01a2cb22-7925-75c3-b521-6c3b3e499def', false, NULL, 1798704364140, 'comment', '5f1214699662aa70');


--
-- Data for Name: reservation_warnings; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: reservations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reservations VALUES ('rs_01a2cb23-4e7b-7349-aecd-9a4d4b004ab1', 'example.com/acme/shop', '*.md', 'admin', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, 1798704418430, 1798708018430);
INSERT INTO public.reservations VALUES ('rs_01a2cb23-4e7b-7349-aecd-9a4ec01df8e9', 'example.com/acme/shop', 'src/**', 'admin', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, 1798704418430, 1798708018430);


--
-- Data for Name: restrictions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.restrictions VALUES ('jira:SHOP-1', 'confidential-issue', false);
INSERT INTO public.restrictions VALUES ('gitlab:owner/team/shop-1#1', 'confidential-issue', false);


--
-- Data for Name: rule_sets; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: run_logs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.run_logs VALUES ('run_01a2cb22-679c-7421-ac09-9d73600671d0', 0, 'eJzLSM0p4AIABc8BtA==', 1798704365278);
INSERT INTO public.run_logs VALUES ('run_01a2cb22-74cd-7579-b7a7-a76a47b72491', 0, 'eJyLLsgvLinKz8+NVShOLSktsFIoKSpN5YpGCBfll+alKBhyJeUAxUtS4g0MDM0MkxTy8ktSU6wVSjJSFfJLS5Lzc1MVEgsKcjJTixXKM1LzwBJFpXkKqXkpxVYKwR7+AbqGVgruRYf3HJ6fqqPwbPrSZ3PWvFg1T+HD/L5OhcwS9WIFJUMDA1UlhRgFmyQ7LmQn4HBZckZqcraVQnEGhKUHZOiX5Bbow1ToFqUW5BeV6JanZRQYFxQa60P4ehW5ORjGKBQkFhenpnABAGs3ZF4=', 1798704374777);
INSERT INTO public.run_logs VALUES ('run_01a2cb22-86b9-75e3-8a14-d62956163bcb', 0, 'eJzLSM0p4AIABc8BtA==', 1798704374999);
INSERT INTO public.run_logs VALUES ('run_01a2cb22-ab85-71ee-a8dc-6a1302a4d672', 0, 'eJzLSM0p4AIABc8BtA==', 1798704381135);
INSERT INTO public.run_logs VALUES ('run_01a2cb23-2250-70ec-b448-7bdcc7527b17', 0, 'eJxLy6xITeECAAhYAhs=', 1798704412016);
INSERT INTO public.run_logs VALUES ('run_01a2cb23-2f59-7087-9605-33433ed345ca', 0, 'eJwDAAAAAAE=', 1798704415036);
INSERT INTO public.run_logs VALUES ('run_01a2cb23-3d81-7334-bec7-9eac5e4f8b27', 0, 'eJxLy6xITeECAAhYAhs=', 1798704418068);


--
-- Data for Name: run_tokens; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: runner_pauses; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: runs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.runs VALUES ('run_01a2cb22-679c-7421-ac09-9d73600671d0', 'helper', 'helper', 'td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'ls_01a2cb22-669a-74c7-be9e-cea1564c6319', 1798704359364, 1798704363016, 'done', 'help', 'postroom/td_01a2cb22-6579-7643-9a58-41796cfa5bfe', NULL, 'todo:td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'origin/main', NULL, 'help', 'cbaf0967bcf78290218d3bf7211db2ba69d40290', '0531731c8961779829c73292ccc0f72ce0d5f438', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'pushed');
INSERT INTO public.runs VALUES ('run_01a2cb22-86b9-75e3-8a14-d62956163bcb', 'helper', 'helper', 'td_01a2cb22-74f0-73f2-bc4e-f4ad4ff90284', 'ls_01a2cb22-7ec4-7177-a81d-61fe54e249f8', 1798704367392, 1798704373075, 'done', 'help', 'postroom/gitlab-owner-team-shop-1-1-d66e01d6', NULL, 'gitlab:owner/team/shop-1!1', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/gitlab-owner-team-shop-1-1-d66e01d6', 'origin/main', NULL, 'help', 'cbaf0967bcf78290218d3bf7211db2ba69d40290', '3ce9d56cbfeba1bfc5bc2f84058522a8c0e0488b', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'pushed');
INSERT INTO public.runs VALUES ('run_01a2cb22-74cd-7579-b7a7-a76a47b72491', 'designer', 'designer', 'td_01a2cb22-6ce8-7372-ac80-cb02cb00161b', 'ls_01a2cb22-6f3c-7766-a158-9a52f729fcbf', 1798704362765, 1798704371350, 'done', 'blue
td_00161b noted; the outcome applies when the run ends: SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'postroom/jira-shop-1-14f1682a', NULL, 'jira:SHOP-1', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/jira-shop-1-14f1682a', 'origin/main', NULL, 'blue
td_00161b noted; the outcome applies when the run ends: SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'cbaf0967bcf78290218d3bf7211db2ba69d40290', '769f292ed643c4df3e6b61648f3449e7b445048c', true, '[]', 'sh check.sh /dev/null', 0, '', 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[{"kind":"merged","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"cbaf0967bcf78290218d3bf7211db2ba69d40290","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"clean_checkout","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"check_passes","paths":[],"count":0,"output":"","reason":"","tests":[],"number":1,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"base_fails","paths":[],"count":0,"output":"shop.color\nnot blue","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"mended_tests","paths":[],"count":1,"output":"","reason":"","tests":["shop.color"],"number":0,"skipped":0,"check":"tests","base":"main","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"uncovered","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"lines_not_measured","paths":["color","shop.css"],"count":2,"output":"color: no coverage command is set\nshop.css: no coverage command is set","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"new_files","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"page_changed","paths":["/"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","commit":"","pictures":{"before":"run_01a2cb22-74cd-7579-b7a7-a76a47b72491/c9b4894d22a1defe.png","after":"run_01a2cb22-74cd-7579-b7a7-a76a47b72491/e071ef116a211b49.png"},"names":[],"total":0,"is_minor":false,"addresses":{"before":"/","after":"/"},"left_out":[],"has_login":false}]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'pushed');
INSERT INTO public.runs VALUES ('run_01a2cb22-ab85-71ee-a8dc-6a1302a4d672', 'helper', 'helper', 'td_01a2cb22-7925-75c3-b521-6c3b3e499def', 'ls_01a2cb22-9ff1-7634-af5c-7b7ab5c7433b', 1798704376839, 1798704380671, 'done', 'help', NULL, NULL, 'gitlab:owner/team/shop-1!2', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/td_01a2cb22-7925-75c3-b521-6c3b3e499def', 'origin/main', NULL, 'help', 'cbaf0967bcf78290218d3bf7211db2ba69d40290', 'e44e1c68f762f5381d4dc9cc40d81a6b9068c4b3', false, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false},{"kind":"new_files","paths":["proposal"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","commit":"","pictures":{},"names":[],"total":0,"is_minor":false,"addresses":{},"left_out":[],"has_login":false}]', 'stdin', NULL, false, true, 'daemon:bfd7f95825c8', 'example', 'local');
INSERT INTO public.runs VALUES ('run_01a2cb23-2f59-7087-9605-33433ed345ca', 'fixer', 'fixer-take', 'td_01a2cb23-2efa-7568-ad19-ff5a0a4c8740', 'ls_01a2cb23-2f14-718c-9280-92b6f6788027', 1798704410477, 1798704413263, 'stopped', 'Nothing was changed.', 'postroom/td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', NULL, 'todo:td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', 'sh', '/tmp/postroom-fixture/shop', '/tmp/postroom-fixture/postgresql/worktrees/4bbc33f8/td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', 'HEAD', NULL, '', '180de190fc8f6eeea510a98dbb44d9c7ec80cc62', '5af3e35c7fa1e6b50c8843d574dc5f92b114ffac', false, '[]', NULL, NULL, NULL, 0, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', 'admin', false, false, 'daemon:bfd7f95825c8', 'example', 'local');
INSERT INTO public.runs VALUES ('run_01a2cb23-2250-70ec-b448-7bdcc7527b17', 'fixer', 'fixer', 'td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', 'ls_01a2cb23-220b-72aa-81b3-2ad139fc5c2c', 1798704407173, 1798704410094, 'done', 'fixed', 'postroom/td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', NULL, 'todo:td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', 'sh', '/tmp/postroom-fixture/shop', '/tmp/postroom-fixture/postgresql/worktrees/4bbc33f8/td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', 'HEAD', NULL, 'fixed', '180de190fc8f6eeea510a98dbb44d9c7ec80cc62', '5af3e35c7fa1e6b50c8843d574dc5f92b114ffac', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'local');
INSERT INTO public.runs VALUES ('run_01a2cb23-3d81-7334-bec7-9eac5e4f8b27', 'fixer', 'fixer', 'td_01a2cb23-3c49-70a4-8ae4-1c6df40adec5', 'ls_01a2cb23-3d47-756e-88bb-a74de706b2a4', 1798704414126, 1798704417310, 'done', 'fixed', 'postroom/td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', NULL, 'todo:td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', 'sh', '/tmp/postroom-fixture/shop', '/tmp/postroom-fixture/postgresql/worktrees/4bbc33f8/td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', 'HEAD', NULL, 'fixed', '180de190fc8f6eeea510a98dbb44d9c7ec80cc62', '5af3e35c7fa1e6b50c8843d574dc5f92b114ffac', false, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL, false, false, 'daemon:bfd7f95825c8', 'example', 'local');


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

INSERT INTO public.steering VALUES ('msg_f3822ebb6cb7dcbf86dac0ae8cfd3c44', 'run_01a2cb23-2250-70ec-b448-7bdcc7527b17', 'admin', 'Please fix the footer too', 'followed_up', 'td_01a2cb23-3c49-70a4-8ae4-1c6df40adec5', 1798704413755);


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

INSERT INTO public.todos VALUES ('td_01a2cb23-2039-76ce-9aa6-9891c3b136bd', 'builds', 'pending: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 5, NULL, 'nightly', 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798704406763, 1798704406763, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-2348-7739-a8e9-ad6eceaf21a5', 'builds', 'following: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, 'td_01a2cb23-21d4-72fa-a225-91eb6818b2e0', NULL, NULL, NULL, 'admin', 1798704407376, 1798704407376, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-21dd-75de-a520-d63898218c80', 'builds', 'released: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', NULL, 0, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'admin', 1798704407016, 1798704407548, 1798704407436, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-4ca2-76a0-8f6e-5f33d9133a0b', 'steps', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, NULL, 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798704417967, 1798704417967, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-4ca2-76a0-8f6e-5f3499f8d6a3', 'steps', 'last', '', NULL, NULL, NULL, 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798704417967, 1798704417967, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-6d2f-76ea-bf8d-a836d9c50d92', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-6edd-7246-835b-014ca7690e64', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704360753, 1798704361597, 1798704361194, 1798704361597, true, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-6f2d-7537-ba28-c46e120fee10', '_outbox', 'Update the status of gitlab:owner/team/shop-1#1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1#1","repository":"owner/team/shop-1","item":"#1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1#1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-71ae-7340-83dd-7bc5bc5f5cbe', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704361263, 1798704362513, 1798704361918, 1798704362513, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1#1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'issues', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, NULL, 0, NULL, NULL, 'done', NULL, 1, 5, 'helper', 'ls_01a2cb22-669a-74c7-be9e-cea1564c6319', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"help","branch":"postroom/td_01a2cb22-6579-7643-9a58-41796cfa5bfe","session":null}', NULL, NULL, 'admin', 1798704358875, 1798704362696, 1798704359069, 1798704362696, true, NULL, NULL, NULL, true, NULL, NULL, false, 'open');
INSERT INTO public.todos VALUES ('td_01a2cb22-74a2-74dc-ab23-866c3097e02c', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-750b-7403-9b03-f111f339c126', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704362667, 1798704363050, 1798704362771, 1798704363050, true, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-752e-765f-a031-6f4e12a6886a', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-7691-76d6-a190-6e9e385b6a4d', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704362800, 1798704363640, 1798704363156, 1798704363640, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-6f15-7559-af38-7085fd771a31', 'issues', 'owner/team/shop-1#1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue', 'forge', 'ev_01a2cb22-6e40-71d4-a43b-26544401b768', '{"kind":"issue","action":"update","repository":"owner/team/shop-1","number":"#1","title":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","url":"http://127.0.0.1:39473/owner/team/shop-1/-/work_items/1","author":"owner","item":"#1","labels":["postroom"],"changed":["labels"]}', 20, NULL, 'gitlab:owner/team/shop-1#1:opened', 'pending', 1798704964394, 0, 5, 'helper', NULL, 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, NULL, NULL, 'it waits for #2, by which it is blocked', 'source:forge', 1798704361239, 1798704364394, 1798704363517, NULL, false, NULL, 'gitlab:owner/team/shop-1#1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-7ce3-72b0-b62a-c961be4c32f4', '_outbox', 'Update the status of gitlab:owner/team/shop-1#1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1#1","repository":"owner/team/shop-1","item":"#1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1#1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-7e3c-73ce-baa5-b128f042ae08', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704364773, 1798704365458, 1798704365133, 1798704365458, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1#1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-6ce8-7372-ac80-cb02cb00161b', 'designs', 'SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue', 'tracker', 'ev_01a2cb22-6c31-7025-97d6-d7b63ac12550', '{"kind":"Issue","action":"update","repository":"SHOP","number":"-1","title":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","url":"http://127.0.0.1:41819/browse/SHOP-1","author":"owner (5b10ac8d82e05b22cc7d4ef5)","item":"#1","labels":["postroom"],"changed":["labels"]}', 0, NULL, 'jira:SHOP-1:issue', 'done', NULL, 1, 5, 'designer', 'ls_01a2cb22-6f3c-7766-a158-9a52f729fcbf', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","description":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","remaining":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, 'source:tracker', 1798704360682, 1798704370977, 1798704361281, 1798704370977, true, NULL, 'jira:SHOP-1', NULL, true, NULL, NULL, false, 'open');
INSERT INTO public.todos VALUES ('td_01a2cb22-74f0-73f2-bc4e-f4ad4ff90284', 'issues', 'Respond to the request on owner/team/shop-1!1', 'feedback', 'forge', 'ev_01a2cb22-6e5e-72da-af3d-a5b85a8f1987', '{"repository":"owner/team/shop-1","number":"!1","text":"owner commented:\n\n@bot Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","url":"http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/1#note_1014000","ref":"7025c9cb7e69521b386d362aae4cae8874487068"}', 0, NULL, 'forge:gitlab:owner/team/shop-1!1:feedback', 'done', NULL, 1, 5, 'helper', 'ls_01a2cb22-7ec4-7177-a81d-61fe54e249f8', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"help","branch":"postroom/gitlab-owner-team-shop-1-1-d66e01d6","session":null}', NULL, NULL, 'source:forge', 1798704362745, 1798704372774, 1798704365253, 1798704372774, true, NULL, 'gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-7925-75c3-b521-6c3b3e499def', 'issues', 'Review owner/team/shop-1!2', 'review', 'forge', 'ev_01a2cb22-6eb5-778f-acb3-d1d6f92765e2', '{"repository":"owner/team/shop-1","number":"!2","url":"http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/2","ref":"e44e1c68f762f5381d4dc9cc40d81a6b9068c4b3","reviewer":"bot"}', 0, NULL, 'gitlab:owner/team/shop-1!2:review:bot', 'done', NULL, 1, 5, 'helper', 'ls_01a2cb22-9ff1-7634-af5c-7b7ab5c7433b', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"help","branch":null,"session":null}', NULL, NULL, 'source:forge', 1798704363822, 1798704380540, 1798704373747, 1798704380540, true, NULL, 'gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-bd95-7157-9111-a7f390f00e8f', '_outbox', 'Update the status of gitlab:owner/team/shop-1!2', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!2', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-bdc9-76e2-bc51-38acde7d3db7', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704381336, 1798704381475, 1798704381387, 1798704381475, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-2101-73a2-9182-f22203ba4cda', 'builds', 'assigned: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, 'bob', NULL, 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798704406812, 1798704406812, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-2126-7149-af42-f792ad08eb44', 'builds', 'delayed: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', 1798790806846, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798704406846, 1798704406846, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-2172-773e-9898-97d751a1a5a1', 'deploys', 'paused: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798704406918, 1798704406918, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-7a39-709a-9698-e4a9a4dde514', '_outbox', 'Update the status of gitlab:owner/team/shop-1!2', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!2', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-7c2f-709c-98e0-92c47b16846e', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704364094, 1798704365358, 1798704364592, 1798704365358, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-21d4-72fa-a225-91eb6818b2e0', 'builds', 'claimed: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'claimed', NULL, 1, 5, 'anna', 'ls_01a2cb23-232d-7452-9460-4fd835230de3', 3600, 1798704407346, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798704407001, 1798704407346, 1798704407346, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-7a7d-76dc-ad51-b7b68e9a4306', '_outbox', 'React to a comment on gitlab:owner/team/shop-1!2', 'react', 'forge', NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"},"action":"comment","key":"1015000"}', 0, NULL, NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-7fe2-7680-90ed-c793bad68f30', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"reacted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704364160, 1798704366326, 1798704365575, 1798704366326, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-21f9-70a9-8dc4-72ac5f079954', 'builds', 'retrying: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', 1798708007779, 1, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'flaky', 'admin', 1798704407039, 1798704407779, 1798704407674, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-2250-709e-9949-2764ea8d8f96', 'builds', 'cancelled: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, 'cancelled', 'cancelled by admin: obsolete', 'admin', 1798704407128, 1798704408520, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', 'automatic', 'run: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'done', NULL, 1, 5, 'fixer', 'ls_01a2cb23-220b-72aa-81b3-2ad139fc5c2c', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"fixed","branch":"postroom/td_01a2cb23-2198-7527-849d-0a17fa2fb2a1","session":null}', NULL, NULL, 'admin', 1798704406968, 1798704410085, 1798704407061, 1798704410085, true, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-2efa-7568-ad19-ff5a0a4c8740', 'automatic', 'Edit by hand', 'take', NULL, NULL, '{"text":"Edit by hand\n\nA person has taken this work over, and may have edited the branch.","follow_up_of":"td_01a2cb23-2198-7527-849d-0a17fa2fb2a1"}', 0, NULL, NULL, 'failed', NULL, 1, 5, 'fixer-take', NULL, 300, NULL, 'heartbeat', DEFAULT, 'take', NULL, NULL, 'cancelled', 'cancelled by fixer-take: Nothing was changed.', 'admin', 1798704410371, 1798704413214, 1798704410390, NULL, true, NULL, 'todo:td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-3c49-70a4-8ae4-1c6df40adec5', 'automatic', 'Please fix the footer too', 'follow-up', NULL, NULL, '{"text":"Please fix the footer too","follow_up_of":"td_01a2cb23-2198-7527-849d-0a17fa2fb2a1"}', 0, NULL, NULL, 'done', NULL, 1, 5, 'fixer', 'ls_01a2cb23-3d47-756e-88bb-a74de706b2a4', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"fixed","branch":"postroom/td_01a2cb23-2198-7527-849d-0a17fa2fb2a1","session":null}', NULL, NULL, 'admin', 1798704413775, 1798704417282, 1798704414028, 1798704417282, true, NULL, 'todo:td_01a2cb23-2198-7527-849d-0a17fa2fb2a1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-756f-70c2-9917-2129529daa21', '_outbox', 'React to a comment on gitlab:owner/team/shop-1!1', 'react', 'forge', NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"action":"comment","key":"1014000"}', 0, NULL, NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-7925-75c3-b521-6c3cc876c105', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"reacted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704362866, 1798704364127, 1798704363815, 1798704364127, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-753f-70e1-a2c4-fa2f76a32d3c', '_outbox', 'Publish todo:td_01a2cb22-6579-7643-9a58-41796cfa5bfe', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"todo:td_01a2cb22-6579-7643-9a58-41796cfa5bfe","repository":"owner/team/shop-1","item":""},"todo_id":"td_01a2cb22-6579-7643-9a58-41796cfa5bfe","lease_id":"ls_01a2cb22-669a-74c7-be9e-cea1564c6319"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-761a-74a1-bc8d-7169f896e74a', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"opened","url":"http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/3"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704362834, 1798704365608, 1798704363038, 1798704365608, true, NULL, '_outbox:todo:td_01a2cb22-6579-7643-9a58-41796cfa5bfe', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-2150-7746-bf9b-5f00bdc0c03a', 'builds', 'exhausted: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 1, 1, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, 'exhausted', 'broken', 'admin', 1798704406879, 1798704407923, 1798704407888, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-862e-731c-a7a9-749d67cafe73', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-870a-7498-8e0b-4a6131e8afd4', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704367185, 1798704367875, 1798704367392, 1798704367875, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-2214-75d7-8e81-aa24a0d5a891', 'builds', 'refused: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 1, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, 'refused', 'impossible', 'admin', 1798704407087, 1798704408035, 1798704407996, NULL, false, NULL, NULL, NULL, true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-226c-7331-a006-d2452a73a453', 'builds', 'done: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'done', NULL, 1, 5, 'anna', 'ls_01a2cb23-266c-7383-878e-3e4ddff22912', 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, 'admin', 1798704407161, 1798704408270, 1798704408174, 1798704408270, false, NULL, NULL, NULL, true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-9623-71d0-9c25-6aab7c220d8b', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-96e4-77dd-9738-70ba0801a20d', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704371239, 1798704371818, 1798704371434, 1798704371818, true, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-95f3-7428-9578-cb77503891ce', '_outbox', 'Publish jira:SHOP-1', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"jira:SHOP-1","repository":"owner/team/shop-1","item":""},"todo_id":"td_01a2cb22-6ce8-7372-ac80-cb02cb00161b","lease_id":"ls_01a2cb22-6f3c-7766-a158-9a52f729fcbf"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-968d-7041-a9b6-4f629ba8961a', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"opened","url":"http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/4"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704371197, 1798704373979, 1798704371345, 1798704373979, true, NULL, '_outbox:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-aafe-75c3-b2f8-966849ce970c', '_outbox', 'Update the status of gitlab:owner/team/shop-1!2', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!2', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-abb0-71e2-b686-ad57620a361a', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704376576, 1798704377114, 1798704376755, 1798704377114, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb23-2b7f-77b6-835b-0f7c7315beae', 'inbox', 'acme/shop#7: The cart is empty', 'issue', 'github', 'ev_01a2cb23-2b56-76e0-a662-90e9ccb6b421', '{"kind":"issues","action":"opened","repository":"acme/shop","number":"#7","title":"The cart is empty","text":"Open /checkout.","url":"https://github.com/acme/shop/issues/7","author":"ann","item":"42","labels":["bug"],"sample":true}', 0, NULL, 'github:acme/shop#7:opened', 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'source:github', 1798704409486, 1798704409486, NULL, NULL, false, NULL, 'github:acme/shop#7', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-f1a0-77af-aa56-7f60de004e66', '_outbox', 'Update the evidence of jira:SHOP-1', 'refresh', NULL, NULL, '{"source":"forge","subject":"jira:SHOP-1","repository":"owner/team/shop-1","item":""}', 0, 'daemon:bfd7f95825c8', NULL, 'failed', 1798704476675, 2, 100, 'daemon:bfd7f95825c8', NULL, 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'there is no source forge', 'daemon:bfd7f95825c8', 1798704394659, 1798704411206, 1798704411114, NULL, false, NULL, '_outbox:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-9cc1-7610-a7e0-64ed6739ca13', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-9dde-7314-a5f4-559951a93d1a', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704372933, 1798704373724, 1798704373216, 1798704373724, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-9ddd-7492-811c-680e1088c157', '_outbox', 'Update the status of gitlab:owner/team/shop-1!2', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!2', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-9ec8-76dd-8435-0a2ba07fc1fa', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704373215, 1798704373834, 1798704373455, 1798704373834, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-a14c-74cc-9640-f6a1c3864cb2', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-a419-76d5-ac06-38233477f62a', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704374120, 1798704375690, 1798704374812, 1798704375690, true, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-9c80-70e6-8fde-e06ee8dda148', '_outbox', 'Publish gitlab:owner/team/shop-1!1', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"todo_id":"td_01a2cb22-74f0-73f2-bc4e-f4ad4ff90284","lease_id":"ls_01a2cb22-7ec4-7177-a81d-61fe54e249f8"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-9d52-77ca-a211-344be10a2b65', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"pushed","url":"http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/1","comment":{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"message":{"text":"help\n\nPushed 3ce9d56cbfeba1bfc5bc2f84058522a8c0e0488b to this branch. The evidence is about the whole pull request.\n\n<!-- postroom evidence -->\n\n### Checked by Postroom at 3ce9d56cbfeba1bfc5bc2f84058522a8c0e0488b\n\n- ⚠️ No check was run\n\n<details><summary>Details</summary>\n\nWritten by `sh`. Cost: not reported. History: `postroom trace td_01a2cb22-74f0-73f2-bc4e-f4ad4ff90284`\n\n</details>\n\n<!-- /postroom evidence -->"}}}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704372872, 1798704376324, 1798704373079, 1798704376324, true, NULL, '_outbox:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-aa6d-712a-aefa-fa2c0af36152', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-ac66-77d3-8782-02ee0c67a904', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704376434, 1798704377178, 1798704376952, 1798704377178, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-bae2-7744-b200-0623021e0880', '_outbox', 'Update the status of gitlab:owner/team/shop-1!2', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!2', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-bb28-769b-988a-03d5cbcf38e9', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704380644, 1798704380976, 1798704380714, 1798704380976, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-bac4-72d2-848d-7ced1d18f089', '_outbox', 'Publish gitlab:owner/team/shop-1!2', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!2","repository":"owner/team/shop-1","item":"!2"},"todo_id":"td_01a2cb22-7925-75c3-b521-6c3b3e499def","lease_id":"ls_01a2cb22-9ff1-7634-af5c-7b7ab5c7433b"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-bb03-772e-92d9-07bceefdd814', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"reviewed","url":"http://127.0.0.1:39473/owner/team/shop-1/-/merge_requests/2"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704380613, 1798704381285, 1798704380679, 1798704381285, true, NULL, '_outbox:gitlab:owner/team/shop-1!2', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2cb22-aa8e-76cb-baff-d40e17d282fd', '_outbox', 'Comment on gitlab:owner/team/shop-1!1', 'comment', 'forge', NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"message":{"text":"help\n\nPushed 3ce9d56cbfeba1bfc5bc2f84058522a8c0e0488b to this branch. The evidence is about the whole pull request.\n\n<!-- postroom evidence -->\n\n### Checked by Postroom at 3ce9d56cbfeba1bfc5bc2f84058522a8c0e0488b\n\n- ⚠️ No check was run\n\n<details><summary>Details</summary>\n\nWritten by `sh`. Cost: not reported. History: `postroom trace td_01a2cb22-74f0-73f2-bc4e-f4ad4ff90284`\n\n</details>\n\n<!-- /postroom evidence -->"}}', 0, NULL, NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2cb22-ad88-7566-a4cf-23022fd1bddf', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798704376465, 1798704377357, 1798704377227, 1798704377357, true, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);


--
-- Data for Name: tokens; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.tokens VALUES ('tk_01a2cb23-2afb-7449-960e-40e3947a3112', 'builder', 'agent', '["builds"]', '247bba63145119a1c8ca6fa4ac1e5fb09d9d1aa58db963c76c2fe65ea3ac2316', 1798704409357);
INSERT INTO public.tokens VALUES ('tk_01a2cb23-4be0-770d-b96e-6aa393c4dcdc', 'viewer', 'reader', NULL, 'reader:a7b5d12b9bd608c0ca52a49aea0807b4cfe2eaf2913023d0aa5f063027158342', 1798704417768);


--
-- Name: messages_seq_seq; Type: SEQUENCE SET; Schema: public; Owner: -
--

SELECT pg_catalog.setval('public.messages_seq_seq', 6, true);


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


