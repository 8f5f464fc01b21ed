package dev.hypha.durable.internal.store;

import dev.hypha.Failure;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.StoredFailure;
import dev.hypha.durable.internal.data.Timing;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/// Carries out what applications and operators order: cancel, move, delete, pause. A call is named by its number,
/// which unlike its id is never used again.
public final class Orders {
    private final Database database;

    Orders(Database database) {
        this.database = database;
    }

    /// Returns false if the call had succeeded or been cancelled, or refuses it.
    public boolean cancel(long seq, boolean force) {
        return database.transaction(sql -> cancel(sql, seq, force));
    }

    static boolean cancel(Sql sql, long seq, boolean force) throws SQLException {
        Optional<LiveRow> row = LiveRow.lock(sql, seq);
        if (row.isPresent() && !row.get().isDead()) {
            return new Endings(sql).cancel(row.get(), force);
        }
        boolean wasDeadLetter = sql.update(
                        "UPDATE $outcomes SET state = 'CANCELLED', ended = {now} WHERE seq = ? AND state = 'FAILED' AND step = 0",
                        seq)
                > 0;
        if (row.isPresent()) {
            var _ = Undoing.advance(sql, seq, true);
        }
        return wasDeadLetter;
    }

    /// Gives a call that has never started another time, also if it was cancelled.
    ///
    /// @return false if it has started
    public boolean reschedule(long seq, String id, Timing timing) {
        return database.transaction(sql -> {
            if (LiveRow.lock(sql, seq).isEmpty()
                    && sql.exists(
                            "SELECT 1 FROM $outcomes WHERE seq = ? AND step = 0 AND state = 'CANCELLED' AND failure = ? {lock}",
                            seq,
                            StoredFailure.write(new Failure.Cancelled(false, false)))) {
                Retries.revive(sql, seq, id);
            }
            Optional<LiveRow> row = LiveRow.lock(sql, seq).filter(it -> it.runs() == 0 && !it.isDead());
            if (row.isEmpty()) {
                return false;
            }
            long now = sql.now();
            long due = timing.at().orElse(now + timing.delay());
            sql.update("""
                    UPDATE $queue SET state = CASE WHEN lane IS NULL THEN 'ready' ELSE 'delayed' END, holds = 0, due = ?,
                        waiting = NULL, expires = ? + COALESCE(?, expires - (SELECT due FROM $calls WHERE seq = ?))
                    WHERE seq = ?
                    """, Math.max(now, due), due, timing.longestWait(), seq, seq);
            sql.update("UPDATE $calls SET due = ? WHERE seq = ?", due, seq);
            new Endings(sql).poke(row.get());
            return true;
        });
    }

    public void delete(long seq, String id) {
        var _ = database.transaction(sql -> {
            var _ = lockEnded(sql, seq, id, "deleted");
            if (Successors.isAwaited(sql, seq)) {
                throw Errors.wrongState(
                        "'" + id
                                + "' keeps messages for the next call of its id, which starts when this one has succeeded or is cancelled; retry or cancel it instead");
            }
            DeletedCalls.delete(sql, seq, id);
            return true;
        });
    }

    /// Locks a call that has ended. A step must belong to a call that has failed, because a run may have read it.
    ///
    /// @return the state of its outcome; empty if that row is lost
    static Optional<String> lockEnded(Sql sql, long seq, String id, String verb) throws SQLException {
        long[] parent = sql.longs("SELECT parent FROM $calls WHERE seq = ? AND parent IS NOT NULL", seq);
        if (parent.length > 0
                && parent[0] != DeletedCalls.PARENT
                && !sql.exists("SELECT 1 FROM $outcomes WHERE seq = ? AND state <> 'SUCCEEDED' {lock}", parent[0])) {
            throw Errors.wrongState("the step '" + id + "' can only be " + verb + " while its parent has failed");
        }
        // The lock of the call's own row keeps two orders apart, whichever other rows it has.
        if (!sql.exists("SELECT 1 FROM $calls WHERE seq = ? {lock}", seq)) {
            throw Errors.unknown(id);
        }
        DeletedCalls.refuseIfDeleted(sql, seq, id);
        if (LiveRow.lock(sql, seq).filter(row -> !row.isDead()).isPresent()) {
            throw Errors.wrongState("'" + id + "' has not ended, and cannot be " + verb + "; cancel it first");
        }
        return sql.first("SELECT state FROM $outcomes WHERE seq = ? {lock}", row -> row.getString(1), seq);
    }

    /// Deletes calls with all their steps.
    static void deleteTrees(Sql sql, long[] roots) throws SQLException {
        long[] level = roots;
        while (level.length > 0) {
            for (String lane : sql.texts("DELETE FROM $queue WHERE seq {in} RETURNING COALESCE(lane, '')", level)) {
                if (!lane.isEmpty()) {
                    sql.update("INSERT INTO $pokes (lane, due) VALUES (?, 0)", lane);
                }
            }
            for (String table : List.of("$outcomes", "$waits", "$calls")) {
                sql.update("DELETE FROM " + table + " WHERE seq {in}", level);
            }
            level = sql.longs("SELECT seq FROM $calls WHERE parent {in} AND parent IS NOT NULL", level);
        }
    }

    /// Returns false if it was already paused.
    public boolean pause(String function) {
        return database.single(sql -> sql.update("INSERT INTO $pauses VALUES (?) ON CONFLICT DO NOTHING", function))
                > 0;
    }

    /// Returns false if it was not paused.
    public boolean resume(String function) {
        return database.single(sql -> sql.update("DELETE FROM $pauses WHERE function_name = ?", function)) > 0;
    }
}
