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
    problem text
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
    released text DEFAULT ''::text NOT NULL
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
-- Name: outlets; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.outlets (
    source text NOT NULL,
    daemon text NOT NULL,
    provider text NOT NULL,
    publish boolean NOT NULL,
    replies boolean NOT NULL,
    responds boolean NOT NULL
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
    protocol text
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
    CONSTRAINT tokens_role_check CHECK ((role = ANY (ARRAY['admin'::text, 'agent'::text])))
);


--
-- Data for Name: agent_ids; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: agents; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.agents VALUES ('anna', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798278380828, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('bob', 'admin', NULL, NULL, NULL, NULL, NULL, '{"place":"inbox"}', 'ep_01a2b1be-7d09-7101-ba1f-266d98c5c57f', 'any', NULL, NULL, 1798278380810, 1798278380876, NULL, 4, 1798278380810, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('admin', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798278380945, NULL, 0, NULL, NULL, NULL, NULL);


--
-- Data for Name: attempts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.attempts VALUES ('td_01a2b1be-7c37-7491-a4f6-673f9e5e0858', 'ls_01a2b1be-7c6a-73ba-8327-bf4d5d346692', 'anna', 1798278380652, 1798278380671, 'released', 'Grüße, 日本語 🎉 it''s "100%" \ <b>');
INSERT INTO public.attempts VALUES ('td_01a2b1be-7c3b-7640-845e-e0c7f7691871', 'ls_01a2b1be-7c8a-722a-80a8-2d373d5ba7e3', 'anna', 1798278380683, 1798278380701, 'failed', 'flaky');
INSERT INTO public.attempts VALUES ('td_01a2b1be-7c2a-7167-bfa1-549c9fd42233', 'ls_01a2b1be-7ca7-7152-a97f-67c9b7d610a3', 'anna', 1798278380712, 1798278380717, 'failed', 'broken');
INSERT INTO public.attempts VALUES ('td_01a2b1be-7c3e-726d-a23f-8985612c0c1b', 'ls_01a2b1be-7cb5-709c-8187-fc22d2093bf1', 'anna', 1798278380726, 1798278380730, 'failed', 'impossible');


--
-- Data for Name: clock; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.clock VALUES (1, 1798278380525, 0);


--
-- Data for Name: deliveries; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.deliveries VALUES ('msg_01a2b1be-7d2a-72ce-8414-30881aeb6c09', 'bob', NULL, 2, 1, 'delivered', 1, 5, NULL, NULL, NULL, NULL, NULL, 2, 1798278380879, NULL, 1798278380879, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2b1be-7d39-715c-a1c9-408924fd0bdf', 'bob', NULL, 3, 1, 'delivered', 1, 5, NULL, NULL, NULL, NULL, NULL, 3, 1798278380879, NULL, 1798278380879, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2b1be-7d18-757c-b10b-1fc6775a7458', 'bob', NULL, 1, 1, 'acknowledged', 1, 5, NULL, NULL, NULL, NULL, NULL, 1, 1798278380879, 1798278380894, 1798278380894, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2b1be-7d67-76c6-a439-9c5c9f259ee0', 'anna', NULL, 4, 1, 'pending', 0, 5, NULL, 1798278380908, NULL, NULL, NULL, NULL, NULL, NULL, 1798278380908, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2b1be-7d6f-7615-881d-50bbc13bf70d', 'bob', NULL, 5, 1, 'failed', 0, 5, NULL, NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, 1798278380926, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2b1be-7d81-736f-ac06-3c47ec9e8a11', 'bob', NULL, 6, 0, 'pending', 0, 5, NULL, 1798278380932, NULL, NULL, NULL, NULL, NULL, NULL, 1798278380932, NULL, false);


--
-- Data for Name: dependencies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.dependencies VALUES ('td_01a2b1be-7e87-70a2-bcbb-92ec66c13016', 'td_01a2b1be-7c44-7562-89d5-0c2e908f15fe', 'hold', 'merge');
INSERT INTO public.dependencies VALUES ('td_01a2b1be-7e87-70a2-bcbb-92ec66c13016', 'td_01a2b1be-7c3e-726d-a23f-8985612c0c1b', 'hold', 'merge');
INSERT INTO public.dependencies VALUES ('td_01a2b1be-7e87-70a2-bcbb-92edea7d0368', 'td_01a2b1be-7e87-70a2-bcbb-92ec66c13016', 'run', 'done');


--
-- Data for Name: dispatchers; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: endpoint_misses; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: event_todos; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.event_todos VALUES ('ev_01a2b1be-7d93-7227-8379-0efd37d8857a', 'td_01a2b1be-7d96-7799-a051-3405fab8bc90', 'issue-opened');


--
-- Data for Name: events; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.events VALUES ('ev_01a2b1be-7d93-7227-8379-0efd37d8857a', 'github', 'ff47d924ce2c4de9924b407b2b234476', 'issues', 'The cart is empty', 'issue-opened', 'b3c53c', NULL, 1, 1798278380950, '84f5eb24d2b3c4b518d83039989199c11cc7c84eff41df2c687e75409e2aee8c', '{"x-github-delivery":"ff47d924ce2c4de9924b407b2b234476","":"1798278380","x-github-event":"issues","x-hub-signature-256":"[redacted]"}', '\x7b22616374696f6e223a20226f70656e6564222c20226973737565223a207b226964223a2034322c20226e756d626572223a20372c20227469746c65223a2022546865206361727420697320656d707479222c2022626f6479223a20224f70656e202f636865636b6f75742e222c202268746d6c5f75726c223a202268747470733a2f2f6769746875622e636f6d2f61636d652f73686f702f6973737565732f37222c20226c6162656c73223a205b7b226e616d65223a2022627567227d5d7d2c20227265706f7369746f7279223a207b2266756c6c5f6e616d65223a202261636d652f73686f70222c202268746d6c5f75726c223a202268747470733a2f2f6769746875622e636f6d2f61636d652f73686f70227d2c202273656e646572223a207b226c6f67696e223a2022616e6e227d7d', 'github:acme/shop#7', true, false, '["bug"]', '[]');


--
-- Data for Name: feedback_seen; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: issues; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ledger_issues; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ledger_rounds; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: ledger_totals; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: messages; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (1, 'msg_01a2b1be-7d18-757c-b10b-1fc6775a7458', '', 'greeting', '6ea61f3fa1adc2b3420549b9f8fe1c62be04c1946605398c0a5ea2baf854c9d0', 'anna', 'bob', NULL, 'chat', 1, NULL, 'acknowledged: Grüße, 日本語 🎉 it''s "100%" \ <b>', '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, NULL, NULL, 'anna', 1798278380833);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (2, 'msg_01a2b1be-7d2a-72ce-8414-30881aeb6c09', 'todos', 'given:td_01a2b1be-7c23-76eb-9cb4-9b78288cf01d:bob:', '7032bfb7f22f2ad7bd1728ba65e8a4e919ee3d0b776ff94cfc7897ea4ac9a824', 'postroom', 'bob', NULL, 'task.assign', 1, NULL, 'The todo td_01a2b1be-7c23-76eb-9cb4-9b78288cf01d in the queue builds is for you
assigned: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, 'td_01a2b1be-7c23-76eb-9cb4-9b78288cf01d', NULL, NULL, NULL, 'postroom', 1798278380844);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (3, 'msg_01a2b1be-7d39-715c-a1c9-408924fd0bdf', '', NULL, '04eaf816d0d867006da982ff8d7d359dcac01c2eb1ab065c1bf8d9bd53ab2791', 'anna', NULL, 'team', 'chat', 1, NULL, 'delivered: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798278380859);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (4, 'msg_01a2b1be-7d67-76c6-a439-9c5c9f259ee0', '', NULL, '3ed272b12488de87c1caf73a3e867e3dc85a9d2ffc18b17c1aae960b90f215a7', 'bob', 'anna', NULL, 'chat', 1, 'msg_01a2b1be-7d18-757c-b10b-1fc6775a7458', 'reply: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'bob', 1798278380906);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (5, 'msg_01a2b1be-7d6f-7615-881d-50bbc13bf70d', '', NULL, '0e703a9d3b8d1dbcc67868bf2fd463b6578681871f584109a7477299782f46d1', 'anna', 'bob', NULL, 'chat', 1, NULL, 'cancelled: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798278380912);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (6, 'msg_01a2b1be-7d81-736f-ac06-3c47ec9e8a11', '', NULL, 'c021b666081eb3674d00295fec82081aaa73e6a5f1cbc9e9ae34985c20704300', 'anna', 'bob', NULL, 'chat', 0, NULL, 'queued: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798278380930);


--
-- Data for Name: notices; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: outlets; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: plan_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plan_steps VALUES ('pl_01a2b1be-7e86-706c-80f8-acd69ac6d0ad', 'held', '9c290752e84fefb345d0404c26cfe72b', 'td_01a2b1be-7e87-70a2-bcbb-92ec66c13016', NULL);
INSERT INTO public.plan_steps VALUES ('pl_01a2b1be-7e86-706c-80f8-acd69ac6d0ad', 'last', 'ffe1d5ddff375b6bb9b7ce0e5e972b2f', 'td_01a2b1be-7e87-70a2-bcbb-92edea7d0368', NULL);


--
-- Data for Name: plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plans VALUES ('pl_01a2b1be-7e86-706c-80f8-acd69ac6d0ad', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', true, '["steps"]', 'admin', 'sample', 'admin', 1798278381200, NULL, true, NULL);


--
-- Data for Name: poll_leases; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: polls; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: program_costs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.program_costs VALUES ('fixer', 20813, 'sh', 1, 1, 0, 0, 0, 0, NULL);


--
-- Data for Name: pull_requests; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: pushes; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: questions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: queues; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.queues VALUES ('builds', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('automatic', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('deploys', true, 2, 90, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('inbox', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);
INSERT INTO public.queues VALUES ('steps', false, NULL, NULL, 5, false, 30, 900, 1209600, 7776000);


--
-- Data for Name: refusals; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refusals VALUES ('rf_01a2b1be-7da0-73ed-af7b-faf0c1357097', 'github', 'there is no x-hub-signature-256 header', 1798278380962, '{"host":"localhost","accept":"*/*","accept-encoding":"gzip, deflate","connection":"keep-alive","user-agent":"postroom/python","authorization":"[redacted]","content-type":"application/json","postroom-agent":"admin","content-length":"17"}', '{"unsigned":true}');


--
-- Data for Name: replies; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: request_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: requests; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: reservation_warnings; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: reservations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reservations VALUES ('rs_01a2b1be-7ebd-72d8-8e71-f7b0e9104b30', 'example.com/acme/shop', '*.md', 'admin', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, 1798278381246, 1798281981246);
INSERT INTO public.reservations VALUES ('rs_01a2b1be-7ebd-72d8-8e71-f7b13724c7cb', 'example.com/acme/shop', 'src/**', 'admin', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, 1798278381246, 1798281981246);


--
-- Data for Name: rule_sets; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: run_tokens; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: runner_pauses; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: runs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.runs VALUES ('run_01a2b1be-7c47-760d-98a2-94b1890cfb69', 'fixer', 'fixer', 'td_01a2b1be-7c30-739b-9cf7-78b79e65d769', 'ls_01a2b1be-7c42-76a9-8545-63260129e703', 1798278380631, 1798278381083, 'done', 'fixed', 'postroom/td_01a2b1be-7c30-739b-9cf7-78b79e65d769', NULL, 'todo:td_01a2b1be-7c30-739b-9cf7-78b79e65d769', 'sh', '/tmp/postroom-fixture/shop', '/tmp/postroom-fixture/postgresql/worktrees/4bbc33f8/td_01a2b1be-7c30-739b-9cf7-78b79e65d769', 'HEAD', NULL, 'fixed', '209d56e48253518828933096a8b2458b7c537a74', '493390449003f762bcfe566cb4958eec95f6210c', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin');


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
-- Data for Name: subscriptions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.subscriptions VALUES ('channel', 'team', 'bob');


--
-- Data for Name: throttles; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: todos; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.todos VALUES ('td_01a2b1be-7c0a-7494-80cb-190ebc7188d0', 'builds', 'pending: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 5, NULL, 'nightly', 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798278380578, 1798278380578, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c23-76eb-9cb4-9b78288cf01d', 'builds', 'assigned: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, 'bob', NULL, 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798278380582, 1798278380582, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c27-733b-91b2-da2171b820b1', 'builds', 'delayed: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', 1798364780585, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798278380585, 1798278380585, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c2c-7459-b712-c2d90a21948f', 'deploys', 'paused: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798278380591, 1798278380591, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c33-73dc-b632-15eadab37ea2', 'builds', 'claimed: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'claimed', NULL, 1, 5, 'anna', 'ls_01a2b1be-7c5c-73f8-a117-bed1ef8d6c2b', 3600, 1798278380637, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798278380597, 1798278380637, 1798278380637, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c5f-7637-b85d-50fe2d7a92df', 'builds', 'following: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, 'td_01a2b1be-7c33-73dc-b632-15eadab37ea2', NULL, NULL, NULL, 'admin', 1798278380642, 1798278380642, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c37-7491-a4f6-673f9e5e0858', 'builds', 'released: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', NULL, 0, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'admin', 1798278380601, 1798278380670, 1798278380652, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c3b-7640-845e-e0c7f7691871', 'builds', 'retrying: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', 1798281980700, 1, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'flaky', 'admin', 1798278380605, 1798278380700, 1798278380683, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c2a-7167-bfa1-549c9fd42233', 'builds', 'exhausted: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 1, 1, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, 'exhausted', 'broken', 'admin', 1798278380588, 1798278380716, 1798278380712, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c40-74a1-b0b0-2684e274d36d', 'builds', 'cancelled: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, 'cancelled', 'cancelled by admin: obsolete', 'admin', 1798278380610, 1798278380778, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7d96-7799-a051-3405fab8bc90', 'inbox', 'acme/shop#7: The cart is empty', 'issue', 'github', 'ev_01a2b1be-7d93-7227-8379-0efd37d8857a', '{"kind":"issues","action":"opened","repository":"acme/shop","number":"#7","title":"The cart is empty","text":"Open /checkout.","url":"https://github.com/acme/shop/issues/7","author":"ann","item":"42","labels":["bug"],"sample":true}', 0, NULL, 'github:acme/shop#7:opened', 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'source:github', 1798278380952, 1798278380952, NULL, NULL, false, NULL, 'github:acme/shop#7', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c30-739b-9cf7-78b79e65d769', 'automatic', 'run: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'done', NULL, 1, 5, 'fixer', 'ls_01a2b1be-7c42-76a9-8545-63260129e703', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"fixed","branch":"postroom/td_01a2b1be-7c30-739b-9cf7-78b79e65d769","session":null}', NULL, NULL, 'admin', 1798278380595, 1798278381081, 1798278380611, 1798278381081, true, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7e87-70a2-bcbb-92ec66c13016', 'steps', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, NULL, 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798278381192, 1798278381192, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7e87-70a2-bcbb-92edea7d0368', 'steps', 'last', '', NULL, NULL, NULL, 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798278381192, 1798278381192, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c44-7562-89d5-0c2e908f15fe', 'builds', 'done: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'done', NULL, 1, 5, 'anna', 'ls_01a2b1be-7cc2-77d1-b328-b1ed40e09a59', 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, 'admin', 1798278380614, 1798278380756, 1798278380739, 1798278380756, false, NULL, NULL, NULL, true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2b1be-7c3e-726d-a23f-8985612c0c1b', 'builds', 'refused: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 1, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, 'refused', 'impossible', 'admin', 1798278380608, 1798278380730, 1798278380726, NULL, false, NULL, NULL, NULL, true, NULL, NULL, true, NULL);


--
-- Data for Name: tokens; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.tokens VALUES ('tk_01a2b1be-7d8b-73f2-9783-05cf98e2699f', 'builder', 'agent', '["builds"]', '41ad7f49c9834e3cd925d003f6c20054f41f3dcf9b980d3266c8cd61ac905386', 1798278380940);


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
-- Name: outlets outlets_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.outlets
    ADD CONSTRAINT outlets_pkey PRIMARY KEY (source, daemon);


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
-- Name: rule_sets rule_sets_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.rule_sets
    ADD CONSTRAINT rule_sets_pkey PRIMARY KEY (source, version);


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
-- Name: tokens tokens_digest_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_digest_key UNIQUE (digest);


--
-- Name: tokens tokens_name_key; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_name_key UNIQUE (name);


--
-- Name: tokens tokens_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.tokens
    ADD CONSTRAINT tokens_pkey PRIMARY KEY (id);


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
-- Name: subscriptions subscriptions_agent_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.subscriptions
    ADD CONSTRAINT subscriptions_agent_fkey FOREIGN KEY (agent) REFERENCES public.agents(name) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


