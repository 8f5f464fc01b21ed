package dev.hypha.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.ErrorGuard;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Ends the process of `hypha node` when it does little but collect garbage. If each collection frees a few bytes,
/// the JVM throws no `OutOfMemoryError` that an [ErrorGuard] could count, and the node answers nobody.
///
/// After [#start] it allocates nothing, because each allocation would wait for a collection.
final class ThrashingExit {
    static final Duration PERIOD = Duration.ofSeconds(5);

    /// One pause, however long, falls into one period.
    private static final int PERIODS_MAX = 6;

    private static final double PAUSED_SHARE = 0.9;
    private static final byte[] MESSAGE =
            ("HYP-RUN-009 the node ends, as its heap stays full and it does little but collect garbage;"
                            + " raise -Xmx, or declare the memory that calls need" + System.lineSeparator())
                    .getBytes(UTF_8);

    private final long periodNanos;

    /// Writes the message, so that a log that nobody reads does not prevent the exit.
    private final Thread writer =
            Thread.ofPlatform().daemon().name("hypha-gc-message").unstarted(this::write);

    private volatile boolean exits;
    private int periods;

    ThrashingExit(Duration period) {
        this.periodNanos = period.toNanos();
    }

    void start() {
        // The cycles of ZGC and Shenandoah run beside the program.
        GarbageCollectorMXBean[] pausing = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(each -> !each.getName().endsWith("Cycles"))
                .toArray(GarbageCollectorMXBean[]::new);
        writer.start();
        Thread.ofPlatform()
                .daemon()
                .name("hypha-gc-watch")
                .start(ErrorGuard.restarting("the watch of garbage collections", () -> watch(pausing)));
    }

    private void watch(GarbageCollectorMXBean[] pausing) {
        while (!exits) {
            long began = System.nanoTime();
            long paused = pausedNanos(pausing);
            LockSupport.parkNanos(periodNanos);
            exits = isFatal(pausedNanos(pausing) - paused, System.nanoTime() - began);
        }
        LockSupport.unpark(writer);
        LockSupport.parkNanos(PERIOD.toNanos());
        Runtime.getRuntime().halt(NodeCommand.BROKEN);
    }

    /// Records a period, and returns whether too many in a row were spent in pauses.
    boolean isFatal(long pausedNanos, long elapsedNanos) {
        periods = pausedNanos > PAUSED_SHARE * elapsedNanos ? periods + 1 : 0;
        return periods >= PERIODS_MAX;
    }

    private static long pausedNanos(GarbageCollectorMXBean[] pausing) {
        long millis = 0;
        for (GarbageCollectorMXBean each : pausing) {
            millis += each.getCollectionTime();
        }
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private void write() {
        while (!exits) {
            LockSupport.park();
        }
        System.err.write(MESSAGE, 0, MESSAGE.length);
        System.err.flush();
        Runtime.getRuntime().halt(NodeCommand.BROKEN);
    }
}
