package dev.hypha.durable.internal.store;

import dev.hypha.durable.CallState;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.CallKind;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs failed and cancelled calls again, unless that would erase a failure on which their parent has acted.
public final class Retries {
    private static final int NAMES_MAX = 10;

    private final Database database;

    Retries(Database database) {
        this.database = database;
    }

    /// Notes the step whose failure has ended a parent. The row has no value unless the parent has acted on it.
    static void noteEscaped(Sql sql, long parent, long step) throws SQLException {
        sql.update(
                "INSERT INTO $waits (seq, kind, name) VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                parent,
                RowKind.FAILURE,
                String.valueOf(step));
    }

    /// A blocked call is tried at once.
    public void retry(long seq, String id, boolean force) {
        var _ = database.transaction(sql -> {
            retry(sql, seq, id, force);
            return true;
        });
    }

    static void retry(Sql sql, long seq, String id, boolean force) throws SQLException {
        if (LiveRow.lock(sql, seq).filter(LiveRow::isBlocked).isPresent()) {
            var _ = Parking.wake(sql, seq);
            return;
        }
        if (Orders.lockEnded(sql, seq, id, "retried").equals(Optional.of(CallState.SUCCEEDED.name()))) {
            throw Errors.wrongState(
                    "'" + id + "' has succeeded, and cannot be retried; delete it, and submit it again");
        }
        Optional<String> schedule = Names.scheduleOf(id);
        if (schedule.isPresent()) {
            Schedules.resume(sql, schedule.get(), seq);
        }
        for (long parent : sql.longs("SELECT parent FROM $calls WHERE seq = ? AND parent IS NOT NULL", seq)) {
            refuseUnless(force, id, compensationsOf(sql, parent));
            refuseUnless(force, id, actsAfter(sql, parent, seq));
        }
        Queue<Long> calls = new ArrayDeque<>(List.of(seq));
        while (!calls.isEmpty()) {
            long next = calls.remove();
            calls.addAll(stepsToFollow(sql, next, id, force));
            if (force) {
                Answers.forgetEscaped(sql, next);
            }
            History.leaveFailedBranch(sql, next);
            revive(sql, next, id);
        }
    }

    private static void refuseUnless(boolean force, String id, Optional<String> acts) {
        if (!force && acts.isPresent()) {
            throw new DurableException(
                    DurableException.Kind.CONFLICT,
                    "HYP-DUR-022",
                    "'" + id + "' is not retried, because " + acts.get()
                            + ". That may have undone work on which a retry would build. Submit a new call, or use 'hypha durable retry --force'");
        }
    }

    private static Optional<String> compensationsOf(Sql sql, long seq) throws SQLException {
        return Optional.of(Compensations.namesOf(sql, seq))
                .filter(names -> !names.isEmpty())
                .map(names -> "its end has begun the compensations " + quoted(names.stream()));
    }

    private static String quoted(Stream<String> names) {
        return names.limit(NAMES_MAX).collect(Collectors.joining("', '", "'", "'"));
    }

