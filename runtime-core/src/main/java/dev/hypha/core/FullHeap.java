package dev.hypha.core;

import dev.hypha.NodeId;
import dev.hypha.core.internal.scheduling.FunctionLimits;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.spi.internal.NodeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/// Halves the number of calls that run at once when the heap was full. That holds for all functions that ran, because
/// the error hits any thread. Used under the lock of the [NodeQueue].
final class FullHeap {
    private static final Logger LOG = NodeLog.of(FullHeap.class);
    private static final long WARNING_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// The limit halves each time, so a call that fails so often is too large by itself.
    private static final int RUNS_AGAIN_MAX = 8;

    private final NodeId node;
    private final Executions executions;
    private long silentUntilNanos = System.nanoTime();

    FullHeap(NodeId node, Executions executions) {
        this.node = node;
        this.executions = executions;
    }

    void halve(Execution failed, FunctionLimits<Execution> all, long now) {
        if (failed.sawFullHeap) {
            return; // the limits are already halved for the calls that ran with this one
        }
        List<Execution> running = new ArrayList<>();
        executions.forEachAdmitted(each -> {
            if ((each.isInFunction() || each.equals(failed))
                    && (!each.isBlocked() || each.hasTurn())
                    && !each.profile().isBackground()) {
                running.add(each);
            }
        });
        Map<FunctionProfile, List<Execution>> functions =
                running.stream().collect(Collectors.groupingBy(Execution::profile));
        functions
                .values()
                .removeIf(calls -> calls.size() == 1 && calls.getFirst().isBlocked()); // a lone parent
        running.removeIf(each -> !functions.containsKey(each.profile()));
        if (running.size() <= 1) {
            return; // fewer calls would not have helped
        }
        functions
                .values()
                .forEach(calls -> calls.forEach(each -> {
                    each.sawFullHeap = true;
                    each.wasCrowded = each.attempt()
                            <= (calls.size() > 1 ? RUNS_AGAIN_MAX : 1); // other functions are to blame only once
                }));
        Map<String, Integer> limits = new TreeMap<>();
        functions.forEach((function, calls) -> limits.put(
                calls.getFirst().function().name(),
                all.watch(function, now).limit.halve(calls.size(), function.equals(failed.profile()), now)));
        running.forEach(each -> each.ticketWhileInFunction().ifPresent(ticket -> all.grant(ticket, now)));
        if (now - silentUntilNanos >= 0) {
            silentUntilNanos = now + WARNING_PAUSE_NANOS;
            LOG.warn(
                    "HYP-RUN-015 the heap of node {} was full while {} calls ran; for now it runs at most these at once:"
                            + " {}. Declare the memory that a call needs, or give the node more",
                    node,
                    running.size(),
                    limits);
        }
    }
}
