package dev.hypha.durable.internal.worker;

import dev.hypha.Failure;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.store.Report;
import dev.hypha.durable.internal.store.RunId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Restarts each parent after each of its operations, and compares its runs. The nodes of a test share one. Thread
/// safe.
public final class RestartCheck {
    private static final String ADVICE = ". Take clocks, random numbers and all that can change from steps";

    private final Map<RunId, List<String>> running = new HashMap<>();

    /// What each call had done when it was last restarted.
    private final Map<Long, List<String>> before = new HashMap<>();

    /// The operations after which a call was restarted. A run from a checkpoint has other positions.
    private final Set<String> restarted = new HashSet<>();

    private final List<String> findings = new ArrayList<>();

    /// How parents have differed from their earlier runs.
    public synchronized List<String> findings() {
        return List.copyOf(findings);
    }

    synchronized Optional<String> begins(Run run, String operation) {
        Optional<String> difference = expected(run)
                .filter(it -> !it.equals(operation))
                .map(it -> "after a restart it has " + operation + " instead of " + it + ADVICE);
        running.computeIfAbsent(run.runId(), _ -> new ArrayList<>()).add(operation);
        return difference;
    }

    private Optional<String> expected(Run run) {
        return before.getOrDefault(run.runId().seq(), List.of()).stream()
                .skip(doneBy(run).size())
                .findFirst()
                .filter(_ -> run.checkpoint().isEmpty());
    }

    private List<String> doneBy(Run run) {
        return running.getOrDefault(run.runId(), List.of());
    }

    synchronized boolean restarts(Run run) {
        List<String> done = doneBy(run);
        if (done.isEmpty()
                || run.claim().cancelledWhileParked()
                || !restarted.add(
                        run.runId().seq() + " " + Collections.frequency(done, done.getLast()) + " " + done.getLast())) {
            return false;
        }
        before.put(run.runId().seq(), List.copyOf(done));
        return true;
    }

    /// Fails a call that differs, so that its test does not wait for it.
    synchronized Report ended(Run run, Report report) {
        Optional<String> early = expected(run).map(it -> "after a restart it ends before " + it + ADVICE);
        Optional<String> finding = switch (report) {
            case Report.Blocked it -> Optional.of(it.why().message());
            case Report.Succeeded _ -> early;
            case Report.Failed it when it.failure() instanceof Failure.Threw -> early;
            default -> Optional.empty();
        };
        running.remove(run.runId());
        if (!(report instanceof Report.Parked || report instanceof Report.HandedBack)) {
            before.remove(run.runId().seq());
        }
        finding.ifPresent(it -> findings.add(
                "'" + run.claim().id() + "' of " + run.claim().call().kind().function() + ": " + it));
        return finding.<Report>map(it -> new Report.Failed(
                        run.runId(), new Failure.Incompatible(Errors.BLOCKED, it, true), OptionalLong.empty()))
                .orElse(report);
    }
}
