package dev.hypha.testkit.internal.mix;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// What the mix needs of the JVM that it runs in. Any thread may call it, also an interrupted one or an event loop.
public interface MixHost {
    /// Makes a host that of this JVM, before the first call.
    static void install(MixHost host) {
        Reporter.install(host);
    }

    /// Keeps an event of the mix that has a seed.
    void record(long seed, CallEvent event);

    /// Returns a folder for the files of callers, if the nodes can carry files.
    default Optional<Path> folder() {
        return Optional.empty();
    }

    /// Keeps a processor busy, and ignores interrupts.
    default void compute(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0) {
            Thread.onSpinWait();
        }
    }

    /// Waits for a good moment to disturb a call, at most for a time.
    default void awaitChance(Duration time) throws InterruptedException {
        Thread.sleep(time);
    }
}
