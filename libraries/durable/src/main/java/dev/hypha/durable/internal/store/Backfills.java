package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Runs past occurrences of schedules, one at a time.
///
/// All runs of a backfill are stored at once, under the ids that the schedule would have given them, so none is stored
/// twice. They are `held` without a lane, which no release claims or admits. The upkeep makes the first one ready and
/// the last run of its schedule, so that no release fires an occurrence beside it.
public final class Backfills {
    private static final int RUNS_MAX = 1_000;

    /// Each run has a copy of the arguments, and the transaction must stay far shorter than a lease.
    private static final int BYTES_MAX = 32 << 20;

    private static final String WAITS = "state = 'held' AND lane IS NULL";

    private final Database database;
    private final String storeId;

    private record Waiting(long seq, String id, long occurrence) {}

    Backfills(Database database, String storeId) {
        this.database = database;
        this.storeId = storeId;
    }

    /// Stores the occurrences from one time to another that have passed. Returns empty if the name is unknown.
    public Optional<DurableOperator.Backfill> submit(String name, Instant from, Instant to) {
        if (from.isAfter(to) || from.isBefore(Instant.EPOCH)) {
            throw refusal("a backfill cannot go from " + from + " to " + to
                    + "; give the earlier time first, and none before 1970");
        }
        return Schedules.change(database, name, (sql, row) -> {
            Instant now = Instant.ofEpochMilli(sql.now());
            List<String> submitted = new ArrayList<>();
            List<String> known = new ArrayList<>();
            for (NewCall run : from.isAfter(now) ? List.<NewCall>of() : runs(row, from, to.isAfter(now) ? now : to)) {
                Submissions.Stored stored =
                        Submissions.insert(sql, run, OptionalLong.empty(), storeId, database.name());
                if (stored.earlier().isPresent()) {
                    known.add(run.id());
                } else {
                    sql.update("UPDATE $queue SET state = 'held' WHERE seq = ?", stored.seq());
                    submitted.add(run.id());
                }
            }
            return new DurableOperator.Backfill(List.copyOf(submitted), List.copyOf(known));
        });
    }

    private static List<NewCall> runs(ScheduleRow row, Instant from, Instant to) {
        ScheduleRow.Decoded schedule = row.decode();
        int most = Math.clamp(BYTES_MAX / row.definition().length(), 1, RUNS_MAX);
        List<NewCall> runs = new ArrayList<>();
        Instant time = schedule.cron().next(from.minusNanos(1));
        for (; !time.isAfter(to); time = schedule.cron().next(time)) {
            if (runs.size() == most) {
                throw refusal("the schedule '" + row.name() + "' has more than " + most + " occurrences from " + from
                        + " to " + to + ", which is the most for one backfill"
                        + (most < RUNS_MAX ? " with arguments of this size" : "") + "; end this one before " + time
                        + ", and begin another one there");
            }
            runs.add(schedule.runAt(time));
        }
        return runs;
    }

    private static DurableException refusal(String message) {
        return new DurableException(DurableException.Kind.INVALID, "HYP-DUR-042", message);
    }

    /// Makes one run ready for each schedule whose turn it is, and cancels those whose schedule an earlier release
    /// has removed.
    ///
    /// @param damage receives the error of each schedule that cannot be read
    /// @return the number of runs that are now ready
    int release(Consumer<DurableException> damage) {
        int released = 0;
        for (var line : database.read(Backfills::lines).entrySet()) {
            String name = line.getKey();
            long first = line.getValue().getFirst();
            Optional<ScheduleRow> row = database.read(sql -> ScheduleRow.find(sql, name));
            if (row.isEmpty()) {
                var _ = database.transaction(sql -> cancel(sql, line.getValue()));
            } else if (database.read(sql -> isTurnOf(sql, row.get(), first))
                    && Schedules.decode(row.get(), damage).isPresent()) {
                released += database.transaction(sql -> release(sql, name, first));
            }
        }
        return released;
    }

    private static int release(Sql sql, String name, long seq) throws SQLException {
        Optional<ScheduleRow> row = ScheduleRow.lock(sql, name);
        if (row.isEmpty()
                || !isTurnOf(sql, row.get(), seq)
                || !sql.exists("SELECT 1 FROM $queue WHERE seq = ? AND " + WAITS + " {skip}", seq)) {
            return 0;
        }
        ScheduleRow.Decoded schedule = row.get().decode();
        sql.update("UPDATE $queue SET state = 'ready', due = {now} WHERE seq = ?", seq);
        row.get().setLastRun(sql, seq);
        return Schedules.replaceUnstarted(sql, name, schedule.call(), schedule.callers());
    }

    /// A backfill takes turns with occurrences that are due, so that neither waits for ever. The last run was one of
    /// the backfill if it was stored before the next of those.
    private static boolean isTurnOf(Sql sql, ScheduleRow row, long seq) throws SQLException {
        return !row.paused()
                && row.unfinishedRun(sql).isEmpty()
                && (row.due() > sql.now() || row.lastRun().orElse(0) >= seq);
    }

    /// Cancels the runs of a schedule that wait for their turn.
    static void cancelAll(Sql sql, String name) throws SQLException {
        var _ = cancel(sql, lines(sql).getOrDefault(name, List.of()));
    }

    /// One that is locked is left to a later turn of the upkeep.
    private static int cancel(Sql sql, List<Long> seqs) throws SQLException {
        long[] waiting = sql.longs("SELECT seq FROM $queue WHERE seq {in} AND " + WAITS + " {skip}", Sql.array(seqs));
        for (LiveRow row : LiveRow.lockAll(sql, waiting)) {
            var _ = new Endings(sql).cancel(row, false);
        }
        return waiting.length;
    }

    /// The numbers of the waiting runs, the oldest occurrence first, by the names of their schedules.
    private static Map<String, List<Long>> lines(Sql sql) throws SQLException {
        Map<String, List<Long>> lines = new LinkedHashMap<>();
        List<Waiting> runs = sql.query(
                "SELECT seq, (SELECT id FROM $calls WHERE seq = q.seq) AS id,"
                        + " (SELECT due FROM $calls WHERE seq = q.seq) AS occurrence FROM $queue q WHERE " + WAITS
                        + " ORDER BY lane, seq",
                row -> new Waiting(row.getLong("seq"), Sql.text(row, "id"), row.getLong("occurrence")));
        for (Waiting run : runs.stream()
                .sorted(Comparator.comparingLong(Waiting::occurrence))
                .toList()) {
            Names.scheduleOf(run.id())
                    .ifPresent(name ->
                            lines.computeIfAbsent(name, _ -> new ArrayList<>()).add(run.seq()));
        }
        return lines;
    }
}
