package dev.hypha.core.internal.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.spi.internal.ErrorGuard;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Ends a process of Hypha's own whose heap stays full, and says so. It would otherwise answer neither other nodes nor
/// signals, and seem dead without a reason. The JVM need not throw an `OutOfMemoryError` that an [ErrorGuard] could
/// count, because each collection may free a few bytes.
///
/// One thread keeps trying to allocate as much as an answer needs. The one that watches it allocates nothing.
public final class FullHeapExit {
    /// Part of the warning of a process that still finds memory, but may be too slow to answer.
    public static final String MOSTLY_COLLECTS = "spends most of its time collecting garbage";

    /// Part of the last line of a process. Its end needs a pause between two collections, and so may follow late.
    public static final String STAYS_FULL = "stays full and it does little but collect garbage";

    /// Shorter than a suspicion, so that the process is gone before it is declared dead.
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /// How long the end waits for its message.
    private static final long MESSAGE_NANOS = PATIENCE.toNanos();

    private static final int LOOKS_PER_PATIENCE = 10;
    private static final int PROBE_BYTES = 16 << 10;

    /// One pause, however long, falls into one look, and so does a time in which the process was suspended.
    private static final int FAILED_LOOKS_MIN = 4;

    private static final int PAUSED_PERIODS_MAX = 6;
    private static final double PAUSED_SHARE = 0.9;
    private static final double WARNING_SHARE = 0.75;

    private final long patienceNanos;
    private final int exitCode;
    private final byte[] message;
    private final byte[] warning;
    private final FileOutputStream errors = new FileOutputStream(FileDescriptor.err);

    /// Writes the message, so that a log that nobody reads does not prevent the exit.
    private final Thread writer = thread("hypha-heap-message").unstarted(this::report);

    /// The last allocation that has succeeded, until the watch has seen it.
    private volatile byte @Nullable [] probe;

    private volatile boolean exits;
    private volatile boolean mostlyCollects;

    /// Whether the present series of such periods has had its warning.
    private volatile boolean hasWarned;

    private boolean endsWhenSlow;
    private int pausedPeriods;
    private int failedLooks;
    private long failingSinceNanos;

    /// @param what the process, such as `the node`
    /// @param remedy what its user can do
    public FullHeapExit(String what, String remedy, int exitCode) {
        this(what, remedy, exitCode, PATIENCE);
    }

    FullHeapExit(String what, String remedy, int exitCode, Duration patience) {
        this.patienceNanos = patience.toNanos();
        this.exitCode = exitCode;
        this.message = ("HYP-RUN-009 " + what + " ends, as its heap of "
                        + (Runtime.getRuntime().maxMemory() >> 20)
                        + " MB " + STAYS_FULL + "; " + remedy + System.lineSeparator())
                .getBytes(UTF_8);
        this.warning = ("HYP-RUN-009 " + what + " " + MOSTLY_COLLECTS + ", as its heap of "
                        + (Runtime.getRuntime().maxMemory() >> 20) + " MB is nearly full; " + remedy
                        + System.lineSeparator())
                .getBytes(UTF_8);
    }

    /// Also ends a process that still finds memory, if collections have paused it for nine tenths of half a minute.
    public FullHeapExit alsoWhenSlow() {
        endsWhenSlow = true;
        return this;
    }

    public void start() {
        writer.start();
        thread("hypha-heap-probe").start(this::allocate);
        thread("hypha-heap-watch").start(ErrorGuard.restarting("the watch of the heap", this::watch));
    }

    private static Thread.Builder thread(String name) {
        return Thread.ofPlatform().daemon().name(name);
    }

    private void allocate() {
        while (true) {
            LockSupport.parkNanos(patienceNanos / LOOKS_PER_PATIENCE);
            try {
                probe = new byte[PROBE_BYTES];
            } catch (OutOfMemoryError e) {
                // The watch finds no probe.
            }
        }
    }

