package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.NewCall;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/// The statements of SQLite. It has one writer at a time, and so needs no locks of rows.
final class SqliteDialect extends Dialect {
    static final SqliteDialect INSTANCE = new SqliteDialect();

    private SqliteDialect() {
        super(
                "",
                Map.ofEntries(
                        Map.entry("clock", "CAST(round((julianday('now') - 2440587.5) * 86400000) AS integer)"),
                        Map.entry("in", "IN (SELECT value FROM json_each(?))"),
                        Map.entry("texts", "json_each(?) AS given"),
                        Map.entry("among", "IN ("),
                        Map.entry("end", ")"),
                        Map.entry("position", "instr"),
                        Map.entry("newline", "char(10)"),
                        Map.entry("lock", ""),
                        Map.entry("skip", ""),
                        Map.entry("share", ""),
                        Map.entry("next token", "(SELECT COALESCE(max(last), 0) + 1 FROM $tokens)"),
                        Map.entry("serial", "integer PRIMARY KEY AUTOINCREMENT"),
                        Map.entry("number", "integer"),
                        Map.entry("name", "text"),
                        Map.entry("bytes", "blob"),
                        Map.entry("tokens", "CREATE TABLE $tokens AS SELECT 0 AS last"),
                        Map.entry("busy", "")));
    }

    @Override
    Object array(Object array) {
        return array instanceof long[] numbers ? Arrays.toString(numbers) : Json.write(array);
    }

    @Override
    boolean hasTables(Sql sql) throws SQLException {
        return sql.exists("SELECT 1 FROM sqlite_master WHERE name = '$meta'");
    }

    @Override
    List<String> indexesOfWaits(Sql sql) throws SQLException {
        return sql.texts("SELECT name FROM sqlite_master WHERE type = 'index' AND tbl_name = '$waits'");
    }

    @Override
    void refill(Sql sql) throws SQLException {
        sql.update("INSERT INTO $tokens SELECT 0 WHERE NOT EXISTS (SELECT 1 FROM $tokens)");
    }

    @Override
    void excludeOthers(Sql sql) {}

    @Override
    void tookToken(Sql sql) throws SQLException {
        sql.update("UPDATE $tokens SET last = last + 1");
    }

    @Override
    OptionalLong insert(Sql sql, NewCall call, OptionalLong parent, String storeId) throws SQLException {
        long[] added = sql.longs(INSERT_CALL + " RETURNING seq", callParameters(call, parent, storeId));
        if (added.length == 0) {
            return OptionalLong.empty();
        }
        sql.update(
                ENQUEUE + " FROM $calls WHERE seq = ?",
                call.call().kind().queue(),
                call.timing().longestWait(),
                added[0]);
        if (call.lane().isPresent()) {
            sql.update("INSERT INTO $pokes (lane, due) VALUES (?, 0)", call.lane());
        }
        return OptionalLong.of(added[0]);
    }

    @Override
    List<Claim> claim(Sql sql, Claims.Wish wish) throws SQLException {
        long[] seqs = sql.longs(CLAIM + "WHERE " + wish.condition() + " RETURNING seq", wish.parameters());
        if (seqs.length == 0) {
            return List.of();
        }
        tookToken(sql);
        sql.update(
                "INSERT INTO $starts (lane, expires) SELECT lane, {now} + period FROM $queue WHERE seq {in} AND period > 0",
                seqs);
        List<Claim> claims = sql.query(
                "SELECT q.waiting, " + CLAIMED
                        + " FROM $queue q LEFT JOIN $calls c ON c.seq = q.seq WHERE q.seq {in} ORDER BY q.due, q.seq",
                Claim::read,
                seqs);
        if (claims.stream().anyMatch(each -> each.waiting().isPresent())) {
            sql.update("UPDATE $queue SET waiting = NULL WHERE seq {in}", seqs);
        }
        return claims;
    }

    @Override
    long[] succeed(Sql sql, List<Report.Succeeded> results) throws SQLException {
        int[] added = sql.batch(
                """
                INSERT INTO $outcomes (seq, step, state, ended, attempt, node, result)
                SELECT seq, step, 'SUCCEEDED', {now}, attempt, node, ? FROM $queue
                WHERE seq = ? AND token = ? AND state = 'running' AND steps = 0
                ON CONFLICT (seq) DO NOTHING
                """,
                results.stream()
                        .map(each -> new Object[] {
                            each.result(), each.run().seq(), each.run().token()
                        })
                        .toList());
        long[] ended = IntStream.range(0, added.length)
                .filter(at -> added[at] > 0)
                .mapToLong(at -> results.get(at).run().seq())
                .toArray();
        sql.update(
                "INSERT INTO $pokes (lane, due) SELECT DISTINCT +lane, 0 FROM $queue WHERE seq {in} AND +lane IS NOT NULL",
                ended);
        sql.update("DELETE FROM $queue WHERE seq {in}", ended);
        return ended;
    }

    /// A savepoint works inside and outside a transaction.
    @Override
    <T> T joining(Connection connection, boolean single, Database.Work<T> work) throws SQLException {
        Sql sql = new Sql(connection, this);
        sql.update("SAVEPOINT hypha");
        try {
            T result = work.run(sql);
            sql.update("RELEASE hypha");
            return result;
        } catch (SQLException | RuntimeException | Error e) {
            try {
                sql.update("ROLLBACK TO hypha");
                sql.update("RELEASE hypha");
            } catch (SQLException rolledBack) {
                e.addSuppressed(rolledBack); // a full disk ends the whole transaction
            }
            throw e;
        }
    }
}
