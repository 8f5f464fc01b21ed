package dev.hypha.core.internal.scheduling;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Which units of the named resources calls hold, such as GPU 1 of 4. [Resources] grants the amounts, so enough units
/// are always free, and a call gets its numbers only when it needs them. Not thread-safe.
///
/// @param <C> the type that represents calls
public final class ResourceUnits<C> {
    private final Map<String, Long> totals;
    private final Map<C, Map<String, List<Integer>>> byCall = new HashMap<>();
    private final Map<C, Map<String, List<Integer>>> ofChildren = new HashMap<>();

    public ResourceUnits(Map<String, Long> totals) {
        this.totals = totals;
    }

    /// The units of a resource that calls other than the given one hold.
    public Set<Integer> heldByOthers(C call, String resource) {
        Set<Integer> held = new HashSet<>();
        byCall.forEach((holder, units) -> {
            if (!holder.equals(call)) {
                held.addAll(units.getOrDefault(resource, List.of()));
            }
        });
        return held;
    }

    /// Those of them that no child process keeps. A child is ready for its next call a moment before its last one ends.
    public Set<Integer> heldOutsideChildren(C call, String resource) {
        Set<Integer> held = heldByOthers(call, resource);
        ofChildren
                .values()
                .forEach(units -> units.getOrDefault(resource, List.of()).forEach(held::remove));
        return held;
    }

    /// Gives a call the units that its child keeps.
    public void assign(C call, Map<String, List<Integer>> units) {
        if (!units.isEmpty()) {
            ofChildren.put(call, units);
            add(call, units);
        }
    }

    private void add(C call, Map<String, List<Integer>> units) {
        byCall.computeIfAbsent(call, _ -> new HashMap<>()).putAll(units);
    }

    /// The units of a call. If it has none yet, it gets the lowest free ones.
    ///
    /// @param avoided those to take only if no others are free
    public List<Integer> of(C call, String resource, int amount, Set<Integer> avoided) {
        if (!byCall.getOrDefault(call, Map.of()).containsKey(resource)) {
            Set<Integer> held = heldByOthers(call, resource);
            int total = (int) Math.min(totals.getOrDefault(resource, 0L), Integer.MAX_VALUE);
            List<Integer> chosen = IntStream.concat(
                            IntStream.range(0, total).filter(each -> !avoided.contains(each)),
                            avoided.stream().mapToInt(each -> each).sorted())
                    .filter(each -> !held.contains(each))
                    .limit(amount)
                    .boxed()
                    .toList();
            add(call, Map.of(resource, chosen.stream().sorted().toList()));
        }
        return byCall.getOrDefault(call, Map.of()).getOrDefault(resource, List.of());
    }

    public void free(C call) {
        byCall.remove(call);
        ofChildren.remove(call);
    }
}
