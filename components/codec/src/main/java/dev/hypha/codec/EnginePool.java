package dev.hypha.codec;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A pool of engines. It uses neither locks nor thread locals, because the callers are thousands of virtual threads.
///
/// A caller first tries the slot given by the hash of its thread's id, so threads rarely compete for a slot. If all
/// engines are in use, a new one is created, up to the number of slots. Beyond that, a caller that finds none pauses
/// briefly and then creates a temporary one, which is discarded after use. So a caller never waits for a blocked one.
///
/// @param <E> the kind of engine: for writing or for reading
final class EnginePool<E extends Engine> {
    private static final int STRIDE = 16;
    private static final int PAUSES_MAX = 16;
    private static final long PAUSE_NANOS = 50_000;

    private final Supplier<E> factory;
    private final AtomicReferenceArray<@Nullable E> slots;
    private final int size;
    private final AtomicInteger made = new AtomicInteger();

    EnginePool(int size, Supplier<E> factory) {
        this.size = Integer.highestOneBit(Math.max(1, size * 2 - 1));
        this.factory = factory;
        this.slots = new AtomicReferenceArray<>(this.size * STRIDE);
    }

    E take() {
        int home = home();
        @Nullable E engine = slots.getAndSet(home * STRIDE, null);
        return engine != null ? engine : takeElsewhere(home);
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

    private E takeElsewhere(int home) {
        for (int turn = 0; turn < PAUSES_MAX; turn++) {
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
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return factory.get();
    }

    private boolean mayMake() {
        int now = made.get();
        return now < size && made.compareAndSet(now, now + 1);
    }

    private int home() {
        return (int) Thread.currentThread().threadId() & (size - 1);
    }
}
