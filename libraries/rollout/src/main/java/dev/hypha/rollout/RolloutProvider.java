package dev.hypha.rollout;

import dev.hypha.coordination.Coordination;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.rollout.internal.PlanStore;

/// Connects rollouts to the configuration and the lifetime of a node. Applications do not use it.
public final class RolloutProvider implements NodeService.Provider {
    /// For [java.util.ServiceLoader].
    public RolloutProvider() {}

    @Override
    public String name() {
        return PlanStore.SPACE;
    }

    @Override
    public NodeService start(NodeServices node) {
        Coordination unusedButStartedFirst = Coordination.of(node.runtime()); // so that it ends after the driver
        return new RolloutService(NodeBridge.of(node.runtime()));
    }
}
