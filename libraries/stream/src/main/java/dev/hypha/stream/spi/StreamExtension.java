package dev.hypha.stream.spi;

import dev.hypha.stream.StreamProgram;
import dev.hypha.text.Options;
import java.util.Map;
import java.util.function.Function;

/// Gives names to programs, sources, sinks and state stores, so that job files can use them. List the class in
/// `META-INF/services/dev.hypha.stream.spi.StreamExtension`, on every node.
///
/// Each function reads its options, and opens nothing. Options that it does not ask for are refused as unknown.
public interface StreamExtension {
    /// The programs, by `program.name`.
    default Map<String, Function<Options, StreamProgram>> programs() {
        return Map.of();
    }

    /// The sources, by `sources.<input>.type`.
    default Map<String, Function<Options, Source<?>>> sources() {
        return Map.of();
    }

    /// The sinks, by `sinks.<output>.type`.
    default Map<String, Function<Options, Sink<?>>> sinks() {
        return Map.of();
    }

    /// The state stores, by `state.type`.
    default Map<String, Function<Options, StateStore.Factory>> stores() {
        return Map.of();
    }
}
