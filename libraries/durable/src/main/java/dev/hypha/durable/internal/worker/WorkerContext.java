package dev.hypha.durable.internal.worker;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.CallHost;
import dev.hypha.core.internal.bridge.UnitHost;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.spi.internal.ErrorGuard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// What the parts of a worker share.
///
/// @param store opens the store on first use, and throws [dev.hypha.durable.DurableException] as long as it cannot
/// @param concurrency how many calls run at once, without those that wait
/// @param waitingBytes the heap for those that wait
/// @param storesExceptionFields empty if nobody has chosen: they are stored, with a warning
public record WorkerContext(
        NodeId node,
        CallHost host,
        UnitHost units,
        Supplier<DurableStore> store,
        Cluster cluster,
        int concurrency,
        long waitingBytes,
        Duration lease,
        Duration retention,
        WorkflowRules rules,
        Optional<Boolean> storesExceptionFields) {

    /// The node and its cluster, as far as a worker needs them.
    public interface Cluster {
        /// Whether the other workers have another store, so that this one must claim nothing.
        boolean isRefused();

        /// Tells a node that calls have ended which it has submitted.
        void ended(String origin, List<Long> seqs);

        /// Lets all workers look for work.
        void wakeAll();

        /// Those of the application's framework.
        Optional<DurableOptions.Transactions> transactions();

        /// Present in a test that restarts parents.
        Optional<RestartCheck> restartCheck();
    }

    DurableStore open() {
        return store.get();
    }

    /// Starts a thread of the platform, because functions that compute can occupy all carriers of virtual ones.
    void startThread(String work, Runnable loop) {
        Thread.ofPlatform()
                .daemon()
                .name("hypha-durable-" + work + "-" + node)
                .start(ErrorGuard.restarting("the " + work + " of durable calls", loop));
    }
}
