package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Ownership;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Starts a workflow for a message if none runs under its id. An ended call gives up the id, and keeps its outcome.
///
/// A workflow that has closed its inbox or is cancelled may still save its state, so its successor must not run yet.
/// That call is listed under the number 0, and the upkeep submits it.
public final class Successors {
    private final Database database;
    private final String storeId;

    /// Throws if a sender may not use the call that has the id.
    public interface Check {
        /// Checks one call.
        ///
        /// @param replaces whether the message would start a successor
        void of(Ownership existing, boolean replaces);
    }

    Successors(Database database, String storeId) {
        this.database = database;
        this.storeId = storeId;
    }

    /// Returns whether this is the value of the message's key.
    public boolean sendOrStart(NewCall call, Inbox.Sent message, Check check) {
        return database.run(Database.Mode.TRANSACTION, true, sql -> {
            while (true) {
                Optional<Boolean> counts = tryToSend(sql, call, message, check);
                if (counts.isPresent()) {
                    return counts.get();
                }
            }
        });
    }

    /// Returns empty if the id has got another call, through this sender or another.
    private Optional<Boolean> tryToSend(Sql sql, NewCall call, Inbox.Sent message, Check check) throws SQLException {
        Optional<Inbox.Receiver> found = Inbox.receiver(sql, call.id());
        if (found.isEmpty()) {
            var _ = submit(sql, call);
            return Optional.empty();
        }
        Inbox.Receiver to = found.get();
        if (!to.function().equals(call.call().kind().function())) {
            throw new DurableException(
                    DurableException.Kind.CONFLICT,
                    "HYP-DUR-003",
                    "the id '" + call.id() + "' belongs to a call of another function than "
                            + call.call().kind().function() + "; choose another id, or delete the first call");
        }
        if (!sql.exists(
                "SELECT 1 FROM $calls WHERE seq = ? AND id = ? " + (to.mayStillRun() ? "{share}" : "{lock}"),
                to.seq(),
                call.id())) {
            return Optional.empty();
        }
        boolean isOpen = Inbox.isOpen(sql, to.seq());
        check.of(to.ownership(), !isOpen);
        if (isOpen) {
            return Optional.of(Inbox.add(sql, to.seq(), message, "open"));
        }
        Optional<Boolean> matches = Inbox.matchesDelivered(sql, to.seq(), message);
        if (matches.isPresent()) {
            return matches;
        }
        boolean counts = defer(sql, to.seq(), message);
        if (to.mayStillRun() || !replace(sql, to.seq(), call)) {
            sql.update(
                    "INSERT INTO $waits (seq, kind, name, expires, value) VALUES (0, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                    RowKind.SUCCESSOR,
                    String.valueOf(to.seq()),
                    to.seq(),
                    Json.write(call));
        }
        return Optional.of(counts);
    }

    /// Keeps a message for the successor of a call. One that the call has left unread moves on when it is sent again.
    static boolean defer(Sql sql, long seq, Inbox.Sent message) throws SQLException {
        if (sql.update(
                        "DELETE FROM $waits WHERE seq = ? AND kind = 'message' AND name = ? AND state = 'open'",
                        seq,
                        message.name())
                > 0) {
            Arrivals.forgetMessage(sql, seq, message.name());
        }
        return Inbox.add(sql, seq, message, "next");
    }

    private long submit(Sql sql, NewCall call) throws SQLException {
        return Submissions.insert(sql, call, OptionalLong.empty(), storeId, database.name())
                .seq();
    }

    /// Gives the id of a locked call to its successor.
    ///
    /// @return false if it has not ended, or its steps or compensations could still disturb the successor
    private boolean replace(Sql sql, long ended, NewCall call) throws SQLException {
        if (!sql.exists("SELECT 1 FROM $outcomes WHERE seq = ? AND state <> 'FAILED'", ended)
                || Undoing.unfinishedBelow(sql, ended).isPresent()) {
            return false;
        }
        sql.update("UPDATE $calls SET id = ? WHERE seq = ?", Names.endedId(ended, call.id()), ended);
        long successor = submit(sql, call);
        MessageKeys.remember(sql, ended, successor);
        handOverMessages(sql, ended, successor);
        Replies.handOver(sql, ended, successor);
        return true;
    }

    static void handOverMessages(Sql sql, long from, long to) throws SQLException {
        sql.update("""
                UPDATE $waits SET seq = ? WHERE seq = ? AND kind = 'message sent' AND (SELECT state FROM $waits m
                    WHERE m.seq = $waits.seq AND m.kind = 'message' AND m.name = $waits.name) = 'next'
                """, to, from);
        sql.update(
                "UPDATE $waits SET seq = ?, state = 'open' WHERE seq = ? AND kind = 'message' AND state = 'next'",
                to,
                from);
        sql.update("DELETE FROM $waits WHERE seq = 0 AND kind = 'successor' AND name = ?", String.valueOf(from));
    }

    static boolean isAwaited(Sql sql, long seq) throws SQLException {
        return sql.exists(
                "SELECT 1 FROM $waits WHERE seq = 0 AND kind = 'successor' AND name = ?", String.valueOf(seq));
    }

    /// Gives the messages of a successor to the cancelled call itself, if that was retried in the meantime.
    private int reopen() {
        int reopened = 0;
        for (long seq : database.read(sql -> sql.longs("""
                SELECT expires FROM $waits w WHERE seq = 0 AND kind = 'successor'
                AND (SELECT 1 FROM $queue WHERE seq = w.expires AND cancel = 0 AND state <> 'dead') = 1
                AND (SELECT 1 FROM $waits WHERE seq = w.expires AND kind = 'closed') IS NULL
                """))) {
            reopened += database.transaction(sql -> {
                if (!sql.exists("SELECT 1 FROM $calls WHERE seq = ? {skip}", seq) || !Inbox.isOpen(sql, seq)) {
                    return 0;
                }
                handOverMessages(sql, seq, seq);
                return Inbox.notice(sql, seq) ? 1 : 0;
            });
        }
        return reopened;
    }

    /// Submits the successors of the calls that have ended.
    ///
    /// @param damage receives the error of each one that cannot be read
    /// @return their number
    public int startDue(Consumer<DurableException> damage) {
        int started = reopen();
        for (Map.Entry<Long, String> each :
                database.read(sql -> sql.query("""
                SELECT expires, value FROM $waits w WHERE seq = 0 AND kind = 'successor'
                AND (SELECT state FROM $outcomes WHERE seq = w.expires) <> 'FAILED'
                """, row -> Map.entry(row.getLong(1), Sql.text(row, "value"))))) {
            long seq = each.getKey();
            try {
                NewCall call = Json.read(each.getValue(), NewCall.class);
                if (database.read(sql -> Undoing.unfinishedBelow(sql, seq)).isEmpty()
                        && database.transaction(sql ->
                                sql.exists("SELECT 1 FROM $calls WHERE seq = ? AND id = ? {skip}", seq, call.id())
                                        && replace(sql, seq, call))) {
                    started++;
                }
            } catch (IllegalArgumentException e) {
                damage.accept(Errors.damaged("the successor of the call with the number " + seq + " cannot be read"));
            }
        }
        return started;
    }
}
