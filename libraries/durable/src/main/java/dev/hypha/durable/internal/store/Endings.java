package dev.hypha.durable.internal.store;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.durable.CallState;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.StoredFailure;
import dev.hypha.durable.internal.data.Wake;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;

/// Ends calls and runs within one transaction, with all that follows: keys are released, steps are cancelled,
/// parked parents are woken, and compensations begin.
final class Endings {
    /// After this number of crashes without progress a call runs alone.
    static final int CRASHES_ALONE = 2;

    private static final int CRASHES_MAX = 3;

    private final Sql sql;

    /// The calls whose steps are still to be cancelled. A list instead of recursion, because steps may nest deeply.
    private final Queue<Long> parents = new ArrayDeque<>();

    /// The ended calls that may have work to undo, with whether they hold their keys.
    private final SequencedMap<Long, Boolean> undoing = new LinkedHashMap<>();

    private final CancelRefusals refusals;
    private boolean isForced;
    private boolean madeWork;

    Endings(Sql sql) {
        this.sql = sql;
        this.refusals = new CancelRefusals(sql);
    }

    /// Whether other calls may have become due.
    boolean madeWork() {
        return madeWork;
    }

    void succeed(LiveRow row, CheckedBytes result) throws SQLException {
        sql.update("""
                INSERT INTO $outcomes (seq, step, state, ended, attempt, node, result)
                VALUES (?, ?, 'SUCCEEDED', {now}, ?, ?, ?) ON CONFLICT (seq) DO NOTHING
                """, row.seq(), row.isStep(), row.attempt(), row.node(), result);
        remove(row);
        endDependents();
    }

    /// A call that was to be cancelled counts as cancelled, whatever its function has made of that.
    void fail(LiveRow row, Failure failure, OptionalLong cause) throws SQLException {
        if (failure instanceof Failure.Cancelled cancelled) {
            endCancelled(row, row.cancel(), cancelled);
        } else if (row.cancel() != 0) {
            endCancelled(row, row.cancel(), new Failure.Cancelled(failure.mayHaveRun() || row.runs() > 1, false));
        } else {
            recordFailure(row, CallState.FAILED, failure, cause, false);
            if (cause.isPresent()) {
                Retries.noteEscaped(sql, row.seq(), cause.getAsLong());
            }
            // The failure of a step is for its parent to handle, and a call that waited too long gives way.
            boolean waitedTooLong = failure instanceof Failure.TimedOut && row.runs() == 0;
            if (row.holds() && !row.isStep() && !waitedTooLong) {
                keepKey(row);
            } else {
                remove(row);
            }
        }
        endDependents();
    }

    private void keepKey(LiveRow row) throws SQLException {
        sql.update("""
                UPDATE $queue SET state = 'dead', cancel = 0, owner = NULL, expires = NULL, waiting = NULL, checkpoint = NULL
                WHERE seq = ?
                """, row.seq());
        poke(row); // the limit may have stopped being ordered
        tellDependents(row);
    }

    private void tellDependents(LiveRow row) throws SQLException {
        if (row.hasDependents()) {
            parents.add(row.seq());
            madeWork |= Parking.ended(sql, row.seq());
        }
    }

    private void endCancelled(LiveRow row, int cancel, Failure.Cancelled failure) throws SQLException {
        boolean followsParent =
                (cancel & LiveRow.CANCELLED_WITH_PARENT) != 0 && (!failure.started() || row.repeatable());
        recordFailure(row, CallState.CANCELLED, failure, OptionalLong.empty(), followsParent);
        remove(row);
    }

    private void recordFailure(LiveRow row, CallState state, Failure failure, OptionalLong cause, boolean followsParent)
            throws SQLException {
        sql.update(
                """
                INSERT INTO $outcomes (seq, step, state, ended, attempt, node, failure, cause, follows_parent)
                VALUES (?, ?, ?, {now}, ?, ?, ?, ?, ?) ON CONFLICT (seq) DO NOTHING
                """,
                row.seq(),
                row.isStep(),
                state.name(),
                row.attempt(),
                row.node(),
                StoredFailure.write(failure),
                cause,
                followsParent);
        if (row.hasDependents()) {
            undoing.put(row.seq(), false);
        }
        if (!row.isRunning()) {
            UnreadMessages.notice(sql, row.seq());
        }
    }

    private void remove(LiveRow row) throws SQLException {
        if (row.holds() && row.hasDependents() && Undoing.hasWork(sql, row.seq())) {
            keepKey(row);
            undoing.put(row.seq(), true);
            return;
        }
        sql.update("DELETE FROM $queue WHERE seq = ?", row.seq());
        poke(row);
        tellDependents(row);
    }

