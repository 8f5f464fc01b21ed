package dev.hypha.durable.internal.store;

import java.sql.SQLException;
import java.util.Optional;

/// Gives all messages and signals of a call one order. Each has a *place*, in `expires` of its row `message` or
/// `signal came`.
///
/// Earlier releases order by that column too, and read it as a time. So a place is the time of the arrival, unless an
/// earlier arrival has that millisecond or a later one. Then it is the next number, and a row `message sent` or
/// `signal sent` has the time, which decides against timeouts and the ends of steps.
final class Arrivals {
    /// The next place. Parameter: the call.
    private static final String NEXT = "COALESCE((SELECT CASE WHEN expires >= {now} THEN expires + 1 END FROM $waits"
            + " WHERE seq = ? AND " + InboxIndexes.GROUP + " = 'arrived' ORDER BY expires DESC LIMIT 1), {now})";

    /// When the message in the current row of `waits` was sent.
    static final String TIME_OF_MESSAGE = "COALESCE((SELECT expires FROM $waits s WHERE s.seq = $waits.seq"
            + " AND s.kind = 'message sent' AND s.name = $waits.name), $waits.expires)";

    private Arrivals() {}

    private record Placed(long place, long time) {}

    /// Returns false if the call has a message of this name.
    static boolean addMessage(Sql sql, long seq, Inbox.Sent message, String state) throws SQLException {
        Optional<Placed> placed = insert(sql, seq, RowKind.MESSAGE, message.name(), Optional.of(message.json()), state);
        noteTime(sql, seq, RowKind.MESSAGE_SENT, message.name(), placed);
        return placed.isPresent();
    }

    /// A signal that replaces another one keeps its place.
    static void addSignal(Sql sql, long seq, String name, Optional<String> sender) throws SQLException {
        Optional<Placed> placed = insert(sql, seq, RowKind.SIGNAL_CAME, name, Optional.empty(), "open");
        noteTime(sql, seq, RowKind.SIGNAL_SENT, name, placed);
        SignalSenders.note(sql, seq, name, sender, placed.isEmpty());
    }

    private static Optional<Placed> insert(
            Sql sql, long seq, RowKind kind, String name, Optional<String> value, String state) throws SQLException {
        return sql.first(
                "INSERT INTO $waits (seq, kind, name, value, state, expires) VALUES (?, ?, ?, ?, ?, " + NEXT
                        + ") ON CONFLICT DO NOTHING RETURNING expires, {now}",
                row -> new Placed(row.getLong(1), row.getLong(2)),
                seq,
                kind,
                name,
                value,
                state,
                seq);
    }

    private static void noteTime(Sql sql, long seq, RowKind kind, String name, Optional<Placed> placed)
            throws SQLException {
        if (placed.filter(it -> it.place() > it.time()).isPresent()) {
            sql.update("""
                    INSERT INTO $waits (seq, kind, name, expires) VALUES (?, ?, ?, ?)
                    ON CONFLICT (seq, kind, name) DO UPDATE SET expires = excluded.expires
                    """, seq, kind, name, placed.orElseThrow().time());
        }
    }

    /// When a signal or a message was sent; empty if that is its place.
    ///
    /// @param kind [RowKind#MESSAGE_SENT] or [RowKind#SIGNAL_SENT]
    static Optional<Long> timeOf(Sql sql, long seq, RowKind kind, String name) throws SQLException {
        return sql.first(
                "SELECT expires FROM $waits WHERE seq = ? AND kind = ? AND name = ?",
                row -> row.getLong(1),
                seq,
                kind,
                name);
    }

    /// Follows the deletion of a message.
    static void forgetMessage(Sql sql, long seq, String name) throws SQLException {
        sql.update("DELETE FROM $waits WHERE seq = ? AND kind = 'message sent' AND name = ?", seq, name);
    }
}
