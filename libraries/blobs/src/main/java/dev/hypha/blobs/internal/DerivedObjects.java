package dev.hypha.blobs.internal;

import dev.hypha.spi.internal.NodeLog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/// The objects that one JVM has built from one shared value. They are closed when the value has ended, and no call uses
/// them. Thread safe.
public final class DerivedObjects {
    private final Map<Class<?>, Object> objects = new ConcurrentHashMap<>();

    /// Reentrant, as one object may be built from another.
    private final Lock building = new ReentrantLock();

    private int users;
    private boolean hasEnded;

    /// Builds an object.
    public interface Builder<D, E extends Exception> {
        D build() throws E;
    }

    /// Counts a call that uses the objects, until [#leave].
    public synchronized void enter() {
        users++;
    }

    public void leave() {
        synchronized (this) {
            users--;
        }
        closeIfUnused();
    }

    /// Records that the value has ended.
    public void end() {
        synchronized (this) {
            hasEnded = true;
        }
        closeIfUnused();
    }

    /// Returns the object of a type, and builds it if there is none.
    public <D, E extends Exception> D get(Class<D> type, Builder<? extends D, E> builder) throws E {
        if (!objects.containsKey(type)) {
            try {
                building.lockInterruptibly();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("the thread was interrupted while it waited for a " + type.getName());
            }
            try {
                if (!objects.containsKey(type)) {
                    objects.put(type, Objects.requireNonNull(builder.build(), "a derived object must not be null"));
                }
            } finally {
                building.unlock();
            }
        }
        return type.cast(Objects.requireNonNull(objects.get(type)));
    }

    /// On another thread, because whoever ends a value holds locks.
    private synchronized void closeIfUnused() {
        if (hasEnded && users == 0 && !objects.isEmpty()) {
            List<Object> unused = List.copyOf(objects.values());
            objects.clear();
            Thread.ofVirtual().name("hypha-blobs-close").start(() -> unused.forEach(DerivedObjects::close));
        }
    }

    private static void close(Object object) {
        try {
            if (object instanceof AutoCloseable closeable) {
                closeable.close();
            }
        } catch (Exception e) {
            NodeLog.of(DerivedObjects.class)
                    .warn(
                            "a {} that was derived from a shared value cannot be closed: {}",
                            object.getClass().getName(),
                            e.toString());
        }
    }
}
