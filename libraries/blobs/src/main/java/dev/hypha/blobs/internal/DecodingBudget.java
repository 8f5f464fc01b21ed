package dev.hypha.blobs.internal;

import dev.hypha.core.internal.bridge.Heap;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Bounds the encoded bytes of the values that running calls have had decoded. A call that waits for a value lends out
/// its slot, so without this all calls of a batch would hold their values at once. Thread safe.
///
/// A reader that has had a value decoded never waits again, so it can finish. But it may run for long, wait for its
/// children, or have dropped its value. So the limit grows while nothing moves.
final class DecodingBudget {
    /// The room is a small part of the free heap, because objects take several times their encoded size.
    static final DecodingBudget OF_JVM = new DecodingBudget(
            Runtime.getRuntime().maxMemory() / 16,
            Runtime.getRuntime().maxMemory() / 3,
            Duration.ofSeconds(5),
            () -> (Runtime.getRuntime().maxMemory() - Heap.oldBytes()) / 32);

    private static final Duration LOOK = Duration.ofMillis(50);
    /// A value with less than this part of the budget never waits.
    private static final int SMALL_PART = 256;

    private final long step;
    private final long ceiling;
    private final Duration patience;
    private final LongSupplier heapRoom;
    private final Map<ValueKey, Set<Object>> readersByValue = new HashMap<>();
    private final Set<Object> unhindered = new HashSet<>();
    private final Map<Object, Set<ValueKey>> valuesByReader = new HashMap<>();
    private final SequencedSet<Waiter> waiting = new LinkedHashSet<>();
    private long bytes;
    private long limit;
    private int loading;
    private long movedAt = System.nanoTime();

    private record Waiter(Object reader, ValueKey value, CountDownLatch admitted) {}

    /// @param step the first limit, and by how much it grows
    /// @param ceiling up to here it grows whatever the heap shows, which includes garbage and cached values
    /// @param patience how long nothing must move before a value passes, although the heap has no room
    /// @param heapRoom how many encoded bytes surely fit
    DecodingBudget(long step, long ceiling, Duration patience, LongSupplier heapRoom) {
        this.step = step;
        this.limit = step;
        this.ceiling = ceiling;
        this.patience = patience;
        this.heapRoom = heapRoom;
    }

    boolean counts(ValueKey value) {
        return !value.isFile() && value.bytes() >= step / SMALL_PART;
    }

    /// Waits until a reader may load a value. [#loaded] must follow, and at last [#release], even after an interrupt.
    void acquire(Object reader, ValueKey value) throws InterruptedException {
        Waiter waiter = new Waiter(reader, value, new CountDownLatch(1));
        enter(waiter);
        try {
            while (!waiter.admitted.await(LOOK.toMillis(), TimeUnit.MILLISECONDS)) {
                growIfStalled();
            }
        } catch (InterruptedException e) {
            leave(waiter);
            throw e;
        }
    }

    private synchronized void enter(Waiter waiter) {
        if (unhindered.contains(waiter.reader) || readersByValue.containsKey(waiter.value)) {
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
        unhindered.remove(reader);
        long before = bytes;
        for (ValueKey value : Objects.requireNonNullElse(valuesByReader.remove(reader), Set.<ValueKey>of())) {
            @Nullable Set<Object> readers = readersByValue.get(value);
            if (readers != null && readers.remove(reader) && readers.isEmpty()) {
                readersByValue.remove(value);
                bytes -= value.bytes();
            }
        }
        if (waiting.isEmpty()) {
            limit = Math.min(limit, Math.max(before, bytes + step));
        }
        admitWaiting();
    }

    private synchronized void growIfStalled() {
        long still = System.nanoTime() - movedAt;
        if (waiting.isEmpty() || still < LOOK.toNanos()) {
            return;
        }
        long wanted = waiting.getFirst().value.bytes();
        long room = loading > 0 ? 0 : Math.max(ceiling - bytes, heapRoom.getAsLong());
        if (wanted <= room || still >= patience.toNanos()) {
            limit = bytes + Math.max(wanted, Math.min(room, step));
            admitWaiting();
        }
    }

    private boolean fits(ValueKey value) {
        return bytes == 0 || bytes + value.bytes() <= limit || readersByValue.containsKey(value);
    }

    private void admitWaiting() {
        while (!waiting.isEmpty() && fits(waiting.getFirst().value)) {
            admit(waiting.removeFirst());
            movedAt = System.nanoTime();
        }
    }

    private void admit(Waiter waiter) {
        if (!readersByValue.containsKey(waiter.value)) {
            bytes += waiter.value.bytes();
            unhindered.add(waiter.reader);
        }
        readersByValue.computeIfAbsent(waiter.value, _ -> new HashSet<>()).add(waiter.reader);
        valuesByReader.computeIfAbsent(waiter.reader, _ -> new HashSet<>()).add(waiter.value);
        loading++;
        waiter.admitted.countDown();
    }
}
