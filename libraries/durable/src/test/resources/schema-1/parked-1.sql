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
INSERT INTO hypha_durable_meta VALUES (1, '4867c36c-48ac-4051-91d2-d5b2ba57c1bd', 1041609283651)
INSERT INTO hypha_durable_calls VALUES (1, 'order', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'a0d3cf42066f72646572', NULL, '[]', '', 'local', 2840140800865, 2840140800865)
INSERT INTO hypha_durable_calls VALUES (2, 'hypha:step/1/late', 1, 3188622092320812878, 'test.once', '', 0, '', '{}', x'4a4765c6056c617465', NULL, '[]', '', 'local', 2840140801288, 2840227201288)
INSERT INTO hypha_durable_calls VALUES (3, 'voucher', NULL, 3188622092320812878, 'test.once', '', 0, '', '{}', x'3bb4ed9808766f7563686572', NULL, '[]', '', 'local', 2840140801450, 2840140801450)
INSERT INTO hypha_durable_queue VALUES (1, -2859915299796030518, 2926540801587, NULL, NULL, 3, 0, 1, 2, 0, 1, 0, 1, 0, 0, '', 'ready', NULL, 'local', 'waits for ''hypha:step/1/late''' || char(10) || '{"format":1,"until":2926540801587,"calls":[2]}', NULL, NULL)
INSERT INTO hypha_durable_queue VALUES (2, -3894256582222570426, 2840227201288, NULL, NULL, 0, 0, 1, 0, 1, 1, 0, 0, 0, 0, '', 'ready', NULL, NULL, NULL, NULL, NULL)
INSERT INTO hypha_durable_outcomes VALUES (3, 2840140801486, NULL, 1, 0, 0, 'SUCCEEDED', 'local', x'd754981a0d766f756368657220646f6e65', NULL)
INSERT INTO hypha_durable_waits VALUES (1, 'message', 'paid' || char(10) || '1', 2840140800925, '500', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'compensation', 'refund', 0, '{"id":"hypha:compensation/1/refund","call":{"kind":{"functionId":3188622092320812878,"function":"test.once","priority":0,"placement":""},"options":"{}","arguments":"xcfTVgdyZWZ1bmQ="},"timing":{"delay":0,"at":null,"longestWait":null},"lane":"hypha.compensations/1","origin":{"node":"","callers":[],"trace":null}}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'final', '', NULL, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'answer', '9eccb8c04414718e#1', NULL, '{"json":"{\"function\":\"\",\"ended\":false,\"result\":null,\"failure\":null}","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'answer', 'abaee1f152b89b1a#1', NULL, '{"json":"{\"id\":\"hypha:step/1/late\",\"function\":\"test.once\",\"state\":\"DELAYED\",\"reason\":\"it is due at 2060-01-02T00:00:01.288Z\",\"attempt\":1,\"submitted\":\"2060-01-01T00:00:01.288Z\",\"due\":\"2060-01-02T00:00:01.288Z\",\"ended\":null,\"node\":null,\"parent\":\"order\",\"limit\":null,\"key\":null}","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'answer', '6574f7947730ccaf#1', NULL, '{"json":"{\"seq\":3,\"earlier\":null}","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'submitter', '1', NULL, '', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'answer', '9012853cab893994#1', NULL, '{"json":"{\"function\":\"test.once\",\"ended\":true,\"result\":\"11SYGg12b3VjaGVyIGRvbmU=\",\"failure\":null}","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'first', 'first', 2926540801567, '{"kind":"MESSAGE","name":"paid"}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'first began', 'first', 2840140801567, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'first came', 'first', 2840140801577, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'deadline', '9eccb8c04414718e#2', 2926540801587, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'watcher', '1', NULL, NULL, 'open')
INSERT INTO hypha_durable_leases VALUES (1291418166420621124, 'local', 1798535117210, '[2,-4930071868846614895,-3270446183365820297,2719371669771359108,3188622092320812878,4592626415439006521,7473004532350907817]')
UPDATE hypha_durable_tokens SET last = 1000
