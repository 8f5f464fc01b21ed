package dev.hypha.durable.internal.store;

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

    private final Database database;

    /// A reply, if it has come.
    public record Reply(Optional<Answer> answer) {}

    Replies(Database database) {
        this.database = database;
    }

    /// Sends a message whose sender waits for the reply. Returns the same as [Inbox#send].
    public boolean ask(Inbox.Receiver to, Inbox.Sent message) {
        return database.run(Database.Mode.TRANSACTION, true, sql -> {
            Optional<Long> receiver = Inbox.send(sql, to, message);
            return receiver.isPresent() && sql.update("""
                INSERT INTO $waits (seq, kind, name, expires, state) VALUES (?, 'reply', ?, {now}, 'asked')
                ON CONFLICT (seq, kind, name) DO UPDATE SET state = 'asked', expires = excluded.expires
                """, receiver.get(), message.name()) > 0;
        });
    }

    /// Reads a reply. It is a refusal also if none can come any more.
    public Reply read(String id, String topic, String key) {
        String name = Inbox.nameOf(topic, key);
        return database.read(sql -> sql.first("""
                SELECT (SELECT value FROM $waits WHERE seq = c.seq AND kind = 'reply' AND name = ?) AS reply,
                    (SELECT state FROM $waits WHERE seq = c.seq AND kind = 'message' AND name = ?) AS message,
                    (SELECT state FROM $outcomes WHERE seq = c.seq AND state <> 'FAILED') AS outcome
                FROM $calls c WHERE id = ?
                """, row -> new Reply(answerIn(row, id, key)), name, name, id))
                .orElseThrow(() -> Errors.unknown(id));
    }

    private static Optional<Answer> answerIn(ResultSet row, String id, String key) throws SQLException {
        Optional<String> reply = Sql.optional(row, "reply");
        String message = Sql.text(row, "message");
        if (reply.isPresent()
                || message.equals("next")
                || (!message.isEmpty() && Sql.optional(row, "outcome").isEmpty())) {
            return reply.map(json -> Json.read(json, Answer.class));
        }
        String what = switch (message) {
            case "open" -> "has ended without reading";
            case "taken" -> "has ended without replying to";
            default -> "has begun anew, and keeps no reply to";
        };
        return Optional.of(Answer.refusing(Errors.wrongState("'" + id + "' " + what + " the message '" + key
                + "'; see 'hypha durable describe' before you send it under another key")));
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
        sql.update("""
                INSERT INTO $waits (seq, kind, name, value, expires)
                SELECT seq, 'reply', value, ?, {now} FROM $waits
                WHERE seq = ? AND kind = 'signal came' AND name = ? AND value IS NOT NULL
                ON CONFLICT (seq, kind, name) DO UPDATE SET value = excluded.value, expires = excluded.expires
                WHERE $waits.value IS NULL
                """, Json.write(answer), wait.run().seq(), wait.name());
        return true;
    }

    /// Deletes the replies whose messages are gone, except the newest and those that a sender may be about to read.
    static void trim(Sql sql, long seq) throws SQLException {
        sql.update("""
                DELETE FROM $waits WHERE seq = ? AND kind = 'reply' AND (state <> 'asked' OR expires < {now} - ?)
                AND (SELECT 1 FROM $waits m WHERE m.seq = $waits.seq AND m.kind = 'message' AND m.name = $waits.name) IS NULL
                AND name NOT IN (SELECT name FROM $waits WHERE seq = ? AND kind = 'reply' AND value IS NOT NULL
                    ORDER BY expires DESC LIMIT ?)
                """, seq, ASKED_KEPT_MILLIS, seq, NEWEST_KEPT);
    }
}
