package dev.hypha.durable.internal.store;

import java.sql.SQLException;

/// Keeps the open compensations of a workflow through `continueAsNew`, until its next run could store them again.
///
/// A cancel that comes before that run has done anything else counts as one just before `continueAsNew`, and so
/// restores them. Afterwards the rows mean nothing, also if the run has not deleted them.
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
                SELECT seq, 'carried', name, value,
                    expires - 1 - (SELECT max(expires) FROM $waits WHERE seq = ? AND kind = 'compensation')
                FROM $waits WHERE seq = ? AND kind = 'compensation' AND state = 'open'
                UNION ALL SELECT seq, 'carried place', name, NULL,
                    (SELECT expires FROM $waits WHERE seq = w.seq AND kind = 'history' AND name = 'compensation ' || w.name)
                FROM $waits w WHERE seq = ? AND kind = 'compensation' AND state = 'open'
                """, seq, seq, seq);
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
                SELECT seq, 'compensation', name, value, expires, 'open' FROM $waits WHERE seq = ? AND kind = 'carried'
                UNION ALL SELECT seq, 'history', 'compensation ' || name, NULL, expires, 'aside' FROM $waits
                WHERE seq = ? AND kind = 'carried place'
                ON CONFLICT (seq, kind, name) DO UPDATE SET expires = excluded.expires
                """, seq, seq);
        sql.update("DELETE FROM $waits WHERE seq = ? AND kind IN ('carried', 'carried place')", seq);
    }
}
