package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.inspection.NodeEvents;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.RuntimeEvent;
import dev.hypha.spi.internal.NodeLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Raises and lowers the fence of a node, and checks calls against it.
final class Fencing {
    private static final Logger LOG = NodeLog.of(Fencing.class);

    private final NodeId node;
    private final Executions executions;
    private final Peers peers;
    private final NodeEvents events;
    private volatile @Nullable Fence fence;

    Fencing(NodeId node, Executions executions, Peers peers, NodeEvents events) {
        this.node = node;
        this.executions = executions;
        this.peers = peers;
        this.events = events;
    }

    /// Raises the fence, and gives back the waiting calls that may not start any more.
    void raise(String reason, FencePolicy policy) {
        Fence raised = new Fence(node, reason, policy);
        boolean before = isRaised();
        fence = raised;
        if (!before) {
            events.report(self -> new RuntimeEvent.FenceChanged(self, true));
        }
        int given = executions.giveBack(
                each -> !policy.allows(each.function().traits(), each instanceof LocalExecution), raised.refusal());
        LOG.warn("node {} is fenced: {}; {} calls that waited were given back", node, reason, given);
        peers.changed();
    }

    void lower() {
        if (fence != null) {
            fence = null;
            events.report(self -> new RuntimeEvent.FenceChanged(self, false));
            LOG.info("node {} is not fenced any more", node);
            peers.changed();
        }
    }

    boolean isRaised() {
        return fence != null;
    }

    /// Returns why the fence forbids a call to start, or null if it does not.
    ///
    /// @param local whether this node spawned the call itself
    @Nullable
    Failure refusal(FunctionDescriptor<?, ?> function, boolean local) {
        @Nullable Fence raised = fence;
        return raised == null || raised.policy().allows(function.traits(), local) ? null : raised.refusal();
    }
}
