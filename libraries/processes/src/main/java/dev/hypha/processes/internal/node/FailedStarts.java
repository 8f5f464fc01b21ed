package dev.hypha.processes.internal.node;

import dev.hypha.Failure;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.transport.Backoff;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Pauses the starts of some children after several have failed in a row, so that a broken constructor or a full device
/// does not start a JVM for each call. Thread safe.
final class FailedStarts {
    /// A single failure may be bad luck, which must fail no call.
    private static final int WITHOUT_PAUSE = 2;

    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30), new Random());
    private int count;
    private TimeLimit pause = TimeLimit.NONE;
    private Failure.@Nullable Threw last;

    /// @param tookLong whether another try would keep calls waiting too long
    synchronized void add(Failure.Threw failure, boolean tookLong) {
        count++;
        if ((tookLong || count > WITHOUT_PAUSE) && causeOfPause().isEmpty()) {
            last = failure;
            pause = TimeLimit.of(backoff.next());
        }
    }

    /// Forgets the failures, because a child has started, or has ended and so freed what the others may have lacked.
    synchronized void clear() {
        count = 0;
        last = null;
        backoff.reset();
    }

    /// How many children may be starting now.
    synchronized int allowed(int wanted) {
        return causeOfPause().isPresent() ? 0 : count > 0 ? 1 : wanted;
    }

    synchronized Optional<Failure.Threw> causeOfPause() {
        return Optional.ofNullable(last).filter(_ -> !pause.isOver());
    }
}
