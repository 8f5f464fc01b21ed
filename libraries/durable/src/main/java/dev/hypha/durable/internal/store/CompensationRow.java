package dev.hypha.durable.internal.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/// A compensation that may still run, or whose call is unfinished.
///
/// @param owner the workflow that has stored it
/// @param position in the [History]; one of an earlier release shares that of the compensation before it
/// @param call the number of its call, which may be a dead letter; empty if it is no call yet
record CompensationRow(
        long owner, String name, long position, boolean ownerHasEnded, boolean ownerIsCancelled, OptionalLong call) {
    /// A table `family` with a call and all calls below it.
    static final String BELOW = """
            WITH RECURSIVE family (seq) AS (
                SELECT CAST(? AS bigint) UNION ALL SELECT c.seq FROM family JOIN $calls c ON c.parent = family.seq)
            """;

    /// A table `family` with the calls above one.
    static final String ABOVE = """
            WITH RECURSIVE family (seq) AS (
                SELECT parent FROM $calls WHERE seq = ?
                UNION ALL SELECT (SELECT parent FROM $calls WHERE seq = family.seq) FROM family WHERE seq IS NOT NULL)
            """;

    private static final String SELECT = """
            SELECT * FROM (SELECT seq, name, state, expires,
                (SELECT expires FROM $waits WHERE seq = w.seq AND kind = 'history' AND name = 'compensation ' || w.name) AS place,
                (SELECT state FROM $outcomes WHERE seq = w.seq) AS outcome,
                (SELECT cancel FROM $queue WHERE seq = w.seq) AS cancel,
                (SELECT seq FROM $queue WHERE seq = (
                    SELECT seq FROM $calls WHERE id = 'hypha:compensation/' || w.seq || '/' || w.name)) AS live
                FROM $waits w WHERE seq {among} SELECT seq FROM family {end} AND kind = 'compensation') found
            WHERE live IS NOT NULL OR (state = 'open' AND COALESCE(outcome, '') <> 'SUCCEEDED')
            ORDER BY seq, expires
            """;

    /// Those of a call and of all calls below it, the newest first.
    static List<CompensationRow> below(Sql sql, long seq) throws SQLException {
        return newestFirst(sql.query(BELOW + SELECT, CompensationRow::read, seq));
    }

    /// Those of the calls above one, the newest first.
    static List<CompensationRow> above(Sql sql, long seq) throws SQLException {
        return newestFirst(sql.query(ABOVE + SELECT, CompensationRow::read, seq));
    }

    private static CompensationRow read(ResultSet row) throws SQLException {
        return new CompensationRow(
                row.getLong("seq"),
                row.getString("name"),
                row.getLong("place"),
                Sql.optional(row, "outcome").isPresent(),
                row.getInt("cancel") != 0,
                Sql.optionalLong(row, "live"));
    }

    private static List<CompensationRow> newestFirst(List<CompensationRow> stored) {
        Map<Long, Long> newest = new HashMap<>();
        List<CompensationRow> rows = new ArrayList<>();
        for (CompensationRow each : stored) {
            rows.add(new CompensationRow(
                    each.owner,
                    each.name,
                    newest.merge(each.owner, each.position, Math::max),
                    each.ownerHasEnded,
                    each.ownerIsCancelled,
                    each.call));
        }
        rows.sort(Comparator.comparingLong(CompensationRow::position));
        return rows.reversed();
    }

    /// Whether it must run, and is no call yet.
    boolean isDue() {
        return ownerHasEnded && call.isEmpty();
    }
}
