package dev.hypha.core.internal.callee;

import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Limits the bytes of the large calls that have arrived and are not answered yet. Thread-safe.
///
/// Credit cannot do this: each connection has its own, and gets it back when a call starts.
public final class CallMemory {
    /// The system property with the limit, in per cent of the heap. It is not a node's setting, because all nodes
    /// of a JVM share one heap.
    static final String PROPERTY = "hypha.call-memory-percent";

    private static final Logger LOG = NodeLog.of(CallMemory.class);
    private static final long WARNING_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final AtomicLong USED_IN_JVM = new AtomicLong();

    private final long limit;
    /// Whether a call above the limit is accepted while it is the only one. A limit that was set holds for all calls.
    private final boolean lenient;

    private final AtomicLong used;
    private final AtomicLong held = new AtomicLong();
    private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());

    CallMemory(long limit, boolean lenient, AtomicLong used) {
        this.lenient = lenient;
        this.limit = limit;
        this.used = used;
    }

    public static CallMemory ofThisJvm() {
        return new CallMemory(
                limit(System.getProperty(PROPERTY, "50"), Runtime.getRuntime().maxMemory()),
                System.getProperty(PROPERTY) == null,
                USED_IN_JVM);
    }

    public static long limit(String percent, long heap) {
        if (!percent.matches("100|[1-9][0-9]?")) {
            throw new IllegalArgumentException(
                    "HYP-CONF-002 -D" + PROPERTY + " must be a whole number from 1 to 100, was '" + percent + "'");
        }
        return heap / 100 * Integer.parseInt(percent);
    }

    /// The bytes that this node has reserved.
    public long held() {
        return held.get();
    }

    /// Whether a call fits when all others have ended.
    public boolean fitsAlone(long bytes) {
        return fits(bytes, 0);
    }

    private boolean fits(long bytes, long inUse) {
        return inUse + bytes <= limit || (lenient && inUse == 0);
    }

    /// Reserves the memory of a call, or returns null if it does not fit.
    @Nullable
    public Share reserve(long bytes) {
        long before = used.getAndUpdate(now -> fits(bytes, now) ? now + bytes : now);
        if (fits(bytes, before)) {
            held.addAndGet(bytes);
            return new Share(bytes);
        }
        long now = System.nanoTime();
        long due = nextWarning.get();
        if (now - due >= 0 && nextWarning.compareAndSet(due, now + WARNING_PAUSE_NANOS)) {
            LOG.warn(
                    "HYP-CALL-005 a call of {} bytes is refused for now: large calls may take {} bytes, and {} are in use;"
                            + " give the node more memory, or send the data through a channel",
                    bytes,
                    limit,
                    before);
        }
        return null;
    }

    /// The memory of one call.
    public final class Share {
        private final AtomicLong bytes;

        private Share(long bytes) {
            this.bytes = new AtomicLong(bytes);
        }

        /// Gives it back. Idempotent.
        public void release() {
            long freed = bytes.getAndSet(0);
            used.addAndGet(-freed);
            held.addAndGet(-freed);
        }
    }
}
