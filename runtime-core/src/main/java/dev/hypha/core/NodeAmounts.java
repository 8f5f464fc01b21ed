package dev.hypha.core;

import com.sun.management.OperatingSystemMXBean;
import dev.hypha.NodeInfo;
import dev.hypha.NodeLabels;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.Hello;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The processors and the memory that a node has for calls. They travel as labels, so that callers know them from the
/// handshake on. Only placement sees these labels, because programs rely on finding just those that they have set.
/// The same holds for the label of its incarnation.
final class NodeAmounts {
    /// The JVM takes both from the limits of its container. A quarter of the heap is left to the node itself, to
    /// calls that declare nothing, and to the garbage collector.
    private static final Map<String, Long> FOUND = Map.of(
            NeedResources.PROCESSORS,
            (long) Runtime.getRuntime().availableProcessors(),
            NeedResources.MEMORY,
            Runtime.getRuntime().maxMemory() / 4 * 3,
            NeedResources.PROCESS_MEMORY,
            processMemory());

    private static final List<String> LABELS =
            FOUND.keySet().stream().map(NodeLabels::resource).toList();

    private NodeAmounts() {}

    /// What the machine or the container has beside this JVM, by the division of the launcher: 192 MB and a tenth for
    /// the JVM itself, the heap, and two thirds of that for buffers.
    private static long processMemory() {
        @Nullable String given = System.getProperty(NeedResources.PROCESS_MEMORY);
        if (given != null) {
            try {
                return given.equals("0") ? 0 : MemorySizes.parse(given);
            } catch (IllegalArgumentException e) {
                NodeLog.of(NodeAmounts.class)
                        .warn("HYP-CONF-002 -D{} is ignored: it {}", NeedResources.PROCESS_MEMORY, e.getMessage());
            }
        }
        long ofMachine = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : 0;
        long total = Math.min(ofMachine, Long.getLong(Launcher.GRANTED_MEMORY, Long.MAX_VALUE));
        return Math.max(
                0, total - (192 << 20) - total / 10 - Runtime.getRuntime().maxMemory() / 3 * 5);
    }

    /// Adds the amounts of this JVM to the resources of a node, unless they are set.
    static Map<String, Long> addedTo(Map<String, Long> configured) {
        Map<String, Long> all = new HashMap<>(FOUND);
        all.putAll(configured);
        return all;
    }

    /// The labels as programs see them.
    static Map<String, String> hiddenIn(Map<String, String> labels) {
        Map<String, String> shown = new HashMap<>(labels);
        LABELS.forEach(shown::remove);
        shown.remove(NodeLabels.INCARNATION);
        return Map.copyOf(shown);
    }

    /// The node as programs see it.
    static NodeInfo hiddenIn(NodeInfo node) {
        return withLabels(node, hiddenIn(node.labels()));
    }

    /// This node as placement sees it.
    ///
    /// @param advertised what it sends to other nodes
    static NodeInfo shownIn(NodeInfo self, Hello advertised) {
        Map<String, String> all = new HashMap<>(self.labels());
        LABELS.forEach(key -> all.computeIfAbsent(key, advertised.labels()::get));
        return withIncarnation(withLabels(self, all), advertised);
    }

    /// Each node adds this label itself, so that nodes of all releases have it.
    static NodeInfo withIncarnation(NodeInfo node, Hello hello) {
        Map<String, String> all = new HashMap<>(node.labels());
        all.put(NodeLabels.INCARNATION, Long.toString(hello.incarnation()));
        return withLabels(node, all);
    }

    private static NodeInfo withLabels(NodeInfo node, Map<String, String> labels) {
        return new NodeInfo(node.id(), labels, node.taints(), node.runsCalls(), node.local(), node.state());
    }
}
