package dev.hypha.core;

import dev.hypha.core.internal.scheduling.ConcurrencyLimit;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.scheduling.Ticket;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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

    /// The limit that holds back a call in the queue of the [Processors]; empty if it lacks a processor.
    static Optional<ConcurrencyLimit.Reached> holding(Execution waiting) {
        @Nullable Ticket<Execution> ticket = waiting.ticket;
        return ticket == null ? Optional.empty() : waiting.profile().limit().reachedBy(ticket);
    }

    static List<FunctionLimit> of(Processors processors) {
        Map<FunctionProfile, FunctionLimit> limits = new HashMap<>();
        for (Execution each : processors.waitingCalls()) {
            holding(each)
                    .ifPresent(limit -> limits.merge(
                            each.profile(),
                            new FunctionLimit(each.function().name(), limit.calls(), limit.reason(), 1),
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