    private void watch() {
        Pauses pauses = new Pauses();
        Mark period = new Mark(pauses);
        Mark look = new Mark(pauses);
        while (!exits) {
            LockSupport.parkNanos(patienceNanos / LOOKS_PER_PATIENCE);
            boolean hasAllocated = probe != null;
            if (hasAllocated) {
                probe = null;
            }
            boolean findsNoMemory = findsNoMemory(hasAllocated, look.collections(), System.nanoTime());
            look.set();
            if (findsNoMemory) {
                exits = true;
            } else if (period.elapsedNanos() >= patienceNanos) {
                exits = endsWhenSlow && isTooSlow(period.pausedNanos(), period.elapsedNanos());
                mostlyCollects = period.collections() >= LOOKS_PER_PATIENCE
                        && period.pausedNanos() > WARNING_SHARE * period.elapsedNanos();
                if (mostlyCollects != hasWarned) {
                    LockSupport.unpark(writer);
                }
                period.set();
            }
        }
        exit();
    }

    /// Ends the process, for a thread that has found the heap full itself. Needs [#start], and allocates nothing.
    public void exit() {
        exits = true;
        LockSupport.unpark(writer);
        LockSupport.parkNanos(MESSAGE_NANOS);
        Runtime.getRuntime().halt(exitCode);
    }

    /// Records a look, and returns whether the probe has failed for too long although the JVM kept collecting.
    boolean findsNoMemory(boolean hasAllocated, long collections, long now) {
        if (hasAllocated) {
            failedLooks = 0;
        } else if (collections > 0 && failedLooks++ == 0) {
            failingSinceNanos = now;
        }
        return failedLooks >= FAILED_LOOKS_MIN && now - failingSinceNanos >= patienceNanos;
    }

    /// Records a period, and returns whether too many in a row were spent in pauses.
    boolean isTooSlow(long pausedNanos, long elapsedNanos) {
        pausedPeriods = pausedNanos > PAUSED_SHARE * elapsedNanos ? pausedPeriods + 1 : 0;
        return pausedPeriods >= PAUSED_PERIODS_MAX;
    }

    private void report() {
        prepareHalt();
        while (!exits) {
            LockSupport.park();
            boolean collects = mostlyCollects;
            if (collects && !hasWarned && !exits) {
                write(warning);
            }
            hasWarned = collects;
        }
        try {
            write(message);
        } finally {
            Runtime.getRuntime().halt(exitCode);
        }
    }

    private void write(byte[] line) {
        try {
            errors.write(line);
        } catch (IOException e) {
            // The exit code says it too.
        }
    }

    /// The JDK initializes its class for the end of the JVM with the first hook, and that needs memory.
    private static void prepareHalt() {
        try {
            Class.forName("java.lang.Shutdown");
        } catch (ClassNotFoundException e) {
            // Then this JDK halts in another way.
        }
    }

    /// The collections that pause the program. The cycles of ZGC and Shenandoah run beside it.
    private static final class Pauses {
        private final GarbageCollectorMXBean[] pausing = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(each -> !each.getName().endsWith("Cycles"))
                .toArray(GarbageCollectorMXBean[]::new);

        long count() {
            long count = 0;
            for (GarbageCollectorMXBean each : pausing) {
                count += each.getCollectionCount();
            }
            return count;
        }

        long nanos() {
            long millis = 0;
            for (GarbageCollectorMXBean each : pausing) {
                millis += each.getCollectionTime();
            }
            return TimeUnit.MILLISECONDS.toNanos(millis);
        }
    }

    /// What has happened since a moment.
    private static final class Mark {
        private final Pauses pauses;
        private long nanos;
        private long count;
        private long paused;

        Mark(Pauses pauses) {
            this.pauses = pauses;
            set();
        }

        void set() {
            nanos = System.nanoTime();
            count = pauses.count();
            paused = pauses.nanos();
        }

        long elapsedNanos() {
            return System.nanoTime() - nanos;
        }

        long collections() {
            return pauses.count() - count;
        }

        long pausedNanos() {
            return pauses.nanos() - paused;
        }
    }
}
