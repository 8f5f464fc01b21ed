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
INSERT INTO hypha_durable_meta VALUES (1, '3956157d-9725-40a3-8960-78dff9be5345', 1041347736962)
INSERT INTO hypha_durable_calls VALUES (1, 'closing', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'a4ae1bf608636c6f73696e67', NULL, '[]', '', 'local', 2840140801276, 2840140801276)
INSERT INTO hypha_durable_calls VALUES (2, 'export', NULL, 3188622092320812878, 'test.once', '', 0, '', '{}', x'c72b821c076578706f7274', NULL, '[]', '', 'local', 2840140801548, 2840140801548)
INSERT INTO hypha_durable_calls VALUES (3, 'hypha:step/1/tell', 1, 3188622092320812878, 'test.once', '', 0, '', '{}', x'11dafaf20574656c6c', NULL, '[]', '', 'local', 2840140802064, 2840140802064)
INSERT INTO hypha_durable_calls VALUES (4, 'polling', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'fa5f853708706f6c6c696e67', NULL, '[]', '', 'local', 2840140802127, 2840140802127)
INSERT INTO hypha_durable_calls VALUES (5, 'hypha:step/4/late', 4, 3188622092320812878, 'test.once', '', 0, '', '{}', x'4a4765c6056c617465', NULL, '[]', '', 'local', 2840140802134, 2840227202134)
INSERT INTO hypha_durable_queue VALUES (4, -2859915299796030518, 3200000000000000, NULL, NULL, 8, 0, 1, 1, 0, 1, 0, 1, 0, 0, '', 'ready', NULL, 'local', 'waits for ''hypha:step/4/late''' || char(10) || '{"format":1,"until":3200000000000000,"calls":[5]}', NULL, NULL)
INSERT INTO hypha_durable_queue VALUES (5, -3894256582222570426, 2840227202134, NULL, NULL, 0, 0, 1, 0, 1, 1, 0, 0, 0, 0, '', 'ready', NULL, NULL, NULL, NULL, NULL)
INSERT INTO hypha_durable_outcomes VALUES (1, 2840140802110, NULL, 1, 0, 0, 'FAILED', 'local', NULL, '{"kind":"threw","nodes":["local"],"thrown":{"type":"dev.hypha.CallFailedException","message":"HYP-CALL-001 test.once [export]: the function threw java.lang.IllegalStateException: export is broken on node local","superclasses":["java.lang.RuntimeException","java.lang.Exception","java.lang.Throwable"],"givenUp":false,"frames":[{"type":"dev.hypha.Outcome$Failed","method":"orThrow","file":"Outcome.java","line":34},{"type":"dev.hypha.durable.Submitted","method":"join","file":"Submitted.java","line":26},{"type":"dev.hypha.durable.ReleasedAttemptsTest","method":"closing","file":"ReleasedAttemptsTest.java","line":33},{"type":"dev.hypha.durable.Scripts","method":"run","file":"Scripts.java","line":36},{"type":"dev.hypha.durable.Scripts","method":"repeatable","file":"Scripts.java","line":46},{"type":"[node local]","method":"[attempt 1]","file":"task 08de6b76d28165b6-5","line":-1}],"cause":{"type":"java.lang.IllegalStateException","message":"export is broken","superclasses":["java.lang.RuntimeException","java.lang.Exception","java.lang.Throwable"],"givenUp":false,"frames":[{"type":"dev.hypha.durable.WithWorkers","method":"lambda$failAlways$0","file":"WithWorkers.java","line":188},{"type":"dev.hypha.durable.Scripts","method":"run","file":"Scripts.java","line":36},{"type":"dev.hypha.durable.Scripts","method":"once","file":"Scripts.java","line":51},{"type":"[node local]","method":"[attempt 1]","file":"task 08de6b76d28165b6-2","line":-1}],"cause":null,"suppressed":[]},"suppressed":[]}}')
INSERT INTO hypha_durable_outcomes VALUES (2, 2840140801857, NULL, 1, 0, 0, 'FAILED', 'local', NULL, '{"kind":"threw","nodes":["local"],"thrown":{"type":"java.lang.IllegalStateException","message":"export is broken","superclasses":["java.lang.RuntimeException","java.lang.Exception","java.lang.Throwable"],"givenUp":false,"frames":[{"type":"dev.hypha.durable.WithWorkers","method":"lambda$failAlways$0","file":"WithWorkers.java","line":188},{"type":"dev.hypha.durable.Scripts","method":"run","file":"Scripts.java","line":36},{"type":"dev.hypha.durable.Scripts","method":"once","file":"Scripts.java","line":51},{"type":"[node local]","method":"[attempt 1]","file":"task 08de6b76d28165b6-2","line":-1}],"cause":null,"suppressed":[]}}')
INSERT INTO hypha_durable_outcomes VALUES (3, 2840140802083, NULL, 1, 1, 0, 'SUCCEEDED', 'local', x'7aac84f00a74656c6c20646f6e65', NULL)
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'request a529f86f002ed0af#1', 2, '2840140801554', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'answer', 'a529f86f002ed0af#1', NULL, '{"json":"{\"seq\":2,\"earlier\":null}","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (2, 'submitter', '1', NULL, '', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'answer', '8ee45b003842ac42#1', NULL, '{"json":"{\"function\":\"test.once\",\"ended\":true,\"result\":null,\"failure\":\"{\\\"kind\\\":\\\"threw\\\",\\\"nodes\\\":[\\\"local\\\"],\\\"thrown\\\":{\\\"type\\\":\\\"java.lang.IllegalStateException\\\",\\\"message\\\":\\\"export is broken\\\",\\\"superclasses\\\":[\\\"java.lang.RuntimeException\\\",\\\"java.lang.Exception\\\",\\\"java.lang.Throwable\\\"],\\\"givenUp\\\":false,\\\"frames\\\":[{\\\"type\\\":\\\"dev.hypha.durable.WithWorkers\\\",\\\"method\\\":\\\"lambda$failAlways$0\\\",\\\"file\\\":\\\"WithWorkers.java\\\",\\\"line\\\":188},{\\\"type\\\":\\\"dev.hypha.durable.Scripts\\\",\\\"method\\\":\\\"run\\\",\\\"file\\\":\\\"Scripts.java\\\",\\\"line\\\":36},{\\\"type\\\":\\\"dev.hypha.durable.Scripts\\\",\\\"method\\\":\\\"once\\\",\\\"file\\\":\\\"Scripts.java\\\",\\\"line\\\":51},{\\\"type\\\":\\\"[node local]\\\",\\\"method\\\":\\\"[attempt 1]\\\",\\\"file\\\":\\\"task 08de6b76d28165b6-2\\\",\\\"line\\\":-1}],\\\"cause\\\":null,\\\"suppressed\\\":[]}}\"}","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'step tell', 5, '2840140802063', 'open')
INSERT INTO hypha_durable_waits VALUES (3, 'watcher', '1', NULL, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'escaped', '8ee45b003842ac42#1', NULL, '', 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'history', 'step late', 9, '2840140802134', 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'provisional', 'f65a024dbb80511d#1', NULL, '{"json":"{\"function\":\"\",\"ended\":false,\"result\":null,\"failure\":null}","refusal":null}', 'open')
INSERT INTO hypha_durable_waits VALUES (5, 'watcher', '4', NULL, NULL, 'open')
INSERT INTO hypha_durable_leases VALUES (3560530968509565331, 'local', 1798796664303, '[2,-4930071868846614895,-3270446183365820297,2719371669771359108,3188622092320812878,4592626415439006521,7473004532350907817,-8328356570884505474]')
UPDATE hypha_durable_tokens SET last = 1000
