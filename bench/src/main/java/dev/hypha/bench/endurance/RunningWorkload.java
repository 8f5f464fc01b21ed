package dev.hypha.bench.endurance;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Repeats the step of a workload until it is closed.
final class RunningWorkload implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Workload workload;
    private final AtomicLong finished = new AtomicLong();
    private final Thread thread;
    private volatile @Nullable Exception failure;

    RunningWorkload(Workload workload) {
        this.workload = workload;
        this.thread = Thread.ofVirtual().name(workload.unit()).unstarted(this::repeat);
        thread.start();
    }

    private void repeat() {
        try {
            while (true) {
                finished.addAndGet(workload.step());
                Thread.sleep(PAUSE);
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            failure = e;
        }
    }

    /// Waits until it has finished something more.
    ///
    /// @return what is wrong, if anything
    Optional<String> awaitProgress() throws InterruptedException {
        long before = finished.get();
        for (long begun = System.nanoTime(); finished.get() == before && failure == null; Thread.sleep(PAUSE)) {
            if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                return Optional.of("no more " + workload.unit() + " within " + PATIENCE.toSeconds() + " s. "
                        + workload.explainStall());
            }
        }
        return Optional.ofNullable(failure).map(e -> workload.unit() + ": " + e);
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,d %s", finished.get(), workload.unit());
    }
}
