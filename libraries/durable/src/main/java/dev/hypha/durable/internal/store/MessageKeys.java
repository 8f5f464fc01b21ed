package dev.hypha.durable.internal.store;

import dev.hypha.spi.StableHash;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Optional;

/// Remembers in one row which messages a workflow had read before it continued as new, so that a repeated one still
/// counts once. Each has a space, 16 hex digits for its topic and key, and 8 for its value.
final class MessageKeys {
    private static final int KEYS_MAX = 10_000;
    private static final int LENGTH = 25;

    private MessageKeys() {}

    /// Adds the messages that one call has read to its keys, and stores these for the same call or its successor.
    static void remember(Sql sql, long from, long to) throws SQLException {
        String all = String.join("", sql.texts("SELECT value FROM $waits WHERE seq = ? AND kind = 'keys'", from))
                + String.join(
                        "",
                        sql.query(
                                "SELECT name, value " + Inbox.TAKEN,
                                row -> ofName(row.getString(1)) + ofValue(row.getString(2)),
                                from));
        if (!all.isEmpty()) {
            sql.update("""
                    INSERT INTO $waits (seq, kind, name, value) VALUES (?, ?, '', ?)
                    ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value
                    """, to, RowKind.KEYS, all.substring(Math.max(0, all.length() - KEYS_MAX * LENGTH)));
        }
    }

    /// Whether a message has the value that is remembered for its key; empty if the key is unknown.
    static Optional<Boolean> matches(Sql sql, long seq, Inbox.Sent message) throws SQLException {
        String name = ofName(message.name());
        return sql.first(
                "SELECT {position}(value, ?) FROM $waits WHERE seq = ? AND kind = 'keys' AND {position}(value, ?) > 0",
                row -> row.getLong(1) > 0,
                name + ofValue(message.json()),
                seq,
                name);
    }

    /// Deletes an unread message if its key is remembered. A sender with an old snapshot could not see that.
    static boolean dropIfRepeated(Sql sql, long seq, String name) throws SQLException {
        boolean isRepeated = sql.update("""
                DELETE FROM $waits WHERE seq = ? AND kind = 'message' AND name = ?
                AND (SELECT {position}(value, ?) FROM $waits WHERE seq = ? AND kind = 'keys') > 0
                """, seq, name, ofName(name), seq) > 0;
        if (isRepeated) {
            Arrivals.forgetMessage(sql, seq, name);
        }
        return isRepeated;
    }

    private static String ofName(String name) {
        return " " + HexFormat.of().toHexDigits(StableHash.of(name));
    }

    private static String ofValue(String json) {
        return HexFormat.of().toHexDigits(Long.hashCode(StableHash.of(json)));
    }
}
