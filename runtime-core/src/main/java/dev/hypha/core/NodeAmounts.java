package dev.hypha.core;

import dev.hypha.NodeInfo;
import dev.hypha.NodeLabels;
import dev.hypha.spi.NeedResources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The processors and the memory that a node has for calls. They travel as labels, so that callers know them from the
/// handshake on. Only placement sees these labels, because programs rely on finding just those that they have set.
final class NodeAmounts {
    /// The JVM takes both from the limits of its container. A quarter of the heap is left to the node itself, to
    /// calls that declare nothing, and to the garbage collector.
    private static final Map<String, Long> FOUND = Map.of(
            NeedResources.PROCESSORS,
            (long) Runtime.getRuntime().availableProcessors(),
            NeedResources.MEMORY,
            Runtime.getRuntime().maxMemory() / 4 * 3);

    private static final List<String> LABELS =
            FOUND.keySet().stream().map(NodeLabels::resource).toList();

    private NodeAmounts() {}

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
        return Map.copyOf(shown);
    }

    /// The node as programs see it.
    static NodeInfo hiddenIn(NodeInfo node) {
        return withLabels(node, hiddenIn(node.labels()));
    }

    /// This node as placement sees it.
    ///
    /// @param advertised the labels that it sends to other nodes
    static NodeInfo shownIn(NodeInfo self, Map<String, String> advertised) {
        Map<String, String> all = new HashMap<>(self.labels());
        LABELS.forEach(key -> all.computeIfAbsent(key, advertised::get));
        return withLabels(self, all);
    }

    private static NodeInfo withLabels(NodeInfo node, Map<String, String> labels) {
        return new NodeInfo(node.id(), labels, node.taints(), node.runsCalls(), node.local(), node.state());
    }
}
