package dev.hypha.durable.internal.store;

import dev.hypha.durable.CallState;
import dev.hypha.durable.internal.data.Errors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;

/// The sleeps and signals of calls. A signal's row is made by whoever comes first, the sender or the call. It gets a
/// value or is closed, never both, so every run reads the same answer.
public final class Waits {
    private final Database database;

    /// What a call waits for.
    ///
    /// @param signal false for a sleep
    public record Key(RunId run, boolean signal, String name) {
        String kind() {
            return signal ? "signal" : "sleep";
        }
    }

    /// The state of a wait.
    ///
    /// @param expires when it ends, by the store's clock
    /// @param value the JSON of the signal
    /// @param over whether its time has passed without a value, for good
    public record Wait(long expires, Optional<String> value, boolean over) {}

    private record Found(OptionalLong expires, Optional<String> value, String state, long now) {}

    /// The call that gets a signal.
    ///
    /// @param outcome its state, if it has ended
    public record Receiver(long seq, String function, Optional<String> outcome) {}

    Waits(Database database) {
        this.database = database;
    }

    /// Reads a wait. It begins if it is new, and is closed if its time has passed.
    ///
    /// @return empty if a write was needed, and this is not the current run
    public Optional<Wait> check(Key key, long millis) {
        Optional<Found> found = read(key);
        if (found.isEmpty()
                || (found.get().expires().isEmpty() && found.get().value().isEmpty())) {
            found = write(key, """
                    INSERT INTO $waits (expires, kind, name, seq)
                    SELECT {now} + ?, ?, ?, seq FROM $queue WHERE seq = ? AND token = ? AND state = 'running'
                    ON CONFLICT (seq, kind, name) DO UPDATE SET expires = COALESCE($waits.expires, excluded.expires)
                    """, millis);
        }
        if (found.isEmpty() || found.get().value().isPresent()) {
            return found.map(it -> new Wait(it.now(), it.value(), false));
        }
        OptionalLong expires = found.get().expires();
        if (expires.isEmpty()) {
            return Optional.empty();
        }
        boolean over = found.get().state().equals("over")
                || expires.getAsLong() <= found.get().now();
        if (over && key.signal() && found.get().state().equals("open")) {
            // A signal that began in time may commit just now, and then wins.
            return write(key, """
                    UPDATE $waits SET state = 'over' WHERE expires <= ? AND kind = ? AND name = ? AND value IS NULL
                        AND seq = (SELECT seq FROM $queue WHERE seq = ? AND token = ? AND state = 'running')
                    """, found.get().now())
                    .filter(it -> it.value().isPresent() || it.state().equals("over"))
                    .map(it -> new Wait(it.now(), it.value(), it.value().isEmpty()));
        }
        return Optional.of(new Wait(expires.getAsLong(), Optional.empty(), over));
    }

    private Optional<Found> write(Key key, String statement, long time) {
        var _ = database.single(sql -> sql.update(
                statement,
                time,
                key.kind(),
                key.name(),
                key.run().seq(),
                key.run().token()));
        return read(key);
    }

    private Optional<Found> read(Key key) {
        return database.read(sql -> sql.first(
                "SELECT expires, value, state, {now} AS now FROM $waits WHERE seq = ? AND kind = ? AND name = ?",
                row -> new Found(
                        Sql.optionalLong(row, "expires"),
                        Sql.optional(row, "value"),
                        row.getString("state"),
                        row.getLong("now")),
                key.run().seq(),
                key.kind(),
                key.name()));
    }

    /// Notes that the call cannot read a signal. While the call is a dead letter, another value may replace it.
    public void markUnreadable(Key key) {
        var _ = database.single(sql -> sql.update(
                "UPDATE $waits SET state = 'unreadable' WHERE seq = ? AND kind = 'signal' AND name = ?",
                key.run().seq(),
                key.name()));
    }

    /// Finds the call for a signal.
    public Receiver receiver(String id) {
        return database.read(sql -> receiver(sql, id));
    }

    private static Receiver receiver(Sql sql, String id) throws SQLException {
        return sql.first(
                        "SELECT seq, function_name, (SELECT state FROM $outcomes WHERE seq = c.seq) AS outcome"
                                + " FROM $calls c WHERE id = ?",
                        row -> new Receiver(row.getLong(1), row.getString(2), Sql.optional(row, "outcome")),
                        id)
                .orElseThrow(() -> Errors.unknown(id));
    }

    /// Returns whether this is the value that counts.
    public boolean signal(Receiver to, String name, String json) {
        return database.run(Database.Mode.TRANSACTION, true, sql -> signal(sql, to, name, json));
    }

    /// Finds the call for a signal on the application's connection.
    ///
    /// @param storeId the store that the connection must lead to
    public static Receiver receiver(Connection connection, String storeId, String id) {
        return Joined.run(connection, true, sql -> {
            Schema.check(sql, storeId, Joined.NAME);
            return receiver(sql, id);
        });
    }

    /// Sends a signal on the application's connection.
    public static boolean signal(Connection connection, Receiver to, String name, String json) {
        return Joined.run(connection, false, sql -> signal(sql, to, name, json));
    }

    private static boolean signal(Sql sql, Receiver to, String name, String json) throws SQLException {
        boolean isDeadLetter = to.outcome().equals(Optional.of(CallState.FAILED.name()));
        if (to.outcome().isEmpty() || isDeadLetter) {
            int stored = sql.update("""
                    INSERT INTO $waits (seq, kind, name, value) VALUES (?, 'signal', ?, ?)
                    ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value, state = 'open'
                    WHERE ($waits.value IS NULL AND $waits.state = 'open' AND $waits.expires > {now})
                        OR ($waits.state = 'unreadable' AND ? = 1)
                    """, to.seq(), name, json, isDeadLetter);
            if (stored > 0) {
                sql.update("INSERT INTO $notices (seq) VALUES (?)", to.seq());
                return true;
            }
        }
        return sql.exists(
                "SELECT 1 FROM $waits WHERE seq = ? AND kind = 'signal' AND name = ? AND value = ?",
                to.seq(),
                name,
                json);
    }
}
