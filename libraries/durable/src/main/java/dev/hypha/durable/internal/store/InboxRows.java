package dev.hypha.durable.internal.store;

import java.sql.SQLException;
import java.util.Set;

/// Lets a workflow continue as new without reading the rows of the messages that still wait for it.
final class InboxRows {
    /// The kinds of `waits` that may have a row for each waiting message or signal.
    private static final Set<String> KINDS =
            Set.of("message", "reply", Arrivals.MESSAGE_SENT, Arrivals.SIGNAL_SENT, SignalSenders.KIND);

    private InboxRows() {}

    /// The other kinds of rows that a call has, as a parameter of `{in}`. It jumps through the index.
    static Object otherKinds(Sql sql, long seq) throws SQLException {
        return sql.texts("""
                WITH RECURSIVE kinds (kind) AS (
                    SELECT (SELECT kind FROM $waits WHERE seq = ? ORDER BY kind LIMIT 1)
                    UNION ALL
                    SELECT (SELECT kind FROM $waits WHERE seq = ? AND kind > kinds.kind ORDER BY kind LIMIT 1)
                    FROM kinds WHERE kinds.kind IS NOT NULL)
                SELECT kind FROM kinds WHERE kind IS NOT NULL
                """, seq, seq).stream()
                .filter(kind -> !KINDS.contains(kind))
                .toArray(String[]::new);
    }

    /// Deletes the messages that were taken, the times and senders of the signals that are gone, and old replies.
    static void deleteRead(Sql sql, long seq) throws SQLException {
        sql.batch("""
                DELETE FROM $waits WHERE seq = ? AND kind IN ('message', 'message sent', 'reply') AND name = ?
                AND (kind <> 'reply' OR value IS NULL)
                """, sql.query("SELECT name " + Inbox.TAKEN, row -> new Object[] {seq, row.getString(1)}, seq));
        sql.update("""
                DELETE FROM $waits WHERE seq = ? AND kind IN ('signal sent', 'signal sender')
                AND (SELECT 1 FROM $waits s WHERE s.seq = $waits.seq AND s.kind = 'signal' AND s.name = $waits.name) IS NULL
                """, seq);
        Replies.trim(sql, seq);
    }
}
