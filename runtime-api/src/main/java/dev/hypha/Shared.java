package dev.hypha;

import dev.hypha.spi.SharedValues;
import java.util.Objects;

/// A reference to a large value that each node receives and decodes only once. Calls carry the reference instead of
/// the value. `Sharing` of the artifact `blobs` creates it; the guide is `docs/shared-values.md`.
///
/// ```java
/// @DistributedFunction(idempotent = true)
/// static long total(Shared<Tariff> tariff, String article, int count) {
///     return count * tariff.get().cents().get(article);
/// }
/// ```
///
/// @param key whoever knows it can read the value, so keep it out of logs. Its form is not a part of the API
/// @param <T> the type of the value. In a signature it must not contain arrays or classes that can be changed
public record Shared<T>(String key) {
    /// Refuses null.
    public Shared {
        Objects.requireNonNull(key, "key");
    }

    /// Returns the value. The first use on a node fetches it, and lends out the call's slot meanwhile. All calls of a
    /// node get the same object, whose collections cannot be changed.
    ///
    /// @return the value
    /// @throws SharedValueException if no node has the value any more, or this node has no room for it
    /// @throws IllegalStateException if no distributed function runs on this thread
    /// @throws java.util.concurrent.CancellationException if the thread is interrupted; the flag stays set
    public T get() {
        if (!TaskContext.isBound()) {
            throw new IllegalStateException("HYP-SHARE-003 no distributed function runs on this thread; call get() in"
                    + " the function before it starts other threads, or use Sharing.of(runtime).get(shared)");
        }
        TaskContext task = TaskContext.current();
        return task instanceof SharedValues.Source source
                ? source.get(this)
                : SharedValues.find().get(task.runtime(), this);
    }

    /// Builds an object from a value.
    ///
    /// @param <T> the type of the value
    /// @param <D> the type of the object
    /// @param <E> what it may throw
    @FunctionalInterface
    public interface Derivation<T, D, E extends Exception> {
        /// Builds it.
        ///
        /// @param value the shared value
        /// @return not null
        /// @throws E if that fails
        D build(T value) throws E;
    }

    /// Returns an object that each worker builds once from the value, such as a library's model from a shared file.
    /// All its calls get the same object, so that must be thread safe. An `AutoCloseable` is closed when the worker
    /// no longer has the value, and the calls that have got it have ended.
    ///
    /// @param type tells the objects of one value apart
    /// @param derivation runs in the first call, while others wait. If it throws, the next call tries again
    /// @param <D> the type of the object
    /// @param <E> what the derivation may throw
    /// @return the object
    /// @throws E if the derivation does
    /// @throws SharedValueException as for [#get]
    /// @throws IllegalStateException if no distributed function runs on this thread
    public <D, E extends Exception> D derive(Class<D> type, Derivation<? super T, ? extends D, E> derivation) throws E {
        TaskContext task = TaskContext.current();
        return task instanceof SharedValues.Source source
                ? source.derive(this, type, derivation)
                : SharedValues.find().derive(task.runtime(), this, type, derivation);
    }

    /// Leaves out the key.
    @Override
    public String toString() {
        return "a shared value";
    }
}
