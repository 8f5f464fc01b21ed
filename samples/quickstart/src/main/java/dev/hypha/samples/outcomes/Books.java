package dev.hypha.samples.outcomes;

import dev.hypha.spi.OutcomeKind;
import java.io.PrintStream;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/// Compares the outcomes of a run's calls with the metrics of the nodes.
final class Books {
    /// The outcomes that a worker counts itself and survives to report. Other outcomes are known only to callers,
    /// or are lost with their node. Incompatible calls are not sent to nodes that lack what they need.
    private static final Set<OutcomeKind> TOLD_BY_WORKERS = EnumSet.of(
            OutcomeKind.SUCCEEDED,
            OutcomeKind.THREW,
            OutcomeKind.DENIED,
            OutcomeKind.REJECTED,
            OutcomeKind.FENCED,
            OutcomeKind.EVICTED);

    private final Map<OutcomeKind, Long> outcomes = new EnumMap<>(OutcomeKind.class);
    private final Map<OutcomeKind, Long> caller = new EnumMap<>(OutcomeKind.class);
    private final Map<OutcomeKind, Long> workers = new EnumMap<>(OutcomeKind.class);

    /// Records the outcome of a call.
    void enter(OutcomeKind kind) {
        outcomes.merge(kind, 1L, Long::sum);
    }

    /// Adds the metrics of the node that has spawned the calls.
    void caller(Scrape scrape) {
        caller.putAll(scrape.byOutcome("hypha_call_ended_total"));
    }

    /// Adds a worker's metrics of the attempts that it received. To be called once for each process, whose counts
    /// begin at 0.
    void worker(Scrape scrape) {
        scrape.byOutcome("hypha_task_ended_total").forEach((kind, count) -> workers.merge(kind, count, Long::sum));
        scrape.byOutcome("hypha_task_refused_total").forEach((kind, count) -> workers.merge(kind, count, Long::sum));
    }

    /// Prints the outcomes beside the metrics of the nodes.
    ///
    /// @return whether they agree, and every kind of outcome has occurred
    boolean compare(PrintStream out) {
        boolean equal = true;
        out.printf("%-14s %8s %18s %18s%n", "OUTCOME", "CALLS", "CALLER'S METRICS", "WORKERS' METRICS");
        for (OutcomeKind kind : OutcomeKind.all()) {
            long calls = outcomes.getOrDefault(kind, 0L);
            long said = caller.getOrDefault(kind, 0L);
            long tasks = workers.getOrDefault(kind, 0L);
            boolean agree = calls > 0 && calls == said && (tasks == calls || !TOLD_BY_WORKERS.contains(kind));
            equal &= agree;
            out.printf(
                    "%-14s %8d %18d %18s%s%n",
                    kind.label(), calls, said, tasks == 0 ? "-" : tasks, agree ? "" : "   DIFFERENT");
        }
        return equal;
    }
}