    void poke(LiveRow row) throws SQLException {
        if (row.lane().isPresent()) {
            sql.update("INSERT INTO $pokes (lane, due) VALUES (?, 0)", row.lane());
        }
    }

    // ---- another run follows

    void retry(LiveRow row, Failure failure, long pauseMillis) throws SQLException {
        sql.update(
                "UPDATE $queue SET attempt = attempt + 1, failure = ? WHERE seq = ?",
                StoredFailure.write(failure),
                row.seq());
        Answers.beginAttempt(sql, row.seq());
        requeue(row, true, List.of(), OptionalLong.of(pauseMillis));
    }

    void continueAsNew(LiveRow row, EncodedCall next) throws SQLException {
        if (row.cancel() != 0) {
            fail(row, new Failure.Cancelled(true, false), OptionalLong.empty());
        } else {
            Continuations.begin(sql, row.seq(), next);
            madeWork = true;
        }
    }

    /// @param started false if the function certainly has not run
    void handBack(LiveRow row, boolean started) throws SQLException {
        if (started && !row.repeatable()) {
            fail(row, new Failure.Lost(nodeOf(row)), OptionalLong.empty());
        } else {
            requeue(row, started, row.lost(), OptionalLong.empty());
        }
    }

    /// Parks those of some runs that need no decision, with few statements: a worker may have thousands.
    ///
    /// @param waiting what a row waits for
    /// @return their numbers
    Set<Long> park(List<LiveRow> rows, Function<LiveRow, Optional<String>> waiting) throws SQLException {
        Map<Long, String> plain = new HashMap<>();
        rows.stream()
                .filter(row -> row.isRunning() && row.repeatable() && row.cancel() == 0)
                .forEach(row -> waiting.apply(row).ifPresent(text -> plain.put(row.seq(), text)));
        madeWork |= Parking.park(sql, plain);
        return plain.keySet();
    }

    /// Lets a parent run once more that left memory before its worker had heard of its cancel.
    void parkCancelled(LiveRow row, String waiting) throws SQLException {
        if (!row.repeatable() || (row.cancel() & LiveRow.WHILE_PARKED) != 0) {
            handBack(row, true);
            return;
        }
        madeWork |= Parking.park(sql, Map.of(row.seq(), Wake.reasonIn(waiting)));
        sql.update("UPDATE $queue SET cancel = ? WHERE seq = ?", row.cancel() | LiveRow.WHILE_PARKED, row.seq());
    }

    void block(LiveRow row, Failure why) throws SQLException {
        if (row.cancel() != 0) {
            CarriedCompensations.restore(sql, row.seq());
            fail(row, why, OptionalLong.empty());
        } else if (!Parking.block(sql, row, why)) {
            fail(row, why, OptionalLong.empty());
        }
    }

    /// Ends a run whose worker has lost its lease.
    void crashed(LiveRow row) throws SQLException {
        if (!row.repeatable() || row.waiting().isPresent()) { // a call that only waited has not caused the crash
            handBack(row, true);
            return;
        }
        List<String> lost = new ArrayList<>(row.lost());
        lost.add(nodeOf(row).name());
        if (lost.size() >= CRASHES_MAX) {
            fail(row, new Failure.Poisoned(lost.stream().map(Endings::nodeNamed).toList()), OptionalLong.empty());
        } else {
            requeue(row, true, lost, OptionalLong.empty());
        }
    }

    private static NodeId nodeOf(LiveRow row) {
        return nodeNamed(row.node().orElse(""));
    }

    private static NodeId nodeNamed(String name) {
        try {
            return new NodeId(name);
        } catch (IllegalArgumentException e) {
            return new NodeId("unknown"); // a damaged name must not stop the recovery of other calls
        }
    }

    /// A limited call that has started passes its limit again, so that every start is counted.
    ///
    /// @param pauseMillis empty keeps the call's place in its queue
    private void requeue(LiveRow row, boolean started, List<String> lost, OptionalLong pauseMillis)
            throws SQLException {
        if (row.cancel() != 0 && pauseMillis.isEmpty() && CarriedCompensations.areValid(sql, row.seq())) {
            sql.update("UPDATE $queue SET cancel = ? WHERE seq = ?", row.cancel() | LiveRow.WHILE_PARKED, row.seq());
        } else if (row.cancel() != 0 && (started || (row.cancel() & LiveRow.WHILE_PARKED) == 0)) {
            fail(row, new Failure.Cancelled(started || row.runs() > 1, false), OptionalLong.empty());
            return;
        }
        boolean admitted = row.lane().isEmpty() || (!started && uncountStart(row));
        String limited = pauseMillis.isPresent() ? "delayed" : "held";
        sql.update(
                """
                UPDATE $queue SET state = ?, due = COALESCE({now} + ?, due), runs = ?, crashes = ?, lost = ?,
                    owner = NULL, waiting = NULL
                WHERE seq = ?
                """,
                !admitted ? limited : lost.size() >= CRASHES_ALONE ? "alone" : "ready",
                pauseMillis,
                started ? row.runs() : row.runs() - 1,
                lost.size(),
                String.join(",", lost),
                row.seq());
        poke(row);
    }

