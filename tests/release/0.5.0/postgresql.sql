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
    tracker text DEFAULT ''::text NOT NULL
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
    remaining text DEFAULT ''::text NOT NULL,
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
    protocol text,
    taken_by text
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

INSERT INTO public.agents VALUES ('designer', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798431513306, 1798431513306, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('anna', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798431523623, 1798431523623, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('admin', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798431523623, 1798431523623, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('bob', 'admin', NULL, NULL, NULL, NULL, NULL, '{"place":"inbox"}', 'ep_01a2badf-3fd4-75b1-8451-335ee5864159', 'any', NULL, NULL, 1798431522774, 1798431523623, 1798431523623, 4, 1798431522774, NULL, NULL, NULL);


--
-- Data for Name: attempts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.attempts VALUES ('td_01a2badf-0caa-71c1-9959-7d10c00ef0f7', 'ls_01a2badf-13f5-71d5-93b6-8957cc55bbcd', 'helper', 1798431511542, 1798431511736, 'released', 'it waits for #2, by which it is blocked');
INSERT INTO public.attempts VALUES ('td_01a2badf-3e17-77ee-aefd-470d6afcdded', 'ls_01a2badf-3e72-7297-82e9-0248e98214bf', 'anna', 1798431522425, 1798431522460, 'released', 'Grüße, 日本語 🎉 it''s "100%" \ <b>');
INSERT INTO public.attempts VALUES ('td_01a2badf-3e1d-72fe-9f54-15cabe2d18c3', 'ls_01a2badf-3ec0-7223-9bbd-cc023f6cf0bb', 'anna', 1798431522497, 1798431522535, 'failed', 'flaky');
INSERT INTO public.attempts VALUES ('td_01a2badf-3dfe-77af-b34f-b1f89ecb9a37', 'ls_01a2badf-3f07-7543-9a36-0a9632509df9', 'anna', 1798431522569, 1798431522593, 'failed', 'broken');
INSERT INTO public.attempts VALUES ('td_01a2badf-3e21-7283-8125-4604902b97b1', 'ls_01a2badf-3f36-7331-a082-4e6c095ba425', 'anna', 1798431522617, 1798431522626, 'failed', 'impossible');


--
-- Data for Name: clock; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.clock VALUES (1, 1798431524679, 5829);


--
-- Data for Name: deliveries; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.deliveries VALUES ('msg_01a2badf-3f0d-740a-b363-6ebb9ef3accb', 'bob', NULL, 1, 1, 'delivered', 1, 5, NULL, NULL, NULL, NULL, NULL, 1, 1798431522879, NULL, 1798431522879, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2badf-4013-7449-9ab1-887c059c60fd', 'bob', NULL, 4, 1, 'delivered', 1, 5, NULL, NULL, NULL, NULL, NULL, 3, 1798431522879, NULL, 1798431522879, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2badf-3fef-722d-97fc-7eb3072ba869', 'bob', NULL, 3, 1, 'acknowledged', 1, 5, NULL, NULL, NULL, NULL, NULL, 2, 1798431522879, 1798431522912, 1798431522912, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2badf-4073-7613-bb15-33a8068f4696', 'anna', NULL, 5, 1, 'pending', 0, 5, NULL, 1798431522947, NULL, NULL, NULL, NULL, NULL, NULL, 1798431522947, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2badf-4093-751b-afaa-e3d5ccb99359', 'bob', NULL, 6, 1, 'failed', 0, 5, NULL, NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, 1798431523000, NULL, false);
INSERT INTO public.deliveries VALUES ('msg_01a2badf-40f8-7295-84d3-f8031e70074c', 'bob', NULL, 7, 0, 'pending', 0, 5, NULL, 1798431523074, NULL, NULL, NULL, NULL, NULL, NULL, 1798431523074, NULL, false);


--
-- Data for Name: dependencies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.dependencies VALUES ('td_01a2badf-47a9-772c-bd9e-aa844e3afce2', 'td_01a2badf-3e21-7283-8125-4604902b97b1', 'hold', 'merge');
INSERT INTO public.dependencies VALUES ('td_01a2badf-47a9-772c-bd9e-aa844e3afce2', 'td_01a2badf-3e2a-7295-9a51-4e161b4f707a', 'hold', 'merge');
INSERT INTO public.dependencies VALUES ('td_01a2badf-47a9-772c-bd9e-aa8598653e31', 'td_01a2badf-47a9-772c-bd9e-aa844e3afce2', 'run', 'done');


--
-- Data for Name: dispatchers; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: endpoint_misses; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: event_todos; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.event_todos VALUES ('ev_01a2badf-0bce-71c1-82d0-4b981bf004c9', 'td_01a2badf-0c1c-72b0-b99d-418f5aa0a8c7', 'issue-created');
INSERT INTO public.event_todos VALUES ('ev_01a2badf-0bdb-738c-bbb9-3e1d86432e09', 'td_01a2badf-0c1c-72b0-b99d-418f5aa0a8c7', 'issue-labelled');
INSERT INTO public.event_todos VALUES ('ev_01a2badf-0c58-7478-8662-d79d774d61e6', 'td_01a2badf-0caa-71c1-9959-7d10c00ef0f7', 'issue-opened');
INSERT INTO public.event_todos VALUES ('ev_01a2badf-0c67-7538-b4bf-9584fecfce73', 'td_01a2badf-0caa-71c1-9959-7d10c00ef0f7', 'issue-labelled');
INSERT INTO public.event_todos VALUES ('ev_01a2badf-0c76-7487-8ff4-02e183041b09', 'td_01a2badf-0f2c-7189-9a4c-3501aa366755', 'feedback');
INSERT INTO public.event_todos VALUES ('ev_01a2badf-4131-7796-a2d9-dcb8aa8f49a4', 'td_01a2badf-4139-76e3-b21b-8c2c4278ff0f', 'issue-opened');


--
-- Data for Name: events; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.events VALUES ('ev_01a2badf-0bce-71c1-82d0-4b981bf004c9', 'tracker', 'shop#1:opened:0', 'Issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-created', '', NULL, 1, 1798431509484, '442f9f0d2fbebc399831f93d5edf3968c3a1d6f78babb99fb848b4599f64fc43', '{}', '\x7b226b696e64223a20224973737565222c2022616374696f6e223a2022637265617465222c20227265706f7369746f7279223a202253484f50222c20226e756d626572223a20222d31222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a33353634312f62726f7773652f53484f502d31222c2022617574686f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c202277726974657273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d7d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d225d2c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383433313531303036307d7d', 'jira:SHOP-1', false, true, '["postroom"]', '[]');
INSERT INTO public.events VALUES ('ev_01a2badf-0bdb-738c-bbb9-3e1d86432e09', 'tracker', 'shop#1:labelled:10002:postroom', 'Issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-labelled', '', NULL, 1, 1798431509484, '48d160b166787c0c1018d800efd940a5f8af098fd9f7e00b407113b613516a14', '{}', '\x7b226b696e64223a20224973737565222c2022616374696f6e223a2022757064617465222c20227265706f7369746f7279223a202253484f50222c20226e756d626572223a20222d31222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a33353634312f62726f7773652f53484f502d31222c2022617574686f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b226c6162656c73225d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572202835623130616338643832653035623232636337643465663529222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c202277726974657273223a205b226f776e6572202835623130616338643832653035623232636337643465663529225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b22706f7374726f6f6d225d7d2c20226973737565223a207b22616374696f6e73223a205b226c6162656c6c6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d225d2c202261737369676e656573223a205b5d2c20226164646564223a205b22706f7374726f6f6d225d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383433313531303036317d7d', 'jira:SHOP-1', false, true, '["postroom"]', NULL);
INSERT INTO public.events VALUES ('ev_01a2badf-0c58-7478-8662-d79d774d61e6', 'forge', 'owner/team/shop-1#1:opened:0', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-opened', '', NULL, 1, 1798431509639, '7ebc96c5c34a4b5bf1129a5015a81ab216f1575bb2ed91d8d77713d6b0d9d6fc', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222331222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34363133372f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d7d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d225d2c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383433313531303036307d7d', 'gitlab:owner/team/shop-1#1', false, true, '["postroom"]', '[]');
INSERT INTO public.events VALUES ('ev_01a2badf-0c61-71a7-b4ef-93de0e201030', 'forge', 'owner/team/shop-1#2:opened:0', 'issue', 'Blocker', 'the label postroom is required', '', NULL, 1, 1798431509639, '05eea0d58d40856173a95a3742a677bd0d3a210a66e5286850cbc74450271463', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222332222c20227469746c65223a2022426c6f636b6572222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34363133372f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f32222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222332222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d7d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383433313531303036307d7d', 'gitlab:owner/team/shop-1#2', false, true, '[]', '[]');
INSERT INTO public.events VALUES ('ev_01a2badf-0c67-7538-b4bf-9584fecfce73', 'forge', 'owner/team/shop-1#1:labelled:1008000', 'issue', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue-labelled', '', NULL, 1, 1798431509639, '3e6684347b0d65d473f10189b1ad0f99de6f3702616289ba703939485d022129', '{}', '\x7b226b696e64223a20226973737565222c2022616374696f6e223a2022757064617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222331222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34363133372f6f776e65722f7465616d2f73686f702d312f2d2f776f726b5f6974656d732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a2022222c2022726566223a2022222c20226f7574636f6d65223a2022222c20226974656d223a20222331222c20226c6162656c73223a205b22706f7374726f6f6d225d2c202274617267657473223a205b5d2c20226368616e676564223a205b226c6162656c73225d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b22706f7374726f6f6d225d7d2c20226973737565223a207b22616374696f6e73223a205b226c6162656c6c6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b22706f7374726f6f6d225d2c202261737369676e656573223a205b5d2c20226164646564223a205b22706f7374726f6f6d225d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383433313531303036307d7d', 'gitlab:owner/team/shop-1#1', false, true, '["postroom"]', NULL);
INSERT INTO public.events VALUES ('ev_01a2badf-0c71-7461-8f66-e5894a667093', 'forge', 'owner/team/shop-1!1:opened:0', 'merge_request', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'no rule matches', '', NULL, 1, 1798431509639, '4bc8a8f1172ab1a40ea966afba1b4b62b9abe71f2b91cac82ca467ffebe0d133', '{}', '\x7b226b696e64223a20226d657267655f72657175657374222c2022616374696f6e223a20226f70656e222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222131222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a2022222c202275726c223a2022687474703a2f2f3132372e302e302e313a34363133372f6f776e65722f7465616d2f73686f702d312f2d2f6d657267655f72657175657374732f31222c2022617574686f72223a20226f776e6572222c20226272616e6368223a20226d61696e222c2022726566223a202234643735656436353437323230613430653433613763663832333333643163353335303866646237222c20226f7574636f6d65223a2022222c20226974656d223a20222131222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a2022222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d7d2c20226973737565223a207b22616374696f6e73223a205b226f70656e6564225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383433313531303238377d7d', 'gitlab:owner/team/shop-1!1', false, true, '[]', '[]');
INSERT INTO public.events VALUES ('ev_01a2badf-0c76-7487-8ff4-02e183041b09', 'forge', 'owner/team/shop-1!1:comment:1009000', 'note', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'handled as part of the conversation', '', NULL, 1, 1798431509639, '77bdebc2d08ea0b589d8948a5bab60df70c0f04f0c919af7aae3517ea2877d94', '{}', '\x7b226b696e64223a20226e6f7465222c2022616374696f6e223a2022637265617465222c20227265706f7369746f7279223a20226f776e65722f7465616d2f73686f702d31222c20226e756d626572223a20222131222c20227469746c65223a202247725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202274657874223a202240626f742047725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c202275726c223a2022687474703a2f2f3132372e302e302e313a34363133372f6f776e65722f7465616d2f73686f702d312f2d2f6d657267655f72657175657374732f31236e6f74655f31303039303030222c2022617574686f72223a20226f776e6572222c20226272616e6368223a20226d61696e222c2022726566223a202234643735656436353437323230613430653433613763663832333333643163353335303866646237222c20226f7574636f6d65223a2022222c20226974656d223a202231303039303030222c20226c6162656c73223a205b5d2c202274617267657473223a205b5d2c20226368616e676564223a205b5d2c20226d656e74696f6e73223a205b5d2c20227375626a656374223a2022222c20226964223a2022222c20226e65775f74657874223a202240626f742047725c75303066635c7530306466652c205c75363565355c75363732635c7538613965205c75643833635c75646638392069742773205c22313030255c22205c5c203c623e222c20226f6c645f74657874223a2022222c202273746f7073223a2022222c202270726f76656e616e6365223a207b2269735f7075626c6963223a20747275652c20226163746f72223a20226f776e6572222c202269735f636865636b223a2066616c73652c2022617574686f7273223a205b226f776e6572225d2c202277726974657273223a205b226f776e6572225d2c2022636f6465223a20226f776e222c202261646465645f6c6162656c73223a205b5d7d2c20226973737565223a207b22616374696f6e73223a205b22636f6d6d656e74225d2c202269735f636c6f736564223a2066616c73652c202269735f64656c65746564223a2066616c73652c20226c6162656c73223a205b5d2c202261737369676e656573223a205b5d2c20226164646564223a205b5d2c202272656d6f766564223a205b5d2c202269735f7661677565223a2066616c73652c202269735f6f75746461746564223a2066616c73652c20226174223a20313739383433313531303238377d7d', 'gitlab:owner/team/shop-1!1', false, true, NULL, NULL);
INSERT INTO public.events VALUES ('ev_01a2badf-4131-7796-a2d9-dcb8aa8f49a4', 'github', '11f0acd952354c79971f14fa89bba099', 'issues', 'The cart is empty', 'issue-opened', 'b3c53c', NULL, 1, 1798431523129, '84f5eb24d2b3c4b518d83039989199c11cc7c84eff41df2c687e75409e2aee8c', '{"x-github-delivery":"11f0acd952354c79971f14fa89bba099","":"1798431523","x-github-event":"issues","x-hub-signature-256":"[redacted]"}', '\x7b22616374696f6e223a20226f70656e6564222c20226973737565223a207b226964223a2034322c20226e756d626572223a20372c20227469746c65223a2022546865206361727420697320656d707479222c2022626f6479223a20224f70656e202f636865636b6f75742e222c202268746d6c5f75726c223a202268747470733a2f2f6769746875622e636f6d2f61636d652f73686f702f6973737565732f37222c20226c6162656c73223a205b7b226e616d65223a2022627567227d5d7d2c20227265706f7369746f7279223a207b2266756c6c5f6e616d65223a202261636d652f73686f70222c202268746d6c5f75726c223a202268747470733a2f2f6769746875622e636f6d2f61636d652f73686f70227d2c202273656e646572223a207b226c6f67696e223a2022616e6e227d7d', 'github:acme/shop#7', true, false, '["bug"]', '[]');


--
-- Data for Name: feedback_seen; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.feedback_seen VALUES ('forge', 'owner/team/shop-1', 2, '1d745fe8d3c0ad412132c12298a13e9bf8f02d44');
INSERT INTO public.feedback_seen VALUES ('forge', 'owner/team/shop-1', 3, 'a432356f8c55d10601b886cf110324ac8ebfb4d3');


--
-- Data for Name: issues; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.issues VALUES ('forge', 'gitlab:owner/team/shop-1#1', 'owner/team/shop-1', '#1', 1798431509060, 1, 1, NULL, '8f329fcd200a1127', '', NULL, 'open');
INSERT INTO public.issues VALUES ('forge', 'todo:td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'owner/team/shop-1', '', 1798431509000, 1, 1, NULL, 'e6fd2e08bb8efee3', '', NULL, '');
INSERT INTO public.issues VALUES ('forge', 'gitlab:owner/team/shop-1!1', 'owner/team/shop-1', '!1', 1798431509287, 2, 2, NULL, '8f329fcd200a1127', '', NULL, '');
INSERT INTO public.issues VALUES ('tracker', 'jira:SHOP-1', 'SHOP', '-1', 1798431509060, 2, 2, NULL, '', '', NULL, '');
INSERT INTO public.issues VALUES ('forge', 'jira:SHOP-1', 'owner/team/shop-1', '', 1798431510000, 1, 1, NULL, '2a16aa5256aaad06', '', NULL, '');


--
-- Data for Name: ledger_issues; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ledger_issues VALUES ('todo:td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'forge', 'owner/team/shop-1', 'td_b9da03', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', '', 1798431511464, '', NULL, '', NULL, '', '', '', '');
INSERT INTO public.ledger_issues VALUES ('gitlab:owner/team/shop-1#1', 'forge', 'owner/team/shop-1', 'owner/team/shop-1#1', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:46137/owner/team/shop-1/-/work_items/1', 1798431511740, NULL, 'td_01a2badf-0caa-71c1-9959-7d10c00ef0f7', '#2, by which it is blocked', NULL, '', '', '', '');
INSERT INTO public.ledger_issues VALUES ('gitlab:owner/team/shop-1!1', 'forge', 'owner/team/shop-1', 'owner/team/shop-1!1', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:46137/owner/team/shop-1/-/merge_requests/1', 1798431513676, '', NULL, '', NULL, '', '', '', '');
INSERT INTO public.ledger_issues VALUES ('jira:SHOP-1', 'forge', 'owner/team/shop-1', 'SHOP-1', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:35641/browse/SHOP-1', 1798431518346, '', NULL, '', NULL, '', '', '', 'tracker');


--
-- Data for Name: ledger_rounds; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.ledger_rounds VALUES ('td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'todo:td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'done', 'sh', 1, 0, NULL, NULL, NULL, '[]', 1798431509359, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2badf-0caa-71c1-9959-7d10c00ef0f7', 'gitlab:owner/team/shop-1#1', 'owner/team/shop-1#1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'waiting', '', 0, 0, NULL, NULL, NULL, '[]', 1798431509684, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2badf-0f2c-7189-9a4c-3501aa366755', 'gitlab:owner/team/shop-1!1', 'Address the feedback on owner/team/shop-1!1', 'done', 'sh', 1, 0, NULL, NULL, NULL, '[]', 1798431510320, '{}');
INSERT INTO public.ledger_rounds VALUES ('td_01a2badf-0c1c-72b0-b99d-418f5aa0a8c7', 'jira:SHOP-1', 'SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'done', 'sh', 1, 0, NULL, 'sh check.sh /dev/null', 0, '[{"kind":"clean_checkout","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","pictures":{}},{"kind":"check_passes","paths":[],"count":0,"output":"","reason":"","tests":[],"number":1,"skipped":0,"check":"tests","base":"main","pictures":{}},{"kind":"base_fails","paths":[],"count":0,"output":"shop.color\nnot blue","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","pictures":{}},{"kind":"mended_tests","paths":[],"count":1,"output":"","reason":"","tests":["shop.color"],"number":0,"skipped":0,"check":"tests","base":"main","pictures":{}},{"kind":"uncovered","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","pictures":{}},{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","pictures":{}},{"kind":"new_files","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","pictures":{}},{"kind":"page_changed","paths":["/"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","pictures":{"before":"run_01a2badf-0f91-749e-ac9a-62ab73d2afbf/c9b4894d22a1defe.png","after":"run_01a2badf-0f91-749e-ac9a-62ab73d2afbf/e071ef116a211b49.png"}}]', 1798431509540, '{}');


--
-- Data for Name: ledger_totals; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: messages; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (1, 'msg_01a2badf-3f0d-740a-b363-6ebb9ef3accb', 'todos', 'given:td_01a2badf-3df3-7460-9cbc-ed0d37271596:bob:', 'd979bfea3dd03d525262fb2e123748378d1508fad2384ae3932fd1de6e7e69d3', 'postroom', 'bob', NULL, 'task.assign', 1, NULL, 'The todo td_01a2badf-3df3-7460-9cbc-ed0d37271596 in the queue builds is for you
assigned: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, 'td_01a2badf-3df3-7460-9cbc-ed0d37271596', NULL, NULL, NULL, 'postroom', 1798431522585);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (3, 'msg_01a2badf-3fef-722d-97fc-7eb3072ba869', '', 'greeting', '6ea61f3fa1adc2b3420549b9f8fe1c62be04c1946605398c0a5ea2baf854c9d0', 'anna', 'bob', NULL, 'chat', 1, NULL, 'acknowledged: Grüße, 日本語 🎉 it''s "100%" \ <b>', '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, NULL, NULL, 'anna', 1798431522810);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (4, 'msg_01a2badf-4013-7449-9ab1-887c059c60fd', '', NULL, '04eaf816d0d867006da982ff8d7d359dcac01c2eb1ab065c1bf8d9bd53ab2791', 'anna', NULL, 'team', 'chat', 1, NULL, 'delivered: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798431522839);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (5, 'msg_01a2badf-4073-7613-bb15-33a8068f4696', '', NULL, '3ed272b12488de87c1caf73a3e867e3dc85a9d2ffc18b17c1aae960b90f215a7', 'bob', 'anna', NULL, 'chat', 1, 'msg_01a2badf-3fef-722d-97fc-7eb3072ba869', 'reply: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'bob', 1798431522939);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (6, 'msg_01a2badf-4093-751b-afaa-e3d5ccb99359', '', NULL, '0e703a9d3b8d1dbcc67868bf2fd463b6578681871f584109a7477299782f46d1', 'anna', 'bob', NULL, 'chat', 1, NULL, 'cancelled: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798431522966);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (7, 'msg_01a2badf-40f8-7295-84d3-f8031e70074c', '', NULL, 'c021b666081eb3674d00295fec82081aaa73e6a5f1cbc9e9ae34985c20704300', 'anna', 'bob', NULL, 'chat', 0, NULL, 'queued: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798431523068);


--
-- Data for Name: notices; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: outlets; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: plan_steps; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plan_steps VALUES ('pl_01a2badf-47a9-772c-bd9e-aa83b9d3c8fe', 'held', 'eb330907916b91d24733745b8c96ed93', 'td_01a2badf-47a9-772c-bd9e-aa844e3afce2', NULL);
INSERT INTO public.plan_steps VALUES ('pl_01a2badf-47a9-772c-bd9e-aa83b9d3c8fe', 'last', 'ffe1d5ddff375b6bb9b7ce0e5e972b2f', 'td_01a2badf-47a9-772c-bd9e-aa8598653e31', NULL);


--
-- Data for Name: plans; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.plans VALUES ('pl_01a2badf-47a9-772c-bd9e-aa83b9d3c8fe', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', true, '["steps"]', 'admin', 'sample', 'admin', 1798431524791, NULL, true, NULL);


--
-- Data for Name: poll_leases; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.poll_leases VALUES ('tracker', NULL, 0, 0);
INSERT INTO public.poll_leases VALUES ('forge', NULL, 0, 0);


--
-- Data for Name: polls; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.polls VALUES ('tracker', 'shop', '{"since":"2026-12-28T04:18:27Z","seen":{"#1:opened:0":"2026-12-27T20:18:29.060000-08:00","#1:labelled:10002:postroom":"2026-12-27T20:18:29.061000-08:00","#1:comment:10003":"2026-12-27T20:18:29.842000-08:00","#1:comment_edited:10003:1798431510:0b5173e9":"2026-12-27T20:18:30.136000-08:00","#1:comment_edited:10003:1798431518:e10fd6b3":"2026-12-27T20:18:38.444000-08:00"},"digests":{"#1":"6fe3260e41439a28cd19"},"reported":{},"backlog":null}', 1798431518922, 1798431520872, 0, NULL, NULL, NULL, NULL, 0);
INSERT INTO public.polls VALUES ('forge', 'owner/team/shop-1', '{"since":"2026-12-28T04:18:27Z","seen":{"#1:opened:0":"2026-12-28T04:18:29.060730Z","#1:labelled:1008000":"2026-12-28T04:18:29.060808Z","!1:opened:0":"2026-12-28T04:18:29.287677Z","!1:comment:1009000":"2026-12-28T04:18:29.287739Z","#2:opened:0":"2026-12-28T04:18:29.060782Z","#1:comment:1010000":"2026-12-28T04:18:41.201267Z","!1:comment:1011000":"2026-12-28T04:18:41.453245Z","#1:comment_edited:1010000:1798431534:323ef582":"2026-12-28T04:18:53.792682Z","!1:comment_edited:1011000:1798431534:0b5173e9":"2026-12-28T04:18:53.905206Z","!2:opened:0":"2026-12-28T04:19:05.137825Z","!1:comment_edited:1011000:1798431547:e10fd6b3":"2026-12-28T04:19:06.812817Z","!1:comment_edited:1011000:1798431559:79affb7c":"2026-12-28T04:19:18.762156Z","!1:comment:1012000":"2026-12-28T04:19:29.836712Z","!3:opened:0":"2026-12-28T04:19:44.782693Z"},"digests":{"#1":"6fe3260e41439a28cd19","!1":"6fe3260e41439a28cd19","#2":"b83f50574c78265b7325","!2":"40bdc7e90ccaf375b8af","!3":"e44d4fd762c038133c2f"},"reported":{},"backlog":null}', 1798431519041, 1798431520874, 0, NULL, NULL, 4756, 5000, 0);


--
-- Data for Name: program_costs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.program_costs VALUES ('helper', 20815, 'sh', 2, 2, 0, 0, 0, 0, NULL);
INSERT INTO public.program_costs VALUES ('designer', 20815, 'sh', 1, 1, 0, 0, 0, 0, NULL);
INSERT INTO public.program_costs VALUES ('fixer', 20815, 'sh', 1, 1, 0, 0, 0, 0, NULL);


--
-- Data for Name: pull_requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pull_requests VALUES ('forge', 'owner/team/shop-1', 2, 'todo:td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'issues', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'http://127.0.0.1:46137/owner/team/shop-1/-/merge_requests/2', 'postroom/td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'main', '1d745fe8d3c0ad412132c12298a13e9bf8f02d44', 'daemon:bfd7f95825c8', '/tmp/postroom-fixture/postgresql-shop', 'open', 0, 1798431512157, NULL, NULL, 'sh', '');
INSERT INTO public.pull_requests VALUES ('forge', 'owner/team/shop-1', 3, 'jira:SHOP-1', 'td_01a2badf-0c1c-72b0-b99d-418f5aa0a8c7', 'designs', 'Grüße, 日本語 🎉 it''s "100%" \ <​b>', 'http://127.0.0.1:46137/owner/team/shop-1/-/merge_requests/3', 'postroom/jira-shop-1-14f1682a', 'main', 'a432356f8c55d10601b886cf110324ac8ebfb4d3', 'daemon:bfd7f95825c8', '/tmp/postroom-fixture/postgresql-shop', 'open', 0, 1798431518787, NULL, NULL, 'sh', 'Grüße, 日本語 🎉 it''s "100%" \ <b>');


--
-- Data for Name: pushes; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.pushes VALUES ('forge', 'todo:td_01a2badf-0b27-71e6-9ea1-a57967b9da03', '1d745fe8d3c0ad412132c12298a13e9bf8f02d44');
INSERT INTO public.pushes VALUES ('forge', 'gitlab:owner/team/shop-1!1', 'ac761066e98dcb432788ac8fb8b945302268f0f6');
INSERT INTO public.pushes VALUES ('forge', 'jira:SHOP-1', 'a432356f8c55d10601b886cf110324ac8ebfb4d3');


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

INSERT INTO public.refusals VALUES ('rf_01a2badf-414e-7564-99ea-75b125767e0f', 'github', 'there is no x-hub-signature-256 header', 1798431523153, '{"host":"localhost","accept":"*/*","accept-encoding":"gzip, deflate","connection":"keep-alive","user-agent":"postroom/python","authorization":"[redacted]","content-type":"application/json","postroom-agent":"admin","content-length":"17"}', '{"unsigned":true}');


--
-- Data for Name: replies; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.replies VALUES ('forge', 'owner/team/shop-1#1', 'status', 'd5673c40-3abc-41b3-a4c1-0b56c7be74ef', '1010000', 'dffaa2188cbcb2a8a4b7d30af3803231e9ad04ccbe4b44c6d9e17bc5d88737fa');
INSERT INTO public.replies VALUES ('forge', 'owner/team/shop-1!1', 'status', 'd5e4e255-06bb-425a-9bce-37bbae4b7d3f', '1011000', 'f2ff84219ecf1de5f42150bc2ac8731514bcc7318499dc5257d678d28746e94d');
INSERT INTO public.replies VALUES ('tracker', 'SHOP-1', 'status', '8d0abd2c-4e04-4d3e-8239-0c5128da4c91', '10003', 'd12ace204b94b967316a452f0bb827301eca296ac0f12584aa69953a932209ef');


--
-- Data for Name: request_keys; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: requests; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.requests VALUES ('tracker', 'shop#1:opened:0', 'jira:SHOP-1', 'label', false, 'owner (5b10ac8d82e05b22cc7d4ef5)', 1798431509060, 'http://127.0.0.1:35641/browse/SHOP-1', 'started', '', 'td_01a2badf-0c1c-72b0-b99d-418f5aa0a8c7', false, NULL, 1798431509571, 'opened', '');
INSERT INTO public.requests VALUES ('tracker', 'shop#1:labelled:10002:postroom', 'jira:SHOP-1', 'label', false, 'owner (5b10ac8d82e05b22cc7d4ef5)', 1798431509061, 'http://127.0.0.1:35641/browse/SHOP-1', 'joined', '', 'td_01a2badf-0c1c-72b0-b99d-418f5aa0a8c7', false, NULL, 1798431509612, 'labelled', '');
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1#1:opened:0', 'gitlab:owner/team/shop-1#1', 'label', false, 'owner', 1798431509060, 'http://127.0.0.1:46137/owner/team/shop-1/-/work_items/1', 'started', '', 'td_01a2badf-0caa-71c1-9959-7d10c00ef0f7', false, NULL, 1798431509748, 'opened', '');
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1#1:labelled:1008000', 'gitlab:owner/team/shop-1#1', 'label', false, 'owner', 1798431509060, 'http://127.0.0.1:46137/owner/team/shop-1/-/work_items/1', 'joined', '', 'td_01a2badf-0caa-71c1-9959-7d10c00ef0f7', false, NULL, 1798431509805, 'labelled', '');
INSERT INTO public.requests VALUES ('forge', 'owner/team/shop-1!1:comment:1009000', 'gitlab:owner/team/shop-1!1', 'comment', false, 'owner', 1798431509287, 'http://127.0.0.1:46137/owner/team/shop-1/-/merge_requests/1#note_1009000', 'started', '', 'td_01a2badf-0f2c-7189-9a4c-3501aa366755', false, NULL, 1798431510333, 'comment', 'f0508445e661e73b');


--
-- Data for Name: reservation_warnings; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: reservations; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reservations VALUES ('rs_01a2badf-47f5-713c-8199-0cae2477b4fc', 'example.com/acme/shop', '*.md', 'admin', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, 1798431524854, 1798435124854);
INSERT INTO public.reservations VALUES ('rs_01a2badf-47f5-713c-8199-0cafbabb26b3', 'example.com/acme/shop', 'src/**', 'admin', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, 1798431524854, 1798435124854);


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

INSERT INTO public.runs VALUES ('run_01a2badf-0d8e-747e-aff3-60401ae67b0b', 'helper', 'helper', 'td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'ls_01a2badf-0be9-70e1-b1a4-6c4ed6ded286', 1798431509958, 1798431511488, 'done', 'help', 'postroom/td_01a2badf-0b27-71e6-9ea1-a57967b9da03', NULL, 'todo:td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'origin/main', NULL, 'help', 'ecc1a20b2d268b1e970817364ea8ff6458a2a3a0', '1d745fe8d3c0ad412132c12298a13e9bf8f02d44', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL);
INSERT INTO public.runs VALUES ('run_01a2badf-170b-7033-b941-cf164ebe4eb5', 'helper', 'helper', 'td_01a2badf-0f2c-7189-9a4c-3501aa366755', 'ls_01a2badf-14f0-73c0-b5cd-a84b73fa27bd', 1798431512345, 1798431513709, 'done', 'help', 'postroom/gitlab-owner-team-shop-1-1-d66e01d6', NULL, 'gitlab:owner/team/shop-1!1', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/gitlab-owner-team-shop-1-1-d66e01d6', 'origin/main', NULL, 'help', 'ecc1a20b2d268b1e970817364ea8ff6458a2a3a0', 'ac761066e98dcb432788ac8fb8b945302268f0f6', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL);
INSERT INTO public.runs VALUES ('run_01a2badf-3e2f-77ec-98c2-7f6f5fc254b3', 'fixer', 'fixer', 'td_01a2badf-3e0c-715a-881b-fee35ef727fb', 'ls_01a2badf-3e27-75ba-8f99-fcfb39b1f76a', 1798431522386, 1798431523204, 'done', 'fixed', 'postroom/td_01a2badf-3e0c-715a-881b-fee35ef727fb', NULL, 'todo:td_01a2badf-3e0c-715a-881b-fee35ef727fb', 'sh', '/tmp/postroom-fixture/shop', '/tmp/postroom-fixture/postgresql/worktrees/4bbc33f8/td_01a2badf-3e0c-715a-881b-fee35ef727fb', 'HEAD', NULL, 'fixed', 'a01ccd01b10329ea241071d3e6b753c5aebeba80', '07dbcfd8be4a4b7a59e870d73779909b01dd54b3', true, '[]', NULL, NULL, NULL, 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', NULL);
INSERT INTO public.runs VALUES ('run_01a2badf-0f91-749e-ac9a-62ab73d2afbf', 'designer', 'designer', 'td_01a2badf-0c1c-72b0-b99d-418f5aa0a8c7', 'ls_01a2badf-0d0a-7536-bd4f-8a74ebcd2222', 1798431510465, 1798431518374, 'done', 'blue
td_a0a8c7 noted; the outcome applies when the run ends: SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'postroom/jira-shop-1-14f1682a', NULL, 'jira:SHOP-1', 'sh', '/tmp/postroom-fixture/postgresql-shop', '/tmp/postroom-fixture/postgresql/worktrees/0b7d5721/jira-shop-1-14f1682a', 'origin/main', NULL, 'blue
td_a0a8c7 noted; the outcome applies when the run ends: SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'ecc1a20b2d268b1e970817364ea8ff6458a2a3a0', 'a432356f8c55d10601b886cf110324ac8ebfb4d3', true, '[]', 'sh check.sh /dev/null', 0, '', 1, '[]', 0, 0, 0, NULL, NULL, '[]', '[{"kind":"clean_checkout","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","pictures":{}},{"kind":"check_passes","paths":[],"count":0,"output":"","reason":"","tests":[],"number":1,"skipped":0,"check":"tests","base":"main","pictures":{}},{"kind":"base_fails","paths":[],"count":0,"output":"shop.color\nnot blue","reason":"","tests":[],"number":0,"skipped":0,"check":"tests","base":"main","pictures":{}},{"kind":"mended_tests","paths":[],"count":1,"output":"","reason":"","tests":["shop.color"],"number":0,"skipped":0,"check":"tests","base":"main","pictures":{}},{"kind":"uncovered","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","pictures":{}},{"kind":"no_tests","paths":[],"count":0,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","pictures":{}},{"kind":"new_files","paths":["shop.css"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"","pictures":{}},{"kind":"page_changed","paths":["/"],"count":1,"output":"","reason":"","tests":[],"number":0,"skipped":0,"check":"","base":"main","pictures":{"before":"run_01a2badf-0f91-749e-ac9a-62ab73d2afbf/c9b4894d22a1defe.png","after":"run_01a2badf-0f91-749e-ac9a-62ab73d2afbf/e071ef116a211b49.png"}}]', 'stdin', NULL);
INSERT INTO public.runs VALUES ('run_01a2badf-43aa-75a3-b3ad-17b8e285a6eb', 'fixer', 'fixer-take', 'td_01a2badf-4391-73e4-bee6-aa71a1a5403e', 'ls_01a2badf-4398-70b2-917c-5bf216ed6f35', 1798431523764, 1798431524451, 'stopped', 'Nothing was changed.', 'postroom/td_01a2badf-3e0c-715a-881b-fee35ef727fb', NULL, 'todo:td_01a2badf-3e0c-715a-881b-fee35ef727fb', 'sh', '/tmp/postroom-fixture/shop', '/tmp/postroom-fixture/postgresql/worktrees/4bbc33f8/td_01a2badf-3e0c-715a-881b-fee35ef727fb', 'HEAD', NULL, '', 'a01ccd01b10329ea241071d3e6b753c5aebeba80', '07dbcfd8be4a4b7a59e870d73779909b01dd54b3', false, '[]', NULL, NULL, NULL, 0, '[]', 0, 0, 0, NULL, NULL, '[]', '[]', 'stdin', 'admin');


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

INSERT INTO public.todos VALUES ('td_01a2badf-0c31-7097-844f-ef4e685006d3', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-0cb8-75c4-8831-4b779e7a6464', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431509555, 1798431509924, 1798431509695, 1798431509924, false, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-0d20-7038-9f48-320d53535b49', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-0e20-749b-bbb6-0ea48ee6cba0', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431509861, 1798431510152, 1798431510050, 1798431510152, false, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-0cdf-7750-b1e1-4e6ab57f7f17', '_outbox', 'Update the status of gitlab:owner/team/shop-1#1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1#1","repository":"owner/team/shop-1","item":"#1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1#1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-0dee-763f-a051-2b79fe2b35f0', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431509730, 1798431510222, 1798431510002, 1798431510222, false, NULL, '_outbox:replies:gitlab:owner/team/shop-1#1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-0f37-76b0-bf44-f7aeaf73223c', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-0f6c-71df-97f5-2ccf7b05a4c2', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431510329, 1798431510477, 1798431510382, 1798431510477, false, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-0f3f-77c3-af60-745f669c288b', '_outbox', 'React to a comment on gitlab:owner/team/shop-1!1', 'react', 'forge', NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"action":"comment","key":"1009000"}', 0, NULL, NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-0fee-734c-90b4-f2b30a80f6b6', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"reacted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431510337, 1798431510537, 1798431510514, 1798431510537, false, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'issues', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, NULL, 0, NULL, NULL, 'done', NULL, 1, 5, 'helper', 'ls_01a2badf-0be9-70e1-b1a4-6c4ed6ded286', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"help","branch":"postroom/td_01a2badf-0b27-71e6-9ea1-a57967b9da03","session":null}', NULL, NULL, 'admin', 1798431509359, 1798431511456, 1798431509483, 1798431511456, true, NULL, NULL, NULL, true, NULL, NULL, false, 'open');
INSERT INTO public.todos VALUES ('td_01a2badf-1401-7101-9543-7a4dff198f87', '_outbox', 'Update the status of gitlab:owner/team/shop-1#1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1#1","repository":"owner/team/shop-1","item":"#1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1#1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-1417-7287-bbdb-aa601e7b861c', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431511555, 1798431511721, 1798431511581, 1798431511721, false, NULL, '_outbox:replies:gitlab:owner/team/shop-1#1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-0caa-71c1-9959-7d10c00ef0f7', 'issues', 'owner/team/shop-1#1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue', 'forge', 'ev_01a2badf-0c67-7538-b4bf-9584fecfce73', '{"kind":"issue","action":"update","repository":"owner/team/shop-1","number":"#1","title":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","url":"http://127.0.0.1:46137/owner/team/shop-1/-/work_items/1","author":"owner","item":"#1","labels":["postroom"],"changed":["labels"]}', 0, NULL, 'gitlab:owner/team/shop-1#1:opened', 'pending', 1798432111735, 0, 5, 'helper', NULL, 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, NULL, NULL, 'it waits for #2, by which it is blocked', 'source:forge', 1798431509684, 1798431511735, 1798431511542, NULL, false, NULL, 'gitlab:owner/team/shop-1#1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-14bf-70f8-a036-aff20b66c2c3', '_outbox', 'Update the status of gitlab:owner/team/shop-1#1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1#1","repository":"owner/team/shop-1","item":"#1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1#1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-14d7-7035-8332-e880582006f7', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431511745, 1798431511797, 1798431511769, 1798431511797, false, NULL, '_outbox:replies:gitlab:owner/team/shop-1#1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-13b0-7565-96ef-e6d60b61a6e6', '_outbox', 'Publish todo:td_01a2badf-0b27-71e6-9ea1-a57967b9da03', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"todo:td_01a2badf-0b27-71e6-9ea1-a57967b9da03","repository":"owner/team/shop-1","item":""},"todo_id":"td_01a2badf-0b27-71e6-9ea1-a57967b9da03","lease_id":"ls_01a2badf-0be9-70e1-b1a4-6c4ed6ded286"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-13bf-747a-a8d2-8fb895f02576', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"opened","url":"http://127.0.0.1:46137/owner/team/shop-1/-/merge_requests/2"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431511473, 1798431512199, 1798431511488, 1798431512199, false, NULL, '_outbox:todo:td_01a2badf-0b27-71e6-9ea1-a57967b9da03', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-0c1c-72b0-b99d-418f5aa0a8c7', 'designs', 'SHOP-1: Grüße, 日本語 🎉 it''s "100%" \ <b>', 'issue', 'tracker', 'ev_01a2badf-0bdb-738c-bbb9-3e1d86432e09', '{"kind":"Issue","action":"update","repository":"SHOP","number":"-1","title":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","url":"http://127.0.0.1:35641/browse/SHOP-1","author":"owner (5b10ac8d82e05b22cc7d4ef5)","item":"#1","labels":["postroom"],"changed":["labels"]}', 0, NULL, 'jira:SHOP-1:issue', 'done', NULL, 1, 5, 'designer', 'ls_01a2badf-0d0a-7536-bd4f-8a74ebcd2222', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","description":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","remaining":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, 'source:tracker', 1798431509540, 1798431518340, 1798431509777, 1798431518340, true, NULL, 'jira:SHOP-1', NULL, true, NULL, NULL, false, 'open');
INSERT INTO public.todos VALUES ('td_01a2badf-3e04-70c4-aec4-4a4fec6a3784', 'deploys', 'paused: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798431522315, 1798431522315, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3e60-755d-b30b-3e7cc1610520', 'builds', 'following: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, 'td_01a2badf-3e12-73f9-9adc-db4ace2d9c40', NULL, NULL, NULL, 'admin', 1798431522409, 1798431522409, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3e25-71e4-b266-9585fa4cdbf5', 'builds', 'cancelled: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, 'cancelled', 'cancelled by admin: obsolete', 'admin', 1798431522343, 1798431522700, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-1501-77cc-9b9a-9298c0895bfb', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-1514-73d3-90a9-2954040f6d2f', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431511816, 1798431511940, 1798431511829, 1798431511940, false, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-1c5b-7631-9d43-7f5f3bef5065', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-1c91-72d5-b356-019e69729b9e', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431513693, 1798431513850, 1798431513750, 1798431513850, false, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-1c50-774a-a536-066f1b858b14', '_outbox', 'Publish gitlab:owner/team/shop-1!1', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"todo_id":"td_01a2badf-0f2c-7189-9a4c-3501aa366755","lease_id":"ls_01a2badf-14f0-73c0-b5cd-a84b73fa27bd"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-1c6e-73a7-ac87-7be41479263f', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"pushed","url":"http://127.0.0.1:46137/owner/team/shop-1/-/merge_requests/1","comment":{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"message":{"text":"help\n\nPushed ac761066e98dcb432788ac8fb8b945302268f0f6 to this branch. The evidence is about the whole pull request.\n\n<!-- postroom evidence -->\n\n### Checked by Postroom at ac761066e98dcb432788ac8fb8b945302268f0f6\n\n- ⚠️ No check was run\n\n<details><summary>Details</summary>\n\nWritten by `sh`. Cost: not reported. History: `postroom trace td_01a2badf-0f2c-7189-9a4c-3501aa366755`\n\n</details>\n\n<!-- /postroom evidence -->"}}}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431513684, 1798431514617, 1798431513715, 1798431514617, false, NULL, '_outbox:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-0f2c-7189-9a4c-3501aa366755', 'issues', 'Address the feedback on owner/team/shop-1!1', 'feedback', 'forge', 'ev_01a2badf-0c76-7487-8ff4-02e183041b09', '{"repository":"owner/team/shop-1","number":"!1","text":"owner commented:\n\n@bot Grüße, 日本語 🎉 it''s \"100%\" \\ <b>","url":"http://127.0.0.1:46137/owner/team/shop-1/-/merge_requests/1#note_1009000","ref":"4d75ed6547220a40e43a7cf82333d1c53508fdb7"}', 0, NULL, 'forge:gitlab:owner/team/shop-1!1:feedback', 'done', NULL, 1, 5, 'helper', 'ls_01a2badf-14f0-73c0-b5cd-a84b73fa27bd', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"help","branch":"postroom/gitlab-owner-team-shop-1-1-d66e01d6","session":null}', NULL, NULL, 'source:forge', 1798431510320, 1798431513670, 1798431511794, 1798431513670, true, NULL, 'gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-201e-7304-814f-b27b0d56e2d8', '_outbox', 'Update the status of gitlab:owner/team/shop-1!1', 'status', 'forge', NULL, '{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"}', 0, NULL, 'status:replies:gitlab:owner/team/shop-1!1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-2051-765f-8204-2b07e3a4a1db', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431514661, 1798431514781, 1798431514706, 1798431514781, false, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-202a-726c-8a67-b269e4c543ca', '_outbox', 'Comment on gitlab:owner/team/shop-1!1', 'comment', 'forge', NULL, '{"origin":{"source":"forge","subject":"gitlab:owner/team/shop-1!1","repository":"owner/team/shop-1","item":"!1"},"message":{"text":"help\n\nPushed ac761066e98dcb432788ac8fb8b945302268f0f6 to this branch. The evidence is about the whole pull request.\n\n<!-- postroom evidence -->\n\n### Checked by Postroom at ac761066e98dcb432788ac8fb8b945302268f0f6\n\n- ⚠️ No check was run\n\n<details><summary>Details</summary>\n\nWritten by `sh`. Cost: not reported. History: `postroom trace td_01a2badf-0f2c-7189-9a4c-3501aa366755`\n\n</details>\n\n<!-- /postroom evidence -->"}}', 0, NULL, NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-20bb-7799-9e6a-900b362214df', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"posted"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431514668, 1798431514849, 1798431514815, 1798431514849, false, NULL, '_outbox:replies:gitlab:owner/team/shop-1!1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-2e96-7534-b026-0b6bfd227de7', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-2eb1-73df-9c9d-f7ae4a6477d8', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431518359, 1798431518466, 1798431518386, 1798431518466, false, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-2e8d-7799-803d-2d43b0a9d95c', '_outbox', 'Publish jira:SHOP-1', 'publish', NULL, NULL, '{"origin":{"source":"forge","subject":"jira:SHOP-1","repository":"owner/team/shop-1","item":""},"todo_id":"td_01a2badf-0c1c-72b0-b99d-418f5aa0a8c7","lease_id":"ls_01a2badf-0d0a-7536-bd4f-8a74ebcd2222"}', 0, 'daemon:bfd7f95825c8', NULL, 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-2ea5-756b-b849-8b86909d8a7e', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"opened","url":"http://127.0.0.1:46137/owner/team/shop-1/-/merge_requests/3"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431518352, 1798431518844, 1798431518375, 1798431518844, false, NULL, '_outbox:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3085-7065-abb2-7ecffd801e51', '_outbox', 'Update the status of jira:SHOP-1', 'status', 'tracker', NULL, '{"source":"tracker","subject":"jira:SHOP-1","repository":"SHOP","item":"-1"}', 0, NULL, 'status:replies:jira:SHOP-1', 'done', NULL, 1, 100, 'daemon:bfd7f95825c8', 'ls_01a2badf-30a2-7442-85c2-4693fd57d19f', 15, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"outcome":"edited"}', NULL, NULL, 'daemon:bfd7f95825c8', 1798431518855, 1798431518978, 1798431518883, 1798431518978, false, NULL, '_outbox:replies:jira:SHOP-1', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3dd5-707b-b09b-296930992479', 'builds', 'pending: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 5, NULL, 'nightly', 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798431522289, 1798431522289, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3df3-7460-9cbc-ed0d37271596', 'builds', 'assigned: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, 'bob', NULL, 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798431522295, 1798431522295, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3df8-7621-aeaf-bb75d37d95d7', 'builds', 'delayed: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', 1798517922300, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798431522300, 1798431522300, NULL, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3dfe-77af-b34f-b1f89ecb9a37', 'builds', 'exhausted: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 1, 1, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, 'exhausted', 'broken', 'admin', 1798431522306, 1798431522589, 1798431522569, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3e21-7283-8125-4604902b97b1', 'builds', 'refused: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 1, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, 'refused', 'impossible', 'admin', 1798431522340, 1798431522624, 1798431522617, NULL, false, NULL, NULL, NULL, true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3e12-73f9-9adc-db4ace2d9c40', 'builds', 'claimed: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'claimed', NULL, 1, 5, 'anna', 'ls_01a2badf-3e58-744c-8d28-cc2fc545dc75', 3600, 1798431522397, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798431522325, 1798431522397, 1798431522397, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-4139-76e3-b21b-8c2c4278ff0f', 'inbox', 'acme/shop#7: The cart is empty', 'issue', 'github', 'ev_01a2badf-4131-7796-a2d9-dcb8aa8f49a4', '{"kind":"issues","action":"opened","repository":"acme/shop","number":"#7","title":"The cart is empty","text":"Open /checkout.","url":"https://github.com/acme/shop/issues/7","author":"ann","item":"42","labels":["bug"],"sample":true}', 0, NULL, 'github:acme/shop#7:opened', 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'source:github', 1798431523133, 1798431523133, NULL, NULL, false, NULL, 'github:acme/shop#7', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3e2a-7295-9a51-4e161b4f707a', 'builds', 'done: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'done', NULL, 1, 5, 'anna', 'ls_01a2badf-3f4e-758a-80de-ebf18b22b8ec', 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, 'admin', 1798431522349, 1798431522664, 1798431522640, 1798431522664, false, NULL, NULL, NULL, true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3e17-77ee-aefd-470d6afcdded', 'builds', 'released: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', NULL, 0, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'admin', 1798431522331, 1798431522451, 1798431522425, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3e1d-72fe-9f54-15cabe2d18c3', 'builds', 'retrying: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', 1798435122532, 1, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'flaky', 'admin', 1798431522336, 1798431522532, 1798431522497, NULL, false, NULL, NULL, NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-4391-73e4-bee6-aa71a1a5403e', 'automatic', 'Edit by hand', 'take', NULL, NULL, '{"text":"Edit by hand\n\nA person has taken this work over, and may have edited the branch.","follow_up_of":"td_01a2badf-3e0c-715a-881b-fee35ef727fb"}', 0, NULL, NULL, 'failed', NULL, 1, 5, 'fixer-take', NULL, 300, NULL, 'heartbeat', DEFAULT, 'take', NULL, NULL, 'cancelled', 'cancelled by fixer-take: Nothing was changed.', 'admin', 1798431523731, 1798431524444, 1798431523737, NULL, true, NULL, 'todo:td_01a2badf-3e0c-715a-881b-fee35ef727fb', NULL, true, NULL, NULL, false, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-47a9-772c-bd9e-aa844e3afce2', 'steps', 'Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, NULL, 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798431524779, 1798431524779, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-47a9-772c-bd9e-aa8598653e31', 'steps', 'last', '', NULL, NULL, NULL, 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798431524779, 1798431524779, NULL, NULL, false, NULL, NULL, 'dependency', true, NULL, NULL, true, NULL);
INSERT INTO public.todos VALUES ('td_01a2badf-3e0c-715a-881b-fee35ef727fb', 'automatic', 'run: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'done', NULL, 1, 5, 'fixer', 'ls_01a2badf-3e27-75ba-8f99-fcfb39b1f76a', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"fixed","branch":"postroom/td_01a2badf-3e0c-715a-881b-fee35ef727fb","session":null}', NULL, NULL, 'admin', 1798431522321, 1798431523200, 1798431522344, 1798431523200, true, NULL, NULL, NULL, true, NULL, NULL, false, NULL);


--
-- Data for Name: tokens; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.tokens VALUES ('tk_01a2badf-4116-7106-af59-60b767081191', 'builder', 'agent', '["builds"]', 'e8e6a1a72d463d832033f9a627cc1860f3fc4156797cc8d9343a6bcb46004863', 1798431523097);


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


