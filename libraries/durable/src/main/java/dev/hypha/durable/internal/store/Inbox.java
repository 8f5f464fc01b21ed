package dev.hypha.durable.internal.store;

import dev.hypha.durable.CallState;
import dev.hypha.durable.internal.data.Errors;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/// Stores the signals and messages that are sent to calls. The name of a message's row has two lines: its topic, and
/// its key. Its state is `open`, `taken`, or `next` if it is kept for a [successor][Successors].
///
/// Senders share a lock of the call's row in `calls`. So whoever locks that row sees all accepted messages.
public final class Inbox {
    /// Parameters: [#topic].
    private static final String OF_TOPIC = "FROM $waits WHERE seq = ? AND kind = 'message' AND name > ? AND name < ?";

    private static final String NAMED = "FROM $waits WHERE seq = ? AND kind = 'message' AND name = ?";
    static final String UNREAD = "FROM $waits WHERE seq = ? AND kind = 'message' AND state = 'open'";

    private final Database database;

    /// The call that gets a signal.
    ///
    /// @param outcome its state, if it has ended
    public record Receiver(long seq, String id, String function, Optional<String> outcome) {
        boolean isDeadLetter() {
            return outcome.equals(Optional.of(CallState.FAILED.name()));
        }

        boolean mayStillRun() {
            return outcome.isEmpty() || isDeadLetter();
        }
    }

    /// A message as its sender gives it.
    public record Sent(String topic, String key, String json) {
        String name() {
            return nameOf(topic, key);
        }
    }

    record Taken(String name, String json) {}

    Inbox(Database database) {
        this.database = database;
    }

    public Receiver receiver(String id) {
        return database.read(sql -> receiver(sql, id)).orElseThrow(() -> Errors.unknown(id));
    }

