package dev.hypha.core;

import dev.hypha.core.internal.caller.StartRate;
import dev.hypha.core.internal.support.Timers;

/// An attempt of a call whose scope has a [StartRate].
///
/// @param call the call
/// @param number the number of the attempt
record RatedAttempt(SpawnedCall<?> call, int number) implements StartRate.Attempt {
    /// Places the current attempt of a pending call when the rate allows it.
    static void await(SpawnedCall<?> call, StartRate rate) {
        if (rate.add(new RatedAttempt(call, call.attempt()))) {
            turnAfter(0, rate, call.node().timers());
        }
    }

    private static void turnAfter(long nanos, StartRate rate, Timers timers) {
        var unusedTimer = timers.afterNanos(nanos, () -> {
            if (rate.turn(System.nanoTime())) {
                turnAfter(rate.turnNanos(), rate, timers);
            }
        });
    }

    @Override
    public boolean isOver() {
        return call.isDone() || call.attempt() != number;
    }

    @Override
    public boolean waitsToStart() {
        return call.waitsToStart();
    }

    @Override
    public void place() {
        call.wake();
    }
}
