package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.NewCall;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/// The statements of PostgreSQL.
final class PostgresDialect extends Dialect {
    /// Its statements name no schema.
    static final PostgresDialect INSTANCE = new PostgresDialect(Optional.empty());

    private static final Map<String, PostgresDialect> BY_SCHEMA = new ConcurrentHashMap<>();

    /// Any number would do: "hyphadur" in ASCII.
    private static final long ADVISORY_LOCK = 0x6879706861647572L;

    private static final String ADDED =
            "WITH added AS (" + INSERT_CALL + " RETURNING seq, parent, lane, submitted, due) ";
    private static final String INSERT = ADDED + ENQUEUE + " FROM added RETURNING seq";
    private static final String INSERT_LIMITED = ADDED
            + ", poked AS (INSERT INTO $pokes (lane, due) SELECT lane, 0 FROM added) " + ENQUEUE
            + " FROM added RETURNING seq";

    /// It joins nothing, because a plan for an empty queue could read all of a full one.
    private static final String SUCCEED = """
            WITH ended AS (
                DELETE FROM $queue
                WHERE seq {in} AND token = (?::bigint[])[array_position(?::bigint[], seq)]
                    AND state = 'running' AND steps = 0
                RETURNING seq, step, lane, attempt, node),
            poked AS (INSERT INTO $pokes (lane, due) SELECT DISTINCT lane, 0 FROM ended WHERE lane IS NOT NULL)
            INSERT INTO $outcomes (seq, step, state, ended, attempt, node, result)
            SELECT seq, step, 'SUCCEEDED', {now}, attempt, node, (?::bytea[])[array_position(?::bigint[], seq)]
            FROM ended
            RETURNING seq
            """;

    private final Optional<String> schema;

    static PostgresDialect in(Optional<String> schema) {
        return schema.map(name -> BY_SCHEMA.computeIfAbsent(name, _ -> new PostgresDialect(schema)))
                .orElse(INSTANCE);
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    private PostgresDialect(Optional<String> schema) {
        super(
                schema.map(name -> quoted(name) + ".").orElse(""),
                Map.ofEntries(
                        Map.entry("clock", "(floor(date_part('epoch', statement_timestamp()) * 1000)::bigint)"),
                        Map.entry("in", "= ANY(?)"),
                        Map.entry("texts", "unnest(?::text[]) AS given (value)"),
                        Map.entry("among", "= ANY(ARRAY("),
                        Map.entry("end", "))"),
                        Map.entry("position", "strpos"),
                        Map.entry("newline", "chr(10)"),
                        Map.entry("lock", "FOR UPDATE"),
                        Map.entry("share", "FOR KEY SHARE"),
                        Map.entry("skip", "FOR UPDATE SKIP LOCKED"),
                        // A subquery is evaluated once, when the first row needs it, and so after the rows were locked.
                        Map.entry("next token", "(SELECT nextval('$tokens'))"),
                        Map.entry("serial", "bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY"),
                        Map.entry("number", "bigint"),
                        Map.entry("name", "text COLLATE \"C\""),
                        Map.entry("bytes", "bytea"),
                        Map.entry("tokens", "CREATE SEQUENCE $tokens"),
                        // By default a large table is cleaned only when a fifth of it is dead.
                        Map.entry(
                                "busy",
                                "WITH (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 5000)")));
        this.schema = schema;
    }

    Optional<String> schema() {
        return schema;
    }

    @Override
    Object array(Object array) {
        return array;
    }

    @Override
    boolean hasTables(Sql sql) throws SQLException {
        // Not to_regclass: within a transaction, it may not see what another one has just created.
        return sql.exists("""
                SELECT 1 FROM pg_catalog.pg_tables WHERE tablename = 'hypha_durable_meta'
                    AND COALESCE(schemaname = ?, schemaname = ANY(current_schemas(false)))
                """, schema);
    }

    /// `IF NOT EXISTS` would need the right to create one also if it exists.
    @Override
    void createSchema(Sql sql) throws SQLException {
        if (schema.isPresent() && !sql.exists("SELECT 1 FROM pg_catalog.pg_namespace WHERE nspname = ?", schema)) {
            sql.update("CREATE SCHEMA " + quoted(schema.get()));
        }
    }

    @Override
    List<String> indexesOfWaits(Sql sql) throws SQLException {
        return sql.texts("""
                SELECT (SELECT relname FROM pg_catalog.pg_class WHERE oid = indexrelid) FROM pg_catalog.pg_index
                WHERE indrelid = to_regclass('$waits')
                """);
    }

    @Override
    void excludeOthers(Sql sql) throws SQLException {
        var _ = sql.exists("SELECT pg_advisory_xact_lock(?)", ADVISORY_LOCK);
    }

    @Override
    void beginAdmission(Sql sql) throws SQLException {
        var _ = sql.exists(
                "SELECT pg_advisory_xact_lock(?), set_config('synchronous_commit', 'off', true)", ADVISORY_LOCK);
    }

    @Override
    OptionalLong insert(Sql sql, NewCall call, OptionalLong parent, String storeId) throws SQLException {
        Object[] parameters = concat(
                callParameters(call, parent, storeId),
                call.call().kind().queue(),
                call.timing().longestWait());
        return Arrays.stream(sql.longs(call.lane().isEmpty() ? INSERT : INSERT_LIMITED, parameters))
                .findFirst();
    }

    /// The last subquery reads the row as it was before the statement.
    @Override
    List<Claim> claim(Sql sql, Claims.Wish wish) throws SQLException {
        return sql.query(
                "WITH q AS (" + CLAIM + ", waiting = NULL WHERE " + wish.condition() + """
                     RETURNING seq, token, attempt, lane, checkpoint, cancel, period, due, runs),
                    counted AS (INSERT INTO $starts (lane, expires) SELECT lane, {now} + period FROM q WHERE period > 0)
                    SELECT CASE WHEN q.runs > 1 THEN (SELECT waiting FROM $queue WHERE seq = q.seq) END AS waiting,
                    """ + CLAIMED + """
                    FROM q LEFT JOIN LATERAL (SELECT * FROM $calls WHERE seq = q.seq LIMIT 1) c ON true
                    ORDER BY q.due, q.seq
                    """,
                Claim::read,
                wish.parameters());
    }

    @Override
    long[] succeed(Sql sql, List<Report.Succeeded> results) throws SQLException {
        long[] seqs = results.stream().mapToLong(each -> each.run().seq()).toArray();
        long[] tokens = results.stream().mapToLong(each -> each.run().token()).toArray();
        byte[][] values = results.stream().map(each -> each.result().toStore()).toArray(byte[][]::new);
        try {
            return sql.longs(SUCCEED, seqs, tokens, seqs, values, seqs);
        } catch (SQLException e) {
            // Only damage gives a running call an outcome, and ON CONFLICT would cost every call a second search.
            if (SqlErrors.isDuplicate(e)) {
                return new long[0];
            }
            throw e;
        }
    }

    @Override
    <T> T joining(Connection connection, boolean single, Database.Work<T> work) throws SQLException {
        Sql sql = new Sql(connection, this);
        if (single || !connection.getAutoCommit()) {
            return work.run(sql);
        }
        return PostgresDatabase.inTransaction(connection, sql, work);
    }
}
