package dev.hypha.core.internal.bridge;

import java.util.Optional;

/// A library that stores work for a version of a unit, which must therefore stay. Listed in `META-INF/services`.
public interface UnitPins {
    /// Describes the stored work that needs a unit, as far as this node can see it.
    ///
    /// @param unit a version, or a name for all versions
    /// @return what needs it and how to end that; empty if nothing does
    Optional<String> pinning(NodeBridge node, String unit);
}
