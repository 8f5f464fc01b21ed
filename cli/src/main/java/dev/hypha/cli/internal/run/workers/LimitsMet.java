package dev.hypha.cli.internal.run.workers;

import dev.hypha.spi.internal.Launcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// The workers that a scheduler has ended for a limit that all its machines have, such as the time of a job. Thread
/// safe.
final class LimitsMet {
    /// An attempt has had the whole of a worker's life if it began within this time, or within a tenth of that
    /// life.
    private static final Duration START_MAX = Duration.ofSeconds(10);

    private static final int START_DIVISOR = 10;

    private final List<Met> all = new CopyOnWriteArrayList<>();

    private record Met(String worker, long readyNanos, long endedNanos, String text) {
        boolean ranAt(long nanos) {
            return nanos - readyNanos >= 0 && endedNanos - nanos >= 0;
        }

        boolean wasNewAt(long nanos) {
            return nanos - readyNanos <= Math.max(START_MAX.toNanos(), (endedNanos - readyNanos) / START_DIVISOR);
        }
    }

    void add(String worker, long readyNanos, long endedNanos, MachineEnd end) {
        end.remedy()
                .map(remedy -> "worker after worker has ended before this call did (" + end.reason() + "); " + remedy)
                .ifPresent(text -> all.add(new Met(worker, readyNanos, endedNanos, text)));
    }

    /// As [Launcher#limitThatEnded].
    Optional<Launcher.Limit> thatEnded(String worker, long attemptNanos) {
        return all.stream()
                .filter(each -> each.worker.equals(worker) && each.ranAt(attemptNanos))
                .map(each -> new Launcher.Limit(each.text, each.wasNewAt(attemptNanos)))
                .findAny();
    }
}
