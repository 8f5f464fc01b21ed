package dev.hypha.sql.internal;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.cluster.Answers;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.spi.Table;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Reads tables of state for one query. Not thread safe.
public final class StateReader {
    private final QueryCalls calls;
    private final ReportDraft report;

    public StateReader(QueryCalls calls, ReportDraft report) {
        this.calls = calls;
        this.report = report;
    }

    /// Returns the rows of each source, as `CountedRows` writes them. A source that fails gives none.
    ///
    /// @throws SqlException if the table is denied or too large, or if no source could be read
    public List<byte[]> read(StateTables.StateTable table, ScanRequest request) throws InterruptedException {
        List<byte[]> batches = new ArrayList<>();
        Optional<Collection<NodeId>> others = Optional.empty();
        if (table.parts().stream().anyMatch(part -> part.nodeReader().isPresent())) {
            others = Optional.of(readOnWorkers(request, batches));
        }
        for (Table<?> part : table.parts()) {
            if (part.nodeReader().isEmpty()) {
                readHere(part, request, Optional.empty()).ifPresent(batches::add);
            } else if (!others.orElseThrow().isEmpty()) {
                readHere(part, request, others).ifPresent(batches::add);
            }
        }
        report.requireSome(table.name(), !batches.isEmpty());
        return batches;
    }

    /// Greets all workers before any of them reads, which gives `Scan.elapsed` its meaning without common clocks.
    ///
    /// @return the workers that are reachable, but cannot read the table themselves
    private Collection<NodeId> readOnWorkers(ScanRequest request, List<byte[]> batches) throws InterruptedException {
        String table = request.table();
        long begun = System.nanoTime();
        Answers<StateFunctions.Greeting> greetings =
                calls.ask(calls.workers(), _ -> StateFunctionsCalls.greet(), calls.patience());
        QueryCalls.requireSome(table, greetings);
        Set<NodeId> others = new TreeSet<>();
        sortOut(table, greetings, others);
        Map<NodeId, Long> clocks = new HashMap<>();
        greetings.answered().forEach((node, greeting) -> {
            @Nullable List<String> columns = greeting.tables().get(table);
            if (columns == null) {
                others.add(node);
            } else {
                clocks.put(node, greeting.nanos());
                request.columns().stream()
                        .filter(column -> !columns.contains(column))
                        .forEach(column -> report.note("node " + node + " lacks the column " + table + "." + column
                                + ", so it is NULL in its rows; upgrade the node"));
            }
        });
        Answers<StateFunctions.Scanned> scans = calls.ask(
                clocks.keySet(),
                node -> StateFunctionsCalls.scan(request, clocks.getOrDefault(node, 0L)),
                calls.patience());
        sortOut(table, scans, others);
        scans.answered().forEach((node, scanned) -> {
            scanned.refusal().ifPresent(why -> {
                throw SqlException.Kind.TOO_LARGE.because(why);
            });
            batches.add(scanned.rows());
            scanned.missing().forEach((source, why) -> report.missing(table, source, why));
            scanned.notes().forEach(report::note);
            report.step(node.name(), request.text(), scanned.count(), scanned.rows().length, begun);
        });
        return others;
    }

    /// Workers that drain or are older still answer the questions of operators. Those that are silent would only
    /// delay the query again.
    private void sortOut(String table, Answers<?> answers, Set<NodeId> others) {
        answers.unanswered().forEach((node, failure) -> {
            if (calls.isDead(node)
                    || failure instanceof Failure.TimedOut
                    || failure instanceof Failure.Denied
                    || failure instanceof Failure.Lost) {
                report.missing(table, node, failure.message());
            } else {
                others.add(node);
            }
        });
    }

    private <R extends Record> Optional<byte[]> readHere(
            Table<R> table, ScanRequest request, Optional<Collection<NodeId>> only) throws InterruptedException {
        long begun = System.nanoTime();
        OriginScan scan = new OriginScan(calls, request, only);
        CountedRows rows = new CountedRows(request);
        try {
            table.reader().read(scan, rows.of(table.row()));
        } catch (SqlException e) {
            throw e;
        } catch (RuntimeException e) {
            String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
            if (why.contains("HYP-AUTH-001")) { // each library has its own exception, but all quote the node's denial
                throw QueryCalls.denied(request.table(), why);
            }
            report.missing(request.table(), "the cluster", why);
            return Optional.empty();
        }
        scan.missing().forEach((source, why) -> report.missing(request.table(), source, why));
        scan.notes().forEach(report::note);
        report.step(ReportDraft.HERE, request.text(), rows.size(), 0, begun);
        return Optional.of(rows.bytes());
    }
}
