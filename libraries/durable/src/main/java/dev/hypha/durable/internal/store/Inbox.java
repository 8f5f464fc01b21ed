package dev.hypha.durable.internal.store;

import dev.hypha.durable.CallState;
import dev.hypha.durable.Event;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/// Stores the signals and messages that are sent to calls. The name of a message's row has two lines: its topic, and
/// its key.
public final class Inbox {
    /// Parameters: [#topic].
    private static final String OF_TOPIC = "FROM $waits WHERE seq = ? AND kind = 'message' AND name > ? AND name < ?";

    private final Database database;

    /// The call that gets a signal.
    ///
    /// @param outcome its state, if it has ended
    public record Receiver(long seq, String function, Optional<String> outcome) {
        boolean isDeadLetter() {
            return outcome.equals(Optional.of(CallState.FAILED.name()));
        }

        boolean mayStillRun() {
            return outcome.isEmpty() || isDeadLetter();
        }
    }

    Inbox(Database database) {
        this.database = database;
    }

    public Receiver receiver(String id) {
        return database.read(sql -> sql.first(
                        "SELECT seq, function_name, (SELECT state FROM $outcomes WHERE seq = c.seq) AS outcome"
                                + " FROM $calls c WHERE id = ?",
                        row -> new Receiver(row.getLong(1), row.getString(2), Sql.optional(row, "outcome")),
                        id))
                .orElseThrow(() -> Errors.unknown(id));
    }

    /// Returns whether this is the value that counts.
    public boolean signal(Receiver to, String name, String json) {
        return database.run(Database.Mode.TRANSACTION, true, sql -> {
            if (to.mayStillRun() && sql.update("""
                    INSERT INTO $waits (seq, kind, name, value) VALUES (?, 'signal', ?, ?)
                    ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value, state = CASE
                        WHEN $waits.state = 'doubted' AND $waits.value = excluded.value THEN 'confirmed' ELSE 'open' END
                    WHERE ($waits.value IS NULL AND $waits.state = 'open' AND $waits.expires > {now})
                        OR $waits.state = 'doubted' OR ($waits.state = 'unreadable' AND ? = 1)
                    """, to.seq(), name, json, to.isDeadLetter()) > 0) {
                noteArrival(sql, to.seq(), Waits.Kind.SIGNAL, name);
                return notice(sql, to);
            }
            return has(sql, to, "signal", name, json);
        });
    }

    /// Returns whether this is the value of its key. Each message is later than the last, so that they keep their
    /// order.
    public boolean send(Receiver to, String topic, String key, String json) {
        String name = topic + "\n" + key;
        return database.run(Database.Mode.TRANSACTION, true, sql -> {
            if (to.mayStillRun()
                    && sql.update(
                                    """
                    INSERT INTO $waits (seq, kind, name, value, expires)
                    SELECT ?, 'message', ?, ?, CASE WHEN max(expires) >= {now} THEN max(expires) + 1 ELSE {now} END
                    """ + OF_TOPIC + " ON CONFLICT DO NOTHING",
                                    Dialect.concat(new Object[] {to.seq(), name, json}, topic(to.seq(), topic)))
                            > 0) {
                return notice(sql, to);
            }
            return has(sql, to, "message", name, json);
        });
    }

    private static boolean notice(Sql sql, Receiver to) throws SQLException {
        return sql.update("INSERT INTO $notices (seq) VALUES (?)", to.seq()) > 0;
    }

    private static boolean has(Sql sql, Receiver to, String kind, String name, String json) throws SQLException {
        return sql.exists(
                "SELECT 1 FROM $waits WHERE seq = ? AND kind = ? AND name = ? AND value = ?",
                to.seq(),
                kind,
                name,
                json);
    }

    static void noteArrival(Sql sql, long seq, Waits.Kind kind, String name) throws SQLException {
        sql.update(
                "INSERT INTO $waits (seq, kind, name, expires) VALUES (?, ?, ?, {now}) ON CONFLICT DO NOTHING",
                seq,
                Waits.stored(kind) + " came",
                name);
    }

    private static Object[] topic(long seq, String topic) {
        return new Object[] {seq, topic + "\n", topic + "\r"};
    }

    static String topicOf(String name) {
        return name.lines().findFirst().orElse("");
    }

    /// Takes the oldest message of a topic, if it has come by a time.
    static Optional<String> take(Sql sql, long seq, String topic, long until) throws SQLException {
        return sql.first(
                "UPDATE $waits SET state = 'taken' WHERE name = (SELECT name " + OF_TOPIC
                        + " AND state = 'open' AND expires <= ? ORDER BY expires, name LIMIT 1)"
                        + " AND seq = ? AND kind = 'message' AND state = 'open' RETURNING value",
                row -> row.getString(1),
                Dialect.concat(topic(seq, topic), until, seq));
    }

    /// The earliest of some events, if it has come by a time.
    static Optional<Event> first(Sql sql, long seq, List<Event> events, long until) throws SQLException {
        Optional<Event> first = Optional.empty();
        long before = until + 1;
        for (Event each : events) {
            long[] time = switch (each.kind()) {
                case SIGNAL -> sql.longs("""
                            SELECT (SELECT expires FROM $waits WHERE seq = w.seq AND kind = 'signal came' AND name = w.name)
                            FROM $waits w WHERE seq = ? AND kind = 'signal' AND name = ? AND value IS NOT NULL
                            """, seq, each.name());
                case MESSAGE ->
                    sql.longs(
                            "SELECT expires " + OF_TOPIC + " AND state = 'open' ORDER BY expires LIMIT 1",
                            topic(seq, each.name()));
                case STEP ->
                    sql.longs(
                            "SELECT ended FROM $outcomes WHERE seq = (SELECT seq FROM $calls WHERE id = ?)",
                            Names.stepId(seq, each.name()));
            };
            if (time.length > 0 && time[0] < before) {
                before = time[0];
                first = Optional.of(each);
            }
        }
        return first;
    }
}
