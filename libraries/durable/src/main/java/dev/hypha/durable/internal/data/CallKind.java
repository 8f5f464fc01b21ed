package dev.hypha.durable.internal.data;

import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.spi.StableHash;

/// What decides whether a worker may claim a call, and how early. The calls of one kind form a queue.
///
/// @param function the function's name
/// @param placement the JSON of the placement's rules; empty if there are none
public record CallKind(long functionId, String function, int priority, String placement) {
    static CallKind of(Call<?> call) {
        Placement.Rules rules = call.placement().rules();
        return new CallKind(
                call.function().id(),
                call.function().name(),
                call.options().priority(),
                rules.equals(Placement.Rules.NONE) ? "" : Json.write(rules));
    }

    /// The number of the queue.
    public long queue() {
        return StableHash.of(functionId + " " + function + " " + priority + " " + placement);
    }

    /// Decodes the placement.
    ///
    /// @throws IllegalArgumentException if the placement is damaged
    public Placement readPlacement() {
        return placement.isEmpty()
                ? Placement.ANY
                : new Placement(Json.read(placement, Placement.Rules.class), Strategy.LEAST_LOADED, false);
    }
}
