package dev.hypha.pipeline;

import dev.hypha.Call;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.NodeLabels;
import dev.hypha.Outcome;
import dev.hypha.blobs.internal.kept.PipelineFunctionsCalls;
import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.Launcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The workers as the holders of one pipeline's values: it renews these there, finds out which are left, and drops
/// them. Used by the thread of the running step, beside its own for renewals.
final class Holders implements AutoCloseable {
    private static final int RENEWALS_IN_GRACE = 10;
    private static final Duration LOOK = Duration.ofMillis(250);

    /// Longer than membership takes to find a worker dead.
    private static final Duration RETURN_MAX = Duration.ofSeconds(30);

    private final NodeBridge node;
    private final Workers workers;

    /// The values that should be on workers, including lost ones, whose workers may return.
    private final Set<Value> values = ConcurrentHashMap.newKeySet();

    /// The incarnations of the workers that hold them.
    private final Map<NodeId, String> incarnations = new HashMap<>();

    private final List<String> garbage = new ArrayList<>();
    private volatile Duration grace = BackgroundLoop.END;
    private @Nullable BackgroundLoop renewing;
    private Runnable endKeepingWorkers = () -> {};
    private long counts;

    Holders(NodeBridge node) {
        this.node = node;
        this.workers = new Workers(node);
    }

    Set<Value> values() {
        return Collections.unmodifiableSet(values);
    }

    /// The workers that take calls, with their processors among their labels.
    List<NodeInfo> activeWorkers() {
        return node.nodesWithAmounts().stream()
                .filter(each -> each.runsCalls() && each.state() == NodeInfo.State.ACTIVE)
                .toList();
    }

    int processors() {
        return activeWorkers().stream().mapToInt(Holders::processorsOf).sum();
    }

    static int processorsOf(NodeInfo worker) {
        return Math.clamp(worker.resource(NeedResources.PROCESSORS), 1, Short.MAX_VALUE);
    }

    /// Keeps a value that a call has just stored.
    void add(Value value) {
        values.add(value);
        NodeId holder = value.location.holders().getFirst();
        if (!incarnations.containsKey(holder)) {
            noteIncarnations();
            incarnations.putIfAbsent(holder, "");
        }
        boolean isShorter = value.location.grace().compareTo(grace) < 0;
        grace = isShorter ? value.location.grace() : grace;
        if (renewing == null) {
            renewing = new BackgroundLoop("hypha-pipeline-renew", this::renew).startAfter(period());
            endKeepingWorkers =
                    Launcher.current().map(run -> run.keep(this::holders)).orElse(endKeepingWorkers);
        } else if (isShorter) {
            renewing.wake();
        }
    }

    private void noteIncarnations() {
        activeWorkers().forEach(each -> incarnations.putIfAbsent(each.id(), incarnationOf(each)));
    }

    private static String incarnationOf(NodeInfo worker) {
        return worker.labels().getOrDefault(NodeLabels.INCARNATION, "");
    }

    private Set<NodeId> holders() {
        return values.stream().flatMap(each -> each.location.holders().stream()).collect(Collectors.toSet());
    }

    private Duration period() {
        return grace.dividedBy(RENEWALS_IN_GRACE);
    }

    /// Asks all workers, because any may have fetched a copy. It does not wait, as one that hangs would hold up the
    /// next round.
    private Duration renew() {
        Call<byte[]> keep = keep(List.copyOf(values)).within(Workers.QUESTION);
        try {
            if (!values.isEmpty()) {
                activeWorkers().forEach(each -> workers.ask(each.id(), keep));
            }
            return period();
        } catch (IllegalStateException e) {
            return BackgroundLoop.END; // the runtime is closed
        }
    }

    private static Call<byte[]> keep(List<Value> some) {
        return PipelineFunctionsCalls.keep(
                some.stream().map(each -> each.location.id()).collect(Collectors.joining()));
    }

    /// The number of [#count]s so far. A call that fails with what was known before the last one tells nothing new.
    long counts() {
        return counts;
    }

    /// Counts the values if a worker has gone since the last time.
    void countAfterLoss() throws InterruptedException {
        if (values.isEmpty()) {
            return;
        }
        Map<NodeId, String> now = new HashMap<>();
        activeWorkers().forEach(each -> now.put(each.id(), incarnationOf(each)));
        if (!now.entrySet().containsAll(incarnations.entrySet())) {
            count();
        }
    }

    /// Asks each worker which values it has.
    void count() throws InterruptedException {
        while (workers.active().isEmpty() && workers.isAnyAbsent()) { // this node's own network is away
            Thread.sleep(LOOK);
        }
        incarnations.clear();
        noteIncarnations();
        List<Value> all = List.copyOf(values);
        Map<NodeId, BitSet> found = new TreeMap<>();
        workers.askAll(keep(all)).forEach((worker, answer) -> {
            if (answer instanceof Outcome.Success<byte[]>(var bits)) {
                found.put(worker, BitSet.valueOf(bits));
            }
        });
        for (int i = 0; i < all.size(); i++) {
            int position = i;
            all.get(i)
                    .foundAt(found.entrySet().stream()
                            .filter(each -> each.getValue().get(position))
                            .map(Map.Entry::getKey)
                            .toList());
        }
        counts++;
    }

    /// Waits for a lost value that cannot be made again, while one of its workers may only be out of reach.
    void awaitReturn(Value value) throws InterruptedException {
        long since = System.nanoTime();
        boolean mayReturn = true;
        while (!value.isStored && mayReturn && System.nanoTime() - since < RETURN_MAX.toNanos()) {
            Thread.sleep(LOOK);
            since = workers.isAnyAbsent() ? System.nanoTime() : since;
            mayReturn = node.nodesWithAmounts().stream()
                    .anyMatch(each -> each.state() == NodeInfo.State.CONNECTING
                            && value.location.holders().contains(each.id()));
            count();
        }
    }

    /// Ends a value at the next [#flush]. Its recipe may make it again.
    void drop(Value value) {
        if (values.remove(value)) {
            drop(value.location.id());
        }
        value.isStored = false;
    }

    void drop(String id) {
        garbage.add(id);
    }

    /// Tells the workers what was dropped. One that misses this waits for the end of the grace.
    List<JoinHandle<Void>> flush() {
        if (garbage.isEmpty()) {
            return List.of();
        }
        Call<Void> drop = PipelineFunctionsCalls.drop(String.join("", garbage)).within(Workers.QUESTION);
        garbage.clear();
        return activeWorkers().stream()
                .map(each -> workers.ask(each.id(), drop))
                .toList();
    }

    @Override
    public void close() {
        Optional.ofNullable(renewing).ifPresent(BackgroundLoop::close);
        endKeepingWorkers.run();
        List.copyOf(values).forEach(this::drop);
        try {
            for (JoinHandle<Void> each : flush()) {
                var _ = each.outcome();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the calls are on their way
        } catch (IllegalStateException e) {
            // The runtime is closed.
        }
    }
}
