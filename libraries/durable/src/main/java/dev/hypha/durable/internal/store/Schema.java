package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Creates the tables, and brings those of an earlier version up to date. Times are milliseconds since 1970.
public final class Schema {
    /// The script at index `n` leads from version `n` to the next one. A released script never changes.
    static final List<String> SCRIPTS = List.of("""
            CREATE TABLE $meta (version integer NOT NULL, store_id text NOT NULL, clock_offset bigint NOT NULL);
            {tokens};

            CREATE TABLE $calls (
                seq {serial}, id {name} NOT NULL UNIQUE, parent bigint,
                function_id bigint NOT NULL, function_name text NOT NULL, unit text, priority integer NOT NULL,
                placement text NOT NULL, options text NOT NULL, arguments {bytes} NOT NULL, lane {name},
                callers text NOT NULL, trace text NOT NULL, origin text NOT NULL,
                submitted bigint NOT NULL, due bigint NOT NULL);
            CREATE INDEX $calls_steps ON $calls (parent, seq) WHERE parent IS NOT NULL;

            CREATE TABLE $queue (
                seq {number} PRIMARY KEY, queue bigint NOT NULL, due bigint NOT NULL, expires bigint, owner bigint,
                token bigint NOT NULL DEFAULT 0, period bigint NOT NULL DEFAULT 0,
                attempt integer NOT NULL DEFAULT 1, runs integer NOT NULL DEFAULT 0,
                step smallint NOT NULL, steps smallint NOT NULL DEFAULT 0, holds smallint NOT NULL DEFAULT 0,
                repeatable smallint NOT NULL DEFAULT 0, cancel smallint NOT NULL DEFAULT 0,
                crashes smallint NOT NULL DEFAULT 0, lost text NOT NULL DEFAULT '',
                state text NOT NULL, lane {name}, node text, waiting text, failure text, checkpoint {bytes}) {busy};
            CREATE INDEX $queue_ready ON $queue (queue, due, seq) WHERE state = 'ready';
            CREATE INDEX $queue_delayed ON $queue (due, seq) WHERE state = 'delayed';
            CREATE INDEX $queue_alone ON $queue (due, seq) WHERE state = 'alone';
            CREATE INDEX $queue_held ON $queue (lane, seq) WHERE state = 'held';
            CREATE INDEX $queue_admitted ON $queue (lane)
                WHERE lane IS NOT NULL AND state IN ('ready', 'alone', 'running');
            CREATE INDEX $queue_holders ON $queue (lane, seq) WHERE holds = 1;
            CREATE INDEX $queue_owners ON $queue (owner) WHERE owner IS NOT NULL;
            CREATE INDEX $queue_expiring ON $queue (expires) WHERE expires IS NOT NULL AND runs = 0;

            CREATE TABLE $outcomes (
                seq {number} PRIMARY KEY, ended bigint NOT NULL, cause bigint, attempt integer NOT NULL,
                step smallint NOT NULL, follows_parent smallint NOT NULL DEFAULT 0,
                state text NOT NULL, node text, result {bytes}, failure text);
            CREATE INDEX $outcomes_expiring ON $outcomes (ended) WHERE step = 0 AND state <> 'FAILED';
            CREATE INDEX $outcomes_dead ON $outcomes (seq) WHERE step = 0 AND state = 'FAILED';

            CREATE TABLE $waits (
                seq bigint NOT NULL, kind text NOT NULL, name {name} NOT NULL, expires bigint, value text,
                state text NOT NULL DEFAULT 'open', PRIMARY KEY (seq, kind, name));
            CREATE TABLE $notices (seq bigint NOT NULL);
            CREATE INDEX $notices_calls ON $notices (seq);

            CREATE TABLE $limits (
                name {name} PRIMARY KEY, running integer NOT NULL, starts integer NOT NULL, period bigint NOT NULL);
            CREATE TABLE $pokes (lane {name} NOT NULL, due bigint NOT NULL) {busy};
            CREATE INDEX $pokes_lanes ON $pokes (lane);
            CREATE INDEX $pokes_due ON $pokes (due);
            CREATE TABLE $starts (lane {name} NOT NULL, expires bigint NOT NULL) {busy};
            CREATE INDEX $starts_lanes ON $starts (lane, expires);
            CREATE INDEX $starts_expiring ON $starts (expires);

            CREATE TABLE $schedules (
                name {name} PRIMARY KEY, expression text NOT NULL, zone text NOT NULL, function_name text NOT NULL,
                definition text NOT NULL, callers text NOT NULL, due bigint NOT NULL, last_seq bigint);
            CREATE TABLE $pauses (function_name {name} PRIMARY KEY);
            CREATE TABLE $leases (
                id bigint PRIMARY KEY, node text NOT NULL, expires bigint NOT NULL, functions text NOT NULL)
            """);

    static final int VERSION = SCRIPTS.size();

    private Schema() {}

    /// The row of `meta`.
    record Header(int version, String storeId) {}

    /// Returns the id of the store. Tables that are up to date are only read.
    static String prepare(Database database) {
        Header header = database.read(Schema::headerIfAny)
                .filter(found -> found.version() >= VERSION)
                .orElseGet(() -> migrate(database, UUID.randomUUID().toString()));
        checkVersion(header, database.name());
        ReplicaIdentity.addToExistingTables(database);
        InboxIndexes.addToExistingTables(database);
        return header.storeId();
    }

    /// Makes a new store with a known id if the tables are gone or all empty, and returns whether it has that id now.
    static boolean renew(Database database, String storeId) {
        return migrate(database, storeId).storeId().equals(storeId);
    }

