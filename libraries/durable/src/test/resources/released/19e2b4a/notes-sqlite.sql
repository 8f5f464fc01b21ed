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
INSERT INTO hypha_durable_meta VALUES (1, 'b11d98aa-1370-4022-a8ca-f8ef23d0e842', 1041078432335)
INSERT INTO hypha_durable_calls VALUES (1, 'order', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'a0d3cf42066f72646572', NULL, '[]', '', 'local', 2840140801013, 2840140801013)
INSERT INTO hypha_durable_calls VALUES (2, 'hypha:step/1/bill', 1, 3188622092320812878, 'test.once', '', 0, '', '{}', x'9a74c3620562696c6c', NULL, '[]', '', 'local', 2840140801249, 2840140801249)
INSERT INTO hypha_durable_calls VALUES (3, 'unread', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'cb47632707756e72656164', NULL, '[]', '', 'local', 2840140801933, 2840140801933)
INSERT INTO hypha_durable_queue VALUES (1, -2859915299796030518, 2926540801913, NULL, NULL, 6, 0, 1, 3, 0, 1, 0, 1, 0, 0, '', 'ready', NULL, 'local', 'awaits the signal ''go'' until 2062-09-27T00:00:01.913Z' || char(10) || '{"format":1,"until":2926540801913,"signals":["go"]}', NULL, NULL)
INSERT INTO hypha_durable_outcomes VALUES (2, 2840140801419, NULL, 1, 1, 0, 'SUCCEEDED', 'local', x'5fdf89ca0a62696c6c20646f6e65', NULL)
INSERT INTO hypha_durable_outcomes VALUES (3, 2840140801972, NULL, 1, 0, 0, 'SUCCEEDED', 'local', x'a016d05201', NULL)
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'step bill', 2, '2840140801248', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal', 'pay', 2926540801670, '", "', 'read')
INSERT INTO hypha_durable_waits VALUES (1, 'signal began', 'pay', 2840140801670, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'signal pay', 5, '2840140801670', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal came', 'pay', 2840140801807, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'unpatched early', 7, '2840140801884', 'aside')
INSERT INTO hypha_durable_waits VALUES (1, 'answer', 'the marker ''early''', NULL, '{"json":"false","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'marker late', 8, '2840140801906', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal', 'go', 2926540801913, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal began', 'go', 2840140801913, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'signal go', 9, '2840140801913', 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'signal', 'aproved', NULL, '""', 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'signal came', 'aproved', 2840140801937, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'signal', 'go', 2926540801960, '""', 'read')
INSERT INTO hypha_durable_waits VALUES (3, 'signal came', 'go', 2840140801945, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'signal began', 'go', 2840140801960, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'history', 'signal go', 11, '2840140801960', 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'unread signals', '', 1, NULL, 'open')
INSERT INTO hypha_durable_leases VALUES (5740425705575349852, 'local', 1799065969457, '[2,2719371669771359108,-5759180961413634392,3188622092320812878,-8328356570884505474,7473004532350907817,-4930071868846614895,-3270446183365820297,4592626415439006521]')
UPDATE hypha_durable_tokens SET last = 1000
