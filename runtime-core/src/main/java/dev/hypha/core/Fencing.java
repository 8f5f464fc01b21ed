package dev.hypha.core;

import dev.hypha.spi.RuntimeEvent;
import dev.hypha.spi.internal.NodeLog;
import org.slf4j.Logger;

/// Raises and lowers the fence of a node, and gives back the calls that it forbids.
final class Fencing {
    private static final Logger LOG = NodeLog.of(Fencing.class);

    private final NodeBase node;
    private final Executions executions;
    private final Peers peers;

    Fencing(NodeBase node, Executions executions, Peers peers) {
        this.node = node;
        this.executions = executions;
        this.peers = peers;
    }

    /// Raises the fence, and gives back the waiting calls that may not start any more.
    void raise(String reason, FencePolicy policy) {
        Fence raised = new Fence(node.id(), reason, policy);
        boolean before = node.status().isFenced();
        node.status().fence(raised);
        if (!before) {
            node.events().report(self -> new RuntimeEvent.FenceChanged(self, true));
        }
        int given = executions.giveBack(
                each -> !policy.allows(each.function().traits(), each instanceof LocalExecution), raised.refusal());
        LOG.warn("node {} is fenced: {}; {} calls that waited were given back", node.id(), reason, given);
        peers.changed();
    }

    void lower() {
        if (node.status().isFenced()) {
            node.status().unfence();
            node.events().report(self -> new RuntimeEvent.FenceChanged(self, false));
            LOG.info("node {} is not fenced any more", node.id());
            peers.changed();
        }
    }
}
