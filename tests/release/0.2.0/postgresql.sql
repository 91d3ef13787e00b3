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
    CONSTRAINT deliveries_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'sending'::text, 'awaiting_ack'::text, 'delivered'::text, 'acknowledged'::text, 'failed'::text])))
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
    body bytea NOT NULL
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
-- Name: queues; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.queues (
    name text NOT NULL,
    paused boolean DEFAULT false NOT NULL,
    max_running integer,
    lease_s integer,
    max_attempts integer DEFAULT 5 NOT NULL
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
    session text
);


--
-- Name: schema_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.schema_version (
    version integer NOT NULL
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
    CONSTRAINT todos_reason_check CHECK ((reason = ANY (ARRAY['exhausted'::text, 'refused'::text, 'cancelled'::text]))),
    CONSTRAINT todos_renewed_by_check CHECK ((renewed_by = ANY (ARRAY['heartbeat'::text, 'work'::text, 'reminder'::text]))),
    CONSTRAINT todos_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'claimed'::text, 'done'::text, 'failed'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.02', autovacuum_analyze_scale_factor='0.02');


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

INSERT INTO public.agents VALUES ('bob', 'admin', NULL, NULL, NULL, NULL, NULL, '{"place":"inbox"}', 'ep_01a2ac9d-1c46-729a-ba73-e93243a6737d', 'any', NULL, NULL, 1798192307273, 1798192308141, 1798192308141, 4, 1798192307273, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('anna', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798192310525, 1798192310525, 0, NULL, NULL, NULL, NULL);
INSERT INTO public.agents VALUES ('admin', 'admin', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'any', NULL, NULL, NULL, 1798192310525, 1798192310525, 0, NULL, NULL, NULL, NULL);


--
-- Data for Name: attempts; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.attempts VALUES ('td_01a2ac9d-185c-7530-b9b0-80be844b68c6', 'ls_01a2ac9d-1972-7103-9f9e-3d63e9fe5be9', 'anna', 1798192306547, 1798192306595, 'released', 'Grüße, 日本語 🎉 it''s "100%" \ <b>');
INSERT INTO public.attempts VALUES ('td_01a2ac9d-1875-76d6-ae44-0c6ecfd5611e', 'ls_01a2ac9d-19e2-7501-956f-22079cabea70', 'anna', 1798192306661, 1798192306711, 'failed', 'flaky');
INSERT INTO public.attempts VALUES ('td_01a2ac9d-17da-759f-90bd-fb7dcac499cb', 'ls_01a2ac9d-1a53-72f1-8d54-83c4f62f3854', 'anna', 1798192306772, 1798192306882, 'failed', 'broken');
INSERT INTO public.attempts VALUES ('td_01a2ac9d-1882-727f-bcda-957b2b270aa7', 'ls_01a2ac9d-1b19-7482-b480-bccf1d83ddb5', 'anna', 1798192306971, 1798192307014, 'failed', 'impossible');


--
-- Data for Name: clock; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.clock VALUES (1, 1798192305601, 0);


--
-- Data for Name: deliveries; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.deliveries VALUES ('msg_01a2ac9d-18b4-71d2-a6f5-0f41dbfcb40b', 'bob', NULL, 1, 1, 'delivered', 1, 5, NULL, NULL, NULL, NULL, NULL, 1, 1798192307517, NULL, 1798192307517, NULL);
INSERT INTO public.deliveries VALUES ('msg_01a2ac9d-1cce-744a-b05d-bfeacd4514e6', 'bob', NULL, 3, 1, 'delivered', 1, 5, NULL, NULL, NULL, NULL, NULL, 3, 1798192307517, NULL, 1798192307517, NULL);
INSERT INTO public.deliveries VALUES ('msg_01a2ac9d-1c8e-7356-a72b-6b3bdab7ef95', 'bob', NULL, 2, 1, 'acknowledged', 1, 5, NULL, NULL, NULL, NULL, NULL, 2, 1798192307517, 1798192307571, 1798192307571, NULL);
INSERT INTO public.deliveries VALUES ('msg_01a2ac9d-1d99-71f7-89b5-8294031979da', 'anna', NULL, 4, 1, 'pending', 0, 5, NULL, 1798192307648, NULL, NULL, NULL, NULL, NULL, NULL, 1798192307648, NULL);
INSERT INTO public.deliveries VALUES ('msg_01a2ac9d-1dee-74bc-8b3f-1a317985a721', 'bob', NULL, 5, 1, 'failed', 0, 5, NULL, NULL, NULL, 'cancelled', NULL, NULL, NULL, NULL, 1798192307757, NULL);
INSERT INTO public.deliveries VALUES ('msg_01a2ac9d-1e4a-74af-ac5c-b49fb6e0fae3', 'bob', NULL, 6, 0, 'pending', 0, 5, NULL, 1798192307791, NULL, NULL, NULL, NULL, NULL, NULL, 1798192307791, NULL);


--
-- Data for Name: event_todos; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.event_todos VALUES ('ev_01a2ac9d-1ea6-76dc-bcbb-112cda89a092', 'td_01a2ac9d-1eaf-74f3-9f36-ea721add174f', 'issue-opened');


--
-- Data for Name: events; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.events VALUES ('ev_01a2ac9d-1ea6-76dc-bcbb-112cda89a092', 'github', 'e91f3ec55c4c4e3984f64ec86cc9c233', 'issues', 'The cart is empty', 'issue-opened', 'b3c53c', NULL, 1, 1798192307886, '84f5eb24d2b3c4b518d83039989199c11cc7c84eff41df2c687e75409e2aee8c', '{"x-github-delivery":"e91f3ec55c4c4e3984f64ec86cc9c233","":"1798192307","x-github-event":"issues","x-hub-signature-256":"[redacted]"}', '\x7b22616374696f6e223a20226f70656e6564222c20226973737565223a207b226964223a2034322c20226e756d626572223a20372c20227469746c65223a2022546865206361727420697320656d707479222c2022626f6479223a20224f70656e202f636865636b6f75742e222c202268746d6c5f75726c223a202268747470733a2f2f6769746875622e636f6d2f61636d652f73686f702f6973737565732f37222c20226c6162656c73223a205b7b226e616d65223a2022627567227d5d7d2c20227265706f7369746f7279223a207b2266756c6c5f6e616d65223a202261636d652f73686f70222c202268746d6c5f75726c223a202268747470733a2f2f6769746875622e636f6d2f61636d652f73686f70227d2c202273656e646572223a207b226c6f67696e223a2022616e6e227d7d');


--
-- Data for Name: messages; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (1, 'msg_01a2ac9d-18b4-71d2-a6f5-0f41dbfcb40b', 'todos', 'given:td_01a2ac9d-1787-723b-988d-6e7ffa681241:bob:', '596fd8d9b5c40ced4f0f0af63f067ab86e61d22e1e589c3da36471c7184aa729', 'postroom', 'bob', NULL, 'task.assign', 1, NULL, 'The todo td_01a2ac9d-1787-723b-988d-6e7ffa681241 in the queue builds is for you
assigned: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, 'td_01a2ac9d-1787-723b-988d-6e7ffa681241', NULL, NULL, NULL, 'postroom', 1798192306363);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (2, 'msg_01a2ac9d-1c8e-7356-a72b-6b3bdab7ef95', '', 'greeting', '6ea61f3fa1adc2b3420549b9f8fe1c62be04c1946605398c0a5ea2baf854c9d0', 'anna', 'bob', NULL, 'chat', 1, NULL, 'acknowledged: Grüße, 日本語 🎉 it''s "100%" \ <b>', '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, NULL, NULL, 'anna', 1798192307347);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (3, 'msg_01a2ac9d-1cce-744a-b05d-bfeacd4514e6', '', NULL, '04eaf816d0d867006da982ff8d7d359dcac01c2eb1ab065c1bf8d9bd53ab2791', 'anna', NULL, 'team', 'chat', 1, NULL, 'delivered: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798192307413);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (4, 'msg_01a2ac9d-1d99-71f7-89b5-8294031979da', '', NULL, '3ed272b12488de87c1caf73a3e867e3dc85a9d2ffc18b17c1aae960b90f215a7', 'bob', 'anna', NULL, 'chat', 1, 'msg_01a2ac9d-1c8e-7356-a72b-6b3bdab7ef95', 'reply: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'bob', 1798192307629);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (5, 'msg_01a2ac9d-1dee-74bc-8b3f-1a317985a721', '', NULL, '0e703a9d3b8d1dbcc67868bf2fd463b6578681871f584109a7477299782f46d1', 'anna', 'bob', NULL, 'chat', 1, NULL, 'cancelled: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798192307711);
INSERT INTO public.messages OVERRIDING SYSTEM VALUE VALUES (6, 'msg_01a2ac9d-1e4a-74af-ac5c-b49fb6e0fae3', '', NULL, 'c021b666081eb3674d00295fec82081aaa73e6a5f1cbc9e9ae34985c20704300', 'anna', 'bob', NULL, 'chat', 0, NULL, 'queued: Grüße, 日本語 🎉 it''s "100%" \ <b>', NULL, NULL, NULL, NULL, NULL, 'anna', 1798192307789);


--
-- Data for Name: notices; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: queues; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.queues VALUES ('builds', false, NULL, NULL, 5);
INSERT INTO public.queues VALUES ('automatic', false, NULL, NULL, 5);
INSERT INTO public.queues VALUES ('deploys', true, 2, 90, 5);
INSERT INTO public.queues VALUES ('inbox', false, NULL, NULL, 5);


--
-- Data for Name: refusals; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.refusals VALUES ('rf_01a2ac9d-1ecd-7629-897f-fc51445c45a0', 'github', 'there is no x-hub-signature-256 header', 1798192307934, '{"host":"localhost","accept":"*/*","accept-encoding":"gzip, deflate","connection":"keep-alive","user-agent":"python-httpx2/2.18.1","authorization":"[redacted]","content-type":"application/json","postroom-agent":"admin","content-length":"17"}', '{"unsigned":true}');


--
-- Data for Name: runs; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.runs VALUES ('run_01a2ac9d-1ef5-719a-ac5c-590c03b4756c', 'fixer', 'fixer', 'td_01a2ac9d-1823-703b-af2f-0dcad1db46d8', 'ls_01a2ac9d-1ede-7648-853f-4878dbb30702', 1798192307966, 1798192309622, 'done', 'fixed', 'postroom/td_01a2ac9d-1823-703b-af2f-0dcad1db46d8', NULL);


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


--
-- Data for Name: sessions; Type: TABLE DATA; Schema: public; Owner: -
--



--
-- Data for Name: subscriptions; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.subscriptions VALUES ('channel', 'team', 'bob');


--
-- Data for Name: todos; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.todos VALUES ('td_01a2ac9d-176b-7170-9ac5-5d84e1113158', 'builds', 'pending: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 5, NULL, 'nightly', 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798192306036, 1798192306036, NULL, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-1787-723b-988d-6e7ffa681241', 'builds', 'assigned: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, 'bob', NULL, 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798192306072, 1798192306072, NULL, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-17b2-72e1-9852-ff7eab5963bc', 'builds', 'delayed: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', 1798278706099, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798192306099, 1798192306099, NULL, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-17f9-711d-a2d9-6e4a95f7b8ea', 'deploys', 'paused: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798192306170, 1798192306170, NULL, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-1843-7746-8fc7-5852073ab393', 'builds', 'claimed: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'claimed', NULL, 1, 5, 'anna', 'ls_01a2ac9d-1923-76b9-b005-85c1923bb913', 3600, 1798192306470, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, NULL, 'admin', 1798192306245, 1798192306470, 1798192306470, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-1941-70c6-98ae-518316c76f66', 'builds', 'following: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', 253370764800000, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, 'td_01a2ac9d-1843-7746-8fc7-5852073ab393', NULL, NULL, NULL, 'admin', 1798192306500, 1798192306500, NULL, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-185c-7530-b9b0-80be844b68c6', 'builds', 'released: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'pending', NULL, 0, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'Grüße, 日本語 🎉 it''s "100%" \ <b>', 'admin', 1798192306273, 1798192306590, 1798192306547, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-1875-76d6-ae44-0c6ecfd5611e', 'builds', 'retrying: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', 1798195906702, 1, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, NULL, 'flaky', 'admin', 1798192306294, 1798192306702, 1798192306661, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-17da-759f-90bd-fb7dcac499cb', 'builds', 'exhausted: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 1, 1, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, 'exhausted', 'broken', 'admin', 1798192306139, 1798192306881, 1798192306772, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-1882-727f-bcda-957b2b270aa7', 'builds', 'refused: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 1, 5, 'anna', NULL, 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, NULL, 'refused', 'impossible', 'admin', 1798192306307, 1798192307010, 1798192306971, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-18c2-77f0-b1f4-c109ecf81a88', 'builds', 'done: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'done', NULL, 1, 5, 'anna', 'ls_01a2ac9d-1b6d-7071-9998-84d95aa7ab8c', 3600, NULL, 'heartbeat', DEFAULT, NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>"}', NULL, NULL, 'admin', 1798192306379, 1798192307094, 1798192307061, 1798192307094);
INSERT INTO public.todos VALUES ('td_01a2ac9d-18a1-70bd-89c2-d2d31f9ab968', 'builds', 'cancelled: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'failed', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, 'cancelled', 'cancelled by admin: obsolete', 'admin', 1798192306339, 1798192307139, NULL, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-1eaf-74f3-9f36-ea721add174f', 'inbox', 'acme/shop#7: The cart is empty', 'issue', 'github', 'ev_01a2ac9d-1ea6-76dc-bcbb-112cda89a092', '{"kind":"issues","action":"opened","repository":"acme/shop","number":"#7","title":"The cart is empty","text":"Open /checkout.","url":"https://github.com/acme/shop/issues/7","author":"ann","item":"42","labels":["bug"]}', 0, NULL, 'github:acme/shop#7:opened', 'pending', NULL, 0, 5, NULL, NULL, NULL, NULL, NULL, DEFAULT, NULL, NULL, NULL, NULL, NULL, 'source:github', 1798192307888, 1798192307888, NULL, NULL);
INSERT INTO public.todos VALUES ('td_01a2ac9d-1823-703b-af2f-0dcad1db46d8', 'automatic', 'run: Grüße, 日本語 🎉 it''s "100%" \ <b>', '', NULL, NULL, '{"text":"Grüße, 日本語 🎉 it''s \"100%\" \\ <b>\n","numbers":[1152921504606846976,0.1,null]}', 0, NULL, NULL, 'done', NULL, 1, 5, 'fixer', 'ls_01a2ac9d-1ede-7648-853f-4878dbb30702', 300, NULL, 'heartbeat', DEFAULT, 'host:example:0:/tmp/postroom-fixture/postgresql', NULL, '{"summary":"fixed","branch":"postroom/td_01a2ac9d-1823-703b-af2f-0dcad1db46d8","session":null}', NULL, NULL, 'admin', 1798192306219, 1798192309607, 1798192307937, 1798192309607);


--
-- Data for Name: tokens; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.tokens VALUES ('tk_01a2ac9d-1e73-70f2-a47b-9ed5b6fc2ed8', 'builder', 'agent', '["builds"]', 'dee4c274eb2b7017ba83a84fe3685057ae0dbec5d5f5176c0eb7fd06eb6008c7', 1798192307828);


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
-- Name: runs runs_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.runs
    ADD CONSTRAINT runs_pkey PRIMARY KEY (id);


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
-- Name: idx_messages_correlation_id; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_messages_correlation_id ON public.messages USING btree (correlation_id) WHERE (correlation_id IS NOT NULL);


--
-- Name: idx_messages_reply_to; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_messages_reply_to ON public.messages USING btree (reply_to) WHERE (reply_to IS NOT NULL);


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
-- Name: idx_runs_todo; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_runs_todo ON public.runs USING btree (todo_id);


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
-- Name: idx_todos_noted; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_noted ON public.todos USING btree (id) WHERE ((state = 'pending'::text) AND (available_at IS NULL) AND (note IS NOT NULL));


--
-- Name: idx_todos_pending; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX idx_todos_pending ON public.todos USING btree (queue, priority DESC, id, assignee, title) WHERE ((state = 'pending'::text) AND (available_at IS NULL));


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
-- Name: event_todos event_todos_event_id_fkey; Type: FK CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.event_todos
    ADD CONSTRAINT event_todos_event_id_fkey FOREIGN KEY (event_id) REFERENCES public.events(id) ON DELETE CASCADE;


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


