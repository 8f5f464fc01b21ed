package dev.hypha.core.internal.bridge;

import dev.hypha.core.internal.scheduling.Readings;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Objects;

/// How full the heap of this JVM is, without the young objects, most of which are garbage.
public final class Heap {
    /// Pools of young objects have no thresholds.
    private static final List<MemoryPoolMXBean> OLD = pools(true);

    private static final List<MemoryPoolMXBean> YOUNG = pools(false);

    private static final long QUICK_BYTES_MAX = 512 << 20;

    private Heap() {}

    /// Whether a full collection would be a short pause.
    public static boolean isQuickToCollect() {
        return oldBytes() <= QUICK_BYTES_MAX;
    }

    private static List<MemoryPoolMXBean> pools(boolean withThreshold) {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported() == withThreshold)
                .toList();
    }

    /// The bytes of old objects. Garbage among them counts, because the collection that would tell them apart may come
    /// only when the heap is full.
    public static long oldBytes() {
        return OLD.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum();
    }

    /// The bytes of old objects, and of the young ones that have survived the last collection.
    private static long survivingBytes() {
        return oldBytes()
                + YOUNG.stream()
                        .map(MemoryPoolMXBean::getCollectionUsage)
                        .filter(Objects::nonNull)
                        .mapToLong(MemoryUsage::getUsed)
                        .sum();
    }

    /// Whether old objects take more than half of the heap.
    public static boolean isShort() {
        return oldBytes() > Runtime.getRuntime().maxMemory() / 2;
    }

    public static Readings.HeapBytes read() {
        Runtime runtime = Runtime.getRuntime();
        return new Readings.HeapBytes(
                survivingBytes(), runtime.totalMemory() - runtime.freeMemory(), runtime.maxMemory());
    }
}
