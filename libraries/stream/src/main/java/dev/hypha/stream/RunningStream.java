package dev.hypha.stream;

import dev.hypha.jobs.internal.DriverOrder;
import dev.hypha.stream.internal.driver.Driver;
import dev.hypha.stream.internal.driver.ThreadWorkerGroup;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.state.Archive;
import dev.hypha.stream.internal.worker.ExecutionFailure;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A job that runs in this process. Thread safe.
public final class RunningStream implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunningStream.class);
    private static final Duration GLANCE = Duration.ofMillis(5);

    private final Job job;
    private final Driver driver;
    private final Thread thread;
    private volatile @Nullable StreamException failure;

    RunningStream(Job job, int workers) {
        this.job = job;
        this.driver = new Driver(
                job,
                new ThreadWorkerGroup(job, workers),
                new Driver.Environment(
                        InstantSource.system(),
                        new SecureRandom(),
                        Thread::startVirtualThread,
                        line -> LOG.info("job {}: {}", job.name(), line),
                        line -> LOG.warn("job {}: {}", job.name(), line)));
        this.thread =
                Thread.ofPlatform().daemon(false).name("stream-" + job.name()).start(this::run);
    }

    private void run() {
        try {
            driver.run();
        } catch (InterruptedException | RuntimeException | Error e) {
            StreamException failed =
                    StreamException.of(ExecutionFailure.of("the driver", e).getMessage(), StreamException.Kind.FAILED);
            LOG.error("job {}: {}", job.name(), failed.getMessage());
            failure = failed;
        }
    }

    /// How far the job is, and what holds it back.
    public StreamProgress progress() {
        return driver.progress();
    }

    /// Stops reading, and waits until the state is stored and all results are published.
    public void pause() throws InterruptedException {
        driver.order(DriverOrder.PAUSE);
        awaitPaused(true);
    }

    /// Continues after a pause.
    public void resume() throws InterruptedException {
        driver.order(DriverOrder.GO);
        awaitPaused(false);
    }

    private void awaitPaused(boolean wanted) throws InterruptedException {
        while ((driver.phase() == StreamProgress.Phase.PAUSED) != wanted) {
            if (thread.join(GLANCE)) {
                join();
                return;
            }
        }
    }

    /// Copies the newest checkpoint under a name, and returns its number. The copy stays until it is deleted.
    public long savepoint(String name) {
        return Archive.ofJob(
                        job.store()
                                .orElseThrow(() ->
                                        Plan.mistake("a savepoint needs checkpoints; call exactlyOnce or atLeastOnce")),
                        job.name())
                .saveAs(name);
    }

    /// Waits until all inputs have ended, or the job is stopped.
    ///
    /// @throws StreamException if the job has failed
    public StreamProgress join() throws InterruptedException {
        thread.join();
        StreamException failed = failure;
        if (failed != null) {
            throw StreamException.of(failed.getMessage(), failed.kind());
        }
        return progress();
    }

    /// Stops the job: it commits a last checkpoint, and publishes its results. Open windows stay in the checkpoint.
    /// It waits 30 s for a sink that does not answer. A failure is only thrown by [#join].
    @Override
    public void close() {
        driver.order(DriverOrder.CANCEL);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
