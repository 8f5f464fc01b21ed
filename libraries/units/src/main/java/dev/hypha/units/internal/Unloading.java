package dev.hypha.units.internal;

import dev.hypha.NodeId;
import dev.hypha.core.internal.bridge.UnitLoader;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.units.spi.UnitCode;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Closes one version on a thread of its own, and watches that it leaves the memory. Thread safe.
final class Unloading {
    private static final Logger LOG = NodeLog.of(Versions.class);
    private static final Duration CLOSING_MAX = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int INTERRUPTS = 6;

    /// G1 counts two for each of its cycles, and a loader may need two cycles.
    private static final int COLLECTIONS = 6;

    private final String subject;
    private final WeakReference<ClassLoader> classes;
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile long collectionsAtEnd = Long.MAX_VALUE;
    private volatile Optional<String> warning = Optional.empty();
    private volatile boolean isWarningOfMemory;

    private Unloading(String subject, @Nullable ClassLoader classes) {
        this.subject = subject;
        this.classes = new WeakReference<>(classes);
    }

    static Unloading start(String version, NodeId node, VersionSlot.Opened opened) {
        Unloading unloading = new Unloading(
                version + " on node " + node, opened.code().classes() instanceof UnitLoader own ? own : null);
        Thread closer = Thread.ofPlatform().daemon().name("hypha-units-close").start(opened::close);
        Thread.ofVirtual().name("hypha-units-unload").start(() -> unloading.watch(closer, opened.code()));
        return unloading;
    }

    private void watch(Thread closer, UnitCode code) {
        try {
            if (!closer.join(CLOSING_MAX)) {
                warn(
                        "has not closed within " + Durations.text(CLOSING_MAX)
                                + ", and is interrupted; for an executor whose tasks never end, use closeAtEnd(executor::shutdownNow)");
            }
            for (int i = 0; i < INTERRUPTS && closer.isAlive(); i++) {
                closer.interrupt();
                var _ = closer.join(PAUSE);
            }
            closed.complete(true);
            Thread.sleep(PAUSE); // its threads get time to end
            List<String> threads = code.leftThreads();
            if (!threads.isEmpty()) {
                warn("stays in memory, because it has left the threads " + threads
                        + "; end them with closeAtEnd in a NodeSetup");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            closed.complete(true);
            collectionsAtEnd = collections();
        }
    }

    private void warn(String what) {
        warning = Optional.of("HYP-UNIT-010 " + subject + " " + what);
        LOG.warn("{}", warning.orElseThrow());
    }

    /// Those that can unload classes.
    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(each -> each.getName().matches(".*(Old|Concurrent|MarkSweep|Major Cycles|Shenandoah Cycles).*"))
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    /// Returns whether the version is gone, and has left nothing to report. Called by one thread.
    boolean tend() {
        if (classes.refersTo(null)) {
            return closed.isDone() && warning().isEmpty();
        }
        if (warning.isEmpty() && collections() - COLLECTIONS >= collectionsAtEnd) {
            isWarningOfMemory = true;
            warn(
                    "is still in memory after several collections; look for a virtual thread, a shutdown hook, a ThreadLocal or a registration that closeAtEnd should undo");
        }
        return false;
    }

    Optional<String> warning() {
        return warning.filter(_ -> !isWarningOfMemory || !classes.refersTo(null));
    }

    /// Waits until it has closed, or was given up.
    void awaitClosed() {
        closed.join();
    }
}
