package dev.hypha.blobs.internal;

import dev.hypha.core.internal.bridge.Heap;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/// The mappings of this JVM that Hypha has let go of. Thread safe.
///
/// A deleted file keeps its room while it is mapped. But a function may have kept its segment, which only a garbage
/// collection can tell, and an idle node has none. So this class asks for one, as the JDK does for direct buffers.
final class ClosedFiles {
    private static final long DELAY_NANOS = Duration.ofSeconds(2).toNanos();

    /// Collections that no write waits for take at most a hundredth of the time.
    private static final int PAUSE_TIMES_COST = 100;

    private static final long UNMAP_NANOS_MAX = Duration.ofSeconds(1).toNanos();
    private static final long UNMAP_LOOK_NANOS = Duration.ofMillis(5).toNanos();

    /// The bytes of each mapping. A slice or a buffer keeps the scope alive, and not the segment.
    private static final Map<MemorySegment.Scope, Long> MAPPED = new WeakHashMap<>();

    private static boolean isPlanned;
    private static long notBeforeNanos = System.nanoTime();

    private ClosedFiles() {}

    static synchronized void add(MemorySegment segment) {
        MAPPED.put(segment.scope(), segment.byteSize());
        if (!isPlanned) {
            isPlanned = true;
            CompletableFuture.delayedExecutor(
                            Math.max(DELAY_NANOS, notBeforeNanos - System.nanoTime()), TimeUnit.NANOSECONDS)
                    .execute(ClosedFiles::collectIfQuick);
        }
    }

    private static synchronized long bytes() {
        return MAPPED.values().stream().mapToLong(Long::longValue).sum();
    }

    /// What survives is kept by a function, and is no reason for another collection.
    private static synchronized void collect() {
        System.gc();
        MAPPED.clear();
    }

    private static synchronized void collectIfQuick() {
        isPlanned = false;
        if (bytes() > 0 && Heap.isQuickToCollect()) {
            long began = System.nanoTime();
            collect();
            notBeforeNanos = began + (System.nanoTime() - began) * PAUSE_TIMES_COST;
        }
    }

    /// Frees the closed files before a write, if they take more room than it would leave.
    ///
    /// @param room how many more bytes the folder may take
    static void makeRoom(long needed, LongSupplier room) {
        long closed = bytes();
        if (closed == 0 || room.getAsLong() - needed >= closed) {
            return;
        }
        collect();
        long until = System.nanoTime() + UNMAP_NANOS_MAX;
        while (room.getAsLong() < needed && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(UNMAP_LOOK_NANOS); // a thread of the JDK unmaps them
        }
    }
}
