package dev.hypha.core;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Describes in words why a call on this node does not run, or what it does.
final class Waiting {
    private static final int HOLDERS_NAMED_MAX = 5;

    private Waiting() {}

    static String describe(Execution execution) {
        if (execution.has(Lifecycle.HELD)) {
            return "it waits until the application of its node has started";
        }
        if (execution.has(Lifecycle.RESERVING)) {
            return "it waits for resources: " + resources(execution);
        }
        if (execution.has(Lifecycle.WAITING)) {
            NodeLoad.Slots slots = execution.node.executions().gate().slots();
            return "it waits for a slot: " + slots.taken() + " of " + slots.concurrency()
                    + " are taken (concurrency), and " + slots.queued()
                    + (slots.queued() == 1 ? " call waits" : " calls wait");
        }
        if (execution.has(Lifecycle.AWAITING_PROCEED)) {
            return "it has a slot, and waits until its caller has taken note that it starts";
        }
        return switch (TaskInfo.stateOf(execution)) {
            case PLACING, QUEUED ->
                KeyedOutcomes.isFollowing(execution)
                        ? "it waits for the outcome of an earlier call with its idempotency key, and does not run"
                        : "it is about to start";
            case RUNNING -> "its function runs";
            case WAITING -> "its function waits for " + blockers(execution) + ", and holds no slot meanwhile";
            case STOPPING ->
                "it was asked to stop (" + execution.reason().map(Enum::name).orElse("?")
                        + "), and its function has not returned yet";
        };
    }

    private static String resources(Execution execution) {
        Map<String, Long> wanted = new TreeMap<>(execution.demands().resources());
        Reservations reservations = execution.node.executions().reservations();
        return wanted.entrySet().stream()
                        .map(each -> each.getValue() + " of " + each.getKey() + ", of which "
                                + reservations.free(each.getKey()) + " are free"
                                + holders(execution, reservations.holders(each.getKey())))
                        .collect(Collectors.joining("; "))
                + "; calls that came before it, or have a higher priority, get them first";
    }

    /// Names the calls that hold a resource, those first that wait for the given one.
    static String holders(Execution waiting, List<Execution> holders) {
        if (holders.isEmpty()) {
            return "";
        }
        Set<Execution> ancestors = new HashSet<>();
        for (@Nullable Execution each = waiting.parentHere(); each != null; each = each.parentHere()) {
            ancestors.add(each);
        }
        return holders.stream()
                        .sorted(Comparator.comparing(each -> !ancestors.contains(each)))
                        .limit(HOLDERS_NAMED_MAX)
                        .map(each -> each.function().name() + " " + each.id() + activity(each, ancestors))
                        .collect(Collectors.joining(", ", " (held by ", ""))
                + (holders.size() > HOLDERS_NAMED_MAX
                        ? " and " + (holders.size() - HOLDERS_NAMED_MAX) + " more)"
                        : ")");
    }

    private static String activity(Execution holder, Set<Execution> ancestors) {
        return !holder.isBlocked()
                ? ""
                : ancestors.contains(holder) ? ", which waits for this call" : ", which waits for other calls";
    }

    private static String blockers(Execution execution) {
        int children = execution.kin().childrenTotal();
        return switch (children) {
            case 0 -> "a channel, a lock or another task's calls";
            case 1 ->
                "a call that it has spawned, "
                        + execution.kin().children().getFirst().id();
            default -> children + " calls that it has spawned";
        };
    }
}
