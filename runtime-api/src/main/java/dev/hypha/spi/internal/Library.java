package dev.hypha.spi.internal;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a library adds to the configuration, the metrics, the permissions and the log of a node. Listed in
/// `META-INF/services`; `docs/extending.md` has an example.
///
/// Every node and every command loads all of these at its start. So they return plain data, and use no other class
/// of their library.
public interface Library {
    /// The name of the library, and of its section in the configuration.
    ///
    /// @return such as `rollout`
    String section();

    /// The keys of the section.
    ///
    /// @return keys that begin with the section and a dot
    default List<DeclaredKey> keys() {
        return List.of();
    }

    /// Checks what the kinds of the keys do not express. Only called if the section is set, and not switched off. A
    /// worker with values in a section starts the `NodeService` of the same name.
    ///
    /// @param section the values, and where to report their problems
    /// @return the values that the node's service receives; their keys begin with the section and a dot
    default Map<String, String> check(Section section) {
        return section.values();
    }

    /// Applies values that hold for the whole process, before a node or a client with this section opens anything.
    ///
    /// @param values the result of [#check], among those of other sections
    default void prepare(Map<String, String> values) {}

    /// What `hypha node` logs at its start if the section is not set.
    ///
    /// @return what the node does not do, and what to set
    default Optional<String> noteIfUnset() {
        return Optional.empty();
    }

    /// The metrics that the library provides through [dev.hypha.spi.ServiceMetrics]. Others are not exported.
    ///
    /// @return in the order of the documentation
    default List<DeclaredMetric> metrics() {
        return List.of();
    }

    /// The functions that a node treats differently from those of applications.
    ///
    /// @return in any order
    default List<DeclaredFunction> functions() {
        return List.of();
    }

    /// The loggers of third parties of which `hypha` shows only errors.
    ///
    /// @return such as `org.apache.kafka`
    default List<String> quietLoggers() {
        return List.of();
    }

    /// Whether the library needs Jackson, whose version a node then checks at its start.
    default boolean usesJackson() {
        return false;
    }
}
