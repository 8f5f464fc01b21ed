package dev.hypha.core.internal.callee;

import dev.hypha.spi.ProcessClass;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Lets the calls of one class follow each other in the memory of a child process, for a turn. If classes alternated
/// in the order of their calls, nearly each call would end one JVM and start another. Not thread-safe.
///
/// @param <C> the type that represents calls
final class ProcessTurns<C extends QueuedCall> {
    private static final long SHORTEST_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// Between these times, a turn ends when so many calls have shared its start.
    private static final int CALLS = 40;

    private final Map<ProcessClass, SequencedSet<C>> lines = new HashMap<>();
    private final Map<C, Turn> turns = new HashMap<>();

    private record Turn(long begunNanos, int calls) {
        boolean isOver(long now) {
            return now - begunNanos >= (calls < CALLS ? LONGEST_NANOS : SHORTEST_NANOS);
        }
    }

    void waits(C call) {
        @Nullable ProcessClass owner = call.processClass();
        if (owner != null) {
            lines.computeIfAbsent(owner, _ -> new LinkedHashSet<>()).add(call);
        }
    }

    void stopsWaiting(C call) {
        @Nullable SequencedSet<C> line = lines.get(call.processClass());
        if (line != null && line.remove(call) && line.isEmpty()) {
            lines.remove(call.processClass());
        }
    }

    /// Passes the turn of a call that has ended to the next one of its class.
    ///
    /// @return that call, or null if the turn ends
    @Nullable
    C pass(C ended, Predicate<C> mayStart, long now) {
        Turn turn = Objects.requireNonNullElseGet(turns.remove(ended), () -> new Turn(now, 1));
        @Nullable SequencedSet<C> line = lines.get(ended.processClass());
        if (line == null || turn.isOver(now) || !mayStart.test(line.getFirst())) {
            return null;
        }
        turns.put(line.getFirst(), new Turn(turn.begunNanos, turn.calls + 1));
        return line.getFirst();
    }
}
