package dev.hypha.cluster;

import dev.hypha.NodeId;
import dev.hypha.core.TaskEvent;
import dev.hypha.spi.internal.NodeLog;
import java.util.OptionalLong;

/// Receives the events of [Operator#subscribe].
@FunctionalInterface
public interface TaskEventListener {
    /// Called for each event. While it blocks, each node keeps up to 20,000 events, and then counts the rest as a gap.
    void onEvent(TaskEvent event);

    /// Called where events of a node are missing, or may be. By default it logs a warning.
    default void onGap(Gap gap) {
        NodeLog.of(TaskEventListener.class)
                .warn(
                        "events of the tasks on node {} are missing ({}): {}",
                        gap.node(),
                        gap.events().isPresent() ? gap.events().getAsLong() : "an unknown number",
                        gap.reason());
    }

    /// Events that a subscriber has not received.
    ///
    /// @param events how many, if the node could count them
    record Gap(NodeId node, OptionalLong events, String reason) {}
}
