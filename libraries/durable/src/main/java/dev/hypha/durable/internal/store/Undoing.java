package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// What remains of a workflow's life after its outcome:
///
/// 1. It waits until its steps have stopped, and the compensations that have begun below it have run.
/// 2. If a workflow above it is ending too and has a newer compensation, it leaves its own to that one.
/// 3. Otherwise it submits them together with those that were left to it, the newest first.
/// 4. When they have run, it releases its ordered key, unless it is a dead letter.
///
/// A workflow that has to wait is listed under the number 0, with the call that it waits for, and with its outermost
/// workflow, which the retention must spare. The upkeep goes on from there.
public final class Undoing {
    /// A condition on `seq`: no workflow waits at or below this outermost call, and no successor behind it.
    static final String IS_NOT_LISTED =
            "CAST(seq AS text) NOT IN (SELECT CASE WHEN kind = 'undoing' THEN value ELSE name END FROM $waits WHERE seq = 0)";

    private final Database database;

    /// How far a failed step is undone, while that is unfinished.
    ///
    /// @param awaited the call that must end next
    /// @param isStuck whether that is a dead letter
    public record Progress(long awaited, boolean isStuck) {}

    Undoing(Database database) {
        this.database = database;
    }

    /// Takes an ended call as far as it can go now.
    ///
    /// @return whether other calls may have become due
    static boolean advance(Sql sql, long seq, boolean holdsKey) throws SQLException {
        boolean hasOwn = sql.exists("""
                SELECT 1 FROM $waits w WHERE seq = ? AND kind = 'compensation' AND state = 'open'
                AND (SELECT state FROM $outcomes WHERE seq = w.seq) <> 'SUCCEEDED' LIMIT 1
                """, seq);
        if (hasOwn && !submit(sql, seq)) {
            return false;
        }
        return (holdsKey && releaseKey(sql, seq)) || hasOwn;
    }

    private static boolean submit(Sql sql, long seq) throws SQLException {
        OptionalLong awaited = liveStep(sql, seq);
        if (awaited.isEmpty()) {
            // Another worker may be submitting those of a step.
            long[] owners = CompensationRow.below(sql, seq).stream()
                    .mapToLong(CompensationRow::owner)
                    .toArray();
            var _ = sql.exists("SELECT 1 FROM $outcomes WHERE seq {in} ORDER BY seq {lock}", owners);
            List<CompensationRow> rows = CompensationRow.below(sql, seq);
            awaited = lastCall(rows);
            if (awaited.isEmpty() && !rows.isEmpty()) {
                awaited = endingAbove(sql, seq, rows.getLast().position());
            }
            if (awaited.isEmpty()) {
                Compensations.submit(sql, seq, rows);
                return true;
            }
        }
        await(sql, seq, awaited.getAsLong());
        return false;
    }

    /// A workflow above a call that is ending, and has a compensation after a position.
    private static OptionalLong endingAbove(Sql sql, long seq, long position) throws SQLException {
        return CompensationRow.above(sql, seq).stream()
                .filter(each -> each.call().isEmpty()
                        && (each.ownerHasEnded() || each.ownerIsCancelled())
                        && each.position() > position)
                .mapToLong(CompensationRow::owner)
                .findFirst();
    }

    private static boolean releaseKey(Sql sql, long seq) throws SQLException {
        if (sql.exists("SELECT 1 FROM $outcomes WHERE seq = ? AND state = 'FAILED' AND step = 0", seq)) {
            return false;
        }
        if (hasWork(sql, seq)) {
            await(sql, seq, unfinishedBelow(sql, seq).orElse(seq));
            return false;
        }
        for (String lane :
                sql.texts("DELETE FROM $queue WHERE seq = ? AND state = 'dead' RETURNING COALESCE(lane, '')", seq)) {
            sql.update("INSERT INTO $pokes (lane, due) VALUES (?, 0)", lane);
        }
        return true;
    }

    private static void await(Sql sql, long seq, long call) throws SQLException {
        long outermost = sql.longs(
                        CompensationRow.ABOVE + "SELECT COALESCE(min(seq), ?) FROM family WHERE seq > 0", seq, seq)[0];
        sql.update("""
                INSERT INTO $waits (seq, kind, name, expires, value) VALUES (0, ?, ?, ?, ?)
                ON CONFLICT (seq, kind, name) DO UPDATE SET expires = excluded.expires
                """, RowKind.UNDOING, String.valueOf(seq), call, String.valueOf(outermost));
    }

    private static OptionalLong liveStep(Sql sql, long seq) throws SQLException {
        return Arrays.stream(sql.longs(
                        CompensationRow.BELOW
                                + "SELECT seq FROM family WHERE seq <> ? AND (SELECT state FROM $queue WHERE seq = family.seq) <> 'dead' LIMIT 1",
                        seq,
                        seq))
                .findFirst();
    }

    private static OptionalLong lastCall(List<CompensationRow> rows) {
        return rows.stream().flatMapToLong(each -> each.call().stream()).max();
    }

