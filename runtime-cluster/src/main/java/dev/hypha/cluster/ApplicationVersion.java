package dev.hypha.cluster;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which code of an application a worker runs.
///
/// @param version the key `application-version`; by default the `Implementation-Version` of the jars that contain the
///     worker's functions
/// @param code a checksum of the classes in these jars or folders when the worker started. It tells builds with the
///     same version apart. Empty if the worker has no functions of an application, or cannot read their classes
public record ApplicationVersion(Optional<String> version, Optional<String> code) {
    /// Returns the text for people.
    ///
    /// @return such as `1.4.0 (5f3a9c1e)`, or the part that is known; empty if none is
    public String text() {
        return Stream.concat(version.stream(), code.map(it -> version.isPresent() ? "(" + it + ")" : it).stream())
                .collect(Collectors.joining(" "));
    }
}
