package dev.hypha.durable.internal.store;

import dev.hypha.durable.CallState;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Ownership;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Stores the signals and messages that are sent to calls. The name of a message's row has two lines: its topic, and
/// its key. Its state is `open`, `taken`, or `next` if it is kept for a [successor][Successors].
///
/// Senders share a lock of the call's row in `calls`. So whoever locks that row sees all accepted messages.
public final class Inbox {
    /// The oldest unread message of a topic. Parameters: the call and the topic.
    private static final String OLDEST = "SELECT name FROM $waits WHERE seq = ? AND " + InboxIndexes.IS_UNREAD + " AND "
            + InboxIndexes.TOPIC + " = ? ORDER BY expires LIMIT 1";

    /// The messages that a call has taken, the oldest first. Parameter: the call.
    static final String TAKEN = "FROM $waits WHERE seq = ? AND " + InboxIndexes.GROUP + " = 'taken' ORDER BY expires";

    /// Parameter: pairs of a call's number and a topic, with a space between them.
    private static final String WITH_MESSAGES = """
            SELECT receiver FROM (SELECT CAST(substr(value, 1, {position}(value, ' ') - 1) AS bigint) AS receiver,
                substr(value, {position}(value, ' ') + 1) AS topic FROM {texts}) pairs
            WHERE (SELECT 1 FROM $waits WHERE seq = pairs.receiver AND
            """ + InboxIndexes.IS_UNREAD + " AND " + InboxIndexes.TOPIC
            + " = pairs.topic ORDER BY expires LIMIT 1) = 1";

    private static final String NAMED = "FROM $waits WHERE seq = ? AND kind = 'message' AND name = ?";
    static final String UNREAD = "FROM $waits WHERE seq = ? AND kind = 'message' AND state = 'open'";

    private final Database database;

