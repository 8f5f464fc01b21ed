package dev.hypha.rollout.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The mistakes or the warnings of a plan, each once, with the tenants that have it.
final class Findings {
    private final Map<String, Set<String>> tenants = new LinkedHashMap<>();

    void add(String text) {
        tenants.putIfAbsent(text, new LinkedHashSet<>());
    }

    void add(String text, String tenant) {
        tenants.computeIfAbsent(text, _ -> new LinkedHashSet<>()).add(tenant);
    }

    boolean isEmpty() {
        return tenants.isEmpty();
    }

    /// A line for each finding, which names tenants unless all have it.
    List<String> lines(int allTenants) {
        List<String> lines = new ArrayList<>();
        tenants.forEach((text, some) -> lines.add(Secrets.hideInAddresses(text)
                + (some.isEmpty() || some.size() == allTenants
                        ? ""
                        : " (for " + some.iterator().next()
                                + (some.size() > 1 ? " and " + (some.size() - 1) + " more" : "") + ")")));
        return lines;
    }
}
