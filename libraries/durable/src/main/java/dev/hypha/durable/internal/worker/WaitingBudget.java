package dev.hypha.durable.internal.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
/// - A parent that goes from step to step would read all its results again at each. So the results of as many such
///   parents as may run at once do not count during the first minute of a wait.
///
/// @param <P> a parent
final class WaitingBudget<P> {
    /// From this number of results on, a parent goes from step to step.
    private static final int STEPPING_RESULTS = 8;

    private static final long STEPPING_NANOS = Duration.ofMinutes(1).toNanos();

    private final long bytesMax;
    private final int steppingMax;
    private final BooleanSupplier heapIsShort;
    private final SequencedMap<P, Waiter<P>> waiting = new LinkedHashMap<>();

    // Each waiter is in one of these two.
    private final SequencedSet<Waiter<P>> stepping = new LinkedHashSet<>();
    private final SequencedSet<Waiter<P>> counted = new TreeSet<>(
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

    WaitingBudget(long bytesMax, int steppingMax, BooleanSupplier heapIsShort) {
        this.bytesMax = bytesMax;
        this.steppingMax = steppingMax;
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
        if (size.results >= STEPPING_RESULTS && stepping.size() < steppingMax) {
            stepping.add(added);
        } else {
            count(added);
        }
        return trim(nowNanos);
    }

    private void count(Waiter<P> waiter) {
        counted.add(waiter);
        resultBytes += waiter.size.resultBytes;
    }

    /// Returns the parents that must leave, as time passes and the heap fills.
    synchronized List<P> trim(long nowNanos) {
        while (!stepping.isEmpty() && nowNanos - stepping.getFirst().sinceNanos >= STEPPING_NANOS) {
            count(stepping.removeFirst());
        }
        List<P> leaving = new ArrayList<>();
        while (heldBytes > bytesMax) {
            leaving.add(waiting.sequencedKeySet().getFirst());
            remove(leaving.getLast());
        }
        if (heldBytes + resultBytes > bytesMax && heapIsShort.getAsBoolean()) {
            while (heldBytes + resultBytes > bytesMax) {
                leaving.add(counted.getFirst().parent);
                remove(leaving.getLast());
            }
        }
        return leaving;
    }

    synchronized void remove(P parent) {
        @Nullable Waiter<P> removed = waiting.remove(parent);
        if (removed != null) {
            heldBytes -= removed.size.heldBytes;
            stepping.remove(removed);
            resultBytes -= counted.remove(removed) ? removed.size.resultBytes : 0;
        }
    }
}
