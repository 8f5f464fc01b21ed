package dev.hypha.durable.internal.store;

import java.sql.SQLException;

/// Notes the open compensations of a workflow at `continueAsNew`, until its next run could store them again.
///
/// While they are valid, a cancel lets that run begin, so that only what it stores again is undone. If it cannot begin,
/// because the cancel is forced or the call is blocked, they are restored. After the run's first step, wait or request
/// the rows mean nothing, also if it has not deleted them.
///
/// They have kinds of their own, because earlier releases would never let them lapse. A row `carried` has the call, and
/// its order in `expires`. A row `carried place` has the position in the [History].
final class CarriedCompensations {
    private CarriedCompensations() {}

    /// Precedes the deletion of a history. The order becomes negative, and so stays before that of the next run.
    static void carry(Sql sql, long seq) throws SQLException {
        sql.update("DELETE FROM $waits WHERE seq = ? AND kind IN ('carried', 'carried place')", seq);
        sql.update("""
                INSERT INTO $waits (seq, kind, name, value, expires)
                SELECT seq, ?, name, value,
                    expires - 1 - (SELECT max(expires) FROM $waits WHERE seq = ? AND kind = 'compensation')
                FROM $waits WHERE seq = ? AND kind = 'compensation' AND state = 'open'
                UNION ALL SELECT seq, ?, name, NULL,
                    (SELECT expires FROM $waits WHERE seq = w.seq AND kind = 'history' AND name = 'compensation ' || w.name)
                FROM $waits w WHERE seq = ? AND kind = 'compensation' AND state = 'open'
                """, RowKind.CARRIED, seq, seq, RowKind.CARRIED_PLACE, seq);
    }

    static int drop(Sql sql, RunId run) throws SQLException {
        return sql.update(
                "DELETE FROM $waits WHERE seq = (SELECT seq FROM $queue WHERE {run}) AND kind IN ('carried', 'carried place')",
                run.seq(),
                run.token());
    }

    /// Whether a call has some that have not lapsed.
    static boolean areValid(Sql sql, long seq) throws SQLException {
        return sql.exists("""
                SELECT 1 FROM $waits WHERE seq = ? AND kind = 'carried' AND NOT EXISTS (
                    SELECT 1 FROM $waits WHERE seq = ? AND kind = 'history' AND state <> 'aside'
                    AND name NOT LIKE 'compensation %' AND name NOT LIKE 'marker %') LIMIT 1
                """, seq, seq);
    }

    /// Makes them compensations of a locked call again, unless they have lapsed. One that the run has stored again
    /// keeps its new call, and gets its former place.
    static void restore(Sql sql, long seq) throws SQLException {
        if (!areValid(sql, seq)) {
            return;
        }
        sql.update("""
                INSERT INTO $waits (seq, kind, name, value, expires, state)
                SELECT seq, ?, name, value, expires, 'open' FROM $waits WHERE seq = ? AND kind = 'carried'
                UNION ALL SELECT seq, ?, 'compensation ' || name, NULL, expires, 'aside' FROM $waits
                WHERE seq = ? AND kind = 'carried place'
                ON CONFLICT (seq, kind, name) DO UPDATE SET expires = excluded.expires
                """, RowKind.COMPENSATION, seq, RowKind.ENTRY, seq);
        sql.update("DELETE FROM $waits WHERE seq = ? AND kind IN ('carried', 'carried place')", seq);
    }
}
