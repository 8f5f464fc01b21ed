package dev.hypha.durable.internal.store;

import dev.hypha.durable.CallState;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/// Carries out what applications and operators order: cancel, retry, delete, pause. A call is named by its number,
/// which unlike its id is never used again.
public final class Orders {
    private final Database database;

    Orders(Database database) {
        this.database = database;
    }

    /// Returns false if the call had succeeded or been cancelled.
    public boolean cancel(long seq) {
        return database.transaction(sql -> {
            Optional<LiveRow> row = LiveRow.lock(sql, seq);
            Endings endings = new Endings(sql);
            if (row.isPresent() && !row.get().isDead()) {
                endings.cancel(row.get());
                return true;
            }
            if (row.isPresent()) {
                endings.remove(row.get());
            }
            return sql.update(
                            "UPDATE $outcomes SET state = 'CANCELLED', ended = {now}"
                                    + " WHERE seq = ? AND state = 'FAILED' AND step = 0",
                            seq)
                    > 0;
        });
    }

    public void retry(long seq, String id) {
        var _ = database.transaction(sql -> {
            if (lockEnded(sql, seq, id, "retried").equals(Optional.of(CallState.SUCCEEDED.name()))) {
                throw Errors.wrongState(
                        "'" + id + "' has succeeded, and cannot be retried; delete it, and submit it again");
            }
            Optional<String> schedule = Names.scheduleOf(id);
            if (schedule.isPresent()) {
                Schedules.resume(sql, schedule.get(), seq);
            }
            Queue<Long> calls = new ArrayDeque<>(List.of(seq));
            while (!calls.isEmpty()) {
                calls.addAll(revive(sql, calls.remove(), id));
            }
            return true;
        });
    }

    /// Puts an ended call back into the queue.
    ///
    /// @return its steps that must follow it
    private static List<Long> revive(Sql sql, long seq, String id) throws SQLException {
        if (sql.exists(
                "SELECT 1 FROM $calls c WHERE parent = ? AND (SELECT cancel FROM $queue WHERE seq = c.seq) > 0", seq)) {
            throw Errors.wrongState(
                    "a step of '" + id + "' is still being cancelled; retry the call when it has ended");
        }
        List<Long> steps = sql.query("""
                SELECT seq FROM $calls c WHERE parent = ? AND (
                    SELECT 1 FROM $outcomes o WHERE o.seq = c.seq AND o.state <> 'SUCCEEDED'
                        AND (o.follows_parent = 1 OR o.seq = (SELECT cause FROM $outcomes WHERE seq = ?))) = 1
                """, row -> row.getLong(1), seq, seq);
        CallKind kind = sql.first(
                        "SELECT function_id, function_name, priority, placement, unit FROM $calls WHERE seq = ?",
                        Claim::readKind,
                        seq)
                .orElseThrow(() -> Errors.unknown(id));
        boolean holds = sql.update("DELETE FROM $queue WHERE seq = ? AND state = 'dead'", seq) > 0;
        sql.update("DELETE FROM $outcomes WHERE seq = ?", seq);
        sql.update("""
                INSERT INTO $queue (seq, queue, holds, step, steps, lane, state, due)
                SELECT seq, ?, ?, CASE WHEN parent IS NULL THEN 0 ELSE 1 END,
                    COALESCE((SELECT 1 FROM $calls WHERE parent = c.seq LIMIT 1), 0), lane,
                    CASE WHEN lane IS NULL THEN 'ready' ELSE 'delayed' END, CASE WHEN due > {now} THEN due ELSE {now} END
                FROM $calls c WHERE seq = ?
                """, kind.queue(), holds, seq);
        sql.update("UPDATE $waits SET state = 'open' WHERE seq = ? AND state = 'unreadable'", seq);
        return steps;
    }

    public void delete(long seq, String id) {
        var _ = database.transaction(sql -> {
            var _ = lockEnded(sql, seq, id, "deleted");
            deleteTrees(sql, new long[] {seq});
            return true;
        });
    }

    /// Locks a call that has ended. A step must belong to a call that has failed, because a run may have read it.
    ///
    /// @return the state of its outcome; empty if that row is lost
    private static Optional<String> lockEnded(Sql sql, long seq, String id, String verb) throws SQLException {
        long[] parent = sql.longs("SELECT parent FROM $calls WHERE seq = ? AND parent IS NOT NULL", seq);
        if (parent.length > 0
                && !sql.exists("SELECT 1 FROM $outcomes WHERE seq = ? AND state <> 'SUCCEEDED' {lock}", parent[0])) {
            throw Errors.wrongState("the step '" + id + "' can only be " + verb + " while its parent has failed");
        }
        // The lock of the call's own row keeps two orders apart, whichever other rows it has.
        if (!sql.exists("SELECT 1 FROM $calls WHERE seq = ? {lock}", seq)) {
            throw Errors.unknown(id);
        }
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
