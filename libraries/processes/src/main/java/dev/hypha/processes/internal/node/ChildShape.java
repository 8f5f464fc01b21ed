package dev.hypha.processes.internal.node;

import dev.hypha.core.internal.bridge.ChildSupply;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.ProcessClass;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/// What is fixed when a child starts. Calls of one class share children if they have the same shape.
///
/// @param processors those of its calls, if the variables or threads of the child depend on them
/// @param kept the amounts of the resources whose units it keeps
record ChildShape(long memoryBytes, OptionalInt processors, SortedMap<String, Integer> kept) {
    /// @param required the resources of a call
    static ChildShape of(ProcessClass owner, ChildVariables variables, Map<String, Long> required) {
        SortedMap<String, Integer> kept = new TreeMap<>();
        for (String each : variables.resources()) {
            long amount = required.getOrDefault(each, 0L);
            if (amount > 0 && amount <= ChildSupply.UNITS_MAX && !NeedResources.isNeed(each)) {
                kept.put(each, (int) amount);
            }
        }
        return new ChildShape(
                Math.max(owner.memoryBytes(), required.getOrDefault(NeedResources.PROCESS_MEMORY, 0L)),
                variables.useProcessors()
                        ? OptionalInt.of(Math.toIntExact(required.getOrDefault(NeedResources.PROCESSORS, 1L)))
                        : OptionalInt.empty(),
                kept);
    }
}
