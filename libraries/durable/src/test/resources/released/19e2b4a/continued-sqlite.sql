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
INSERT INTO hypha_durable_meta VALUES (1, '21b3d0e1-fbb5-4769-917c-a6b16a19f047', 1041078480008)
INSERT INTO hypha_durable_calls VALUES (1, 'rental', NULL, 2719371669771359108, 'test.repeatable', '', 0, '{"required":[{"requirements":[{"key":"zone","operator":"IN","values":["nowhere"]}]}],"preferred":[],"tolerations":[],"node":null,"resources":{}}', '{}', x'5a550455056e657874', NULL, '[]', '', 'local', 2840140801139, 2840140800689)
INSERT INTO hypha_durable_calls VALUES (2, 'delivery', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'98196e0106747261636b', NULL, '[]', '', 'local', 2840140801042, 2840140800699)
INSERT INTO hypha_durable_calls VALUES (3, 'hypha:step/2/scan', 2, 3188622092320812878, 'test.once', '', 0, '', '{}', x'f86cfecb057363616e', NULL, '[]', '', 'local', 2840140801828, 2840140801828)
INSERT INTO hypha_durable_calls VALUES (4, 'order', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'a0d3cf42066f72646572', NULL, '[]', '', 'local', 2840140802003, 2840140802003)
INSERT INTO hypha_durable_calls VALUES (5, 'hypha:step/4/old bank', 4, 3188622092320812878, 'test.once', '', 0, '', '{}', x'1aca9e81096f6c642062616e6b', NULL, '[]', '', 'local', 2840140802109, 2840140802109)
INSERT INTO hypha_durable_queue VALUES (1, 9175959723396323328, 2840140801139, NULL, NULL, 1, 0, 1, 1, 0, 1, 0, 1, 0, 0, '', 'ready', NULL, 'local', NULL, NULL, NULL)
INSERT INTO hypha_durable_queue VALUES (2, -2859915299796030518, 2926540801952, NULL, NULL, 9, 0, 1, 3, 0, 1, 0, 1, 0, 0, '', 'ready', NULL, 'local', 'awaits the signal ''go'' until 2062-09-27T00:00:01.952Z' || char(10) || '{"format":1,"until":2926540801952,"signals":["go"]}', NULL, x'1c37d86300ff1c000e90c94452b8334c10031cedf8f6a203240dcd20140502')
INSERT INTO hypha_durable_queue VALUES (4, -2859915299796030518, 2926540802130, NULL, NULL, 19, 0, 1, 3, 0, 1, 0, 1, 0, 0, '', 'ready', NULL, 'local', 'awaits the signal ''go'' until 2062-09-27T00:00:02.130Z' || char(10) || '{"format":1,"until":2926540802130,"signals":["go"]}', NULL, NULL)
INSERT INTO hypha_durable_outcomes VALUES (3, 2840140801873, NULL, 1, 1, 0, 'SUCCEEDED', 'local', x'56eb86400a7363616e20646f6e65', NULL)
INSERT INTO hypha_durable_outcomes VALUES (5, 2840140802119, NULL, 1, 1, 0, 'SUCCEEDED', 'local', x'dbed5eae0e6f6c642062616e6b20646f6e65', NULL)
INSERT INTO hypha_durable_waits VALUES (2, 'final', '', NULL, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'continued', '', 1, '{"kind":{"functionId":2719371669771359108,"function":"test.repeatable","priority":0,"placement":""},"options":"{}","arguments":"HhwajAlkZWxpdmVyeQ=="}', 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'history', 'final ', NULL, NULL, 'aside')
INSERT INTO hypha_durable_waits VALUES (1, 'continued', '', 1, '{"kind":{"functionId":2719371669771359108,"function":"test.repeatable","priority":0,"placement":""},"options":"{}","arguments":"+2Jw/AdyZW50YWw="}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'carried', 'disk', -1, '{"id":"hypha:compensation/1/disk","call":{"kind":{"functionId":3188622092320812878,"function":"test.once","priority":0,"placement":""},"options":"{}","arguments":"NMXs+w5mcmVlIHRoZSBkaXNr"},"timing":{"delay":0,"at":null,"longestWait":null},"lane":"hypha.compensations/1","origin":{"node":"","callers":[],"trace":null}}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'carried', 'machine', -2, '{"id":"hypha:compensation/1/machine","call":{"kind":{"functionId":3188622092320812878,"function":"test.once","priority":0,"placement":""},"options":"{}","arguments":"g9eh5hFmcmVlIHRoZSBtYWNoaW5l"},"timing":{"delay":0,"at":null,"longestWait":null},"lane":"hypha.compensations/1","origin":{"node":"","callers":[],"trace":null}}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'carried place', 'disk', 4, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'carried place', 'machine', 3, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'history', 'checkpoint 9d51b4cc', 6, '2840140801825', 'aside')
INSERT INTO hypha_durable_waits VALUES (2, 'history', 'step scan', 7, '2840140801828', 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'signal', 'go', 2926540801952, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'signal began', 'go', 2840140801952, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'history', 'signal go', 11, '2840140801952', 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'history', 'marker bank', 13, '2840140802030', 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'signal', 'pay', 2926540802033, '""', 'read')
INSERT INTO hypha_durable_waits VALUES (4, 'signal began', 'pay', 2840140802033, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'history', 'signal pay', 14, '2840140802033', 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'signal came', 'pay', 2840140802078, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'history', 'unasked bank', 16, '2840140802103', 'aside')
INSERT INTO hypha_durable_waits VALUES (4, 'history', 'step old bank', 17, '2840140802109', 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'signal', 'go', 2926540802130, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'signal began', 'go', 2840140802130, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'history', 'signal go', 20, '2840140802130', 'open')
INSERT INTO hypha_durable_leases VALUES (5604407367603264191, 'local', 1799065920666, '[2,2719371669771359108,-5759180961413634392,3188622092320812878,-8328356570884505474,7473004532350907817,-4930071868846614895,-3270446183365820297,4592626415439006521]')
UPDATE hypha_durable_tokens SET last = 1000
