package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.CodeStamp;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/// Keeps the [CodeStamp] of each history. It is stored before the first entry, so a history without one is of an
/// earlier release.
public final class CodeStamps {
    private final Database database;

    CodeStamps(Database database) {
        this.database = database;
    }

    public Optional<CodeStamp> of(long seq) {
        return database.read(sql -> sql.first(
                "SELECT value FROM $waits WHERE seq = ? AND kind = 'code'",
                row -> CodeStamp.read(Sql.text(row, "value")),
                seq));
    }

    /// Stamps a page of the histories that an earlier release has parked. They may not run for many deployments.
    ///
    /// @param stampOf gives the stamp for a function's id, if this worker has that function
    /// @return where to go on; empty at the end
    public OptionalLong stampParked(long after, LongFunction<Optional<CodeStamp>> stampOf) {
        record Parked(long seq, long function) {}
        OptionalLong last = database.read(sql -> Upkeep.endOfPage(sql, "$queue", after));
        List<Parked> unstamped = database.read(sql ->
                sql.query("""
                SELECT seq, (SELECT function_id FROM $calls WHERE seq = q.seq AND unit = '') FROM $queue q
                WHERE seq > ? AND seq <= ? AND owner IS NULL AND waiting IS NOT NULL
                    AND (SELECT 1 FROM $waits WHERE seq = q.seq AND kind = 'code' LIMIT 1) IS NULL
                    AND (SELECT 1 FROM $waits WHERE seq = q.seq AND kind = 'history' AND state <> 'aside' LIMIT 1) = 1
                """, row -> new Parked(row.getLong(1), row.getLong(2)), after, last.orElse(Long.MAX_VALUE)));
        List<Object[]> rows = new ArrayList<>();
        for (Parked each : unstamped) {
            stampOf.apply(each.function())
                    .map(stamp -> isOfSixthRelease(each.seq()) ? CodeStamp.MIXED : stamp)
                    .ifPresent(stamp -> rows.add(new Object[] {RowKind.CODE, stamp.write(), each.seq()}));
        }
        if (!rows.isEmpty()) {
            var _ = database.transaction(sql -> {
                sql.batch("""
                        INSERT INTO $waits (seq, kind, name, value)
                        SELECT seq, ?, '', ? FROM $queue WHERE seq = ? AND owner IS NULL AND waiting IS NOT NULL
                        ON CONFLICT DO NOTHING
                        """, rows);
                return true;
            });
        }
        return last;
    }

    /// Returns false if this is not the current run.
    public boolean put(RunId run, CodeStamp stamp) {
        return database.run(Database.Mode.BRIEF_SINGLE, true, sql -> put(sql, run, stamp));
    }

    static boolean put(Sql sql, RunId run, CodeStamp stamp) throws SQLException {
        return sql.update("""
                INSERT INTO $waits (seq, kind, name, value) SELECT seq, ?, '', ? FROM $queue WHERE {run}
                ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value
                """, RowKind.CODE, stamp.write(), run.seq(), run.token()) > 0;
    }

    /// Whether a worker of the sixth release has run a history that has no stamp. Most histories do not show it. What
    /// senders and operators write does not count, because theirs may be another release than the worker's.
    public boolean isOfSixthRelease(long seq) {
        return database.read(sql -> sql.exists("""
                SELECT 1 FROM $waits WHERE seq = ? AND kind IN ('unrepeated', 'detour')
                UNION ALL SELECT 1 FROM $waits WHERE seq = ? AND kind = 'attempt' AND value <> '0'
                UNION ALL SELECT 1 FROM $waits WHERE seq = ? AND kind = 'history' AND state = 'aside'
                    AND (name LIKE 'unpatched %' OR name LIKE 'unasked %' OR name LIKE 'reasked %')
                LIMIT 1
                """, seq, seq, seq));
    }
}
