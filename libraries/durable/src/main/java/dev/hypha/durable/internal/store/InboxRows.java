package dev.hypha.durable.internal.store;

import dev.hypha.durable.Event;
import dev.hypha.durable.internal.data.Json;
import java.sql.SQLException;
import java.util.stream.Stream;

/// Deletes those rows of [RowKind.Lifetime#UNREAD] that a workflow has read, when it continues as new. It does not
/// look at the rows of the messages that still wait.
final class InboxRows {
    private InboxRows() {}

    /// Precedes the deletion of the waits, because a signal that has ended an `awaitFirst` counts as read.
    static void deleteReadSignals(Sql sql, long seq) throws SQLException {
        Object noticed = sql
                .texts("SELECT DISTINCT value FROM $waits WHERE seq = ? AND kind = 'first' AND value IS NOT NULL", seq)
                .stream()
                .flatMap(InboxRows::signalIn)
                .toArray(String[]::new);
        sql.update("""
                DELETE FROM $waits WHERE seq = ? AND kind = 'signal'
                AND NOT (state = 'open' AND value IS NOT NULL AND NOT (name {in}))
                """, seq, noticed);
        sql.update("""
                DELETE FROM $waits WHERE seq = ? AND kind IN ('signal came', 'signal sent', 'signal sender')
                AND (SELECT 1 FROM $waits s WHERE s.seq = $waits.seq AND s.kind = 'signal' AND s.name = $waits.name) IS NULL
                """, seq);
    }

    private static Stream<String> signalIn(String event) {
        try {
            return Stream.of(Json.read(event, Event.class))
                    .filter(it -> it.kind() == Event.Kind.SIGNAL)
                    .map(Event::name);
        } catch (IllegalArgumentException e) {
            return Stream.empty(); // damage must not hold up the other reports of the batch
        }
    }

    /// Deletes the messages that were taken, and old replies.
    static void deleteReadMessages(Sql sql, long seq) throws SQLException {
        sql.batch("""
                DELETE FROM $waits WHERE seq = ? AND kind IN ('message', 'message sent', 'reply') AND name = ?
                AND (kind <> 'reply' OR value IS NULL)
                """, sql.query("SELECT name " + Inbox.TAKEN, row -> new Object[] {seq, row.getString(1)}, seq));
        Replies.trim(sql, seq);
    }
}
