package dev.hypha.durable.internal.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hypha.durable.CallState;
import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/// What workflows answer to messages. A reply has the name of its message, and an [Answer] as its value.
public final class Replies {
    private static final int NEWEST_KEPT = 20;
    private static final long ASKED_KEPT_MILLIS = Duration.ofMinutes(10).toMillis();

    /// Parameters: the call, a [group][InboxIndexes#GROUP], and a time.
    private static final String OLDER = "FROM $waits WHERE seq = ? AND " + InboxIndexes.GROUP + " = ? AND expires < ?";

    private static final String NEWEST =
            "SELECT name, expires " + OLDER + " ORDER BY expires DESC LIMIT " + NEWEST_KEPT;
    private static final String LACKS_MESSAGE =
            "(SELECT 1 FROM $waits m WHERE m.seq = $waits.seq AND m.kind = 'message' AND m.name = $waits.name) IS NULL";

    private final Database database;

    /// A reply, if it has come.
    ///
    /// @param deadLetter whether it can only come after a retry of the call; unknown to earlier releases
    public record Reply(
            Optional<Answer> answer,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean deadLetter) {
        public Reply(Optional<Answer> answer) {
            this(answer, false);
        }
    }

    Replies(Database database) {
        this.database = database;
    }

    /// Sends a message whose sender waits for the reply. Returns the same as [Inbox#send].
    public boolean ask(Inbox.Receiver to, Inbox.Sent message) {
        return database.run(Database.Mode.TRANSACTION, true, sql -> {
            Optional<Long> receiver = Inbox.send(sql, to, message);
            if (receiver.isPresent()) {
                sql.update("""
                        INSERT INTO $waits (seq, kind, name, expires, state) SELECT seq, ?, name, {now}, 'asked'
                        FROM $waits WHERE seq = ? AND kind IN ('message', 'reply') AND name = ? LIMIT 1
                        ON CONFLICT (seq, kind, name) DO UPDATE SET state = 'asked', expires =
                        """ + HeldReplies.NEW_TIME, RowKind.REPLY, receiver.get(), message.name());
            }
            return receiver.isPresent();
        });
    }

    /// [Keeps][HeldReplies] the reply to a message for the workflow that has asked.
    public void hold(RunId asker, String id, Inbox.Sent message) {
        var asked = new HeldReplies.Asked(id, message.name());
        if (!database.read(sql -> HeldReplies.isHeld(sql, asker.seq(), asked))) {
            var _ = database.briefly(sql -> {
                HeldReplies.hold(sql, asker.seq(), asked);
                return true;
            });
        }
    }

    /// Reads a reply. It is a refusal also if none can come any more.
    public Reply read(String id, String topic, String key) {
        String name = Inbox.nameOf(topic, key);
        return database.read(sql -> sql.first("""
                SELECT (SELECT value FROM $waits WHERE seq = c.seq AND kind = 'reply' AND name = ?) AS reply,
                    (SELECT state FROM $waits WHERE seq = c.seq AND kind = 'message' AND name = ?) AS message,
                    (SELECT state FROM $outcomes WHERE seq = c.seq) AS outcome
                FROM $calls c WHERE id = ?
                """, row -> replyIn(row, id, key), name, name, id))
                .orElseThrow(() -> Errors.unknown(id));
    }

    private static Reply replyIn(ResultSet row, String id, String key) throws SQLException {
        Optional<String> reply = Sql.optional(row, "reply");
        String message = Sql.text(row, "message");
        String outcome = Sql.text(row, "outcome");
        boolean isDeadLetter = outcome.equals(CallState.FAILED.name());
        if (reply.isPresent()) {
            return new Reply(reply.map(json -> Json.read(json, Answer.class)));
        } else if (message.equals("next") || (!message.isEmpty() && (outcome.isEmpty() || isDeadLetter))) {
            return new Reply(Optional.empty(), isDeadLetter);
        }
        String what = switch (message) {
            case "open" -> "has ended without reading";
            case "taken" -> "has ended without replying to";
            default -> "has begun anew, and keeps no reply to";
        };
        return new Reply(Optional.of(Answer.refusing(Errors.wrongState("'" + id + "' " + what + " the message '" + key
                + "'; see 'hypha durable describe' before you send it under another key"))));
    }

