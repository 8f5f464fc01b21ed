package dev.hypha.durable.internal.store;

import dev.hypha.durable.internal.data.CheckedBytes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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

    /// Returns the runs whose reports were accepted.
    public Set<RunId> record(List<Report> reports) {
        Map<Long, Report.Succeeded> results = new LinkedHashMap<>();
        for (Report each : reports) {
            if (each instanceof Report.Succeeded result) {
                results.putIfAbsent(result.run().seq(), result);
            }
        }
        Set<RunId> accepted = new HashSet<>();
        if (!results.isEmpty()) {
            for (long seq : database.single(sql -> sql.dialect().succeed(sql, List.copyOf(results.values())))) {
                accepted.add(Objects.requireNonNull(results.get(seq)).run());
            }
        }
        if (accepted.size() < reports.size()) {
            List<Report> rest = reports.stream()
                    .filter(each -> !accepted.contains(each.run()))
                    .sorted(Comparator.comparingLong(each -> each.run().seq())) // the order of all locks
                    .toList();
            accepted.addAll(database.transaction(sql -> recordEach(sql, rest)));
        }
        return accepted;
    }

    private static List<RunId> recordEach(Sql sql, List<Report> reports) throws SQLException {
        Endings endings = new Endings(sql);
        List<RunId> accepted = new ArrayList<>(handBackTogether(sql, endings, reports));
        Set<RunId> done = Set.copyOf(accepted);
        for (Report report : reports) {
            if (done.contains(report.run())) {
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
                    case Report.HandedBack it -> endings.handBack(row, it.started());
                }
                accepted.add(report.run());
            }
        }
        return accepted;
    }

    private static List<RunId> handBackTogether(Sql sql, Endings endings, List<Report> reports) throws SQLException {
        Set<RunId> runs = reports.stream()
                .filter(each -> each instanceof Report.HandedBack it && it.started())
                .map(Report::run)
                .collect(Collectors.toSet());
        if (runs.isEmpty()) {
            return List.of();
        }
        List<LiveRow> rows = LiveRow.lockAll(
                        sql, runs.stream().mapToLong(RunId::seq).toArray())
                .stream()
                .filter(row -> runs.contains(row.run()))
                .toList();
        Set<Long> seqs = endings.handBackRepeatable(rows);
        return rows.stream()
                .filter(row -> seqs.contains(row.seq()))
                .map(LiveRow::run)
                .toList();
    }

    /// Stores what runs wait for, and their checkpoints. A checkpoint that differs from the last one is progress.
    public void note(List<Note> notes) {
        List<Object[]> waits = new ArrayList<>();
        List<Object[]> checkpoints = new ArrayList<>();
        for (Note note : notes) {
            RunId run = note.run();
            waits.add(new Object[] {note.waiting(), run.seq(), run.token()});
            note.checkpoint().ifPresent(bytes -> checkpoints.add(new Object[] {bytes, run.seq(), run.token(), bytes}));
        }
        var _ = database.transaction(sql -> {
            var _ = sql.longs(
                    "SELECT seq FROM $queue WHERE seq {in} ORDER BY seq {lock}",
                    notes.stream().mapToLong(each -> each.run().seq()).toArray());
            sql.batch("UPDATE $queue SET waiting = ? WHERE seq = ? AND token = ? AND state = 'running'", waits);
            return sql.batch("""
                    UPDATE $queue SET checkpoint = ?, crashes = 0, lost = ''
                    WHERE seq = ? AND token = ? AND state = 'running' AND (checkpoint IS NULL OR checkpoint <> ?)
                    """, checkpoints);
        });
    }
}
