package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.sql.internal.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// Gives up work that a query can do without, if it would not end in time. For one piece of work; not thread safe.
final class Pace {
    /// Shorter measurements say little about the rest.
    private static final Duration MEASURED_MIN = Duration.ofSeconds(2);

    private final Optional<Deadline> deadline;
    private long firstDone;
    private long firstNanos;

    /// The work has been given up.
    static final class TooSlow extends IOException {
        private static final long serialVersionUID = 1;
    }

    private Pace(Optional<Deadline> deadline) {
        this.deadline = deadline;
    }

    static Pace until(Deadline deadline) {
        return new Pace(Optional.of(deadline));
    }

    /// For work that a query needs, however long it takes.
    static Pace none() {
        return new Pace(Optional.empty());
    }

    boolean mayGiveUp() {
        return deadline.isPresent();
    }

    /// Is called before each step. The first step is not measured, because it also starts what the others use.
    void check(long done, long total) throws TooSlow {
        if (firstDone == 0) {
            firstDone = done;
            firstNanos = System.nanoTime();
        } else if (deadline.isPresent()
                && isTooSlow(
                        Duration.ofNanos(System.nanoTime() - firstNanos),
                        (double) (total - done) / (done - firstDone),
                        deadline.get().remaining())) {
            throw new TooSlow();
        }
    }

    /// @param rest how many times the measured work is still to be done
    static boolean isTooSlow(Duration measured, double rest, Duration remaining) {
        return (measured.compareTo(MEASURED_MIN) > 0 || measured.multipliedBy(2).compareTo(remaining) > 0)
                && measured.toMillis() * rest > remaining.toMillis();
    }
}
