package dev.hypha.durable.internal.worker;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/// Ends the loop of a stopped function that catches what should stop it, and tries its next operation. Thread safe.
final class SwallowedStops {
    /// A cleanup may go through many steps, and catch the interrupt of each.
    private static final int EXCEPTIONS_MAX = 1_000;

    private static final int ERRORS_MAX = 100;

    private final Run run;
    private final AtomicInteger stops = new AtomicInteger();

    SwallowedStops(Run run) {
        this.run = run;
    }

    /// Precedes each throw that tells the function to stop.
    void count() {
        int count = stops.incrementAndGet();
        if (count > EXCEPTIONS_MAX + ERRORS_MAX) {
            new Semaphore(0).acquireUninterruptibly(); // the node abandons the call after its grace
        } else if (count > EXCEPTIONS_MAX) {
            run.warnings().swallowsStops(run.claim());
            throw new Suspension(run.claim().id());
        }
    }
}
