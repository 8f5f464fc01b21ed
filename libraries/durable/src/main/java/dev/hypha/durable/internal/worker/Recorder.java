package dev.hypha.durable.internal.worker;

import dev.hypha.Failure;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.CheckedBytes;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.store.Answers;
import dev.hypha.durable.internal.store.Claim;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.Reports;
import dev.hypha.spi.internal.NodeLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/// Writes what the runs of a worker report, in batches. What the store has not confirmed is kept and written again.
/// Used by the worker's thread.
final class Recorder {
    private static final Logger LOG = NodeLog.of(Worker.class);
    private static final int BATCH_MAX = 500;
    private static final int BATCH_BYTES_MAX = 8 << 20;

    private final WorkerContext context;
    private final Runs runs;
    private final List<Runs.Ended> batch = new ArrayList<>();
    private final List<Runs.Ended> postponed = new ArrayList<>();
    private final Map<String, TroubleLog> blocked = new HashMap<>();
    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    /// What follows from the reports.
    ///
    /// @param freedKeys the queues of the limited calls that have ended, whose keys may admit others
    /// @param requeued whether calls are to run again
    /// @param ran the queues of the calls that have run
    /// @param notStarted the queues of those that were handed back without having begun
    record Effects(Set<Long> freedKeys, boolean requeued, Set<Long> ran, Set<Long> notStarted) {}

    Recorder(WorkerContext context, Runs runs) {
        this.context = context;
        this.runs = runs;
    }

    /// The runs that were reported, by how they ended.
    Map<String, Long> counts() {
        return Map.copyOf(counts);
    }

    Effects recordReports(DurableStore store) {
        Set<Long> freedKeys = new HashSet<>();
        Set<Long> ran = new HashSet<>();
        Set<Long> notStarted = new HashSet<>();
        boolean requeued = false;
        while (fillBatch()) {
            batch.replaceAll(each -> ReplayCheck.atEnd(store, SagaGuard.check(store, each)));
            List<Report> reports = batch.stream().map(Runs.Ended::report).toList();
            if (reports.stream()
                    .anyMatch(each -> each instanceof Report.Retried || each instanceof Report.HandedBack)) {
                requeued = true;
            }
            if (batch.stream()
                    .anyMatch(each ->
                            each.run().checkpointHash().isPresent() && !(each.report() instanceof Report.Succeeded))) {
                recordNotes(store); // the next run needs the last checkpoint
            }
            batch.forEach(each -> recordBeforeOutcome(store, each));
            Reports.Recorded recorded = store.reports().record(reports);
            requeued |= !recorded.madeWork().isEmpty();
            Map<String, List<Long>> byOrigin = new HashMap<>();
            List<Long> workflows = new ArrayList<>();
            for (Runs.Ended each : batch) {
                Claim claim = each.run().claim();
                if (recorded.postponed().contains(claim.run())) {
                    postponed.add(each);
                    continue;
                }
                runs.remove(each.run());
                if (claim.lane().isPresent()) {
                    freedKeys.add(each.run().queue());
                }
                if (each.report() instanceof Report.HandedBack it && !it.started()) {
                    notStarted.add(each.run().queue());
                } else {
                    ran.add(each.run().queue());
                }
                count(store, each, recorded.accepted().contains(claim.run()));
                if (each.report() instanceof Report.Succeeded || each.report() instanceof Report.Failed) {
                    byOrigin.computeIfAbsent(claim.origin(), _ -> new ArrayList<>())
                            .add(claim.run().seq());
                    if (each.run().notices() > 0
                            || each.run()
                                    .parentIfUsed()
                                    .filter(Parent::hasNamedOperations)
                                    .isPresent()) {
                        workflows.add(claim.run().seq());
                    }
                }
            }
            batch.clear();
            byOrigin.forEach(context.cluster()::ended);
            RunWarnings.checkUnread(
                    store, workflows.stream().mapToLong(Long::longValue).toArray());
        }
        return new Effects(freedKeys, requeued, ran, notStarted);
    }

    /// Precedes the report, after which the store refuses the run, and an operator may retry the call.
    private static void recordBeforeOutcome(DurableStore store, Runs.Ended ended) {
        try {
            if (ended.report() instanceof Report.Succeeded) {
                ended.run().parentIfUsed().ifPresent(it -> it.published().storeAtEnd(store));
            }
            recordEscaped(store, ended);
        } catch (DurableException e) {
            if (!Errors.isLocked(e)) { // a transaction that the function has left open must not stop the worker
                throw e;
            }
        }
    }

