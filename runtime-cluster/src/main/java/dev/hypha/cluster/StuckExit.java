package dev.hypha.cluster;

import dev.hypha.NodeInfo;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.ErrorGuard;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;

/// Drains a worker and ends its process when abandoned calls have held all its processors for some time. Java cannot
/// stop their threads, so only a restart brings the processors back. The same holds for a class that a full heap has
/// left unusable.
final class StuckExit {
    private static final Logger LOG = NodeLog.of(StuckExit.class);
    private static final Duration LOOK = Duration.ofMillis(250);

    /// A shutdown hook of the program may wait for the functions that never end.
    private static final Duration HOOKS_TIMEOUT = Duration.ofMinutes(1);

    private final ClusterRuntime runtime;
    private final Duration patience;
    private volatile boolean begun;

    StuckExit(ClusterRuntime runtime, Duration patience) {
        this.runtime = runtime;
        this.patience = patience;
    }

    /// Watches the node until it drains or stops.
    void start() {
        Thread.ofPlatform()
                .daemon()
                .name("hypha-stuck-watch")
                .start(ErrorGuard.restarting("the watch for a stuck node", this::watch));
    }

    /// Whether the node leaves because it is stuck.
    boolean hasBegun() {
        return begun;
    }

    private void watch() {
        long wellNanos = System.nanoTime();
        while (runtime.self().state() == NodeInfo.State.ACTIVE) {
            if (!runtime.inspection().isStuck()) {
                wellNanos = System.nanoTime();
            } else if (Duration.ofNanos(System.nanoTime() - wellNanos).compareTo(patience) >= 0) {
                begun = true;
                // No daemon: otherwise a program that waits for its node to leave would end first, with the status 0.
                Thread.ofPlatform().daemon(false).name("hypha-stuck-exit").start(this::exit);
                return;
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }

    private void exit() {
        try {
            LOG.error(
                    "{} node {} has been stuck for {} (exit-when-stuck-for); it drains, and its process ends with the status {}",
                    runtime.inspection().processors().total().abandoned() > 0 ? "HYP-RUN-014" : "HYP-RUN-021",
                    runtime.self().id(),
                    Durations.text(patience),
                    NodeCommand.BROKEN);
            runtime.close();
            Thread.ofPlatform().daemon().name("hypha-stuck-halt").start(StuckExit::haltLater);
        } finally {
            Runtime.getRuntime().exit(NodeCommand.BROKEN);
        }
    }

    private static void haltLater() {
        try {
            Thread.sleep(HOOKS_TIMEOUT);
        } catch (InterruptedException e) {
            // the process must end all the same
        }
        Runtime.getRuntime().halt(NodeCommand.BROKEN);
    }
}
