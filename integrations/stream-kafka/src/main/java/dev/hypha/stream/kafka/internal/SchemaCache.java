package dev.hypha.stream.kafka.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Keeps what a reader has made of each schema, so that the registry is asked once. Not thread safe.
public final class SchemaCache<V> {
    /// A missing schema may be imported later, and the ids in broken bytes are countless.
    private static final Duration REFUSALS_KEPT = Duration.ofSeconds(10);

    /// Prepares for the records of a schema.
    @FunctionalInterface
    public interface Loader<V> {
        /// Asks the registry.
        ///
        /// @throws IllegalArgumentException if such records are broken
        V load(SchemaId id) throws IOException;
    }

    private final Loader<V> loader;
    private final Map<SchemaId, V> known = new HashMap<>();
    private final Map<SchemaId, IllegalArgumentException> refused = new HashMap<>();
    private long clearedAt = System.nanoTime();

    public SchemaCache(Loader<V> loader) {
        this.loader = loader;
    }

    public V get(SchemaId id) throws IOException {
        V found = known.get(id);
        if (found != null) {
            return found;
        }
        if (System.nanoTime() - clearedAt > REFUSALS_KEPT.toNanos()) {
            refused.clear();
            clearedAt = System.nanoTime();
        }
        IllegalArgumentException refusal = refused.get(id);
        if (refusal != null) {
            throw refusal;
        }
        try {
            found = loader.load(id);
        } catch (IllegalArgumentException e) {
            refused.put(id, e);
            throw e;
        }
        known.put(id, found);
        return found;
    }
}
