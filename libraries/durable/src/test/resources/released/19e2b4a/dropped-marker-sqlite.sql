CREATE TABLE hypha_durable_meta (version integer NOT NULL, store_id text NOT NULL, clock_offset bigint NOT NULL)
CREATE TABLE hypha_durable_tokens AS SELECT 0 AS last
CREATE TABLE hypha_durable_calls ( seq integer PRIMARY KEY AUTOINCREMENT, id text NOT NULL UNIQUE, parent bigint, function_id bigint NOT NULL, function_name text NOT NULL, unit text, priority integer NOT NULL, placement text NOT NULL, options text NOT NULL, arguments blob NOT NULL, lane text, callers text NOT NULL, trace text NOT NULL, origin text NOT NULL, submitted bigint NOT NULL, due bigint NOT NULL)
CREATE INDEX hypha_durable_calls_steps ON hypha_durable_calls (parent, seq) WHERE parent IS NOT NULL
CREATE TABLE hypha_durable_queue ( seq integer PRIMARY KEY, queue bigint NOT NULL, due bigint NOT NULL, expires bigint, owner bigint, token bigint NOT NULL DEFAULT 0, period bigint NOT NULL DEFAULT 0, attempt integer NOT NULL DEFAULT 1, runs integer NOT NULL DEFAULT 0, step smallint NOT NULL, steps smallint NOT NULL DEFAULT 0, holds smallint NOT NULL DEFAULT 0, repeatable smallint NOT NULL DEFAULT 0, cancel smallint NOT NULL DEFAULT 0, crashes smallint NOT NULL DEFAULT 0, lost text NOT NULL DEFAULT '', state text NOT NULL, lane text, node text, waiting text, failure text, checkpoint blob)
CREATE INDEX hypha_durable_queue_ready ON hypha_durable_queue (queue, due, seq) WHERE state = 'ready'
CREATE INDEX hypha_durable_queue_delayed ON hypha_durable_queue (due, seq) WHERE state = 'delayed'
CREATE INDEX hypha_durable_queue_alone ON hypha_durable_queue (due, seq) WHERE state = 'alone'
CREATE INDEX hypha_durable_queue_held ON hypha_durable_queue (lane, seq) WHERE state = 'held'
CREATE INDEX hypha_durable_queue_admitted ON hypha_durable_queue (lane) WHERE lane IS NOT NULL AND state IN ('ready', 'alone', 'running')
CREATE INDEX hypha_durable_queue_holders ON hypha_durable_queue (lane, seq) WHERE holds = 1
CREATE INDEX hypha_durable_queue_owners ON hypha_durable_queue (owner) WHERE owner IS NOT NULL
CREATE INDEX hypha_durable_queue_expiring ON hypha_durable_queue (expires) WHERE expires IS NOT NULL AND runs = 0
CREATE TABLE hypha_durable_outcomes ( seq integer PRIMARY KEY, ended bigint NOT NULL, cause bigint, attempt integer NOT NULL, step smallint NOT NULL, follows_parent smallint NOT NULL DEFAULT 0, state text NOT NULL, node text, result blob, failure text)
CREATE INDEX hypha_durable_outcomes_expiring ON hypha_durable_outcomes (ended) WHERE step = 0 AND state <> 'FAILED'
CREATE INDEX hypha_durable_outcomes_dead ON hypha_durable_outcomes (seq) WHERE step = 0 AND state = 'FAILED'
CREATE TABLE hypha_durable_waits ( seq bigint NOT NULL, kind text NOT NULL, name text NOT NULL, expires bigint, value text, state text NOT NULL DEFAULT 'open', PRIMARY KEY (seq, kind, name))
CREATE TABLE hypha_durable_notices (seq bigint NOT NULL)
CREATE INDEX hypha_durable_notices_calls ON hypha_durable_notices (seq)
CREATE TABLE hypha_durable_limits ( name text PRIMARY KEY, running integer NOT NULL, starts integer NOT NULL, period bigint NOT NULL)
CREATE TABLE hypha_durable_pokes (lane text NOT NULL, due bigint NOT NULL)
CREATE INDEX hypha_durable_pokes_lanes ON hypha_durable_pokes (lane)
CREATE INDEX hypha_durable_pokes_due ON hypha_durable_pokes (due)
CREATE TABLE hypha_durable_starts (lane text NOT NULL, expires bigint NOT NULL)
CREATE INDEX hypha_durable_starts_lanes ON hypha_durable_starts (lane, expires)
CREATE INDEX hypha_durable_starts_expiring ON hypha_durable_starts (expires)
CREATE TABLE hypha_durable_schedules ( name text PRIMARY KEY, expression text NOT NULL, zone text NOT NULL, function_name text NOT NULL, definition text NOT NULL, callers text NOT NULL, due bigint NOT NULL, last_seq bigint)
CREATE TABLE hypha_durable_pauses (function_name text PRIMARY KEY)
CREATE TABLE hypha_durable_leases ( id bigint PRIMARY KEY, node text NOT NULL, expires bigint NOT NULL, functions text NOT NULL)
CREATE INDEX hypha_durable_waits_groups ON hypha_durable_waits (seq, (CASE WHEN kind = 'message' AND state = 'taken' THEN 'taken' WHEN kind = 'message' OR (kind = 'signal came' AND value IS NULL) THEN 'arrived' WHEN kind = 'reply' AND value IS NOT NULL AND state = 'asked' THEN 'asked' WHEN kind = 'reply' AND value IS NOT NULL THEN 'unasked' END), expires) WHERE (CASE WHEN kind = 'message' AND state = 'taken' THEN 'taken' WHEN kind = 'message' OR (kind = 'signal came' AND value IS NULL) THEN 'arrived' WHEN kind = 'reply' AND value IS NOT NULL AND state = 'asked' THEN 'asked' WHEN kind = 'reply' AND value IS NOT NULL THEN 'unasked' END) IS NOT NULL
CREATE INDEX hypha_durable_waits_topics ON hypha_durable_waits (seq, substr(name, 1, instr(name, char(10)) - 1), expires) WHERE kind = 'message' AND state = 'open' AND substr(name, 1, instr(name, char(10)) - 1) IS NOT NULL
INSERT INTO hypha_durable_meta VALUES (1, '3710d969-f91d-423b-bc03-7a35d157d30c', 1041078456563)
INSERT INTO hypha_durable_calls VALUES (1, 'id', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'223c19bd036964', NULL, '[]', '', 'local', 2840140800767, 2840140800767)
INSERT INTO hypha_durable_calls VALUES (2, 'hypha:step/1/alert', 1, 3188622092320812878, 'test.once', '', 0, '', '{}', x'e8fe28c006616c657274', NULL, '[]', '', 'local', 2840140801849, 2840140801849)
INSERT INTO hypha_durable_outcomes VALUES (1, 2840140801945, NULL, 1, 0, 0, 'FAILED', 'local', NULL, '{"kind":"threw","nodes":["local"],"thrown":{"type":"java.lang.IllegalStateException","message":"broken","superclasses":["java.lang.RuntimeException","java.lang.Exception","java.lang.Throwable"],"givenUp":false,"frames":[{"type":"dev.hypha.durable.DroppedMarkerTest","method":"order","file":"DroppedMarkerTest.java","line":40},{"type":"dev.hypha.durable.DroppedMarkerTest","method":"lambda$release$0","file":"DroppedMarkerTest.java","line":47},{"type":"dev.hypha.durable.Scripts","method":"run","file":"Scripts.java","line":36},{"type":"dev.hypha.durable.Scripts","method":"repeatable","file":"Scripts.java","line":46},{"type":"[node local]","method":"[attempt 1]","file":"task 677f1bb46771265a-1","line":-1}],"cause":null,"suppressed":[]}}')
INSERT INTO hypha_durable_outcomes VALUES (2, 2840140801871, NULL, 1, 1, 0, 'SUCCEEDED', 'local', x'd446658b0b616c65727420646f6e65', NULL)
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'marker bank', 2, '2840140800966', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal', 'first', 2926540801006, '""', 'read')
INSERT INTO hypha_durable_waits VALUES (1, 'signal began', 'first', 2840140801006, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'signal first', 3, '2840140801006', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal came', 'first', 2840140801479, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'unasked bank', 5, '2840140801532', 'aside')
INSERT INTO hypha_durable_waits VALUES (1, 'signal', 'second', 2926540801535, '""', 'read')
INSERT INTO hypha_durable_waits VALUES (1, 'signal began', 'second', 2840140801535, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'signal second', 6, '2840140801535', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal came', 'second', 2840140801819, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'reasked bank', 8, '2840140801845', 'aside')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'step alert', 9, '2840140801848', 'open')
INSERT INTO hypha_durable_leases VALUES (4288451460828228720, 'local', 1799065945246, '[2,2719371669771359108,-5759180961413634392,3188622092320812878,-8328356570884505474,7473004532350907817,-4930071868846614895,-3270446183365820297,4592626415439006521]')
UPDATE hypha_durable_tokens SET last = 1000
