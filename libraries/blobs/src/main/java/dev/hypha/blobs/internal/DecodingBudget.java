package dev.hypha.blobs.internal;

import dev.hypha.core.internal.bridge.Heap;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Bounds the encoded bytes of the values that running calls have had decoded. A call that waits for a value lends out
/// its slot, so without this all calls of a batch would hold their values at once. Thread safe.
///
/// Only a reader without a value waits, so readers cannot wait for each other here. But one may wait for its children,
/// or have dropped its value long ago. So while nothing moves, the oldest values stop counting one by one.
final class DecodingBudget {
    /// Objects take several times their encoded size, and a call may read several values.
    static final DecodingBudget OF_JVM = new DecodingBudget(
            Runtime.getRuntime().maxMemory() / 16,
            Duration.ofSeconds(5),
            () -> Heap.oldBytes() < Runtime.getRuntime().maxMemory() / 3);

    private static final Duration LOOK = Duration.ofMillis(50);
    /// A value with less than this part of the budget never waits.
    private static final int SMALL_PART = 256;

    private final long bytesMax;
    private final Duration patience;
    private final BooleanSupplier heapHasRoom;
    private final SequencedMap<ValueKey, Set<Object>> readersByValue = new LinkedHashMap<>();
    private final Map<Object, Set<ValueKey>> valuesByReader = new HashMap<>();
    private final SequencedSet<Waiter> waiting = new LinkedHashSet<>();
    private long bytes;
    private int loading;
    private long movedAt = System.nanoTime();

    private record Waiter(Object reader, ValueKey value, CountDownLatch admitted) {}

    /// @param patience how long nothing must move before a value stops counting, although the heap has no room
    DecodingBudget(long bytesMax, Duration patience, BooleanSupplier heapHasRoom) {
        this.bytesMax = bytesMax;
        this.patience = patience;
        this.heapHasRoom = heapHasRoom;
    }

    boolean counts(ValueKey value) {
        return !value.isFile() && value.bytes() >= bytesMax / SMALL_PART;
    }

    /// Waits until a reader may load a value. [#loaded] must follow, and at last [#release], even after an interrupt.
    void acquire(Object reader, ValueKey value) throws InterruptedException {
        Waiter waiter = new Waiter(reader, value, new CountDownLatch(1));
        enter(waiter);
        try {
            while (!waiter.admitted.await(LOOK.toMillis(), TimeUnit.MILLISECONDS)) {
                forgetOldestIfStalled();
            }
        } catch (InterruptedException e) {
            leave(waiter);
            throw e;
        }
    }

    private synchronized void enter(Waiter waiter) {
        if (valuesByReader.containsKey(waiter.reader) || readersByValue.containsKey(waiter.value)) {
            admit(waiter);
        } else {
            waiting.add(waiter);
            admitWaiting();
        }
    }

    private synchronized void leave(Waiter waiter) {
        if (!waiting.remove(waiter)) {
            loading--;
        }
        admitWaiting();
    }

    synchronized void loaded() {
        loading--;
    }

    synchronized void release(Object reader) {
        for (ValueKey value : Objects.requireNonNullElse(valuesByReader.remove(reader), Set.<ValueKey>of())) {
            @Nullable Set<Object> readers = readersByValue.get(value);
            if (readers != null && readers.remove(reader) && readers.isEmpty()) {
                forget(value);
            }
        }
        admitWaiting();
    }

    private synchronized void forgetOldestIfStalled() {
        long still = System.nanoTime() - movedAt;
        if (waiting.isEmpty() || still < LOOK.toNanos()) {
            return;
        }
        if (still >= patience.toNanos() || (loading == 0 && heapHasRoom.getAsBoolean())) {
            while (!fits(waiting.getFirst().value)) {
                forget(readersByValue.sequencedKeySet().getFirst());
            }
            admitWaiting();
        }
    }

    private void forget(ValueKey value) {
        readersByValue.remove(value);
        bytes -= value.bytes();
    }

    private boolean fits(ValueKey value) {
        return bytes == 0 || bytes + value.bytes() <= bytesMax || readersByValue.containsKey(value);
    }

    private void admitWaiting() {
        while (!waiting.isEmpty() && fits(waiting.getFirst().value)) {
            admit(waiting.removeFirst());
            movedAt = System.nanoTime();
        }
    }

    private void admit(Waiter waiter) {
        bytes += readersByValue.containsKey(waiter.value) ? 0 : waiter.value.bytes();
        readersByValue.computeIfAbsent(waiter.value, _ -> new HashSet<>()).add(waiter.reader);
        valuesByReader.computeIfAbsent(waiter.reader, _ -> new HashSet<>()).add(waiter.value);
        loading++;
        waiter.admitted.countDown();
    }
}
