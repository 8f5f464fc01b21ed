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
INSERT INTO hypha_durable_meta OVERRIDING SYSTEM VALUE VALUES (1, '505f5ad5-e4d1-4546-aaf5-c94aacb67d43', 0)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (1, 'sale', NULL, -517366217583861693, 'shop.Orders.sell', '', 0, '', '{"worker":"spiffe://shop/node/a"}', '\x00000000', NULL, '[]', '', 'a', 1799062379437, 1799062379437)
INSERT INTO hypha_durable_calls OVERRIDING SYSTEM VALUE VALUES (2, 'hypha:compensation/1/undo', NULL, -454396138747687347, 'shop.Bank.payBack', '', 0, '', '{"worker":"spiffe://shop/node/a","undoes":"shop.Orders.sell"}', '\x00000000', 'hypha.compensations/1', '[]', '', '', 1799062379855, 1799062379855)
INSERT INTO hypha_durable_outcomes OVERRIDING SYSTEM VALUE VALUES (1, 1799062379831, NULL, 1, 0, 0, 'CANCELLED', 'a', NULL, '{"kind":"cancelled","started":true}')
INSERT INTO hypha_durable_outcomes OVERRIDING SYSTEM VALUE VALUES (2, 1799062379898, NULL, 1, 0, 0, 'SUCCEEDED', 'a', '\x0d66a9ad035b5d', NULL)
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'signal', 'note', NULL, '"urgent"', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'signal came', 'note', 1799062379465, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'signal sender', 'note', NULL, 'spiffe://shop/node/a', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'history', 'compensation undo', 2, '1799062379542', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'signal', 'packed', 1885462379557, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'signal began', 'packed', 1799062379557, NULL, 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'history', 'signal packed', 3, '1799062379557', 'open')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'history', 'cancel ', 3, '1799062379812', 'aside')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'compensation', 'undo', 0, '{"id":"hypha:compensation/1/undo","call":{"kind":{"functionId":-454396138747687347,"function":"shop.Bank.payBack","priority":0,"placement":""},"options":"{\"worker\":\"spiffe://shop/node/a\"}","arguments":"AAAAAA=="},"timing":{"delay":0,"at":null,"longestWait":null},"lane":"hypha.compensations/1","origin":{"node":"","callers":[],"trace":null}}', 'over')
INSERT INTO hypha_durable_waits OVERRIDING SYSTEM VALUE VALUES (1, 'unread signals', '', 1, NULL, 'open')
INSERT INTO hypha_durable_limits OVERRIDING SYSTEM VALUE VALUES ('hypha.compensations', 1, 2147483647, 1000)
INSERT INTO hypha_durable_schedules OVERRIDING SYSTEM VALUE VALUES ('leap', '0 0 29 2 *', 'Z', 'shop.Orders.ship', '{"kind":{"functionId":-5682131502796910459,"function":"shop.Orders.ship","priority":0,"placement":""},"options":"{\"worker\":\"spiffe://shop/node/a\"}","arguments":"AAAAAA=="}', '[]', 1835395200000, NULL)
INSERT INTO hypha_durable_leases OVERRIDING SYSTEM VALUE VALUES (8906372282064736979, 'a', 1799065979444, '[2,-4656024867116186867,-7377465172790936671,-454396138747687347,-5682131502796910459,-517366217583861693,-4512586066603693650]')
SELECT setval('hypha_durable_tokens', 1000), setval('hypha_durable_calls_seq_seq', 1000)
