package dev.hypha.stream.spi;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/// The working copy of one worker's state: bytes by key, in the unsigned order of the keys. It starts empty and need
/// not outlive the worker, because checkpoints do. One thread calls it. Nobody changes the arrays.
public interface StateStore extends AutoCloseable {
    /// Opens the store of each worker.
    @FunctionalInterface
    interface Factory {
        /// Opens an empty store.
        StateStore open() throws IOException;
    }

    /// The entries at one moment. Another thread reads them while the store changes.
    interface Snapshot extends AutoCloseable {
        /// Passes on each key with its value.
        void forEach(BiConsumer<byte[], byte[]> entries);

        @Override
        default void close() {}
    }

    /// The value of a key.
    Optional<byte[]> get(byte[] key);

    /// Sets the value of a key.
    void put(byte[] key, byte[] value);

    /// Removes a key, if it is there.
    void delete(byte[] key);

    /// The first entry whose key is at least `from`, and less than `to`.
    Optional<Map.Entry<byte[], byte[]>> first(byte[] from, byte[] to);

    /// Captures the current entries.
    Snapshot snapshot();

    /// Deletes all entries. A snapshot that is still being read may fail, but must not crash the process.
    @Override
    void close();
}
