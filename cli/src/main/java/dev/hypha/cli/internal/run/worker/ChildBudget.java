package dev.hypha.cli.internal.run.worker;

import com.sun.management.OperatingSystemMXBean;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.spi.internal.Services;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.OptionalLong;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;

/// The memory that a worker of a run has for its child processes. A node by itself would take the whole machine for its
/// own, and would leave most of that to buffers if its heap is large.
///
/// @param totalBytes what the machine has, or what the worker was granted
/// @param workers how many divide that
/// @param heapBytes the most heap of each
public record ChildBudget(long totalBytes, int workers, long heapBytes) {
    /// The property with the number of workers that divide a machine.
    public static final String WORKERS = "hypha.run.workers-of-machine";

    private static final long JVM_BYTES = 192 << 20;

    /// Empty if the node's own rule applies.
    static OptionalLong ofThisWorker() {
        if (System.getProperty(NeedResources.PROCESS_MEMORY) != null
                || !(ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system)) {
            return OptionalLong.empty();
        }
        long total = Math.min(system.getTotalMemorySize(), Long.getLong(Launcher.GRANTED_MEMORY, Long.MAX_VALUE));
        ChildBudget budget = new ChildBudget(
                total, Integer.getInteger(WORKERS, 1), Runtime.getRuntime().maxMemory());
        return OptionalLong.of(budget.bytes(System.getProperty(WORKERS) != null, declaredBytes()));
    }

    private static List<Long> declaredBytes() {
        try {
            return Services.load(Catalogue.class).stream()
                    .flatMap(each -> each.functions().stream())
                    .flatMap(each -> each instanceof ProcessFunction<?, ?> inChild
                            ? Stream.of(inChild.owner().memoryBytes())
                            : Stream.empty())
                    .toList();
        } catch (ServiceConfigurationError | LinkageError e) {
            return List.of(); // the start of the node reports it, with the remedy
        }
    }

    /// The budget has room for one child of each class that fits beside the heap at all, since a program whose calls
    /// cannot run gains nothing from a fair division.
    ///
    /// @param isDivided whether the run divides its own machine, and keeps no part of it for buffers
    /// @param classBytes the memory that the program's classes declare
    long bytes(boolean isDivided, List<Long> classBytes) {
        long share = besideHeap(totalBytes / workers) - (isDivided ? 0 : heapBytes / 3 * 2);
        long largest = classBytes.stream()
                .mapToLong(each -> each)
                .filter(each -> each <= besideHeap(totalBytes))
                .max()
                .orElse(0);
        return Math.max(share, largest);
    }

    private long besideHeap(long bytes) {
        return bytes - bytes / 10 - JVM_BYTES - heapBytes;
    }
}
