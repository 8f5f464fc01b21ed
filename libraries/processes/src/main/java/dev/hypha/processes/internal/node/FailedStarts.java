package dev.hypha.processes.internal.node;

import dev.hypha.Failure;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.transport.Backoff;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Pauses the starts of some children after several have failed in a row, so that a broken constructor or a full device
/// does not start a JVM for each call. Calls wait through the pauses for a while, because the cause may pass, as when a
/// licence server restarts. Thread safe.
final class FailedStarts {
    /// A single failure may be bad luck, which must fail no call.
    private static final int WITHOUT_PAUSE = 2;

    private static final Duration AWAITED_PAUSE_MAX = Duration.ofSeconds(5);

    /// Longer than a pause. If no call has needed a child for so long, the next failure may have another cause.
    private static final Duration REMEMBERED = Duration.ofMinutes(1);

    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30), new Random());
    private final String className;
    private final Duration patience;
    private int count;
    private long firstNanos;
    private TimeLimit remembered = TimeLimit.NONE;
    private @Nullable Pause last;

    /// @param isAwaited whether calls wait for its end
    record Pause(Failure.Threw cause, TimeLimit time, boolean isAwaited) {}

    /// @param patience for how long after the first failure calls wait
    FailedStarts(String className, Duration patience) {
        this.className = className;
        this.patience = patience;
    }

    /// @param tookLong whether another try would keep calls waiting too long
    synchronized void add(Failure.Threw failure, boolean tookLong) {
        long now = System.nanoTime();
        firstNanos = count++ == 0 ? now : firstNanos;
        remembered = TimeLimit.of(REMEMBERED);
        if ((tookLong || count > WITHOUT_PAUSE) && pause().isEmpty()) {
            boolean isAwaited = !tookLong && Duration.ofNanos(now - firstNanos).compareTo(patience) < 0;
            if (isAwaited && last == null) {
                warn(failure);
            }
            Duration time = backoff.next();
            boolean isCut = isAwaited && time.compareTo(AWAITED_PAUSE_MAX) > 0;
            last = new Pause(failure, TimeLimit.of(isCut ? AWAITED_PAUSE_MAX : time), isAwaited);
        }
    }

    private void warn(Failure.Threw failure) {
        NodeLog.of(FailedStarts.class)
                .warn(
                        "HYP-PROC-002 processes of {} fail to start: {}. Calls that find no other one wait for up to {} ({})",
                        className,
                        failure.thrown().headline(),
                        Durations.text(patience),
                        ProcessesLibrary.RETRY_TIME.text());
    }

    /// Forgets the failures, because a child has started, or has ended and so freed what the others may have lacked.
    synchronized void clear() {
        count = 0;
        last = null;
        backoff.reset();
    }

    /// How many children may be starting now.
    synchronized int allowed(int wanted) {
        if (count > 0 && remembered.isOver()) {
            clear();
        }
        remembered = TimeLimit.of(REMEMBERED);
        return pause().isPresent() ? 0 : count > 0 ? 1 : wanted;
    }

    synchronized Optional<Pause> pause() {
        return Optional.ofNullable(last).filter(it -> !it.time.isOver());
    }
}