    /// Returns the id of the store, or empty if there are no tables. It only reads.
    static Optional<String> find(Database database) {
        Optional<Header> header = database.read(Schema::headerIfAny);
        header.ifPresent(found -> checkVersion(found, database.name()));
        return header.map(Header::storeId);
    }

    private static Optional<Header> headerIfAny(Sql sql) throws SQLException {
        return sql.dialect().hasTables(sql) && !isEmptied(sql) ? Optional.of(header(sql)) : Optional.empty();
    }

    /// Tests empty all tables of their database between two cases.
    private static boolean isEmptied(Sql sql) throws SQLException {
        for (String table : List.of("$meta", "$calls", "$queue", "$outcomes", "$waits", "$schedules")) {
            if (sql.exists("SELECT 1 FROM " + table + " LIMIT 1")) {
                return false;
            }
        }
        return true;
    }

    private static Header migrate(Database database, String idIfNew) {
        return database.run(Database.Mode.TRANSACTION, true, sql -> migrate(sql, idIfNew));
    }

    private static Header migrate(Sql sql, String idIfNew) throws SQLException {
        sql.dialect().excludeOthers(sql);
        Optional<Header> found = headerIfAny(sql);
        if (found.isEmpty() && sql.dialect().hasTables(sql)) {
            sql.dialect().refill(sql);
            sql.update("INSERT INTO $meta VALUES ({version}, ?, 0)", idIfNew);
            return header(sql);
        }
        if (found.isPresent() && (found.get().version() < 1 || found.get().version() >= VERSION)) {
            return found.get();
        }
        sql.dialect().createSchema(sql);
        for (String script : SCRIPTS.subList(found.map(Header::version).orElse(0), VERSION)) {
            for (String statement : script.split(";", -1)) {
                sql.update(statement);
            }
        }
        if (found.isEmpty()) {
            ReplicaIdentity.addToNewTables(sql);
            InboxIndexes.addToNewTables(sql);
            sql.update("INSERT INTO $meta VALUES (0, ?, 0)", idIfNew);
        }
        sql.update("UPDATE $meta SET version = {version}");
        return header(sql);
    }

    private static Header header(Sql sql) throws SQLException {
        List<Header> rows =
                sql.query("SELECT version, store_id FROM $meta", row -> new Header(row.getInt(1), row.getString(2)));
        if (rows.isEmpty()) {
            throw Errors.withoutHeader();
        } else if (rows.size() != 1) {
            throw Errors.damaged("the table hypha_durable_meta has " + rows.size() + " rows instead of one");
        }
        return rows.getFirst();
    }

    /// Refuses tables that another release has changed, or that belong to another store.
    static void check(Sql sql, String storeId, String database) throws SQLException {
        Header header = header(sql);
        checkVersion(header, database);
        if (!header.storeId().equals(storeId)) {
            throw Errors.otherStore(
                    database + " contains the store " + header.storeId() + ", but this node uses " + storeId);
        }
    }

    /// Refuses a user who could take a lease, but would never run a call.
    static void checkRights(Sql sql) throws SQLException {
        if (sql.dialect() instanceof PostgresDialect) {
            List<String> lacking = sql.texts("""
                    SELECT 'USAGE on the sequence ' || '$tokens'::regclass WHERE NOT has_sequence_privilege('$tokens', 'USAGE, UPDATE')
                    UNION ALL SELECT verb || ' on ' || name::regclass
                    FROM (VALUES ('UPDATE', '$queue'), ('DELETE', '$queue'), ('INSERT', '$outcomes')) needs (verb, name)
                    WHERE NOT has_table_privilege(name, verb)
                    """);
            if (!lacking.isEmpty()) {
                throw new SQLException("it lacks " + String.join(", ", lacking), "42501");
            }
        }
    }

    /// What Hypha would run in an empty PostgreSQL, as a script that changes nothing the second time.
    ///
    /// @param roles those that get the rights of a worker
    public static String script(List<String> roles) {
        String all =
                PostgresDialect.INSTANCE.expand(String.join(";\n", SCRIPTS)).strip();
        List<String> lines =
                new ArrayList<>(List.of(all.replaceAll("CREATE (TABLE|INDEX|SEQUENCE)", "$0 IF NOT EXISTS")));
        InboxIndexes.ALL.forEach(index -> lines.add(PostgresDialect.INSTANCE.expand(index.statement())));
        Stream.of("meta", "notices", "pokes", "starts")
                .forEach(table -> lines.add("ALTER TABLE hypha_durable_" + table + " REPLICA IDENTITY FULL"));
        lines.add(PostgresDialect.INSTANCE.expand("""
                INSERT INTO $meta SELECT {version}, md5(random()::text || clock_timestamp())::uuid, 0
                    WHERE NOT EXISTS (SELECT 1 FROM $meta)"""));
        for (String role : roles) {
            String quoted = '"' + role.replace("\"", "\"\"") + '"';
            Pattern.compile("CREATE TABLE (\\w+)")
                    .matcher(all)
                    .results()
                    .forEach(table ->
                            lines.add("GRANT SELECT, INSERT, UPDATE, DELETE ON " + table.group(1) + " TO " + quoted));
            lines.add("GRANT USAGE ON SEQUENCE hypha_durable_tokens TO " + quoted);
        }
        return String.join(";\n", lines) + ";\n";
    }

    private static void checkVersion(Header header, String database) {
        if (header.version() != VERSION) {
            throw new DurableException(
                    DurableException.Kind.UNUSABLE,
                    "HYP-DUR-010",
                    "the tables of durable calls in " + database + " have the version " + header.version()
                            + ", and this release knows only " + VERSION
                            + "; run the release of Hypha that has written them, or a later one");
        }
    }
}
