package dev.hypha.blobs;

import dev.hypha.Shared;
import dev.hypha.blobs.internal.OpenShare;
import java.time.Duration;

/// The ownership of a shared value. The value lives while its share is open. If the owner's runtime ends first, it
/// lives for another `blobs.grace`, by default ten minutes. Thread safe.
///
/// @param <T> the type of the value
public final class Share<T> implements AutoCloseable {
    private final OpenShare open;
    private final Shared<T> ref;

    Share(OpenShare open) {
        this.open = open;
        this.ref = new Shared<>(open.key());
    }

    /// The reference that calls take.
    ///
    /// @return the same object on each call
    public Shared<T> ref() {
        return ref;
    }

    /// Lets the value live for some time from now, whatever happens to this runtime, for example for detached calls.
    /// [#close] then does nothing. It can be called again, to set another time.
    ///
    /// @param time at most 365 days
    /// @throws dev.hypha.SharedValueException if no worker has confirmed it
    /// @throws InterruptedException if the thread is interrupted
    public void keepFor(Duration time) throws InterruptedException {
        open.keepFor(time);
    }

    /// Deletes the value on all workers. Calls that already have it keep it; others fail in [Shared#get].
    @Override
    public void close() {
        open.close();
    }

    /// Names the value as messages and `hypha value ls` do.
    @Override
    public String toString() {
        return open.toString();
    }
}
