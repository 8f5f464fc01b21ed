package dev.hypha.durable.internal.store;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Keeps who has sent each signal, in the `value` of a row `signal sender`.
public final class SignalSenders {
    private final Database database;

    SignalSenders(Database database) {
        this.database = database;
    }

    /// @param sender empty for a program without an identity
    /// @param replaces whether the signal has had another value
    static void note(Sql sql, long seq, String name, Optional<String> sender, boolean replaces) throws SQLException {
        if (sender.isPresent()) {
            sql.update("""
                    INSERT INTO $waits (seq, kind, name, value) VALUES (?, ?, ?, ?)
                    ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value
                    """, seq, RowKind.SIGNAL_SENDER, name, sender);
        } else if (replaces) {
            sql.update("DELETE FROM $waits WHERE seq = ? AND kind = 'signal sender' AND name = ?", seq, name);
        }
    }

    /// The senders of the signals of a call, by the signals' names.
    public Map<String, String> of(long seq) {
        Map<String, String> senders = new TreeMap<>();
        database.read(sql -> sql.query(
                        "SELECT name, value FROM $waits WHERE seq = ? AND kind = 'signal sender'",
                        row -> Map.entry(row.getString(1), Sql.text(row, "value")),
                        seq))
                .forEach(each -> senders.put(each.getKey(), each.getValue()));
        return senders;
    }
}
