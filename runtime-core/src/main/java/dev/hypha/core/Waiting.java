package dev.hypha.core;

import dev.hypha.core.internal.bridge.StoredRun;
import dev.hypha.core.internal.callee.CalleeState.Wait;
import dev.hypha.core.internal.scheduling.Obstacle;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.NeedResources;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Describes in words why a call on this node does not run, or what it does.
final class Waiting {
    private static final int HOLDERS_NAMED_MAX = 5;

    private final NodeQueue queue;
    private final Processors processors;

    Waiting(NodeQueue queue, Processors processors) {
        this.queue = queue;
        this.processors = processors;
    }

    String describe(Execution execution) {
        return queue.obstacleOf(execution)
                .map(obstacle -> inQueue(execution, obstacle))
                .orElseGet(() -> outsideQueue(execution));
    }

    private String inQueue(Execution execution, Obstacle obstacle) {
        return switch (obstacle) {
            case NOT_READY -> "it waits until the application of its node has started";
            case FILES -> execution.files().inputs.describeWait();
            case CONSENT -> "its turn has come, and it waits until its caller has taken note that it starts";
            case RESOURCES -> "it waits for resources: " + resources(execution);
            case FUNCTION_LIMIT ->
                "it waits for other calls of its function"
                        + execution
                                .profile()
                                .limit
                                .current()
                                .map(limit ->
                                        ", of which the node runs " + limit.calls() + " at once: " + limit.reason())
                                .orElse("");
            case CHILD -> "it waits until a child process of its class has started, or has ended its call";
            case PROCESSOR -> processor();
            case SLOT -> slot(NodeLoad.slotsOf(queue));
        };
    }

    private static String slot(NodeLoad.Slots slots) {
        return "it waits for a slot: " + slots.taken() + " of " + slots.concurrency() + " are taken (concurrency), and "
                + slots.queued() + (slots.queued() == 1 ? " call waits" : " calls wait");
    }

    private static String outsideQueue(Execution execution) {
        return switch (TaskInfo.stateOf(execution)) {
            case PLACING, QUEUED ->
                execution.state().waitsFor(Wait.KEY)
                        ? "it waits for the outcome of an earlier call with its idempotency key, and does not run"
                        : "it is about to start";
            case RUNNING ->
                Sampling.isComputing(execution)
                        ? "its function runs, and computes"
                        : "its function runs, and waits by itself, as for input, a lock or a timer; it uses no processor";
            case WAITING ->
                Optional.ofNullable(execution.storedRun())
                                .flatMap(StoredRun::waitsFor)
                                .map(wait -> "its durable call " + wait)
                                .orElseGet(() -> "its function waits for " + blockers(execution))
                        + ", and holds no slot meanwhile";
            case STOPPING ->
                "it was asked to stop (" + execution.reason().map(Enum::name).orElse("?")
                        + "), and its function has not returned yet: it "
                        + (Sampling.isComputing(execution) ? "computes" : "waits by itself");
        };
    }

    private String processor() {
        int abandoned = processors.abandoned().size();
        long workMillis = TimeUnit.NANOSECONDS.toMillis(queue.read(it -> it.waitingWork(System.nanoTime(), _ -> 0)));
        return "it waits for a processor: the node has " + processors.count() + ", with "
                + calls(processors.computing()) + " computing"
                + (abandoned == 0 ? "" : ", " + abandoned + " abandoned but still computing,") + " and "
                + queue.waitingFor(Obstacle.PROCESSOR) + " waiting"
                + (workMillis == 0 ? "" : " (about " + Math.ceilDiv(workMillis, 1_000) + " s of work)");
    }

    private static String calls(int count) {
        return count + (count == 1 ? " call" : " calls");
    }

    private String resources(Execution execution) {
        Map<String, Long> wanted = new TreeMap<>(execution.demands().resources());
        wanted.remove(NeedResources.PROCESSORS);
        return wanted.entrySet().stream()
                        .map(each -> NeedResources.text(each.getKey(), each.getValue())
                                + free(each.getKey(), queue.read(it -> it.resources.free(each.getKey())))
                                + holders(execution, queue.read(it -> it.resources.holders(each.getKey()))))
                        .collect(Collectors.joining("; "))
                + "; calls that came before it, or have a higher priority, get them first";
    }

    private static String free(String resource, long amount) {
        if (NeedResources.isLimit(resource)) {
            return "";
        }
        return ", of which "
                + (NeedResources.isMemory(resource) ? MemorySizes.text(amount) : Long.toString(amount))
                + " are free";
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
        int children = TaskDetails.Kin.of(execution).childrenTotal();
        return switch (children) {
            case 0 -> "a channel, a lock or another task's calls";
            case 1 ->
                "a call that it has spawned, "
                        + TaskDetails.Kin.of(execution).children().getFirst().id();
            default -> children + " calls that it has spawned";
        };
    }
}
