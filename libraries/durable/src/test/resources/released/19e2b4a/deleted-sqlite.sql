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
INSERT INTO hypha_durable_meta VALUES (1, 'd81f733c-db64-4196-81a1-27f389782b7e', 1041078472117)
INSERT INTO hypha_durable_calls VALUES (1, 'hypha:ended/1/booking', 0, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'80dfc1d00573616761', 'customer/17', '[]', '', 'local', 2840140800707, 2840140800707)
INSERT INTO hypha_durable_calls VALUES (2, 'hypha:compensation/1/release', NULL, 3188622092320812878, 'test.once', '', 0, '', '{"undoes":"test.repeatable"}', x'9c4128850872656c65617365', 'hypha.compensations/1', '[]', '', '', 2840140801240, 2840140801240)
INSERT INTO hypha_durable_queue VALUES (1, -2859915299796030518, 2840140800780, NULL, NULL, 1, 0, 1, 1, 0, 1, 1, 1, 0, 0, '', 'dead', 'customer/17', 'local', NULL, NULL, NULL)
INSERT INTO hypha_durable_queue VALUES (2, -3894256582222570426, 2840140801281, NULL, NULL, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, '', 'ready', 'hypha.compensations/1', NULL, NULL, NULL, NULL)
INSERT INTO hypha_durable_outcomes VALUES (1, 2840140801109, NULL, 1, 1, 0, 'CANCELLED', 'local', NULL, '{"kind":"threw","nodes":["local"],"thrown":{"type":"java.lang.IllegalStateException","message":"sold out","superclasses":["java.lang.RuntimeException","java.lang.Exception","java.lang.Throwable"],"givenUp":false,"frames":[{"type":"dev.hypha.durable.DeletedFormatTest","method":"lambda$write$0","file":"DeletedFormatTest.java","line":37},{"type":"dev.hypha.durable.Scripts","method":"run","file":"Scripts.java","line":36},{"type":"dev.hypha.durable.Scripts","method":"repeatable","file":"Scripts.java","line":46},{"type":"[node local]","method":"[attempt 1]","file":"task 2685c2b59c382d06-1","line":-1}],"cause":null,"suppressed":[]}}')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'compensation release', 2, '2840140801028', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'compensation', 'release', 0, '{"id":"hypha:compensation/1/release","call":{"kind":{"functionId":3188622092320812878,"function":"test.once","priority":0,"placement":""},"options":"{}","arguments":"nEEohQhyZWxlYXNl"},"timing":{"delay":0,"at":null,"longestWait":null},"lane":"hypha.compensations/1","origin":{"node":"","callers":[],"trace":null}}', 'over')
INSERT INTO hypha_durable_waits VALUES (0, 'undoing', '1', 2, '1', 'open')
INSERT INTO hypha_durable_limits VALUES ('customer', 1, 2147483647, 1000)
INSERT INTO hypha_durable_limits VALUES ('hypha.compensations', 1, 2147483647, 1000)
INSERT INTO hypha_durable_pauses VALUES ('test.once')
INSERT INTO hypha_durable_leases VALUES (6428731037383272909, 'local', 1799065928522, '[2,2719371669771359108,-5759180961413634392,3188622092320812878,-8328356570884505474,7473004532350907817,-4930071868846614895,-3270446183365820297,4592626415439006521]')
UPDATE hypha_durable_tokens SET last = 1000
