package dev.hypha.durable.internal.store;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.Errors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Records what a worker reports of its runs. A report is ignored unless its run is the current one, so each may be
/// repeated.
public final class Reports {
    private final Database database;

    /// What has changed in a run that continues.
    ///
    /// @param waiting what it waits for
    /// @param checkpoint a new one
    public record Note(RunId run, Optional<String> waiting, Optional<CheckedBytes> checkpoint) {}

    Reports(Database database) {
        this.database = database;
    }

    /// What has become of some reports.
    ///
    /// @param postponed the runs whose rows an application's transaction has locked; they must be reported again
    /// @param madeWork those after which other calls may be due
    public record Recorded(Set<RunId> accepted, Set<RunId> postponed, Set<RunId> madeWork) {}

    public Recorded record(List<Report> reports) {
        Recorded all = new Recorded(new HashSet<>(), new HashSet<>(), new HashSet<>());
        if (!tryToRecord(reports, all)) {
            Set<Long> locked =
                    locked(reports.stream().map(each -> each.run().seq()).toList());
            for (Report each : reports) {
                if (!all.accepted.contains(each.run())
                        && (locked.contains(each.run().seq()) || !tryToRecord(List.of(each), all))) {
                    all.postponed.add(each.run());
                }
            }
        }
        return all;
    }

    /// Those of some calls whose rows are locked.
    public Set<Long> locked(List<Long> seqs) {
        return database.single(sql -> lockOthers(sql, Sql.array(seqs)));
    }

    private static Set<Long> lockOthers(Sql sql, long[] seqs) throws SQLException {
        return Set.copyOf(sql.query(
                "SELECT seq FROM $queue WHERE seq {in} AND NOT (seq {among} SELECT seq FROM $queue WHERE seq {in} {skip} {end})",
                row -> row.getLong(1),
                seqs,
                seqs));
    }

    private boolean tryToRecord(List<Report> reports, Recorded all) {
        try {
            recordTogether(reports, all);
            return true;
        } catch (DurableException e) {
            if (!Errors.isLocked(e)) {
                throw e;
            }
            return false;
        }
    }

    private void recordTogether(List<Report> reports, Recorded all) {
        Map<Long, Report.Succeeded> results = new LinkedHashMap<>();
        for (Report each : reports) {
            if (each instanceof Report.Succeeded result) {
                results.putIfAbsent(result.run().seq(), result);
            }
        }
        if (!results.isEmpty()) {
            for (long seq : database.run(
                    Database.Mode.BRIEF_SINGLE,
                    false,
                    sql -> sql.dialect().succeed(sql, List.copyOf(results.values())))) {
                all.accepted.add(Objects.requireNonNull(results.get(seq)).run());
            }
        }
        List<Report> rest = reports.stream()
                .filter(each -> !all.accepted.contains(each.run()))
                .sorted(Comparator.comparingLong(each -> each.run().seq())) // the order of all locks
                .toList();
        if (!rest.isEmpty()) {
            Recorded more = database.briefly(sql -> recordEach(sql, rest));
            all.accepted.addAll(more.accepted);
            all.madeWork.addAll(more.madeWork);
        }
    }

    private static Recorded recordEach(Sql sql, List<Report> reports) throws SQLException {
        Endings endings = new Endings(sql);
        Set<RunId> accepted = parkTogether(sql, endings, reports);
        for (Report report : reports) {
            if (accepted.contains(report.run())) {
                continue;
            }
            // Read each row only now, because the end of a parent changes those of its steps.
            Optional<LiveRow> current = LiveRow.lock(sql, report.run().seq()).filter(row -> row.isOf(report.run()));
            if (current.isPresent()) {
                LiveRow row = current.get();
                switch (report) {
                    case Report.Succeeded it -> endings.succeed(row, it.result());
                    case Report.Failed it -> endings.fail(row, it.failure(), it.cause());
                    case Report.Retried it -> endings.retry(row, it.failure(), it.pauseMillis());
                    case Report.HandedBack it -> {
                        endings.handBack(row, it.started());
                        Parking.restore(sql, row.seq(), it.waiting());
                    }
                    case Report.Parked it -> endings.parkCancelled(row, it.waiting());
                    case Report.Continued it -> endings.continueAsNew(row, it.next());
                    case Report.Blocked it -> endings.block(row, it.why());
                }
                accepted.add(report.run());
            }
        }
        return new Recorded(accepted, Set.of(), endings.madeWork() ? accepted : Set.of());
    }

    private static Set<RunId> parkTogether(Sql sql, Endings endings, List<Report> reports) throws SQLException {
        Map<RunId, Report.Parked> parked = new HashMap<>();
        for (Report each : reports) {
            if (each instanceof Report.Parked it) {
                parked.put(it.run(), it);
            }
        }
        Set<RunId> accepted = new HashSet<>();
        if (parked.isEmpty()) {
            return accepted;
        }
        List<LiveRow> rows = LiveRow.lockAll(
                sql, parked.keySet().stream().mapToLong(RunId::seq).toArray());
        Set<Long> seqs = endings.park(
                rows, row -> Optional.ofNullable(parked.get(row.run())).map(Report.Parked::waiting));
        for (LiveRow row : rows) {
            if (seqs.contains(row.seq())) {
                accepted.add(row.run());
                Waits.keepDeadline(
                        sql,
                        row.seq(),
                        Objects.requireNonNull(parked.get(row.run())).deadline());
            }
        }
        return accepted;
    }

    /// Stores what runs wait for, and their checkpoints. A checkpoint that differs from the last one is progress.
    ///
    /// @return the calls whose rows are locked, and were left out
    public Set<Long> note(List<Note> notes) {
        return database.transaction(sql -> {
            Set<Long> locked = lockOthers(
                    sql, notes.stream().mapToLong(each -> each.run().seq()).toArray());
            List<Object[]> waits = new ArrayList<>();
            List<Object[]> checkpoints = new ArrayList<>();
            for (Note note : notes) {
                RunId run = note.run();
                if (!locked.contains(run.seq())) {
                    waits.add(new Object[] {note.waiting(), run.seq(), run.token()});
                    note.checkpoint()
                            .ifPresent(bytes -> checkpoints.add(new Object[] {bytes, run.seq(), run.token(), bytes}));
                }
            }
            sql.batch("UPDATE $queue SET waiting = ? WHERE {run}", waits);
            sql.batch("""
                    UPDATE $queue SET checkpoint = ?, crashes = 0, lost = ''
                    WHERE {run} AND (checkpoint IS NULL OR checkpoint <> ?)
                    """, checkpoints);
            return locked;
        });
    }
}
