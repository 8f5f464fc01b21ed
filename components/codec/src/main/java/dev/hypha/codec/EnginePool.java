package dev.hypha.codec;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A pool of engines. It uses no thread locals, because the callers are thousands of virtual threads.
///
/// A caller first tries the slot given by the hash of its thread's id, so threads rarely compete for a slot. If all
/// engines are in use, a new one is created, up to the number of slots. Beyond that, a caller that finds none pauses
/// briefly and then creates a temporary one. So a caller never depends on a blocked one.
///
/// @param <E> the kind of engine: for writing or for reading
final class EnginePool<E extends Engine> {
    private static final int STRIDE = 16;
    private static final int PAUSES_MAX = 16;
    private static final long PAUSE_NANOS = 50_000;
    private static final long PAUSE_NANOS_MAX = 64 * PAUSE_NANOS;

    private final Supplier<E> factory;
    private final AtomicReferenceArray<@Nullable E> slots;
    private final int size;
    private final AtomicInteger made = new AtomicInteger();
    private final ReentrantLock turn = new ReentrantLock();
    private long pauseInTurnNanos = PAUSE_NANOS;

    EnginePool(int size, Supplier<E> factory) {
        this.size = Integer.highestOneBit(Math.max(1, size * 2 - 1));
        this.factory = factory;
        this.slots = new AtomicReferenceArray<>(this.size * STRIDE);
    }

    /// @param level the number of engines that this thread has already
    E take(int level) {
        int home = home();
        @Nullable E engine = slots.getAndSet(home * STRIDE, null);
        return engine != null ? engine : takeElsewhere(home, level);
    }

    /// Creates a new engine. It also knows the types that were learned after the others were created.
    E make() {
        return factory.get();
    }

    void give(E engine) {
        if (!engine.isSound()) {
            made.decrementAndGet();
            return;
        }
        int home = home();
        for (int i = 0; i < size; i++) {
            int at = ((home + i) & (size - 1)) * STRIDE;
            if (slots.getOpaque(at) == null && slots.compareAndSet(at, null, engine)) {
                return;
            }
        }
    }

    private E takeElsewhere(int home, int level) {
        @Nullable E engine = search(home, PAUSE_NANOS);
        if (engine != null) {
            return engine;
        }
        // An event loop must not queue, nor must a thread for whose other engine the queue waits.
        return level == 0 && Thread.currentThread().isVirtual() ? takeInTurn(home) : factory.get();
    }

    /// Creates temporary engines one at a time, with growing pauses. While code is generated for a type, all calls of a
    /// batch arrive here, and an engine for each would take seconds.
    private E takeInTurn(int home) {
        turn.lock();
        try {
            @Nullable E engine = search(home, pauseInTurnNanos);
            pauseInTurnNanos = engine == null ? Math.min(2 * pauseInTurnNanos, PAUSE_NANOS_MAX) : PAUSE_NANOS;
            return engine == null ? factory.get() : engine;
        } finally {
            turn.unlock();
        }
    }

    private @Nullable E search(int home, long pauseNanos) {
        for (int pauses = 0; pauses < PAUSES_MAX; pauses++) {
            for (int i = 0; i < size; i++) {
                int at = ((home + i) & (size - 1)) * STRIDE;
                if (slots.getOpaque(at) != null) {
                    @Nullable E engine = slots.getAndSet(at, null);
                    if (engine != null) {
                        return engine;
                    }
                }
            }
            if (mayMake()) {
                return factory.get();
            }
            LockSupport.parkNanos(pauseNanos);
        }
        return null;
    }

    private boolean mayMake() {
        int now = made.get();
        return now < size && made.compareAndSet(now, now + 1);
    }

    private int home() {
        return (int) Thread.currentThread().threadId() & (size - 1);
    }
}
