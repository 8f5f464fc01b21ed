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
INSERT INTO hypha_durable_meta VALUES (1, 'baeae21d-d7f9-4465-8232-973d01b390f4', 0)
INSERT INTO hypha_durable_calls VALUES (1, 'done', NULL, 3188622092320812878, 'test.once', '', 0, '', '{}', x'd077cc2505646f6e65', NULL, '[]', '', 'local', 1799062719394, 1799062719394)
INSERT INTO hypha_durable_calls VALUES (2, 'dead', NULL, 3188622092320812878, 'test.once', '', 0, '', '{}', x'b25b29130564656164', 'orders/k', '[]', '', 'local', 1799062719526, 1799062719526)
INSERT INTO hypha_durable_calls VALUES (3, 'held', NULL, 3188622092320812878, 'test.once', '', 0, '', '{}', x'ff0141150568656c64', 'orders/k', '[]', '', 'local', 1799062719713, 1799062719713)
INSERT INTO hypha_durable_calls VALUES (4, 'parent', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'0cb4f70e07706172656e74', NULL, '[]', '', 'local', 1799062719720, 1799062719720)
INSERT INTO hypha_durable_calls VALUES (5, 'long', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', x'c708df34056c6f6e67', NULL, '[]', '', 'local', 1799062719746, 1799062719746)
INSERT INTO hypha_durable_calls VALUES (6, 'lost', NULL, 3188622092320812878, 'test.once', '', 0, '', '{}', x'3bff203d056c6f7374', NULL, '[]', '', 'local', 1799062719754, 1799062719754)
INSERT INTO hypha_durable_calls VALUES (7, 'hypha:step/4/first', 4, 3188622092320812878, 'test.once', '', 0, '', '{}', x'0e92febc0573746570', NULL, '[]', '', 'local', 1799062719788, 1799062719788)
INSERT INTO hypha_durable_calls VALUES (8, 'delayed', NULL, 2719371669771359108, 'test.repeatable', '', 3, '{"required":[{"requirements":[{"key":"gpu","operator":"DOES_NOT_EXIST","values":[]}]}],"preferred":[],"tolerations":[{"key":"spot","operator":"EXISTS","value":"","effect":"NO_EXECUTE","lasting":"PT1H"}],"node":null,"resources":{}}', '{"name":"all options","timeout":"PT1H","retries":{"policy":{"attempts":3,"pause":"PT0.05S","pauseMax":"PT2S"},"except":["java.io.IOException"],"evenIfChildrenGaveUp":false}}', x'e24c1f6e0864656c61796564', NULL, '[]', '', 'local', 1799062719891, 1799321919891)
INSERT INTO hypha_durable_queue VALUES (2, -3894256582222570426, 1799062719545, NULL, NULL, 2, 3600000, 1, 1, 0, 0, 1, 0, 0, 0, '', 'dead', 'orders/k', 'local', NULL, NULL, NULL)
INSERT INTO hypha_durable_queue VALUES (3, -3894256582222570426, 1799062719713, NULL, NULL, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 'held', 'orders/k', NULL, NULL, NULL, NULL)
INSERT INTO hypha_durable_queue VALUES (4, -2859915299796030518, 1799062719720, NULL, 2429170688665769654, 3, 0, 1, 1, 0, 1, 0, 1, 0, 0, '', 'running', NULL, 'local', 'sleeps in ''cooling-off'' until 2027-01-18T11:38:39.901Z' || char(10) || '{"format":1,"until":1800272319901}', NULL, NULL)
INSERT INTO hypha_durable_queue VALUES (5, -2859915299796030518, 1799062719746, NULL, 2429170688665769654, 4, 0, 1, 1, 0, 0, 0, 1, 0, 0, '', 'running', NULL, 'local', NULL, NULL, x'96ee80ac00ff1c000e90c94452b8334c10031cedf8f6a203240dcd2014050a')
INSERT INTO hypha_durable_queue VALUES (6, -3894256582222570426, 1799062719754, NULL, 2429170688665769654, 5, 0, 1, 1, 0, 0, 0, 0, 0, 0, '', 'running', NULL, 'local', NULL, NULL, NULL)
INSERT INTO hypha_durable_queue VALUES (8, 5355152623251393676, 1799321919891, NULL, NULL, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 'ready', NULL, NULL, NULL, NULL, NULL)
INSERT INTO hypha_durable_outcomes VALUES (1, 1799062719504, NULL, 1, 0, 0, 'SUCCEEDED', 'local', x'80d4c32d0a646f6e6520646f6e65', NULL)
INSERT INTO hypha_durable_outcomes VALUES (2, 1799062719623, NULL, 1, 0, 0, 'FAILED', 'local', NULL, '{"kind":"threw","nodes":["local"],"thrown":{"type":"java.io.IOException","message":"no p\u00E4per","superclasses":["java.lang.Exception","java.lang.Throwable"],"givenUp":false,"frames":[{"type":"shop.Printer","method":"print","file":null,"line":7},{"type":"[node local]","method":"[attempt 1]","file":"task c635601a731ae9ac-2","line":-1}],"cause":null,"suppressed":[]}}')
INSERT INTO hypha_durable_outcomes VALUES (7, 1799062719818, NULL, 1, 1, 0, 'SUCCEEDED', 'local', x'4457f0b40a7374657020646f6e65', NULL)
INSERT INTO hypha_durable_waits VALUES (4, 'signal', 'approval', NULL, '"ann"', 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'signal came', 'approval', 1799062719738, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'history', 'step first', 6, '1799062719788', 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'sleep', 'cooling-off', 1800272319901, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'sleep began', 'cooling-off', 1799062719901, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (4, 'history', 'sleep cooling-off', 8, '1799062719901', 'open')
INSERT INTO hypha_durable_limits VALUES ('orders', 1, 5, 3600000)
INSERT INTO hypha_durable_starts VALUES ('orders/k', 1799066319553)
INSERT INTO hypha_durable_schedules VALUES ('yearly', '30 2 1 1 *', 'Europe/Berlin', 'test.once', '{"kind":{"functionId":3188622092320812878,"function":"test.once","priority":0,"placement":""},"options":"{}","arguments":"E3/10QdyZXBvcnQ="}', '[]', 1830303000000, NULL)
INSERT INTO hypha_durable_pauses VALUES ('test.fill')
INSERT INTO hypha_durable_leases VALUES (2429170688665769654, 'local', 1799066319260, '[2,2719371669771359108,-5759180961413634392,3188622092320812878,-8328356570884505474,7473004532350907817,-4930071868846614895,-3270446183365820297,4592626415439006521]')
UPDATE hypha_durable_tokens SET last = 1000
