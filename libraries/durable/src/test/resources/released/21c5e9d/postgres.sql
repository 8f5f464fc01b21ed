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
INSERT INTO hypha_durable_meta OVERRIDING SYSTEM VALUE VALUES (1, '14c0f298-81bf-4d39-99ac-6abcbd3adee7', 0)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (1, 'done', NULL, 3188622092320812878, 'test.once', '', 0, '', '{}', '\xd077cc2505646f6e65', NULL, '[]', '', 'local', 1798793009190, 1798793009190)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (2, 'dead', NULL, 3188622092320812878, 'test.once', '', 0, '', '{}', '\xb25b29130564656164', 'orders/k', '[]', '', 'local', 1798793009222, 1798793009222)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (3, 'held', NULL, 3188622092320812878, 'test.once', '', 0, '', '{}', '\xff0141150568656c64', 'orders/k', '[]', '', 'local', 1798793009262, 1798793009262)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (4, 'parent', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', '\x0cb4f70e07706172656e74', NULL, '[]', '', 'local', 1798793009271, 1798793009271)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (5, 'long', NULL, 2719371669771359108, 'test.repeatable', '', 0, '', '{}', '\xc708df34056c6f6e67', NULL, '[]', '', 'local', 1798793009294, 1798793009294)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (6, 'lost', NULL, 3188622092320812878, 'test.once', '', 0, '', '{}', '\x3bff203d056c6f7374', NULL, '[]', '', 'local', 1798793009297, 1798793009297)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (7, 'delayed', NULL, 2719371669771359108, 'test.repeatable', '', 3, '{"required":[{"requirements":[{"key":"gpu","operator":"DOES_NOT_EXIST","values":[]}]}],"preferred":[],"tolerations":[{"key":"spot","operator":"EXISTS","value":"","effect":"NO_EXECUTE","lasting":"PT1H"}],"node":null,"resources":{}}', '{"name":"all options","timeout":"PT1H","retries":{"policy":{"attempts":3,"pause":"PT0.05S","pauseMax":"PT2S"},"except":["java.io.IOException"],"evenIfChildrenGaveUp":false}}', '\xe24c1f6e0864656c61796564', NULL, '[]', '', 'local', 1798793009317, 1799052209317)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (8, 'hypha:step/4/first', 4, 3188622092320812878, 'test.once', '', 0, '', '{}', '\x0e92febc0573746570', NULL, '[]', '', 'local', 1798793009342, 1798793009342)
INSERT INTO hypha_durable_queue OVERRIDING SYSTEM VALUE VALUES (2, -3894256582222570426, 1798793009234, NULL, NULL, 2, 3600000, 1, 1, 0, 0, 1, 0, 0, 0, '', 'dead', 'orders/k', 'local', NULL, NULL, NULL)
INSERT INTO hypha_durable_queue OVERRIDING SYSTEM VALUE VALUES (3, -3894256582222570426, 1798793009262, NULL, NULL, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 'held', 'orders/k', NULL, NULL, NULL, NULL)
INSERT INTO hypha_durable_queue OVERRIDING SYSTEM VALUE VALUES (7, 5355152623251393676, 1799052209317, NULL, NULL, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, '', 'ready', NULL, NULL, NULL, NULL, NULL)
INSERT INTO hypha_durable_queue OVERRIDING SYSTEM VALUE VALUES (6, -3894256582222570426, 1798793009297, NULL, 886716154805990344, 4, 0, 1, 1, 0, 0, 0, 0, 0, 0, '', 'running', NULL, 'local', NULL, NULL, NULL)
INSERT INTO hypha_durable_queue OVERRIDING SYSTEM VALUE VALUES (4, -2859915299796030518, 1798793009271, NULL, 886716154805990344, 3, 0, 1, 1, 0, 1, 0, 1, 0, 0, '', 'running', NULL, 'local', 'sleeps in ''cooling-off'' until 2027-01-15T08:43:29.383Z' || chr(10) || '{"format":1,"until":1800002609383}', NULL, NULL)
INSERT INTO hypha_durable_queue OVERRIDING SYSTEM VALUE VALUES (5, -2859915299796030518, 1798793009294, NULL, 886716154805990344, 5, 0, 1, 1, 0, 0, 0, 1, 0, 0, '', 'running', NULL, 'local', NULL, NULL, '\x96ee80ac00ff1c000e90c94452b8334c10031cedf8f6a203240dcd2014050a')
INSERT INTO hypha_durable_outcomes OVERRIDING SYSTEM VALUE VALUES (1, 1798793009216, NULL, 1, 0, 0, 'SUCCEEDED', 'local', '\x80d4c32d0a646f6e6520646f6e65', NULL)
INSERT INTO hypha_durable_outcomes OVERRIDING SYSTEM VALUE VALUES (2, 1798793009252, NULL, 1, 0, 0, 'FAILED', 'local', NULL, '{"kind":"threw","nodes":["local"],"thrown":{"type":"java.io.IOException","message":"no p\u00E4per","superclasses":["java.lang.Exception","java.lang.Throwable"],"givenUp":false,"frames":[{"type":"shop.Printer","method":"print","file":null,"line":7},{"type":"[node local]","method":"[attempt 1]","file":"task c2a615f87ea91ceb-2","line":-1}],"cause":null,"suppressed":[]}}')
INSERT INTO hypha_durable_outcomes OVERRIDING SYSTEM VALUE VALUES (8, 1798793009364, NULL, 1, 1, 0, 'SUCCEEDED', 'local', '\x4457f0b40a7374657020646f6e65', NULL)
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (4, 'signal', 'approval', NULL, '"ann"', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (4, 'signal came', 'approval', 1798793009284, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (4, 'history', 'step first', 6, '1798793009340', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (4, 'sleep', 'cooling-off', 1800002609383, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (4, 'sleep began', 'cooling-off', 1798793009383, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (4, 'history', 'sleep cooling-off', 8, '1798793009383', 'open')
INSERT INTO hypha_durable_limits OVERRIDING SYSTEM VALUE VALUES ('orders', 1, 5, 3600000)
INSERT INTO hypha_durable_starts OVERRIDING SYSTEM VALUE VALUES ('orders/k', 1798796609237)
INSERT INTO hypha_durable_schedules OVERRIDING SYSTEM VALUE VALUES ('yearly', '30 2 1 1 *', 'Europe/Berlin', 'test.once', '{"kind":{"functionId":3188622092320812878,"function":"test.once","priority":0,"placement":""},"options":"{}","arguments":"E3/10QdyZXBvcnQ="}', '[]', 1830303000000, NULL)
INSERT INTO hypha_durable_pauses OVERRIDING SYSTEM VALUE VALUES ('test.fill')
INSERT INTO hypha_durable_leases OVERRIDING SYSTEM VALUE VALUES (886716154805990344, 'local', 1798796609137, '[2,-4930071868846614895,-3270446183365820297,2719371669771359108,3188622092320812878,4592626415439006521,7473004532350907817,-8328356570884505474]')
SELECT setval('hypha_durable_tokens', 1000), setval('hypha_durable_calls_seq_seq', 1000)
