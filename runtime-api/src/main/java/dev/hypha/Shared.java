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

    /// Leaves out the key.
    @Override
    public String toString() {
        return "a shared value";
    }
}
