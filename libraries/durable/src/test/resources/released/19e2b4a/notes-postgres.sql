CREATE TABLE hypha_durable_meta (version integer NOT NULL, store_id text NOT NULL, clock_offset bigint NOT NULL)
CREATE SEQUENCE hypha_durable_tokens
CREATE TABLE hypha_durable_calls ( seq bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, id text COLLATE "C" NOT NULL UNIQUE, parent bigint, function_id bigint NOT NULL, function_name text NOT NULL, unit text, priority integer NOT NULL, placement text NOT NULL, options text NOT NULL, arguments bytea NOT NULL, lane text COLLATE "C", callers text NOT NULL, trace text NOT NULL, origin text NOT NULL, submitted bigint NOT NULL, due bigint NOT NULL)
CREATE INDEX hypha_durable_calls_steps ON hypha_durable_calls (parent, seq) WHERE parent IS NOT NULL
CREATE TABLE hypha_durable_queue ( seq bigint PRIMARY KEY, queue bigint NOT NULL, due bigint NOT NULL, expires bigint, owner bigint, token bigint NOT NULL DEFAULT 0, period bigint NOT NULL DEFAULT 0, attempt integer NOT NULL DEFAULT 1, runs integer NOT NULL DEFAULT 0, step smallint NOT NULL, steps smallint NOT NULL DEFAULT 0, holds smallint NOT NULL DEFAULT 0, repeatable smallint NOT NULL DEFAULT 0, cancel smallint NOT NULL DEFAULT 0, crashes smallint NOT NULL DEFAULT 0, lost text NOT NULL DEFAULT '', state text NOT NULL, lane text COLLATE "C", node text, waiting text, failure text, checkpoint bytea) WITH (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 5000)
CREATE INDEX hypha_durable_queue_ready ON hypha_durable_queue (queue, due, seq) WHERE state = 'ready'
CREATE INDEX hypha_durable_queue_delayed ON hypha_durable_queue (due, seq) WHERE state = 'delayed'
CREATE INDEX hypha_durable_queue_alone ON hypha_durable_queue (due, seq) WHERE state = 'alone'
CREATE INDEX hypha_durable_queue_held ON hypha_durable_queue (lane, seq) WHERE state = 'held'
CREATE INDEX hypha_durable_queue_admitted ON hypha_durable_queue (lane) WHERE lane IS NOT NULL AND state IN ('ready', 'alone', 'running')
CREATE INDEX hypha_durable_queue_holders ON hypha_durable_queue (lane, seq) WHERE holds = 1
CREATE INDEX hypha_durable_queue_owners ON hypha_durable_queue (owner) WHERE owner IS NOT NULL
CREATE INDEX hypha_durable_queue_expiring ON hypha_durable_queue (expires) WHERE expires IS NOT NULL AND runs = 0
CREATE TABLE hypha_durable_outcomes ( seq bigint PRIMARY KEY, ended bigint NOT NULL, cause bigint, attempt integer NOT NULL, step smallint NOT NULL, follows_parent smallint NOT NULL DEFAULT 0, state text NOT NULL, node text, result bytea, failure text)
CREATE INDEX hypha_durable_outcomes_expiring ON hypha_durable_outcomes (ended) WHERE step = 0 AND state <> 'FAILED'
CREATE INDEX hypha_durable_outcomes_dead ON hypha_durable_outcomes (seq) WHERE step = 0 AND state = 'FAILED'
CREATE TABLE hypha_durable_waits ( seq bigint NOT NULL, kind text NOT NULL, name text COLLATE "C" NOT NULL, expires bigint, value text, state text NOT NULL DEFAULT 'open', PRIMARY KEY (seq, kind, name))
CREATE TABLE hypha_durable_notices (seq bigint NOT NULL)
CREATE INDEX hypha_durable_notices_calls ON hypha_durable_notices (seq)
CREATE TABLE hypha_durable_limits ( name text COLLATE "C" PRIMARY KEY, running integer NOT NULL, starts integer NOT NULL, period bigint NOT NULL)
CREATE TABLE hypha_durable_pokes (lane text COLLATE "C" NOT NULL, due bigint NOT NULL) WITH (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 5000)
CREATE INDEX hypha_durable_pokes_lanes ON hypha_durable_pokes (lane)
CREATE INDEX hypha_durable_pokes_due ON hypha_durable_pokes (due)
CREATE TABLE hypha_durable_starts (lane text COLLATE "C" NOT NULL, expires bigint NOT NULL) WITH (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 5000)
CREATE INDEX hypha_durable_starts_lanes ON hypha_durable_starts (lane, expires)
CREATE INDEX hypha_durable_starts_expiring ON hypha_durable_starts (expires)
CREATE TABLE hypha_durable_schedules ( name text COLLATE "C" PRIMARY KEY, expression text NOT NULL, zone text NOT NULL, function_name text NOT NULL, definition text NOT NULL, callers text NOT NULL, due bigint NOT NULL, last_seq bigint)
CREATE TABLE hypha_durable_pauses (function_name text COLLATE "C" PRIMARY KEY)
CREATE TABLE hypha_durable_leases ( id bigint PRIMARY KEY, node text NOT NULL, expires bigint NOT NULL, functions text NOT NULL)
CREATE INDEX hypha_durable_waits_groups ON hypha_durable_waits USING btree (seq, ( CASE WHEN ((kind = 'message'::text) AND (state = 'taken'::text)) THEN 'taken'::text WHEN ((kind = 'message'::text) OR ((kind = 'signal came'::text) AND (value IS NULL))) THEN 'arrived'::text WHEN ((kind = 'reply'::text) AND (value IS NOT NULL) AND (state = 'asked'::text)) THEN 'asked'::text WHEN ((kind = 'reply'::text) AND (value IS NOT NULL)) THEN 'unasked'::text ELSE NULL::text END), expires) WHERE ( CASE WHEN ((kind = 'message'::text) AND (state = 'taken'::text)) THEN 'taken'::text WHEN ((kind = 'message'::text) OR ((kind = 'signal came'::text) AND (value IS NULL))) THEN 'arrived'::text WHEN ((kind = 'reply'::text) AND (value IS NOT NULL) AND (state = 'asked'::text)) THEN 'asked'::text WHEN ((kind = 'reply'::text) AND (value IS NOT NULL)) THEN 'unasked'::text ELSE NULL::text END IS NOT NULL)
CREATE INDEX hypha_durable_waits_topics ON hypha_durable_waits USING btree (seq, substr(name, 1, (strpos(name, chr(10)) - 1)), expires) WHERE ((kind = 'message'::text) AND (state = 'open'::text) AND (substr(name, 1, (strpos(name, chr(10)) - 1)) IS NOT NULL))
INSERT INTO hypha_durable_meta OVERRIDING SYSTEM VALUE VALUES (1, '7099fe1a-9200-47c2-b915-268b770669e0', 1041078427833)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (1, 'order', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', '\xa0d3cf42066f72646572', NULL, '[]', '', 'local', 2840140800073, 2840140800073)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (2, 'hypha:step/1/bill', 1, 3188622092320812878, 'test.once', '', 0, '', '{}', '\x9a74c3620562696c6c', NULL, '[]', '', 'local', 2840140800192, 2840140800192)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (3, 'unread', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', '\xcb47632707756e72656164', NULL, '[]', '', 'local', 2840140800530, 2840140800530)
INSERT INTO hypha_durable_queue OVERRIDING SYSTEM VALUE VALUES (1, -2859915299796030518, 2926540800488, NULL, NULL, 6, 0, 1, 3, 0, 1, 0, 1, 0, 0, '', 'ready', NULL, 'local', 'awaits the signal ''go'' until 2062-09-27T00:00:00.488Z' || chr(10) || '{"format":1,"until":2926540800488,"signals":["go"]}', NULL, NULL)
INSERT INTO hypha_durable_outcomes OVERRIDING SYSTEM VALUE VALUES (2, 2840140800223, NULL, 1, 1, 0, 'SUCCEEDED', 'local', '\x5fdf89ca0a62696c6c20646f6e65', NULL)
INSERT INTO hypha_durable_outcomes OVERRIDING SYSTEM VALUE VALUES (3, 2840140800618, NULL, 1, 0, 0, 'SUCCEEDED', 'local', '\xa016d05201', NULL)
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'history', 'step bill', 2, '2840140800188', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'signal began', 'pay', 2840140800271, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'history', 'signal pay', 5, '2840140800271', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'signal came', 'pay', 2840140800370, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'history', 'unpatched early', 7, '2840140800452', 'aside')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'answer', 'the marker ''early''', NULL, '{"json":"false","refusal":null}', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'signal', 'pay', 2926540800271, '", "', 'read')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'history', 'marker late', 8, '2840140800484', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'signal', 'go', 2926540800488, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'signal began', 'go', 2840140800488, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'history', 'signal go', 9, '2840140800488', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (3, 'signal', 'aproved', NULL, '""', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (3, 'signal came', 'aproved', 2840140800539, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (3, 'signal began', 'go', 2840140800543, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (3, 'history', 'signal go', 11, '2840140800543', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (3, 'signal came', 'go', 2840140800548, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (3, 'signal', 'go', 2926540800543, '""', 'read')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (3, 'unread signals', '', 1, NULL, 'open')
INSERT INTO hypha_durable_notices OVERRIDING SYSTEM VALUE VALUES (3)
INSERT INTO hypha_durable_leases OVERRIDING SYSTEM VALUE VALUES (7640945631962962873, 'local', 1799065972581, '[2,2719371669771359108,-5759180961413634392,3188622092320812878,-8328356570884505474,7473004532350907817,-4930071868846614895,-3270446183365820297,4592626415439006521]')
SELECT setval('hypha_durable_tokens', 1000), setval('hypha_durable_calls_seq_seq', 1000)
