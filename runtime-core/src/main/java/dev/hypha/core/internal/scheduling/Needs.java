package dev.hypha.core.internal.scheduling;

import dev.hypha.spi.NeedResources;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What a call declares.
///
/// @param slot false for a call that needs nothing but its resources
/// @param resources named ones, and the [NeedResources]
/// @param isChild whether a running call has spawned it
/// @param processClass is equal for calls that can follow each other in a child process; null if it runs in the node
public record Needs(
        boolean slot,
        Map<String, Long> resources,
        boolean isChild,
        @Nullable Object processClass) {
    /// The needs of most calls.
    public static final Needs SLOT = of(Map.of());

    public static Needs of(Map<String, Long> resources) {
        return new Needs(true, resources, false, null);
    }

    /// The number of processors, or 0 if they are measured.
    public int processors() {
        return resources.isEmpty()
                ? 0
                : (int) Math.min(resources.getOrDefault(NeedResources.PROCESSORS, 0L), Short.MAX_VALUE);
    }

    /// Whether it needs any of the [Resources], which processors are not among.
    boolean reserves() {
        return resources.size() > Math.min(processors(), 1);
    }

    /// Whether it says exactly how many such calls run at once.
    public boolean hasMaxPerNode() {
        for (String each : resources.keySet()) {
            if (NeedResources.isLimit(each)) {
                return true;
            }
        }
        return false;
    }

    /// Whether two calls can use the same child processes.
    boolean sharesChildrenWith(Needs other) {
        return Objects.equals(processClass, other.processClass)
                && Objects.equals(
                        resources.get(NeedResources.PROCESS_MEMORY), other.resources.get(NeedResources.PROCESS_MEMORY));
    }

    /// A small child would otherwise wait behind the next large parent, which waits for the memory of its parent.
    boolean goesFirst() {
        return isChild && (hasMaxPerNode() || resources.keySet().stream().anyMatch(NeedResources::isMemory));
    }
}
