package dev.hypha.testkit.coordination;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The operations that clients have made on one register, and a check that they are linearizable: that each can be
/// given one moment between its call and its return, such that all results are those of a plain variable.
///
/// The check is the search of Wing and Gong, with Lowe's cache of the states that were already tried. Its memory grows
/// with the square of the length, so use a new register every few thousand operations. The register begins at 0.
/// Thread safe.
public final class RegisterHistory {
    /// The return time of an operation without an answer. It may take effect at any later moment, or never.
    public static final long UNKNOWN = Long.MAX_VALUE;

    private final List<Timed> operations = new ArrayList<>();

    /// An operation with its result.
    public sealed interface Operation {}

    /// A read.
    ///
    /// @param value what it returned
    public record Got(long value) implements Operation {}

    /// A write.
    ///
    /// @param value what it wrote
    public record Wrote(long value) implements Operation {}

    /// A compare-and-set that succeeded, or has no answer.
    ///
    /// @param expected the value before
    /// @param value the value after
    public record Swapped(long expected, long value) implements Operation {}

    /// A compare-and-set that was refused.
    ///
    /// @param expected the value that the register did not have
    public record NotSwapped(long expected) implements Operation {}

    private record Timed(Operation operation, long called, long returned) {}

    private record State(BitSet done, long value) {}

    /// Creates an empty history.
    public RegisterHistory() {}

    /// Adds an operation.
    ///
    /// @param operation what it did
    /// @param called the time before its call
    /// @param returned the time after its return, or [#UNKNOWN]
    public synchronized void add(Operation operation, long called, long returned) {
        operations.add(new Timed(operation, called, returned));
    }

    /// Searches for a valid order.
    ///
    /// @return empty if there is one; otherwise the operations at which the longest attempt ended
    public synchronized Optional<String> violation() {
        operations.sort(Comparator.comparingLong(Timed::called));
        State furthest = new State(new BitSet(), 0);
        Set<State> seen = new HashSet<>();
        Deque<State> open = new ArrayDeque<>(List.of(furthest));
        while (!open.isEmpty()) {
            State state = open.pop();
            List<Integer> candidates = candidates(state);
            if (candidates.stream().allMatch(index -> operations.get(index).returned() == UNKNOWN)) {
                return Optional.empty();
            }
            furthest = state.done().cardinality() > furthest.done().cardinality() ? state : furthest;
            candidates.forEach(index -> step(state, index).filter(seen::add).ifPresent(open::push));
        }
        return Optional.of("after " + furthest.done().cardinality() + " operations the value is " + furthest.value()
                + ", and none of these can follow: "
                + candidates(furthest).stream().map(operations::get).toList());
    }

    /// The open operations that were called before any open one returned. The one that returned first is last.
    private List<Integer> candidates(State state) {
        List<Integer> candidates = new ArrayList<>();
        long firstReturn = UNKNOWN;
        for (int i = state.done().nextClearBit(0);
                i < operations.size() && operations.get(i).called() <= firstReturn;
                i = state.done().nextClearBit(i + 1)) {
            candidates.add(i);
            firstReturn = Math.min(firstReturn, operations.get(i).returned());
        }
        candidates.sort(Comparator.comparingLong(
                        (Integer index) -> operations.get(index).returned())
                .reversed());
        return candidates;
    }

    private Optional<State> step(State state, int index) {
        long now = state.value();
        Optional<Long> next = switch (operations.get(index).operation()) {
            case Got(long value) -> Optional.of(now).filter(_ -> now == value);
            case Wrote(long value) -> Optional.of(value);
            case Swapped(long expected, long value) -> Optional.of(value).filter(_ -> now == expected);
            case NotSwapped(long expected) -> Optional.of(now).filter(_ -> now != expected);
        };
        return next.map(value -> {
            BitSet done = (BitSet) state.done().clone();
            done.set(index);
            return new State(done, value);
        });
    }
}
