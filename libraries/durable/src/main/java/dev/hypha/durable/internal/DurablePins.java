package dev.hypha.durable.internal;

import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.core.internal.bridge.UnitPins;
import dev.hypha.durable.DurableException;
import java.util.Optional;

/// Keeps a version of a unit while durable calls are pinned to it.
public final class DurablePins implements UnitPins {
    /// For [java.util.ServiceLoader].
    public DurablePins() {}

    @Override
    public Optional<String> pinning(NodeBridge node, String unit) {
        try {
            long count = DurableService.of(node.runtime()).countIn(unit);
            return count == 0
                    ? Optional.empty()
                    : Optional.of(count + " durable calls or schedules need it; let them end, or cancel them. 'hypha"
                            + " durable ls' lists them, also the failed ones");
        } catch (DurableException e) {
            return Optional.of("the store of durable calls cannot tell whether any needs it: " + e.getMessage());
        }
    }
}
