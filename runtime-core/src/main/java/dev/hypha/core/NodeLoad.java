package dev.hypha.core;

import com.sun.management.OperatingSystemMXBean;
import dev.hypha.core.internal.scheduling.Obstacle;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;

/// The load of a node.
///
/// @param slots its slots, and the calls that wait for them
/// @param machine its process
/// @param functions the tasks of each function, by its name, without operators' requests
public record NodeLoad(Slots slots, Machine machine, Map<String, FunctionLoad> functions) {
    /// Copies the map.
    public NodeLoad {
        functions = Map.copyOf(functions);
    }

    /// The slots of a node.
    ///
    /// @param concurrency the number of slots
    /// @param taken the number of slots that are taken now
    /// @param queued the number of calls that wait for one
    /// @param started the number of calls that have received one so far; non-blocking functions on event loops
    ///     need none
    public record Slots(int concurrency, int taken, int queued, long started) {}

    /// The process of a node.
    ///
    /// @param cpuLoad the share of all processors that it uses, from 0 to 1; negative if it is not known
    /// @param processors the number of processors
    /// @param heapUsedBytes the memory that objects use
    /// @param heapMaxBytes the memory that objects may use
    /// @param uptime the time since the process started
    public record Machine(double cpuLoad, int processors, long heapUsedBytes, long heapMaxBytes, Duration uptime) {
        static Machine now() {
            Runtime runtime = Runtime.getRuntime();
            double cpuLoad = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                    ? system.getProcessCpuLoad()
                    : -1;
            return new Machine(
                    cpuLoad,
                    runtime.availableProcessors(),
                    runtime.totalMemory() - runtime.freeMemory(),
                    runtime.maxMemory(),
                    Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime()));
        }
    }

    /// The state of the slots, for operators.
    static Slots slotsOf(NodeQueue queue) {
        var slots = queue.slots();
        return new Slots(
                slots.limit(),
                slots.taken(),
                Math.max(0, queue.waiting() - queue.waitingFor(Obstacle.RESOURCES)),
                slots.admitted());
    }
}