    /// Whether a call or one below it has a compensation that runs or may still run.
    static boolean hasWork(Sql sql, long seq) throws SQLException {
        return !CompensationRow.below(sql, seq).isEmpty();
    }

    /// A step below a workflow that has not ended, the call of a compensation, or a workflow whose compensations are
    /// due.
    public OptionalLong unfinishedBelow(long seq) {
        return database.read(sql -> unfinishedBelow(sql, seq));
    }

    static OptionalLong unfinishedBelow(Sql sql, long seq) throws SQLException {
        OptionalLong step = liveStep(sql, seq);
        if (step.isPresent()) {
            return step;
        }
        List<CompensationRow> rows = CompensationRow.below(sql, seq);
        return LongStream.concat(
                        lastCall(rows).stream(),
                        rows.stream().filter(CompensationRow::isDue).mapToLong(CompensationRow::owner))
                .findFirst();
    }

    public SecondTries secondTries() {
        return new SecondTries(database);
    }

    /// The steps whose failures a workflow has acted on, with the names of their functions.
    public Map<Long, String> failedSteps(long parent) {
        return database.read(sql -> sql.query("""
                        SELECT seq, function_name FROM $calls
                        WHERE seq {among} SELECT CAST(name AS bigint) FROM $waits WHERE seq = ? AND kind = 'failure' {end}
                        """, row -> Map.entry(row.getLong(1), row.getString(2)), parent)).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Returns empty if a step that has ended has nothing left to undo.
    public Optional<Progress> progressOf(long step) {
        return database.read(sql -> {
            List<CompensationRow> rows = CompensationRow.below(sql, step);
            long[] calls = rows.stream()
                    .flatMapToLong(each -> each.call().stream())
                    .sorted()
                    .toArray();
            if (calls.length == 0) {
                return rows.isEmpty() || !sql.exists("SELECT 1 FROM $outcomes WHERE seq = ?", step)
                        ? Optional.empty()
                        : Optional.of(new Progress(liveStep(sql, step).orElse(step), false));
            }
            long[] dead = sql.longs("SELECT seq FROM $queue WHERE seq {in} AND state = 'dead'", calls);
            return Optional.of(dead.length > 0 ? new Progress(dead[0], true) : new Progress(calls[0], false));
        });
    }

    /// Whether a running call is a workflow whose failure could start compensations, on any level.
    public boolean isInSaga(long seq) {
        return database.read(sql -> hasWork(sql, seq)
                || (sql.exists("""
                SELECT 1 FROM $calls WHERE parent = ?
                UNION ALL SELECT 1 FROM $waits WHERE seq = ? AND kind IN ('sleep', 'signal', 'first', 'continued') LIMIT 1
                """, seq, seq)
                        && !CompensationRow.above(sql, seq).isEmpty()));
    }

    /// Goes on with the workflows whose awaited calls have ended. A compensation that is a dead letter has not. The
    /// fourth release lists its workflows as `stopping`.
    ///
    /// @return how many have made other calls due
    public int advanceWaiting() {
        return advanceAll(database.read(sql -> sql.longs("""
                SELECT CAST(name AS bigint) FROM $waits w WHERE seq = 0 AND kind IN ('undoing', 'stopping')
                AND (SELECT 1 FROM $queue WHERE seq = w.expires AND (state <> 'dead' OR lane LIKE 'hypha.compensations/%')
                    AND CAST(seq AS text) <> w.name) IS NULL
                ORDER BY 1 DESC
                """)));
    }

    /// Checks a page for workflows that a release without compensations has ended.
    public Parking.Swept sweep(long after) {
        OptionalLong last = database.read(sql -> Upkeep.endOfPage(sql, "$waits", after));
        long[] ended = database.read(sql -> sql.longs("""
                SELECT DISTINCT seq FROM $waits w WHERE seq > ? AND seq <= ? AND kind = 'compensation' AND state = 'open'
                AND (SELECT state FROM $outcomes WHERE seq = w.seq) <> 'SUCCEEDED' ORDER BY seq DESC
                """, after, last.orElse(Long.MAX_VALUE)));
        return new Parking.Swept(last, advanceAll(ended) > 0);
    }

    private int advanceAll(long[] workflows) {
        int advanced = 0;
        for (long seq : workflows) {
            try {
                advanced += database.briefly(sql -> advanceListed(sql, seq)) ? 1 : 0;
            } catch (DurableException e) {
                if (!Errors.isLocked(e)) { // an application's transaction delays only its own calls
                    throw e;
                }
            }
        }
        return advanced;
    }

    private static boolean advanceListed(Sql sql, long seq) throws SQLException {
        boolean holdsKey = LiveRow.lock(sql, seq).filter(LiveRow::isDead).isPresent();
        boolean hasEnded = sql.exists("SELECT 1 FROM $outcomes WHERE seq = ? {lock}", seq);
        sql.update(
                "DELETE FROM $waits WHERE seq = 0 AND kind IN ('undoing', 'stopping') AND name = ?",
                String.valueOf(seq));
        return hasEnded && advance(sql, seq, holdsKey);
    }
}
