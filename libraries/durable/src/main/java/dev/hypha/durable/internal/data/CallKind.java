package dev.hypha.durable.internal.data;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.Strategy;
import dev.hypha.spi.StableHash;
import java.util.Objects;

/// What decides whether a worker may claim a call, and how early. The calls of one kind form a queue.
///
/// @param function the function's name
/// @param placement the JSON of the placement's rules; empty if there are none
/// @param unit the unit of code, with a version if the call is pinned; empty for the class path
public record CallKind(
        long functionId,
        String function,
        int priority,
        String placement,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String unit) {
    /// Schedules that were stored before units have none.
    public CallKind {
        unit = Objects.requireNonNullElse(unit, "");
    }

    /// @param ownUnit the unit of a call that names none
    static CallKind of(Call<?> call, String ownUnit) {
        Placement.Rules rules = call.placement().rules();
        return new CallKind(
                call.function().id(),
                call.function().name(),
                call.options().priority(),
                rules.equals(Placement.Rules.NONE) ? "" : Json.write(rules),
                call.unit().orElse(ownUnit));
    }

    /// The number of the queue.
    public long queue() {
        return StableHash.of(
                functionId + " " + function + " " + priority + " " + placement + (unit.isEmpty() ? "" : " " + unit));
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
