package dev.hypha.core;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The counters of a node since its start. The difference of two reports gives rates and mean durations.
///
/// A report takes the same short time however many tasks the node has.
///
/// @param slots its slots, and the calls that wait for them
/// @param process its process
/// @param functions the functions of applications of which an attempt has ended there, by name
public record NodeTotals(NodeLoad.Slots slots, Usage process, Map<String, Attempts> functions) {
    /// Copies the map.
    public NodeTotals {
        functions = Map.copyOf(functions);
    }

    /// The ended attempts of one function. Those that were cancelled or moved are not counted.
    ///
    /// @param succeeded the number of successes
    /// @param failed the number of failures
    /// @param runTime how long all successes ran. The clock has steps of 20 ms, so for shorter calls only the
    ///     mean of many is right
    public record Attempts(long succeeded, long failed, Duration runTime) {
        /// No attempts.
        public static final Attempts NONE = new Attempts(0, 0, Duration.ZERO);
    }

    /// What the process of a node has used.
    ///
    /// @param uptime the time since it started
    /// @param processorTime the time of all its threads; zero if the JVM does not report it
    /// @param processors the number of processors
    /// @param heapAfterCollectionBytes the objects that have outlived a collection; 0 before the first
    /// @param heapMaxBytes the memory that objects may use
    public record Usage(
            Duration uptime, Duration processorTime, int processors, long heapAfterCollectionBytes, long heapMaxBytes) {

        static Usage now() {
            long processorNanos = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                    ? Math.max(0, system.getProcessCpuTime())
                    : 0;
            return new Usage(
                    Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime()),
                    Duration.ofNanos(processorNanos),
                    Runtime.getRuntime().availableProcessors(),
                    heapAfterCollection(),
                    Runtime.getRuntime().maxMemory());
        }

        /// Each pool counts as its own latest collection left it. So garbage that waits in the old generation does
        /// not look like a leak.
        private static long heapAfterCollection() {
            long bytes = 0;
            for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
                @Nullable MemoryUsage usage = pool.getType() == MemoryType.HEAP ? pool.getCollectionUsage() : null;
                bytes += usage == null ? 0 : usage.getUsed();
            }
            return bytes;
        }
    }
}
