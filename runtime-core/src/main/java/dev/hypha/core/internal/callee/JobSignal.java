package dev.hypha.core.internal.callee;

import java.time.Duration;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The SIGTERM that Slurm sends to each process of a job. A program may answer it with the exit code 0 and half of
/// its output, so what a call makes of its programs from then on says nothing about its input. Thread safe.
public final class JobSignal {
    /// How much later than a program this JVM may learn of the signal.
    private static final long DELAY_NANOS = Duration.ofMillis(Long.getLong("hypha.run.signal-delay-millis", 500))
            .toNanos();

    private final CountDownLatch arrival = new CountDownLatch(1);
    private volatile long arrivedNanos;

    /// Records the signal.
    ///
    /// @param running the programs of all calls whose functions still run
    public void arrived(Collection<ProcessTrees> running) {
        arrivedNanos = System.nanoTime();
        running.forEach(each -> each.checkIgnoreSignal(arrivedNanos - DELAY_NANOS));
        arrival.countDown();
    }

    /// Whether the signal may have reached one of a call's programs. If one has just ended, this waits for the
    /// signal.
    public boolean mayHaveReached(ProcessTrees programs) {
        boolean someRun = programs.mayRun(); // first, so that one that ends now counts
        OptionalLong exit = programs.lastExitNanos();
        if (!arrivesBy(exit.isPresent() ? exit.getAsLong() + DELAY_NANOS : System.nanoTime())) {
            return false;
        }
        boolean ranThen = someRun || exit.stream().anyMatch(last -> last + DELAY_NANOS - arrivedNanos >= 0);
        return ranThen && programs.beganBefore(arrivedNanos) && !programs.ignoresSignal();
    }

    private boolean arrivesBy(long nanos) {
        try {
            return arrival.await(nanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the call is stopped, which discards its result too
            return arrival.getCount() == 0;
        }
    }
}
