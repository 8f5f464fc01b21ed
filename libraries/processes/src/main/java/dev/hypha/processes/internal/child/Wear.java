package dev.hypha.processes.internal.child;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.hypha.spi.MemorySizes;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/// Finds between calls what only a child can see, and what would soon fail a call that is not to blame.
final class Wear {
    private static final int CALLS_PER_COUNT_OF_FILES = 200;

    private final Runtime jvm = Runtime.getRuntime();

    /// What the constructor has loaded is no leak.
    private final long fullBytes = usedBytes() + (jvm.maxMemory() - usedBytes()) / 3 * 2;

    private long collectAtBytes = fullBytes;

    /// A heap that has grown stays resident, and the native code of a later call would lack that memory.
    private long shrinkAtBytes = jvm.totalMemory() + jvm.maxMemory() / 8;

    private final NativeGarbage nativeGarbage;

    /// @param memoryBytes the limit of the child
    Wear(long memoryBytes) {
        this.nativeGarbage = new NativeGarbage(memoryBytes);
    }

    /// Returns why a child should be replaced after an error of its function.
    static Optional<String> of(Throwable thrown) {
        return thrown instanceof OutOfMemoryError || thrown instanceof ExceptionInInitializerError
                ? Optional.of("a call threw " + thrown.getClass().getName())
                : Optional.empty();
    }

    /// Returns why the child should be replaced now.
    ///
    /// @param answerBytes what is about to become garbage
    Optional<String> after(int calls, int answerBytes) {
        if (usedBytes() - answerBytes > collectAtBytes || jvm.totalMemory() > shrinkAtBytes) {
            System.gc(); // only this tells a leak from garbage, and shrinks the heap
            shrinkAtBytes = jvm.totalMemory() + jvm.maxMemory() / 8;
            long keptBytes = usedBytes() - answerBytes;
            if (keptBytes > fullBytes) {
                return Optional.of("its heap kept " + MemorySizes.text(keptBytes) + " between calls");
            }
            collectAtBytes = Math.max(fullBytes, keptBytes + (jvm.maxMemory() - keptBytes) / 3);
        }
        nativeGarbage.collectIfGrown();
        if (calls % CALLS_PER_COUNT_OF_FILES == 0
                && ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                && system.getOpenFileDescriptorCount() > system.getMaxFileDescriptorCount() / 2) {
            return Optional.of("it had " + system.getOpenFileDescriptorCount() + " open files");
        }
        return Optional.empty();
    }

    private long usedBytes() {
        return jvm.totalMemory() - jvm.freeMemory();
    }
}
