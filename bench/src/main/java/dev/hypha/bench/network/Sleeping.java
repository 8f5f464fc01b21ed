package dev.hypha.bench.network;

import dev.hypha.annotations.DistributedFunction;

/// The work of a call.
public final class Sleeping {
    private Sleeping() {}

    /// Holds a processor for some time, and returns the call's number.
    @DistributedFunction(idempotent = true, processors = 1)
    public static int hold(int number, int millis) throws InterruptedException {
        Thread.sleep(millis);
        return number;
    }
}
