package dev.hypha.coordination;

import java.util.SortedMap;

/// What a watch reports.
///
/// @param <V> the type of the values
public sealed interface Change<V> {

    /// The position in the history of the space.
    ///
    /// @return the number after which a later watch continues
    long revision();

    /// A register was written.
    ///
    /// @param <V> the type of the value
    /// @param key its key
    /// @param value its new value
    /// @param revision the number of the write
    record Put<V>(String key, V value, long revision) implements Change<V> {}

    /// A register was deleted.
    ///
    /// @param <V> the type of the values
    /// @param key its key
    /// @param revision the number of the deletion
    record Deleted<V>(String key, long revision) implements Change<V> {}

    /// All registers with the prefix. They replace everything that the listener knew.
    ///
    /// @param <V> the type of the values
    /// @param all the registers by key
    /// @param revision the last change that they reflect
    record Reset<V>(SortedMap<String, Versioned<V>> all, long revision) implements Change<V> {}
}
