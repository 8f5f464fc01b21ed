package dev.hypha.units;

import dev.hypha.NodeId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// What the workers report about their units.
///
/// @param copies by unit, then in the order of deployment, then by node
/// @param warnings about code that was not unloaded, full disks and conflicts
/// @param off why workers take no units, by node
/// @param missing the workers that have not answered, with the reason
public record UnitListing(
        List<UnitCopy> copies, List<String> warnings, Map<NodeId, String> off, Map<NodeId, String> missing) {
    /// Describes a version.
    ///
    /// @param copies at least one, all of the same version
    /// @return the content, from the worker that knows most about it
    public static UnitContent contentOf(List<UnitCopy> copies) {
        return copies.stream()
                .map(UnitCopy::content)
                .max(Comparator.comparingInt(
                        each -> each.functions().size() + each.files().size()))
                .orElseThrow();
    }

    /// Groups the copies.
    ///
    /// @return those of each version, in the order of [#copies]
    public List<List<UnitCopy>> byVersion() {
        return List.copyOf(copies.stream()
                .collect(Collectors.groupingBy(UnitCopy::version, LinkedHashMap::new, Collectors.toList()))
                .values());
    }
}