    /// The call that gets a signal.
    ///
    /// @param outcome its state, if it has ended
    public record Receiver(long seq, String id, Ownership ownership, Optional<String> outcome) {
        String function() {
            return ownership.function();
        }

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
                "SELECT seq, (SELECT state FROM $outcomes WHERE seq = c.seq) AS outcome, " + Owners.COLUMNS
                        + " FROM $calls c WHERE id = ?",
                row -> new Receiver(row.getLong(1), id, Owners.read(row), Sql.optional(row, "outcome")),
                id);
    }

    /// Returns whether this is the value that counts.
    public boolean signal(Receiver to, String name, String json, Optional<String> sender) {
        return database.run(Database.Mode.TRANSACTION, true, sql -> {
            if (to.mayStillRun() && sql.update("""
                    INSERT INTO $waits (seq, kind, name, value) VALUES (?, ?, ?, ?)
                    ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value, state = CASE
                        WHEN $waits.state = 'doubted' AND $waits.value = excluded.value THEN 'confirmed' ELSE 'open' END
                    WHERE ($waits.value IS NULL AND $waits.state = 'open' AND $waits.expires > {now})
                        OR $waits.state = 'doubted' OR ($waits.state = 'unreadable' AND ? = 1)
                    """, to.seq(), RowKind.SIGNAL, name, json, to.isDeadLetter()) > 0) {
                Arrivals.addSignal(sql, to.seq(), name, sender);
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

    /// A call that is cancelled reads nothing more, although it may take a while to end.
    static boolean isOpen(Sql sql, long seq) throws SQLException {
        return !sql.exists("""
                SELECT 1 FROM $waits WHERE seq = ? AND kind = 'closed'
                UNION ALL SELECT 1 FROM $queue WHERE seq = ? AND cancel > 0
                UNION ALL SELECT 1 FROM $outcomes WHERE seq = ? AND state <> 'FAILED'
                """, seq, seq, seq);
    }

    /// Returns whether this is the value of its key.
    static boolean add(Sql sql, long seq, Sent message, String state) throws SQLException {
        boolean isNew = Arrivals.addMessage(sql, seq, message, state);
        if (!isNew && sql.exists("SELECT 1 " + NAMED + " AND value = ?", seq, message.name(), message.json())) {
            return true;
        }
        // After the insert, because the workflow may replace the row by its key at any moment.
        Optional<Boolean> matches = MessageKeys.matches(sql, seq, message);
        if (isNew && matches.isEmpty()) {
            return notice(sql, seq);
        } else if (isNew) {
            sql.update("DELETE " + NAMED, seq, message.name());
            Arrivals.forgetMessage(sql, seq, message.name());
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
            Optional<String> name = unreadAfter(sql, seq, "");
            while (name.isPresent() && MessageKeys.dropIfRepeated(sql, seq, name.get())) {
                name = unreadAfter(sql, seq, "");
            }
            return name.isEmpty() && markClosed(sql, seq);
        });
    }

    /// Refuses further messages, unless some of certain topics are unread. Those of other topics stay unread.
    ///
    /// @return whether it has closed the inbox
    public boolean closeFor(long seq, Collection<String> topics) {
        return database.briefly(sql -> {
            excludeSenders(sql, seq);
            return withMessages(sql, Map.of(seq, topics)).isEmpty() && markClosed(sql, seq);
        });
    }

    private static boolean markClosed(Sql sql, long seq) throws SQLException {
        sql.update(
                "INSERT INTO $waits (seq, kind, name) VALUES (?, ?, '') ON CONFLICT DO NOTHING", seq, RowKind.CLOSED);
        return true;
    }

    /// Names an unread message that has none of some topics, such as `'1' of the topic 'items'`.
    public Optional<String> unreadBeside(long seq, Collection<String> topics) {
        return database.read(sql -> {
            Optional<String> name = unreadAfter(sql, seq, "");
            while (name.isPresent() && topics.contains(topicOf(name.get()))) {
                name = unreadAfter(sql, seq, topicOf(name.get()));
            }
            return name.map(it -> "'" + keyOf(it) + "' of the topic '" + topicOf(it) + "'");
        });
    }

    /// Those of some calls that have an unread message of one of their topics.
    static List<Long> withMessages(Sql sql, Map<Long, ? extends Collection<String>> topics) throws SQLException {
        String[] pairs = topics.entrySet().stream()
                .flatMap(each -> each.getValue().stream().map(topic -> each.getKey() + " " + topic))
                .toArray(String[]::new);
        return pairs.length == 0 ? List.of() : sql.query(WITH_MESSAGES, row -> row.getLong(1), (Object) pairs);
    }

    /// The oldest unread message of the first topic that follows one in the alphabet.
    private static Optional<String> unreadAfter(Sql sql, long seq, String topic) throws SQLException {
        return sql.first(
                "SELECT name FROM $waits WHERE seq = ? AND " + InboxIndexes.IS_UNREAD + " AND " + InboxIndexes.TOPIC
                        + " > ? ORDER BY " + InboxIndexes.TOPIC + ", expires LIMIT 1",
                row -> row.getString(1),
                seq,
                topic);
    }

    /// The update fails the transactions of senders whose snapshots would not show what follows.
    static void excludeSenders(Sql sql, long seq) throws SQLException {
        var _ = sql.exists("SELECT 1 FROM $calls WHERE seq = ? {lock}", seq);
        sql.update("UPDATE $calls SET due = due WHERE seq = ?", seq);
    }

    static boolean notice(Sql sql, long seq) throws SQLException {
        return sql.update("INSERT INTO $notices (seq) VALUES (?)", seq) > 0;
    }

    static String nameOf(String topic, String key) {
        return topic + "\n" + key;
    }

    static String keyOf(String name) {
        return name.substring(name.indexOf('\n') + 1);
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

    /// The name of the oldest unread message of a topic.
    static Optional<String> oldest(Sql sql, long seq, String topic) throws SQLException {
        return sql.first(OLDEST, row -> row.getString(1), seq, topic);
    }

    private static Optional<Taken> takeOldest(Sql sql, long seq, String topic, long until) throws SQLException {
        return sql.first(
                "UPDATE $waits SET state = 'taken' WHERE name = (" + OLDEST + ") AND seq = ? AND kind = 'message'"
                        + " AND state = 'open' AND " + Arrivals.TIME_OF_MESSAGE + " <= ? RETURNING name, value",
                row -> new Taken(row.getString(1), row.getString(2)),
                seq,
                topic,
                seq,
                until);
    }
}
