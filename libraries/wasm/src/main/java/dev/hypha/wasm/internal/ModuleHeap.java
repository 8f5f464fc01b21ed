package dev.hypha.wasm.internal;

import java.lang.management.ManagementFactory;

/// Refuses a module that would fill the heap. Endive makes objects of all its instructions, and keeps them.
final class ModuleHeap {
    /// Held while a module is parsed, so that the next one sees what it has taken.
    static final Object PARSING = new Object();

    private static final int BYTES_FOR_CODE = 50;
    private static final int COPIES_OF_FILE = 4;
    private static final long MEGABYTE = 1_000_000;

    private ModuleHeap() {}

    /// @param codeBytes the size of its functions, or 0 before the file is read
    static void require(String name, long fileBytes, long codeBytes) {
        long needed = COPIES_OF_FILE * fileBytes + BYTES_FOR_CODE * codeBytes;
        if (needed > free() && needed < Runtime.getRuntime().maxMemory()) {
            ManagementFactory.getMemoryMXBean().gc(); // garbage must not refuse it
        }
        long free = free();
        if (needed > free) {
            throw ModuleCheck.refusal(
                    name,
                    "needs at least " + needed / MEGABYTE + " MB of heap, and the worker has " + free / MEGABYTE
                            + " MB free; raise its -Xmx, remove other versions, or build a smaller module");
        }
    }

    private static long free() {
        Runtime jvm = Runtime.getRuntime();
        return jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory();
    }
}
