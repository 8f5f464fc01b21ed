package dev.hypha.durable.internal.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decides which waiting parents leave memory. Thread safe.
///
/// - What a parent certainly holds always counts. Beyond the budget, those that have waited longest leave.
/// - The results that it has read may be garbage by now, so they count only while the heap is short. Then those with
///   the most leave.
/// - A parent that goes from step to step would read all its results again at each. So the largest such parent stays
///   during the first minute of a wait. One must fit into the heap anyway, but several might not.
///
/// @param <P> a parent
final class WaitingBudget<P> {
    /// From this number of results on, a parent goes from step to step.
    private static final int STEPPING_RESULTS = 8;

    private static final long STEPPING_NANOS = Duration.ofMinutes(1).toNanos();

    private final long bytesMax;
    private final BooleanSupplier heapIsShort;
    private final SequencedMap<P, Waiter<P>> waiting = new LinkedHashMap<>();

    private final SequencedSet<Waiter<P>> largestFirst = new TreeSet<>(
            Comparator.<Waiter<P>>comparingLong(each -> -each.size.resultBytes).thenComparingLong(Waiter::number));

    private long heldBytes;
    private long resultBytes;
    private long numbers;

    /// An estimate of a parent's heap.
    ///
    /// @param heldBytes its thread, its arguments and the names of its operations
    /// @param resultBytes the values that have passed through it
    /// @param results how many results and signals it has read
    record Size(long heldBytes, long resultBytes, int results) {}

    private record Waiter<P>(P parent, Size size, long sinceNanos, long number) {}

    WaitingBudget(long bytesMax, BooleanSupplier heapIsShort) {
        this.bytesMax = bytesMax;
        this.heapIsShort = heapIsShort;
    }

    /// Begins a wait, and returns the parents that must leave.
    synchronized List<P> add(P parent, Size size, long nowNanos) {
        remove(parent);
        if (size.heldBytes > bytesMax) {
            return List.of(parent); // no other one would make room for it
        }
        Waiter<P> added = new Waiter<>(parent, size, nowNanos, numbers++);
        waiting.put(parent, added);
        heldBytes += size.heldBytes;
        largestFirst.add(added);
        resultBytes += size.resultBytes;
        return trim(nowNanos);
    }

    /// Returns the parents that must leave, as time passes and the heap fills.
    synchronized List<P> trim(long nowNanos) {
        List<P> leaving = new ArrayList<>();
        while (heldBytes > bytesMax) {
            leaving.add(waiting.sequencedKeySet().getFirst());
            remove(leaving.getLast());
        }
        if (heldBytes + resultBytes > bytesMax && heapIsShort.getAsBoolean()) {
            List<P> largest = largestBeyondBudget(nowNanos);
            largest.forEach(this::remove);
            leaving.addAll(largest);
        }
        return leaving;
    }

    private List<P> largestBeyondBudget(long nowNanos) {
        List<P> found = new ArrayList<>();
        long excess = heldBytes + resultBytes - bytesMax;
        boolean hasSpared = false;
        for (Iterator<Waiter<P>> all = largestFirst.iterator(); excess > 0; ) {
            Waiter<P> each = all.next();
            excess -= each.size.resultBytes;
            if (!hasSpared && each.size.results >= STEPPING_RESULTS && nowNanos - each.sinceNanos < STEPPING_NANOS) {
                hasSpared = true;
            } else {
                excess -= each.size.heldBytes;
                found.add(each.parent);
            }
        }
        return found;
    }

    synchronized void remove(P parent) {
        @Nullable Waiter<P> removed = waiting.remove(parent);
        if (removed != null) {
            heldBytes -= removed.size.heldBytes;
            resultBytes -= removed.size.resultBytes;
            largestFirst.remove(removed);
        }
    }
}
