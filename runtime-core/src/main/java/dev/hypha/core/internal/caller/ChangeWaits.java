package dev.hypha.core.internal.caller;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hypha.core.internal.support.Timers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// The line of all that wait for a change of the nodes, each until its timeout. That may be a week away, so nothing
/// keeps a waiter that has left the line. Thread-safe.
public final class ChangeWaits {
    private final Timers timers;

    @GuardedBy("this")
    private final SequencedMap<Object, Waiter> line = new LinkedHashMap<>();

    private record Waiter(Runnable action, Future<?> timeout) {}

    public ChangeWaits(Timers timers) {
        this.timers = timers;
    }

    /// Runs an action once: at the next [#wakeAll], or after a time.
    ///
    /// @param key names the waiter, which waits once at a time
    public synchronized void add(Object key, Runnable action, long timeoutNanos) {
        remove(key);
        line.put(key, new Waiter(action, timers.afterNanos(timeoutNanos, () -> wake(key))));
    }

    /// Forgets a waiter without running its action.
    public void remove(Object key) {
        var _ = take(key);
    }

    public void wake(Object key) {
        @Nullable Waiter waiter = take(key);
        if (waiter != null) {
            waiter.action.run();
        }
    }

    /// Wakes those that wait now, in the order in which they came.
    public void wakeAll() {
        keys().forEach(this::wake);
    }

    private synchronized List<Object> keys() {
        return List.copyOf(line.keySet());
    }

    private synchronized @Nullable Waiter take(Object key) {
        @Nullable Waiter waiter = line.remove(key);
        if (waiter != null) {
            waiter.timeout.cancel(false);
        }
        return waiter;
    }
}