    /// What a parent did after it had seen a step fail. If its worker has noted no failures, the times must tell.
    private static Optional<String> actsAfter(Sql sql, long parent, long step) throws SQLException {
        List<String> later;
        if (sql.exists("SELECT 1 FROM $waits WHERE seq = ? AND kind = 'failure' LIMIT 1", parent)) {
            long[] last = sql.longs(
                    "SELECT CAST(value AS bigint) FROM $waits WHERE seq = ? AND kind = 'failure' AND name = ? AND value IS NOT NULL",
                    parent,
                    String.valueOf(step));
            if (last.length == 0) {
                return Optional.empty();
            }
            later = sql.texts(
                    "SELECT id FROM $calls WHERE parent = ? AND seq > ? ORDER BY seq LIMIT ?",
                    parent,
                    last[0],
                    NAMES_MAX);
        } else {
            later = sql.texts("""
                    SELECT id FROM $calls WHERE parent = ? AND seq > ?
                        AND submitted >= (SELECT ended FROM $outcomes WHERE seq = ?) ORDER BY seq LIMIT ?
                    """, parent, step, step, NAMES_MAX);
            if (later.isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.of("the failure of the step "
                + quoted(sql.texts("SELECT id FROM $calls WHERE seq = ?", step).stream()
                        .map(Names::stepName)) + " was followed by "
                + (later.isEmpty()
                        ? "a request that changed another call"
                        : "the steps " + quoted(later.stream().map(Names::stepName))));
    }

    /// Those that were cancelled with the call, the one whose failure has escaped, and those that threw beside it.
    private static Set<Long> stepsToFollow(Sql sql, long seq, String id, boolean force) throws SQLException {
        if (sql.exists(
                "SELECT 1 FROM $calls c WHERE parent = ? AND (SELECT cancel FROM $queue WHERE seq = c.seq) > 0", seq)) {
            throw Errors.wrongState(
                    "a step of '" + id + "' is still being cancelled; retry the call when it has ended");
        }
        refuseUnless(force, id, compensationsOf(sql, seq));
        Set<Long> steps = new TreeSet<>(stepsWhere(sql, seq, "follows_parent = 1"));
        for (long cause : sql.longs("""
                SELECT seq FROM $outcomes o WHERE state <> 'SUCCEEDED' AND seq = (SELECT cause FROM $outcomes WHERE seq = ?)
                AND NOT EXISTS (SELECT 1 FROM $calls WHERE seq = o.seq AND parent = ?)
                """, seq, DeletedCalls.PARENT)) {
            refuseUnless(force, id, actsAfter(sql, seq, cause));
            steps.add(cause);
            // A lost one may have done its work.
            for (long other : stepsWhere(sql, seq, "state = 'FAILED' AND failure NOT LIKE '%\"kind\":\"lost\"%'")) {
                if (actsAfter(sql, seq, other).isEmpty()) {
                    steps.add(other);
                }
            }
        }
        return steps;
    }

    private static List<Long> stepsWhere(Sql sql, long parent, String outcome) throws SQLException {
        return sql.query(
                "SELECT seq FROM $calls c WHERE parent = ? AND (SELECT 1 FROM $outcomes WHERE seq = c.seq AND "
                        + outcome + ") = 1",
                row -> row.getLong(1),
                parent);
    }

    /// Puts an ended call back into the queue.
    static void revive(Sql sql, long seq, String id) throws SQLException {
        CallKind kind = sql.first(
                        "SELECT function_id, function_name, priority, placement, unit FROM $calls WHERE seq = ?",
                        Claim::readKind,
                        seq)
                .orElseThrow(() -> Errors.unknown(id));
        boolean holds = sql.update("DELETE FROM $queue WHERE seq = ? AND state = 'dead'", seq) > 0;
        sql.update("DELETE FROM $outcomes WHERE seq = ?", seq);
        Answers.beginAttempt(sql, seq);
        sql.update("""
                INSERT INTO $queue (seq, queue, holds, step, steps, lane, state, due)
                SELECT seq, ?, ?, CASE WHEN parent IS NULL THEN 0 ELSE 1 END,
                    COALESCE((SELECT 1 FROM $calls WHERE parent = c.seq LIMIT 1),
                        (SELECT 1 FROM $waits WHERE seq = c.seq LIMIT 1), 0),
                    lane, CASE WHEN lane IS NULL THEN 'ready' ELSE 'delayed' END,
                    CASE WHEN due > {now} THEN due ELSE {now} END
                FROM $calls c WHERE seq = ?
                """, kind.queue(), holds, seq);
        FailedAttempts.noteRetry(sql, seq);
        sql.update("UPDATE $waits SET state = 'open' WHERE seq = ? AND state = 'unreadable'", seq);
    }
}
