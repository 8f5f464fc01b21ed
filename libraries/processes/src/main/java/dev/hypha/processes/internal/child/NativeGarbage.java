package dev.hypha.processes.internal.child;

import dev.hypha.core.internal.children.ResidentMemory;
import java.util.concurrent.locks.LockSupport;

/// Frees, between calls, the native memory that belongs to dead objects, such as images of OpenCV. Those objects are
/// small, so the heap gives the collector no reason to run.
final class NativeGarbage {
    /// A collection is due when this part of the free memory has been taken.
    private static final int PARTS = 8;

    private static final long CLEANER_PAUSE_NANOS = 5_000_000;
    private static final int CLEANER_PAUSES_MAX = 40;

    private final long memoryBytes;
    private long collectAtBytes;
    private long measuredNanos = System.nanoTime();

    NativeGarbage(long memoryBytes) {
        this.memoryBytes = memoryBytes;
        collectAtBytes = nextAfter(ResidentMemory.ofThisProcess());
    }

    private long nextAfter(long residentBytes) {
        return residentBytes + (memoryBytes - residentBytes) / PARTS;
    }

    void collectIfGrown() {
        if (System.nanoTime() - measuredNanos < ResidentMemory.PERIOD.toNanos()) {
            return;
        }
        long bytes = ResidentMemory.ofThisProcess();
        if (bytes > collectAtBytes) {
            System.gc();
            collectAtBytes = nextAfter(awaitCleaners());
        } else {
            collectAtBytes = Math.min(collectAtBytes, nextAfter(bytes)); // a cleaner may have been late
        }
        measuredNanos = System.nanoTime();
    }

    /// Cleaners and finalizers run on their own threads, and nothing tells when they are done.
    ///
    /// @return the resident memory when it has stopped falling
    private static long awaitCleaners() {
        long bytes = ResidentMemory.ofThisProcess();
        for (int pauses = 0; pauses < CLEANER_PAUSES_MAX; pauses++) {
            LockSupport.parkNanos(CLEANER_PAUSE_NANOS);
            long before = bytes;
            bytes = ResidentMemory.ofThisProcess();
            if (bytes >= before && pauses > 0) {
                break;
            }
        }
        return bytes;
    }
}
