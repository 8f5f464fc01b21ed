package dev.hypha.core.internal.children;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/// Keeps this JVM and the children of all its pools within the memory of their container or machine. Beyond that,
/// Kubernetes kills them all. Children with a budget fit beside the JVM's largest heap, so the others give way.
/// Thread safe.
final class MemoryCeiling {
    static final MemoryCeiling OF_THIS_JVM = new MemoryCeiling(totalBytes(), ResidentMemory::ofThisProcess);

    /// For the kernel, for mapped code, and for what the processes take between two looks.
    private static final long MARGIN_BYTES = 64 << 20;

    private final long limitBytes;
    private final LongSupplier ownBytes;
    private final Set<ChildProcess> all = new HashSet<>();
    private final Set<ChildProcess> withoutBudget = new HashSet<>();

    MemoryCeiling(long limitBytes, LongSupplier ownBytes) {
        this.limitBytes = limitBytes;
        this.ownBytes = ownBytes;
    }

    private static long totalBytes() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                        && system.getTotalMemorySize() > 0
                ? system.getTotalMemorySize()
                : Long.MAX_VALUE;
    }

    synchronized void add(ChildProcess child, boolean hasBudget) {
        all.add(child);
        if (!hasBudget) {
            withoutBudget.add(child);
        }
    }

    synchronized void remove(ChildProcess child) {
        all.remove(child);
        withoutBudget.remove(child);
    }

    /// Kills a child if the last measurements are too near the limit: an idle one, or else the largest.
    synchronized void enforce() {
        if (!withoutBudget.isEmpty() && usedBytes() > limitBytes - MARGIN_BYTES) {
            withoutBudget.stream()
                    .filter(ChildProcess::isAlive)
                    .max(Comparator.comparing((ChildProcess each) -> each.isIdle)
                            .thenComparingLong(ChildProcess::residentBytes))
                    .ifPresent(child -> child.killAtCeiling(limitBytes));
        }
    }

    private long usedBytes() {
        return ownBytes.getAsLong()
                + all.stream()
                        .filter(ChildProcess::isAlive)
                        .mapToLong(ChildProcess::residentBytes)
                        .sum();
    }
}
