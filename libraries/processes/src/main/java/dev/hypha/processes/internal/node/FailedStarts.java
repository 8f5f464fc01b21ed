package dev.hypha.processes.internal.node;

import dev.hypha.Failure;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.transport.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Pauses the starts of a class after several have failed in a row. Calls get the last failure meanwhile, so a batch
/// with a broken constructor ends soon, and does not start a JVM for each call. Thread safe.
final class FailedStarts {
    /// A single failure may be bad luck, which must not fail all calls that wait.
    private static final int WITHOUT_PAUSE = 2;

    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30), new Random());
    private int count;
    private TimeLimit pause = TimeLimit.NONE;
    private @Nullable Failure last;

    /// Thrown in place of a start.
    static final class Paused extends IOException {
        private static final long serialVersionUID = 1;

        private final transient Failure failure;

        private Paused(Failure failure) {
            this.failure = failure;
        }

        Failure failure() {
            return failure;
        }
    }

    synchronized void add(Failure failure) {
        count++;
        if (count > WITHOUT_PAUSE && !isPaused()) {
            last = failure;
            pause = TimeLimit.of(backoff.next());
        }
    }

    synchronized void clear() {
        count = 0;
        last = null;
        backoff.reset();
    }

    synchronized boolean isPaused() {
        return last != null && !pause.isOver();
    }

    synchronized void throwIfPaused() throws Paused {
        if (isPaused()) {
            throw new Paused(Objects.requireNonNull(last));
        }
    }
}
