package dev.hypha.core.internal.scheduling;

import java.util.concurrent.TimeUnit;

/// A time in which the calls of one class follow each other in a child process. If classes alternated in the order of
/// their calls, nearly each call would end one JVM and start another.
public record ProcessTurn(long begunNanos, int calls) {
    public static final ProcessTurn NEW = new ProcessTurn(0, 0);
    private static final long SHORTEST_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// Between these times, a turn ends when so many calls have shared its start.
    private static final int CALLS = 40;

    /// The time counts from the second call, because the first is slow in a new JVM.
    public ProcessTurn withCall(long now) {
        return new ProcessTurn(calls <= 1 ? now : begunNanos, calls + 1);
    }

    /// Whether the turn lasts, if its calls are spread over some children.
    public boolean goesOn(int children, long now) {
        return now - begunNanos < (calls / children < CALLS ? LONGEST_NANOS : SHORTEST_NANOS);
    }
}
