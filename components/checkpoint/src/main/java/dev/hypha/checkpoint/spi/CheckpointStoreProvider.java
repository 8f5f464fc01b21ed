package dev.hypha.checkpoint.spi;

import dev.hypha.checkpoint.CheckpointStore;
import java.util.Map;
import java.util.Set;

/// Opens one kind of store by its name in the configuration. Found by [java.util.ServiceLoader]; thread safe.
public interface CheckpointStoreProvider {
    /// The name of the kind, as in `checkpoint.store: file`.
    ///
    /// @return lower case letters and digits
    String name();

    /// The options that it supports. Others are refused before [#open] is called.
    ///
    /// @return their names
    Set<String> options();

    /// The options without which no store can be opened.
    ///
    /// @return their names, some of [#options]
    default Set<String> requiredOptions() {
        return Set.of();
    }

    /// Whether several nodes can open such a store at the same time and see the same pieces. Jobs that run on
    /// several nodes need a store for which this is true.
    ///
    /// @return false if only the process that stored a piece can read it
    boolean isShared();

    /// Opens a store.
    ///
    /// @param options the options by name; all are supported
    /// @return the store
    /// @throws dev.hypha.checkpoint.CheckpointException if an option is missing or wrong, or the store
    ///     cannot be reached
    CheckpointStore open(Map<String, String> options);
}
