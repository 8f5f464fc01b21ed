package dev.hypha.core;

import dev.hypha.core.internal.scheduling.Obstacle;
import java.util.Optional;

/// Whether a call uses a processor at one moment. Calls that wait for a slot, for resources, for a node or for a
/// [FunctionLimit] have none of these states.
public enum ProcessorUse {
    /// Its function computes.
    COMPUTES,
    /// Its function has begun, and waits: for input, a lock, a timer or other calls.
    WAITS_BY_ITSELF,
    /// Its function has not begun, because other calls have the node's processors.
    WAITS_FOR_PROCESSOR;

    static Optional<ProcessorUse> of(Execution execution, NodeQueue queue) {
        if (!execution.isStarted()) {
            return queue.obstacleOf(execution)
                    .filter(Obstacle.PROCESSOR::equals)
                    .map(_ -> WAITS_FOR_PROCESSOR);
        }
        return Optional.of(!execution.isBlocked() && Sampling.isComputing(execution) ? COMPUTES : WAITS_BY_ITSELF);
    }
}