    /// The key of the message that a wait has taken; empty if a signal has ended the wait.
    public Optional<String> keyOf(Waits.Key wait) {
        return database.read(sql -> sql.first(
                "SELECT value FROM $waits WHERE seq = ? AND kind = 'signal came' AND name = ? AND value IS NOT NULL",
                row -> Inbox.keyOf(row.getString(1)),
                wait.run().seq(),
                wait.name()));
    }

    /// Answers the message that a wait has taken. The first answer counts.
    ///
    /// @return false if this is not the current run
    public boolean add(Waits.Key wait, Answer answer) {
        return database.briefly(sql -> {
            boolean isCurrent = store(sql, wait, answer);
            History.append(sql, wait.run(), History.Operation.reply(wait.name()));
            return isCurrent;
        });
    }

    /// Refuses the message that a wait has taken, and lets the wait go on.
    ///
    /// @return false if this is not the current run
    public boolean skip(Waits.Key wait, Answer refusal) {
        return database.briefly(sql -> {
            if (!store(sql, wait, refusal)) {
                return false;
            }
            long seq = wait.run().seq();
            sql.update(
                    "UPDATE $waits SET value = NULL, state = 'open' WHERE seq = ? AND kind = 'signal' AND name = ?",
                    seq,
                    wait.name());
            sql.update("DELETE FROM $waits WHERE seq = ? AND kind = 'signal came' AND name = ?", seq, wait.name());
            return true;
        });
    }

    private static boolean store(Sql sql, Waits.Key wait, Answer answer) throws SQLException {
        if (!LiveRow.lockIfCurrent(sql, wait.run())) {
            return false;
        }
        sql.update(
                """
                INSERT INTO $waits (seq, kind, name, value, expires)
                SELECT seq, ?, value, ?, {now} FROM $waits
                WHERE seq = ? AND kind = 'signal came' AND name = ? AND value IS NOT NULL
                ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value, expires =
                """ + HeldReplies.NEW_TIME + " WHERE $waits.value IS NULL",
                RowKind.REPLY,
                Json.write(answer),
                wait.run().seq(),
                wait.name());
        return true;
    }

    /// Moves the replies of an ended call to its successor, which has got its messages.
    static void handOver(Sql sql, long from, long to) throws SQLException {
        sql.update("UPDATE $waits SET seq = ? WHERE seq = ? AND kind = 'reply'", to, from);
        sql.update("DELETE FROM $waits WHERE seq = ? AND kind = 'reply' AND value IS NULL AND " + LACKS_MESSAGE, to);
        trim(sql, to);
    }

    /// Deletes the replies whose messages are gone, except the newest, those that a sender may be about to read, and
    /// those that are [held][HeldReplies]. It reads none of the last two kinds, of which there may be many.
    static void trim(Sql sql, long seq) throws SQLException {
        Object newest = sql.texts(
                        "SELECT name FROM (SELECT * FROM (" + NEWEST + ") asked UNION ALL SELECT * FROM (" + NEWEST
                                + ") unasked) replies ORDER BY expires DESC LIMIT " + NEWEST_KEPT,
                        seq,
                        "asked",
                        HeldReplies.AHEAD,
                        seq,
                        "unasked",
                        HeldReplies.AHEAD)
                .toArray(String[]::new);
        String delete = "DELETE " + OLDER + " AND NOT (name {in}) AND " + LACKS_MESSAGE;
        sql.update(delete, seq, "asked", sql.now() - ASKED_KEPT_MILLIS, newest);
        sql.update(delete, seq, "unasked", HeldReplies.AHEAD, newest);
    }
}
