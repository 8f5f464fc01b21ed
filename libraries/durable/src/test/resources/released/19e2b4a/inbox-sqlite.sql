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
INSERT INTO hypha_durable_meta VALUES (1, '56d9285f-a25f-47fd-a1ee-d6af272442aa', 1041078439570)
INSERT INTO hypha_durable_calls VALUES (1, 'account', NULL, -8328356570884505474, 'dev.hypha.durable.Bank.account', '', 0, '', '{}', x'5517fbc7e803000000000000', NULL, '[]', '', 'local', 2840140800739, 2840140800739)
INSERT INTO hypha_durable_calls VALUES (2, 'transfer', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'1e09dbe5097472616e73666572', NULL, '[]', '', 'local', 2840140800768, 2840140800768)
INSERT INTO hypha_durable_calls VALUES (3, 'order', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'a0d3cf42066f72646572', NULL, '[]', '', 'local', 2840140801445, 2840144401445)
INSERT INTO hypha_durable_queue VALUES (1, 6123850274549514321, 2871676801218, NULL, NULL, 1, 0, 1, 1, 0, 0, 0, 1, 0, 0, '', 'ready', NULL, 'local', 'awaits a message of ''book'' as ''booking 1'' until 2060-12-31T00:00:01.218Z' || char(10) || '{"format":1,"until":2871676801218,"signals":["booking 1"],"topics":["book"]}', NULL, NULL)
INSERT INTO hypha_durable_queue VALUES (2, -2859915299796030518, 2926540801430, NULL, NULL, 8, 0, 1, 2, 0, 0, 0, 1, 0, 0, '', 'ready', NULL, 'local', 'awaits the signal ''go'' until 2062-09-27T00:00:01.430Z' || char(10) || '{"format":1,"until":2926540801430,"signals":["go"]}', NULL, NULL)
INSERT INTO hypha_durable_queue VALUES (3, -2859915299796030518, 2840144401445, NULL, NULL, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 'ready', NULL, NULL, NULL, NULL, NULL)
INSERT INTO hypha_durable_waits VALUES (1, 'signal', 'booking 0', 2871676801032, '-100', 'read')
INSERT INTO hypha_durable_waits VALUES (1, 'signal began', 'booking 0', 2840140801032, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'signal booking 0', 3, '2840140801032', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'message', 'book' || char(10) || 'debit', 2840140801064, '-100', 'taken')
INSERT INTO hypha_durable_waits VALUES (1, 'reply', 'book' || char(10) || 'debit', 1002840140801204, '{"json":"900","refusal":null}', 'asked')
INSERT INTO hypha_durable_waits VALUES (0, 'asker', '0e1c92604c435c0f 2', 0, 'account' || char(10) || 'book' || char(10) || 'debit', 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'history', 'request 2c2cc093c596b849#1', 4, '2840140801085', 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'answer', '2c2cc093c596b849#1', NULL, '{"json":"true","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal came', 'booking 0', 2840140801166, 'book' || char(10) || 'debit', 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'deadline', '9c70f66a0aa8cb69#1', 2840918401179, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'published', 'balance', NULL, '900', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'reply booking 0', 6, '2840140801204', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal', 'booking 1', 2871676801218, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal began', 'booking 1', 2840140801218, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'signal booking 1', 7, '2840140801218', 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'provisional', '9c70f66a0aa8cb69#1', NULL, '{"json":"{\"answer\":{\"json\":\"900\",\"refusal\":null}}","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'answer', '9c70f66a0aa8cb69#1', NULL, '{"json":"{\"answer\":{\"json\":\"900\",\"refusal\":null}}","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'signal', 'go', 2926540801430, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'signal began', 'go', 2840140801430, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'history', 'signal go', 9, '2840140801430', 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'message', 'other' || char(10) || 'last of a burst', 2840158801452, '"0"', 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'signal', 'stop', NULL, 'true', 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'signal came', 'stop', 2840158801453, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'signal sent', 'stop', 2840140801461, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'message', 'item' || char(10) || '1', 2840158801454, '"tea"', 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'message sent', 'item' || char(10) || '1', 2840140801466, NULL, 'open')
INSERT INTO hypha_durable_notices VALUES (3)
INSERT INTO hypha_durable_notices VALUES (3)
INSERT INTO hypha_durable_notices VALUES (3)
INSERT INTO hypha_durable_leases VALUES (3322515781389361433, 'local', 1799065961154, '[2,2719371669771359108,-5759180961413634392,3188622092320812878,-8328356570884505474,7473004532350907817,-4930071868846614895,-3270446183365820297,4592626415439006521]')
UPDATE hypha_durable_tokens SET last = 1000
