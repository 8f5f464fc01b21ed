package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Wake;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/// Finds how far a test may move the clock before any call has something to do. It reads all unfinished calls.
final class IdleTime {
    private IdleTime() {}

    /// @param expires when it has waited too long for its start
    private record Row(
            long seq, long token, String state, long due, long expires, int cancel, Optional<String> waiting) {
        long nextTime() {
            if (cancel != 0) {
                return 0;
            }
            Optional<Wake> wake = waiting.map(Wake::read);
            long next = switch (state) {
                case "running" -> wake.map(Wake::until).orElse(0L);
                case "held" -> Millis.MAX;
                default -> wake.filter(Wake::blocked).isPresent() ? Millis.MAX : due;
            };
            return Math.min(next, expires);
        }
    }

    /// Returns empty if there is work now, and [Millis#MAX] if no time would make any.
    static OptionalLong end(Sql sql) throws SQLException {
        List<Row> rows = rows(sql);
        long[] others = sql.longs("""
                SELECT due FROM $pokes
                UNION ALL SELECT due FROM $schedules s WHERE (SELECT 1 FROM $queue WHERE seq = s.last_seq) IS NULL
                UNION ALL SELECT 0 FROM $waits w WHERE seq = 0 AND kind = 'undoing'
                    AND (SELECT 1 FROM $queue WHERE seq = w.expires) IS NULL
                """);
        long next = LongStream.concat(rows.stream().mapToLong(Row::nextTime), LongStream.of(others))
                .reduce(Millis.MAX, Math::min);
        // The statements have no common snapshot, so what they found counts only if no call has moved meanwhile.
        return next <= sql.now() || hasLeftWait(sql, rows) || hasDueSuccessor(sql) || !rows.equals(rows(sql))
                ? OptionalLong.empty()
                : OptionalLong.of(next);
    }

    /// A worker notes only a little later that a call has stopped waiting.
    private static boolean hasLeftWait(Sql sql, List<Row> rows) throws SQLException {
        Map<Long, Wake> wakes = new HashMap<>();
        rows.forEach(row -> row.waiting.ifPresent(it -> wakes.put(row.seq, Wake.read(it))));
        return !Parking.due(sql, wakes).isEmpty() || Parking.passed(sql, Sql.array(wakes.keySet())).length > 0;
    }

    private static boolean hasDueSuccessor(Sql sql) throws SQLException {
        for (long ended : sql.longs("""
                SELECT expires FROM $waits w WHERE seq = 0 AND kind = 'successor'
                AND (SELECT state FROM $outcomes WHERE seq = w.expires) <> 'FAILED'
                """)) {
            if (Undoing.unfinishedBelow(sql, ended).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private static List<Row> rows(Sql sql) throws SQLException {
        return sql.query("""
                SELECT seq, token, state, due, CASE WHEN runs = 0 THEN expires END AS expires, cancel, waiting
                FROM $queue WHERE state <> 'dead' ORDER BY seq
                """, IdleTime::read);
    }

    private static Row read(ResultSet row) throws SQLException {
        return new Row(
                row.getLong("seq"),
                row.getLong("token"),
                row.getString("state"),
                row.getLong("due"),
                Sql.optionalLong(row, "expires").orElse(Millis.MAX),
                row.getInt("cancel"),
                Sql.optional(row, "waiting"));
    }
}
