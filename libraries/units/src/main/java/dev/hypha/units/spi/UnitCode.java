package dev.hypha.units.spi;

import dev.hypha.codec.CatalogueSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A version of a unit that is loaded.
public interface UnitCode extends AutoCloseable {
    /// Its functions and types.
    ///
    /// @return the same set on each call
    CatalogueSet catalogues();

    /// The objects on which instance methods run.
    ///
    /// @return by the class that declares the functions
    default Map<Class<?>, Object> bindings() {
        return Map.of();
    }

    /// The context class loader of its calls.
    ///
    /// @return by default that of the kind
    default ClassLoader classes() {
        return getClass().getClassLoader();
    }

    /// The functions that callers may repeat, although their own code does not say so.
    ///
    /// @return at most 1,024 ids
    default Set<Long> idempotent() {
        return Set.of();
    }

    /// Frees it, after its last call has ended.
    @Override
    void close();

    /// Looks for threads that keep the code in memory, a moment after it was closed.
    ///
    /// @return their names
    default List<String> leftThreads() {
        return List.of();
    }
}