    static Optional<Receiver> receiver(Sql sql, String id) throws SQLException {
        return sql.first(
                "SELECT seq, function_name, (SELECT state FROM $outcomes WHERE seq = c.seq) AS outcome FROM $calls c WHERE id = ?",
                row -> new Receiver(row.getLong(1), id, row.getString(2), Sql.optional(row, "outcome")),
                id);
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
                noteArrival(sql, to.seq(), Waits.Kind.SIGNAL, name, Optional.empty());
                return notice(sql, to.seq());
            }
            return sql.exists(
                    "SELECT 1 FROM $waits WHERE seq = ? AND kind = 'signal' AND name = ? AND value = ?",
                    to.seq(),
                    name,
                    json);
        });
    }

    /// Returns whether this is the value of its key, and the call has read it or still can.
    public boolean send(Receiver to, Sent message) {
        return database.run(
                Database.Mode.TRANSACTION, true, sql -> send(sql, to, message).isPresent());
    }

    /// Returns the number of the call that has the message; empty if it does not count.
    static Optional<Long> send(Sql sql, Receiver to, Sent message) throws SQLException {
        boolean mayAccept = to.mayStillRun() || Successors.isAwaited(sql, to.seq());
        if (!sql.exists(
                "SELECT 1 FROM $calls WHERE seq = ? AND id = ?" + (mayAccept ? " {share}" : ""), to.seq(), to.id())) {
            Optional<Receiver> successor =
                    receiver(sql, to.id()).filter(it -> it.function().equals(to.function()));
            return successor.isPresent() ? send(sql, successor.get(), message) : Optional.empty();
        }
        boolean counts;
        if (mayAccept && isOpen(sql, to.seq())) {
            counts = add(sql, to.seq(), message, "open");
        } else if (mayAccept && Successors.isAwaited(sql, to.seq())) {
            counts = Successors.defer(sql, to.seq(), message);
        } else {
            counts = matchesDelivered(sql, to.seq(), message).orElse(false);
        }
        return Optional.of(to.seq()).filter(_ -> counts);
    }

    static boolean isOpen(Sql sql, long seq) throws SQLException {
        return !sql.exists("""
                SELECT 1 FROM $waits WHERE seq = ? AND kind = 'closed'
                UNION ALL SELECT 1 FROM $outcomes WHERE seq = ? AND state <> 'FAILED'
                """, seq, seq);
    }

    /// Returns whether this is the value of its key. Each message is later than the last, so that they keep their
    /// order.
    static boolean add(Sql sql, long seq, Sent message, String state) throws SQLException {
        boolean isNew = sql.update(
                        """
                INSERT INTO $waits (seq, kind, name, value, state, expires)
                SELECT ?, 'message', ?, ?, ?, CASE WHEN max(expires) >= {now} THEN max(expires) + 1 ELSE {now} END
                """ + OF_TOPIC + " ON CONFLICT DO NOTHING",
                        Dialect.concat(
                                new Object[] {seq, message.name(), message.json(), state}, topic(seq, message.topic())))
                > 0;
        if (!isNew && sql.exists("SELECT 1 " + NAMED + " AND value = ?", seq, message.name(), message.json())) {
            return true;
        }
        // After the insert, because the workflow may replace the row by its key at any moment.
        Optional<Boolean> matches = MessageKeys.matches(sql, seq, message);
        if (isNew && matches.isEmpty()) {
            return notice(sql, seq);
        } else if (isNew) {
            sql.update("DELETE " + NAMED, seq, message.name());
        }
        return matches.orElse(false);
    }

    /// Compares a message with the one of its key that was read or is kept for a successor; empty if there is none.
    static Optional<Boolean> matchesDelivered(Sql sql, long seq, Sent message) throws SQLException {
        Optional<Boolean> matches = sql.first(
                "SELECT value " + NAMED + " AND state <> 'open'",
                row -> message.json().equals(row.getString(1)),
                seq,
                message.name());
        return matches.isPresent() ? matches : MessageKeys.matches(sql, seq, message);
    }

    /// Refuses further messages, unless some are unread.
    ///
    /// @return whether it has closed the inbox
    public boolean close(long seq) {
        return database.briefly(sql -> {
            excludeSenders(sql, seq);
            for (String name : sql.texts("SELECT name " + UNREAD, seq)) {
                if (!MessageKeys.dropIfRepeated(sql, seq, name)) {
                    return false;
                }
            }
            sql.update("INSERT INTO $waits (seq, kind, name) VALUES (?, 'closed', '') ON CONFLICT DO NOTHING", seq);
            return true;
        });
    }

    /// The update fails the transactions of senders whose snapshots would not show what follows.
    static void excludeSenders(Sql sql, long seq) throws SQLException {
        var _ = sql.exists("SELECT 1 FROM $calls WHERE seq = ? {lock}", seq);
        sql.update("UPDATE $calls SET due = due WHERE seq = ?", seq);
    }

    private static boolean notice(Sql sql, long seq) throws SQLException {
        return sql.update("INSERT INTO $notices (seq) VALUES (?)", seq) > 0;
    }

    /// @param message the name of the one that the wait has taken
    static void noteArrival(Sql sql, long seq, Waits.Kind kind, String name, Optional<String> message)
            throws SQLException {
        sql.update(
                "INSERT INTO $waits (seq, kind, name, expires, value) VALUES (?, ?, ?, {now}, ?) ON CONFLICT DO NOTHING",
                seq,
                Waits.stored(kind) + " came",
                name,
                message);
    }

    static String nameOf(String topic, String key) {
        return topic + "\n" + key;
    }

    static String keyOf(String name) {
        return name.substring(name.indexOf('\n') + 1);
    }

    private static Object[] topic(long seq, String topic) {
        return new Object[] {seq, topic + "\n", topic + "\r"};
    }

    static String topicOf(String name) {
        return name.lines().findFirst().orElse("");
    }

    /// Takes the oldest message of a topic, if it has come by a time.
    static Optional<Taken> take(Sql sql, long seq, String topic, long until) throws SQLException {
        Optional<Taken> taken;
        do {
            taken = takeOldest(sql, seq, topic, until);
        } while (taken.isPresent()
                && MessageKeys.dropIfRepeated(sql, seq, taken.get().name()));
        return taken;
    }

    static boolean dropOldestIfRepeated(Sql sql, long seq, String topic) throws SQLException {
        List<String> oldest = sql.texts(
                "SELECT name " + OF_TOPIC + " AND state = 'open' ORDER BY expires, name LIMIT 1", topic(seq, topic));
        return !oldest.isEmpty() && MessageKeys.dropIfRepeated(sql, seq, oldest.getFirst());
    }

    private static Optional<Taken> takeOldest(Sql sql, long seq, String topic, long until) throws SQLException {
        return sql.first(
                "UPDATE $waits SET state = 'taken' WHERE name = (SELECT name " + OF_TOPIC
                        + " AND state = 'open' AND expires <= ? ORDER BY expires, name LIMIT 1)"
                        + " AND seq = ? AND kind = 'message' AND state = 'open' RETURNING name, value",
                row -> new Taken(row.getString(1), row.getString(2)),
                Dialect.concat(topic(seq, topic), until, seq));
    }
}