    private static void recordEscaped(DurableStore store, Runs.Ended ended) {
        if (!(ended.report() instanceof Report.Failed failed && failed.failure() instanceof Failure.Threw threw)) {
            return;
        }
        List<Answers.Entry> escaped = ended.run().parent().journal().failedCalls().escapedIn(threw.thrown()).stream()
                .map(question -> Answers.Entry.escaped(failed.run(), question))
                .toList();
        boolean unusedCurrent = escaped.isEmpty() || store.answers().add(failed.run(), escaped);
    }

    /// Lets the next turn record the reports whose rows are no longer locked.
    void retryPostponed(DurableStore store) {
        if (!postponed.isEmpty()) {
            Map<Long, Runs.Ended> free = new HashMap<>();
            postponed.forEach(each -> free.put(each.run().runId().seq(), each));
            free.keySet().removeAll(store.reports().locked(List.copyOf(free.keySet())));
            postponed.removeAll(Set.copyOf(free.values()));
            free.values().forEach(each -> runs.ended(each.run(), each.report()));
        }
    }

    private boolean fillBatch() {
        if (!batch.isEmpty()) {
            return true;
        }
        long bytes = 0;
        while (batch.size() < BATCH_MAX && bytes < BATCH_BYTES_MAX) {
            Optional<Runs.Ended> next = runs.nextEnded();
            if (next.isEmpty()) {
                break;
            }
            batch.add(next.get());
            bytes += next.get().report() instanceof Report.Succeeded it
                    ? it.result().size()
                    : 0;
        }
        return !batch.isEmpty();
    }

    private void count(DurableStore store, Runs.Ended ended, boolean accepted) {
        String outcome = !accepted
                ? "refused"
                : switch (ended.report()) {
                    case Report.Succeeded _ -> "succeeded";
                    case Report.Failed it -> it.failure() instanceof Failure.Cancelled ? "cancelled" : "failed";
                    case Report.Retried _ -> "retried";
                    case Report.HandedBack _ -> "handed_back";
                    case Report.Parked _ -> runs.isRetired() ? "handed_back" : "parked";
                    case Report.Blocked _ -> "blocked";
                    case Report.Continued _ -> "continued";
                };
        counts.merge(outcome, 1L, Long::sum);
        Claim claim = ended.run().claim();
        String function = claim.call().kind().function();
        if (outcome.equals("failed") && ended.report() instanceof Report.Failed it) {
            LOG.warn(
                    "HYP-DUR-018 the durable call '{}' of {}{} has failed for good: {} {}. {}See 'hypha durable describe'",
                    claim.id(),
                    function,
                    rootOf(store, claim),
                    it.failure().code(),
                    NodeLog.oneLine(it.failure().message()),
                    it.failure() instanceof Failure.Threw threw
                                    && threw.thrown().isOrWasCausedBy("java.sql.SQLTransientConnectionException")
                            ? "If more calls run than the pool serves, set durable.fit-to-pool. "
                            : "");
        } else if (accepted && ended.report() instanceof Report.Blocked it) {
            blocked.computeIfAbsent(function, _ -> new TroubleLog(context.node()))
                    .warn(it.why().code() + " the durable call '" + claim.id() + "' of " + function
                            + " cannot go on with the code of node " + context.node() + ": "
                            + it.why().message());
        }
    }

    /// The id of a step has only a number, by which nobody knows the order.
    private static String rootOf(DurableStore store, Claim claim) {
        try {
            return !Names.isStep(claim.id()) && Names.compensatedBy(claim.id()).isEmpty()
                    ? ""
                    : store.queries().ancestry(claim.run().seq()).stream()
                            .findFirst()
                            .map(root -> ", which belongs to '" + root.id() + "',")
                            .orElse("");
        } catch (DurableException e) {
            return "";
        }
    }

    /// Writes what runs wait for, and their checkpoints.
    void recordNotes(DurableStore store) {
        Map<Run, Reports.Note> notes = new HashMap<>();
        long bytes = 0;
        for (Run run : List.copyOf(runs.changed())) {
            runs.changed().remove(run);
            Optional<Reports.Note> note = run.note();
            if (note.isPresent()) {
                notes.put(run, note.get());
                bytes += note.get().checkpoint().map(CheckedBytes::size).orElse(0);
            }
            if (notes.size() == BATCH_MAX || bytes >= BATCH_BYTES_MAX) {
                write(store, notes);
                bytes = 0;
            }
        }
        write(store, notes);
    }

    private void write(DurableStore store, Map<Run, Reports.Note> notes) {
        if (notes.isEmpty()) {
            return;
        }
        Set<Long> locked;
        try {
            locked = store.reports().note(List.copyOf(notes.values()));
        } catch (RuntimeException | Error e) {
            runs.changed().addAll(notes.keySet());
            throw e;
        }
        notes.forEach((run, note) -> {
            if (locked.contains(note.run().seq())) {
                runs.changed().add(run);
            } else {
                run.noted(note);
            }
        });
        notes.clear();
    }
}
