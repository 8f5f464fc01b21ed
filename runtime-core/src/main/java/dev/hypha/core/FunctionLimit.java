package dev.hypha.core;

import dev.hypha.core.internal.scheduling.CallQueue;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.Obstacle;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A limit that a node has found for the concurrent calls of a function, and for which calls wait.
///
/// @param function the name of the function; each unit that has it has its own limit
/// @param calls how many the node runs at once
/// @param reason why not more, in words for people, such as `each takes about 40 MB`
/// @param waiting how many calls wait for it
public record FunctionLimit(String function, int calls, String reason, int waiting) {
    /// The limit and its reason.
    ///
    /// @return such as `12 at once: each takes about 40 MB`
    public String describe() {
        return calls + " at once: " + reason;
    }

    static List<FunctionLimit> of(NodeQueue queue) {
        Map<FunctionProfile, FunctionLimit> limits = new HashMap<>();
        for (CallQueue.Backlog<Execution> each : queue.read(CallQueue::backlogs)) {
            Execution first = each.first();
            first.profile()
                    .limit
                    .current()
                    .filter(_ -> each.obstacle() == Obstacle.FUNCTION_LIMIT)
                    .ifPresent(limit -> limits.merge(
                            first.profile(),
                            new FunctionLimit(first.function().name(), limit.calls(), limit.reason(), each.calls()),
                            FunctionLimit::plus));
        }
        return limits.values().stream()
                .sorted(Comparator.comparing(FunctionLimit::function))
                .toList();
    }

    private FunctionLimit plus(FunctionLimit other) {
        return new FunctionLimit(function, calls, reason, waiting + other.waiting);
    }
}
