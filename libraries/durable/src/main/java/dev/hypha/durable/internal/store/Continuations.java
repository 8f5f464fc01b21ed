package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Names;
import java.sql.SQLException;
import java.util.List;

/// Lets a workflow begin again with other arguments and an empty history. It keeps its number, and with that its key,
/// its inbox, its refusal of cancels, and all who wait for it.
public final class Continuations {
    private final Database database;

    Continuations(Database database) {
        this.database = database;
    }

    /// How often a workflow has continued as new.
    public long count(long seq) {
        return database.read(sql -> sql.first(
                        "SELECT expires FROM $waits WHERE seq = ? AND kind = 'continued'", row -> row.getLong(1), seq))
                .orElse(0L);
    }

    static EncodedCall readFirstCall(String json) {
        try {
            return Json.read(json, EncodedCall.class);
        } catch (IllegalArgumentException e) {
            throw Errors.damaged("the call with which a workflow began cannot be read");
        }
    }

    /// Replaces the call of a locked row, below which nothing is [unfinished][Undoing#unfinishedBelow].
    static void begin(Sql sql, long seq, EncodedCall next) throws SQLException {
        for (EncodedCall last : sql.query("SELECT * FROM $calls WHERE seq = ?", Claim::readCall, seq)) {
            sql.update("""
                    INSERT INTO $waits (seq, kind, name, value, expires) VALUES (?, ?, '', ?, 1)
                    ON CONFLICT (seq, kind, name) DO UPDATE SET expires = $waits.expires + 1
                    """, seq, RowKind.CONTINUED, Json.write(last));
        }
        if (!Inbox.isOpen(sql, seq)) {
            Inbox.excludeSenders(sql, seq);
            Successors.handOverMessages(sql, seq, seq);
        }
        deleteHistory(sql, seq);
        CallKind kind = next.kind();
        // The time of the submission is part of each idempotency key, and so must change.
        sql.update(
                """
                UPDATE $calls SET function_id = ?, priority = ?, placement = ?, unit = ?, options = ?, arguments = ?,
                    submitted = CASE WHEN submitted < {now} THEN {now} ELSE submitted + 1 END
                WHERE seq = ?
                """,
                kind.functionId(),
                kind.priority(),
                kind.placement(),
                kind.unit(),
                next.options(),
                next.arguments(),
                seq);
        sql.update("""
                UPDATE $queue SET queue = ?, state = 'ready', due = {now}, owner = NULL, period = 0, attempt = 1,
                    crashes = 0, lost = '', waiting = NULL, failure = NULL, checkpoint = NULL
                WHERE seq = ?
                """, kind.queue(), seq);
    }

    private static void deleteHistory(Sql sql, long seq) throws SQLException {
        // Compensations that ran before a forced retry have ids which the new history may need.
        Object compensations = Compensations.namesOf(sql, seq).stream()
                .map(name -> Names.compensationId(seq, name))
                .toArray(String[]::new);
        Orders.deleteTrees(
                sql,
                sql.longs(
                        "SELECT seq FROM $calls WHERE parent = ? UNION ALL SELECT seq FROM $calls WHERE id {in}",
                        seq,
                        compensations));
        MessageKeys.remember(sql, seq, seq);
        CarriedCompensations.carry(sql, seq);
        InboxRows.deleteReadSignals(sql, seq);
        Object ended =
                kindsOf(sql, seq).stream().filter(RowKind::endsWithHistory).toArray(String[]::new);
        sql.update("DELETE FROM $waits WHERE seq = ? AND kind {in}", seq, ended);
        // Without an entry, a refusal counts as one that an earlier release has stored somewhere ahead.
        sql.update(
                "INSERT INTO $waits (seq, kind, name, state) SELECT seq, ?, ?, 'aside' FROM $waits WHERE seq = ? AND kind = 'final'",
                RowKind.ENTRY,
                History.Operation.REFUSE_CANCEL.stored(),
                seq);
        InboxRows.deleteReadMessages(sql, seq);
    }

    /// The kinds of rows that a call has. It jumps through the index, because the inbox may be long.
    private static List<String> kindsOf(Sql sql, long seq) throws SQLException {
        return sql.texts("""
                WITH RECURSIVE kinds (kind) AS (
                    SELECT (SELECT kind FROM $waits WHERE seq = ? ORDER BY kind LIMIT 1)
                    UNION ALL
                    SELECT (SELECT kind FROM $waits WHERE seq = ? AND kind > kinds.kind ORDER BY kind LIMIT 1)
                    FROM kinds WHERE kinds.kind IS NOT NULL)
                SELECT kind FROM kinds WHERE kind IS NOT NULL
                """, seq, seq);
    }
}