    /// Takes back the start that the claim of a limited call has counted against its rate. Starts do not name
    /// their calls, so it takes the first one since the call was admitted: the call's own expires no earlier.
    ///
    /// @return false if its own may have expired, so that other calls may have been admitted in its place
    private boolean uncountStart(LiveRow row) throws SQLException {
        if (sql.longs("SELECT seq FROM $queue WHERE seq = ? AND period > 0", row.seq()).length == 0) {
            return true;
        }
        long[] first = sql.longs("""
                SELECT s.expires FROM $queue q JOIN $starts s ON s.lane = q.lane AND s.expires >= q.due + q.period
                WHERE q.seq = ? AND q.due + q.period > {now} ORDER BY s.expires LIMIT 1
                """, row.seq());
        if (first.length == 0) {
            return false;
        }
        // The starts of one claim are equal rows, of which SQL cannot delete just one.
        int equal = sql.update("DELETE FROM $starts WHERE lane = ? AND expires = ?", row.lane(), first[0]);
        if (equal > 1) {
            sql.batch(
                    "INSERT INTO $starts (lane, expires) VALUES (?, ?)",
                    Collections.nCopies(equal - 1, new Object[] {row.lane(), first[0]}));
        }
        return equal > 0;
    }

    // ---- cancelling

    /// Cancels a call that has not ended, and all its steps.
    ///
    /// @param force whether to end a parked call without running it, and to ignore `refuseCancel`
    /// @return false if it refuses
    boolean cancel(LiveRow row, boolean force) throws SQLException {
        if (!force && refusals.refuses(row)) {
            return false;
        }
        isForced = force;
        cancelOne(row, LiveRow.CANCELLED, force);
        endDependents();
        return true;
    }

    /// A parked parent runs once more, so that it gets its interrupt as it would in memory. So does one that may still
    /// store its [CarriedCompensations] again.
    private void cancelOne(LiveRow row, int cancel, boolean force) throws SQLException {
        boolean hasCarried = row.hasDependents() && CarriedCompensations.areValid(sql, row.seq());
        boolean mayRun = !force && !row.isBlocked() && !(isForced && hasCarried);
        if (hasCarried && !mayRun) {
            CarriedCompensations.restore(sql, row.seq());
            if (row.isRunning() && row.cancel() != 0) { // its worker holds the earlier cancel back
                sql.update("INSERT INTO $notices (seq) VALUES (?)", row.seq());
            }
        }
        if (row.runs() > 0 && row.cancel() == 0) {
            History.appendCancel(sql, row.seq());
        }
        boolean runsAgain =
                mayRun && !row.isRunning() && (hasCarried || (row.isParked() && sql.exists("SELECT 1 FROM $leases")));
        if (!row.isRunning() && !runsAgain) {
            endCancelled(row, cancel, new Failure.Cancelled(row.runs() > 0, false));
        } else if (row.cancel() == 0) {
            madeWork |= runsAgain && (row.isParked() ? Parking.wake(sql, row.seq()) : endPause(row));
            sql.update(
                    "UPDATE $queue SET cancel = ? WHERE seq = ?",
                    cancel | (runsAgain ? LiveRow.WHILE_PARKED : 0),
                    row.seq());
            sql.update("INSERT INTO $notices (seq) VALUES (?)", row.seq());
            if (row.hasDependents()) {
                parents.add(row.seq());
            }
        }
    }

    private boolean endPause(LiveRow row) throws SQLException {
        return sql.update("UPDATE $queue SET due = {now} WHERE seq = ? AND due > {now}", row.seq()) > 0;
    }

    private void endDependents() throws SQLException {
        while (!parents.isEmpty()) {
            for (long step : sql.longs(
                    "SELECT seq FROM $calls c WHERE parent = ? AND (SELECT 1 FROM $queue WHERE seq = c.seq) = 1",
                    parents.remove())) {
                Optional<LiveRow> row = LiveRow.lock(sql, step).filter(it -> !it.isDead());
                if (row.isPresent() && !(isForced ? refusals.refusesItself(row.get()) : refusals.refuses(row.get()))) {
                    cancelOne(row.get(), LiveRow.CANCELLED_WITH_PARENT, false);
                }
            }
        }
        for (var each : undoing.reversed().entrySet()) { // steps before their parents
            madeWork |= Undoing.advance(sql, each.getKey(), each.getValue());
        }
        undoing.clear();
    }
}
