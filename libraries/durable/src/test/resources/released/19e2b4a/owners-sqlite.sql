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
INSERT INTO hypha_durable_meta VALUES (1, 'da022456-6915-4a07-aec8-450e2978666f', 0)
INSERT INTO hypha_durable_calls VALUES (1, 'sale', NULL, -517366217583861693, 'shop.Orders.sell', '', 0, '', '{"worker":"spiffe://shop/node/a"}', x'00000000', NULL, '[]', '', 'a', 1799062376379, 1799062376379)
INSERT INTO hypha_durable_calls VALUES (2, 'hypha:compensation/1/undo', NULL, -454396138747687347, 'shop.Bank.payBack', '', 0, '', '{"worker":"spiffe://shop/node/a","undoes":"shop.Orders.sell"}', x'00000000', 'hypha.compensations/1', '[]', '', '', 1799062376990, 1799062376990)
INSERT INTO hypha_durable_outcomes VALUES (1, 1799062376951, NULL, 1, 0, 0, 'CANCELLED', 'a', NULL, '{"kind":"cancelled","started":true}')
INSERT INTO hypha_durable_outcomes VALUES (2, 1799062377071, NULL, 1, 0, 0, 'SUCCEEDED', 'a', x'0d66a9ad035b5d', NULL)
INSERT INTO hypha_durable_waits VALUES (1, 'signal', 'note', NULL, '"urgent"', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal came', 'note', 1799062376400, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal sender', 'note', NULL, 'spiffe://shop/node/a', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'compensation undo', 2, '1799062376723', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'compensation', 'undo', 0, '{"id":"hypha:compensation/1/undo","call":{"kind":{"functionId":-454396138747687347,"function":"shop.Bank.payBack","priority":0,"placement":""},"options":"{\"worker\":\"spiffe://shop/node/a\"}","arguments":"AAAAAA=="},"timing":{"delay":0,"at":null,"longestWait":null},"lane":"hypha.compensations/1","origin":{"node":"","callers":[],"trace":null}}', 'over')
INSERT INTO hypha_durable_waits VALUES (1, 'signal', 'packed', 1885462376748, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'signal began', 'packed', 1799062376748, NULL, 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'signal packed', 3, '1799062376748', 'open')
INSERT INTO hypha_durable_waits VALUES (1, 'history', 'cancel ', 3, '1799062376910', 'aside')
INSERT INTO hypha_durable_waits VALUES (1, 'unread signals', '', 1, NULL, 'open')
INSERT INTO hypha_durable_limits VALUES ('hypha.compensations', 1, 2147483647, 1000)
INSERT INTO hypha_durable_schedules VALUES ('leap', '0 0 29 2 *', 'Z', 'shop.Orders.ship', '{"kind":{"functionId":-5682131502796910459,"function":"shop.Orders.ship","priority":0,"placement":""},"options":"{\"worker\":\"spiffe://shop/node/a\"}","arguments":"AAAAAA=="}', '[]', 1835395200000, NULL)
INSERT INTO hypha_durable_leases VALUES (4919949721900112535, 'a', 1799065976292, '[2,-4656024867116186867,-7377465172790936671,-454396138747687347,-5682131502796910459,-517366217583861693,-4512586066603693650]')
UPDATE hypha_durable_tokens SET last = 1000
